// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/disturbance_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

QString disturbanceText(Disturbance disturbance) {
    switch (disturbance) {
    case Disturbance::Suspended:
        return QCoreApplication::translate("ModelTest", "the run was suspended");
    case Disturbance::LateWakeUps:
        return QCoreApplication::translate("ModelTest", "its processes woke up late");
    case Disturbance::SlowComputation:
        return QCoreApplication::translate("ModelTest", "gradients took longer than stated");
    case Disturbance::Hang:
        return QCoreApplication::translate("ModelTest", "a node did not respond for %1 s")
            .arg(shapedHangSeconds);
    case Disturbance::None:
        break;
    }
    return {};
}

QString disturbanceText(std::string_view id) {
    const auto* found = std::ranges::find(disturbanceIds, id);
    return found == disturbanceIds.end()
        ? QString()
        : disturbanceText(static_cast<Disturbance>(found - disturbanceIds.begin()));
}

} // namespace ringside
