// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/target_accuracy.h"

#include <utility>

namespace ringside {

void TargetAccuracy::set(double accuracy) {
    if (std::exchange(m_accuracy, accuracy) != accuracy)
        emit changed(accuracy);
}

} // namespace ringside
