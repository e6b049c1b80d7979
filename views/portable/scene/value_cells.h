// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/chunk_flow.h"

namespace ringside {

/// "−12", with a typographic minus.
QString signedText(std::int64_t);
/// "A" for column 0.
QString chunkLetter(int column);

/// Draws the cells of one bucket or unit: a number above one mark for each worker in its sum. The
/// marks have fixed places, so they can be told apart without their colours.
struct ValueCells {
    StageScene& scene;
    int workers = 0;
    const ChunkValues* values = nullptr; ///< null: without numbers
    int firstChunk = 0; ///< of the group, among those of `values`
    std::uint32_t skipped = 0, stale = 0; ///< eager-SGD: one bit per worker
    std::uint64_t firstSlot = 0; ///< for SceneShape::slot; 0: the numbers never change

    /// Of the workers' rounded gradients, so that the arithmetic on screen is exact.
    std::int64_t sum(int chunk, std::uint32_t ofWorkers) const;
    void draw(const QRectF&, int chunk, const ChunkContent&) const;
    /// With a frame, which stands for the slice's message of that index.
    void drawMessage(
        const QRectF&, int chunk, const ChunkContent&, std::optional<std::size_t>) const;

private:
    void drawSum(const QRectF&, int chunk, std::uint32_t ofWorkers) const;
    void drawMarks(const QRectF& strip, std::uint32_t ofWorkers) const;
    void drawNumber(const QRectF&, int chunk, const ChunkContent&, Ink) const;
};

} // namespace ringside
