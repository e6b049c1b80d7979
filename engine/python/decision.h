// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/python/program.h"

#include <functional>
#include <string>

namespace ringside::python {

/// This machine cannot tell whether a program is correct. what() says why.
class Undecided : public Error {
public:
    using Error::Error;
};

struct Attempt {
    bool hasFailed = false;
    std::string doubt; ///< why a failure may be this machine's fault
};

/// Tests a program until the result is its own. `tryNotebook` returns the plans of
/// ringside_source/trial.py as JSON; a notebook that fails gets an `attempt` with the next one.
/// Either function is repeated after a MachineFailure. The last attempt counts, unless this throws
/// Undecided.
void decide(const Program&, const std::function<std::string()>& tryNotebook,
    const std::function<Attempt(const Program&)>& attempt);

} // namespace ringside::python
