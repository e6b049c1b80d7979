// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/strategies/replica.h"

namespace ringside {

/// Synchronous data parallelism: compute, allreduce with the scenario's collective, update the own
/// replica. Selects the variant for overlap or compression where the scenario asks for one.
Task<> trainWithAllreduce(Node&, Replica&);

/// The message types of an architecture of Family::Allreduce, without compression.
std::vector<MessageKind> allreduceMessages(ArchitectureKind);

} // namespace ringside
