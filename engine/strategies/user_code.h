// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/node.h"
#include "engine/scenario/scenario.h"

namespace ringside {

class Replica;
class Stage;

/// Training loops that call a user's code; see engine/python. An object exists only where the user
/// has allowed that code, and it runs its own copy of the source, never the scenario's.
class UserCode {
public:
    virtual ~UserCode() = default;
    virtual const PythonCode& code() const = 0;
    /// For allreduce(comm, grad).
    virtual Task<> train(Node&, Replica&) const = 0;
    /// For step(comm, model).
    virtual Task<> train(Node&, Stage&) const = 0;
};

/// Throws ScenarioError if the scenario has Python code other than `allowed`, which may be null.
void requireConsent(const Scenario&, const UserCode* allowed);

} // namespace ringside
