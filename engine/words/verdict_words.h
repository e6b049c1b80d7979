// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/text_language.h"
#include "engine/results/run_verdict.h"

#include <QString>

namespace ringside {

/// verdictText() in the language of the window.
QString verdictWords(const RunVerdict&);

struct Calculation;
struct EpochEstimate;

/// For the engine's sentences.
TextLanguage engineLanguage();
/// Why no formula holds, if none does, and the remark of a calculation in that language.
QString calculationRemark(const Calculation&, const EpochEstimate&);

} // namespace ringside
