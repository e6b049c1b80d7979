// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/value_cells.h"

#include <functional>

namespace ringside {

/// Draws what happens in a table of nodes by chunks: the batches, the cells and the messages.
class ChunkTable {
public:
    struct Places {
        std::function<QRectF(int row, int chunk)> cell;
        /// Where a message passes that row, clear of the cells.
        std::function<QRectF(int row, int chunk, bool upward)> lane;
    };

    /// All arguments but the places outlive it. `values` may be null. Two tables of a scene need
    /// different numbers.
    ChunkTable(StageScene&, const SceneInput&, const ExchangePlan&, const ChunkValues* values,
        Places, int number = 0);

    void draw() const;
    /// Sets the scene's key and captions.
    void explain() const;
    const std::vector<ChunkExchange>& exchanges() const { return m_exchanges; }
    ValueCells cellsOf(int group) const;
    /// Where the messages of a link pass.
    QLineF laneOf(Link) const;

private:
    enum class BatchPlace : std::uint8_t { Row, Cells, Lanes };

    int rows() const;
    QRectF rowOf(int row) const;
    void drawComputation(Rank) const;
    void drawBatch(Rank, Step batch, BatchPlace) const;
    bool isFollowed(const ChunkExchange::Message&) const;
    std::vector<std::pair<Time, double>> pathOf(
        const ChunkExchange&, const ChunkExchange::Message&) const;
    void drawArrow(const ChunkExchange::Message&) const;
    void drawMessage(const ChunkExchange&, const ChunkExchange::Message&, bool background) const;

    StageScene& m_scene;
    const SceneInput& m_input;
    const ChunkMap& m_map;
    const ChunkValues* m_values;
    Places m_places;
    std::uint64_t m_firstSlot;
    int m_workers;
    Rank m_firstPartner;
    std::vector<ChunkExchange> m_exchanges;
};

} // namespace ringside
