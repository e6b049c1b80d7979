// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/figure/axis_scale.h"

namespace ringside {

bool needsLogScale(CurveValues values, double low, double high) {
    switch (values) {
    case CurveValues::Shares:
        break;
    case CurveValues::Results: // crossings would be lost near the bottom of the plot
        return high > 10 * low;
    case CurveValues::EpochTimes: // the panel is low, so its lowest quarter cannot be read
        return high / 4 > low;
    case CurveValues::Losses: // a run has diverged, and only its last value would be visible
        return high / 100 > low;
    }
    return false;
}

} // namespace ringside
