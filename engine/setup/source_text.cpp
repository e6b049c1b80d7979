// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/source_text.h"

#include <QCoreApplication>

namespace ringside {

QString sourceText(EstimateSource source) {
    if (source == EstimateSource::Approximation)
        return QCoreApplication::translate("Forecast", "approximate");
    return source == EstimateSource::Formula ? QCoreApplication::translate("Forecast", "predicted")
                                             : QCoreApplication::translate("Forecast", "simulated");
}

} // namespace ringside
