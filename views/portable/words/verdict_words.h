// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/run_verdict.h"

#include <QString>

namespace ringside {

/// verdictText() in the language of the window.
QString verdictWords(const RunVerdict&);

} // namespace ringside
