// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/exchange_plan.h"
#include "views/portable/scene/scenes.h"

#include <bit>
#include <cstdint>
#include <functional>
#include <vector>

namespace ringside {

/// For each worker and chunk, the workers whose gradients are in its sum. At most 64 workers.
class ChunkSums {
public:
    using Row = std::vector<std::uint64_t>;

    ChunkSums(int workers, int chunks);
    const Row& row(Rank rank) const { return m_rows[std::size_t(rank)]; }
    int count(Rank rank, int chunk) const { return std::popcount(row(rank)[std::size_t(chunk)]); }
    /// `sent` is the sender's row at the time of sending.
    void deliver(const ExchangePlan::Transfer&, const Row& sent);

private:
    std::vector<Row> m_rows;
};

/// Above this, cells have no numbers, and messages no frames.
inline constexpr int maxNumberedWorkers = 16;

/// Draws a cell for each chunk of each worker, in the shade of its sum, and with the number of
/// gradients in that sum. It follows the gradients through the recorded messages.
class ChunkCells {
public:
    using Place = std::function<QRectF(Rank, int chunk)>;

    /// The first three outlive it.
    ChunkCells(StageScene&, const SceneInput&, const ExchangePlan&, Place);

    void draw() const;
    /// Right of the numbers. Messages that carry the same chunks take one of their columns each.
    QLineF laneOf(const ExchangePlan::Transfer&) const;
    /// A frame around the cells that it carries, an arrow, and its mark.
    void drawMessage(std::size_t index) const;
    /// Sets the key and the captions.
    void explain() const;

private:
    Time readyAt(Rank, int bucket) const;
    void drawBucket(int bucket) const;
    void drawSum(Rank, int chunk, int count, Lifetime) const;
    void drawProgress(Rank) const;

    StageScene& m_scene;
    const SceneInput& m_input;
    const ExchangePlan& m_plan;
    Place m_place;
    int m_workers, m_chunks;
};

} // namespace ringside
