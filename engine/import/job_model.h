// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/traced_job.h"
#include "engine/scenario/scenario.h"

namespace ringside {

/// The job's workers, gradient, compute times and fitted links.
ClusterSettings jobCluster(const TracedJob& job);

/// A ring that overlaps the job's buckets with computation. It lists single parameters if one
/// bucket size merges them into the recorded buckets.
ArchitectureSettings jobArchitecture(const TracedJob& job);

/// One bucket per parameter; none if the traces do not show them.
Buckets parameterBuckets(const TracedJob& job);

} // namespace ringside
