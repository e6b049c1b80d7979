// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/memory_footprint.h"
#include "engine/scenario/transformer/transformer_costs.h"

namespace ringside {

enum class MemoryVerdict : std::uint8_t { Fits, Tight, TooBig };
inline constexpr std::array<std::string_view, 3> memoryVerdictIds{"fits", "tight", "too_big"};

/// The peak memory of a GPU lies between that with fused kernels and that without them.
struct MemoryRange {
    MemoryFootprint low;
    double highBytes = 0;

    /// Fits if the upper end leaves a tenth of the memory free for fragmentation and the CUDA
    /// context, and is too big if even the lower end exceeds it.
    MemoryVerdict verdict(double capacityBytes) const;
};

/// Weights, gradients and optimizer state, which ZeRO divides among the replicas.
MemoryFootprint shardedState(double parameters, ParameterBytes, int zeroStage, int replicas);

MemoryRange stageMemory(const TransformerCosts&, int stage);
/// Each end is that of the stage where it is highest.
MemoryRange peakMemory(const TransformerCosts&);

/// The estimate counts one copy of the gradients, but some optimizers keep more. For a layout that
/// fits and does not shard its gradients, this is the room left per parameter of a GPU, if that is
/// below the 10 bytes that such an optimizer has needed.
std::optional<double> scarceBytesPerParameter(const Scenario&, double capacityBytes);

/// A scenario that needs more memory than its GPU has.
struct MemoryExcess {
    double neededBytes = 0, capacityBytes = 0;
    bool onlyModelState = false; ///< activations are not known
    std::string gpu; ///< its name; empty if it has none
    int bytesPerParameter = 0;
    MemoryFootprint needed = {}; ///< by purpose
};

/// For transformers and workloads. Other scenarios name no GPU.
std::optional<MemoryExcess> memoryExcess(const Scenario&);
/// One of memoryVerdictIds; empty if it is not known whether the scenario fits.
std::string_view memoryVerdictId(const Scenario&);
/// One English sentence.
std::string memoryExcessText(const MemoryExcess&);

inline constexpr double gibibyte = 1024.0 * 1024 * 1024;
/// "44.1 GiB". GPU memory is sold in these units, although data sheets write GB.
std::string gibText(double bytes);

} // namespace ringside
