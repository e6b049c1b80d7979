// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/result.h"

namespace ringside {

/// Among the notes of a trace.
inline constexpr const char* interruptedScriptNote = "The script was interrupted before its end.";

/// The lines that describe a replayed PyTorch script: its step time and the assumed hardware.
std::string scriptLines(const RunResult&);
/// The first line of its summary. `steps` is their number with its noun.
std::string scriptHeadline(const RunResult&, const std::string& steps);

} // namespace ringside
