// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/text_language.h"
#include "engine/scenario/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// One quantity of a transformer's step, as courses derive it and as Ringside estimates it.
struct WorksheetRow {
    std::string_view id;
    std::string quantity;
    std::string formula; ///< the textbook's, with its numbers
    double textbook = 0; ///< in FLOPs, bytes, seconds, tokens or days, or as a fraction
    std::optional<double> estimate;
    std::string textbookText, estimateText;
    std::string reason; ///< for the difference
};

/// FLOPs, model state, each collective of the layout, the bubble, the tokens that hide the
/// exchange, the step time and, if the training tokens are given, the whole training. The textbook
/// takes the peak FLOP/s and nominal links, unless the scenario gives an MFU or a link efficiency.
/// `stepSeconds` is the estimator's.
std::vector<WorksheetRow> transformerWorksheet(
    const Scenario&, double stepSeconds, const TextLanguage& = {});

/// "163 days" for the scenario's training tokens; empty if it gives none.
std::string trainingTimeText(const Scenario&, double stepSeconds, const TextLanguage& = {});

} // namespace ringside
