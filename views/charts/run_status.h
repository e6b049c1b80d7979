// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/run_kind.h"
#include "views/portable/charts/setup_answer.h"

namespace ringside {

class RunResults;

/// What the headline of the Run tab says.
struct RunStatus {
    SetupAnswer answer; ///< a failure or a warning replaces its cause
    std::optional<RunKind> kind; ///< none if it is not about a run
    bool isResult = false; ///< its cause is that of a result
};

RunStatus runStatus(const RunResults&);

} // namespace ringside
