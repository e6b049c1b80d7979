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
        return QCoreApplication::translate("ModelTest", "processes woke up late");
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
    const auto index = std::ranges::find(disturbanceIds, id) - disturbanceIds.begin();
    return index == std::ssize(disturbanceIds) ? QString()
                                               : disturbanceText(static_cast<Disturbance>(index));
}

} // namespace ringside
