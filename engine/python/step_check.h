// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/checker.h"
#include "engine/scenario/code/python_code.h"

namespace ringside::python {

/// Trains a small model with step(comm, model) on 1 to 8 workers, for each kind of parallelism
/// and their combinations, and compares loss and gradients with the built-in training loop. Ends at
/// the first failure. Throws RunStopped when interrupted.
CheckResult checkStep(const PythonLauncher&, const Program&, Parallelism);

} // namespace ringside::python
