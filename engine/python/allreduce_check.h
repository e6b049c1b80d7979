// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/checker.h"

namespace ringside::python {

/// Runs allreduce(comm, grad) for 1 to 8 workers with even and uneven lengths on a simulated
/// network, up to the first failure. Throws RunStopped when interrupted.
CheckResult checkAllreduce(const PythonLauncher&, const Program&);

} // namespace ringside::python
