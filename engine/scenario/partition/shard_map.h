// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/time.h"
#include "engine/scenario/partition/buckets.h"

#include <span>
#include <vector>

namespace ringside {

/// What one message between a worker and a server carries: ranges of parameters, one after another.
struct Parcel {
    struct Range {
        std::int64_t first = 0; ///< in the whole buffer of parameters
        std::int64_t count = 0;
    };
    std::vector<Range> ranges;
    Bytes size; ///< what a link sees of it
    bool empty() const { return ranges.empty() && size.value <= 0; }
    std::int64_t count() const;
    /// Copies its ranges out of a buffer with `width` values per parameter. Empty if that is.
    std::vector<float> gather(std::span<const float> whole, std::int64_t width = 1) const;
    /// The reverse.
    void scatter(
        std::span<const float> values, std::span<float> whole, std::int64_t width = 1) const;
};

/// Which parameters each server keeps, and how pushes are cut into buckets (one without overlap).
/// With overlap across steps the buckets are the units, the last one first.
/// Where the GPUs of a machine sum their gradients, each pushes one chunk of every bucket.
/// even: each chunk of each bucket is divided among all servers, in contiguous shares of whole
/// parameters of which the first are one longer.
/// whole_variables: weight matrices in layer order, then biases, dealt round-robin, as TensorFlow's
/// replica_device_setter does. Where the scenario states W, sizes are shares of that.
/// Sharded peers that own whole tensors take the place of the servers.
class ShardMap {
public:
    explicit ShardMap(const Scenario&);
    int servers() const { return m_servers; }
    int buckets() const { return static_cast<int>(m_buckets.size()); }
    const ModelPart& bucket(int index) const { return m_buckets[static_cast<std::size_t>(index)]; }
    /// Of a bucket; see gpusPerPush().
    int chunks() const { return m_chunks; }
    /// The one that a machine's reduce-scatter leaves with this worker.
    int chunkOf(Rank worker) const { return (worker + 1) % m_chunks; }
    /// All that a server keeps: its pushes by bucket, and then by chunk.
    Parcel whole(int server) const;
    /// The part of it that one push brings; may be empty.
    Parcel push(int server, int bucket, int chunk = 0) const;
    /// The largest server's share of W.
    double largestShare() const;

private:
    int m_servers, m_chunks;
    std::int64_t m_parameters;
    double m_bytes;
    bool m_isStated;
    std::vector<ModelPart> m_buckets;
    std::vector<std::vector<Parcel::Range>>
        m_variables; ///< by server, unless the placement is even
};

/// One of `parts` contiguous shares, of which the first are one parameter longer.
Parcel::Range evenRange(Parcel::Range whole, int index, int parts);

/// Number of weight matrices and biases.
int variableCount(const Scenario&);

} // namespace ringside
