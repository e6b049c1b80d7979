// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"

namespace ringside {

/// The name of a scenario that the user has not named: "Ring allreduce, 4 workers".
inline std::string defaultName(const Scenario& scenario) {
    return QStringLiteral("%1, %2")
        .arg(architectureName(scenario), workersText(scenario.cluster.workers))
        .toStdString();
}

/// Gives a variant its own default name if `base` has the default name.
inline Scenario namedAsVariant(const Scenario& base, Scenario variant) {
    if (base.name == defaultName(base))
        variant.name = defaultName(variant);
    return variant;
}

} // namespace ringside
