// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/ring_collective.h"

#include "engine/collectives/vector.h"

namespace ringside::python {

namespace {

void send(Node& node, const RingCollective& ring, std::span<const float> values) {
    node.send(ring.next, ring.sendTag, values, {4.0 * static_cast<double>(values.size())});
}

Task<> receive(Node& node, RingCollective& ring, std::span<float> target, bool adds) {
    const Message message = co_await node.receive(ring.previous, ring.receiveTag);
    ring.lengthsDiffer = message.values().size() != target.size();
    if (!ring.lengthsDiffer)
        (adds ? accumulate : assign)(target, message.values());
}

std::span<float> chunk(RingCollective& ring, int number) {
    return Vector(ring.values, std::ssize(ring.values), std::nullopt)
        .share((number % ring.size + ring.size) % ring.size, ring.size)
        .values;
}

/// Each rank starts by sending chunk `first`, and last receives chunk `first` + 1.
Task<> passAround(Node& node, RingCollective& ring, int first, bool adds) {
    for (int hop = 0; hop < ring.size - 1 && !ring.lengthsDiffer; ++hop) {
        send(node, ring, chunk(ring, first - hop));
        co_await receive(node, ring, chunk(ring, first - hop - 1), adds);
    }
}

Task<> broadcast(Node& node, RingCollective& ring) {
    if (ring.index != ring.source)
        co_await receive(node, ring, ring.values, false);
    if ((ring.index + 1) % ring.size != ring.source && !ring.lengthsDiffer)
        send(node, ring, ring.values);
}

} // namespace

Task<> runCollective(Node& node, std::shared_ptr<RingCollective> shared) {
    RingCollective& ring = *shared;
    if (ring.kind == CallKind::Broadcast) {
        co_await broadcast(node, ring);
    } else if (ring.kind == CallKind::AllGather) {
        const std::vector<float> own = ring.values;
        ring.values.resize(own.size() * static_cast<std::size_t>(ring.size));
        assign(chunk(ring, ring.index), own);
        co_await passAround(node, ring, ring.index, false);
    } else if (ring.kind == CallKind::ReduceScatter) {
        co_await passAround(node, ring, ring.index - 1, true);
        const std::span<float> own = chunk(ring, ring.index);
        ring.values = std::vector(own.begin(), own.end());
    } else {
        co_await passAround(node, ring, ring.index, true);
        co_await passAround(node, ring, ring.index + 1, false);
    }
    ring.done = true;
    ring.finished.raise();
}

} // namespace ringside::python
