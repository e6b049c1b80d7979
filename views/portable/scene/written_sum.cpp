// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/written_sum.h"

#include "views/portable/moment/send_buffers.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <bit>

namespace ringside {

namespace {

/// The cells in which the chunk's sum grows, each with more workers than the one before.
std::vector<ChunkExchange::Cell> growingSums(const ChunkExchange& exchange, int chunk) {
    std::vector<ChunkExchange::Cell> cells, sums;
    std::ranges::copy_if(
        exchange.cells, std::back_inserter(cells), [chunk](const ChunkExchange::Cell& cell) {
            return cell.chunk == chunk && std::popcount(cell.content.workers) > 1;
        });
    std::ranges::stable_sort(
        cells, {}, [](const ChunkExchange::Cell& cell) { return cell.lifetime.from; });
    for (const ChunkExchange::Cell& cell : cells)
        if (sums.empty()
            || std::popcount(cell.content.workers) > std::popcount(sums.back().content.workers)) {
            if (!sums.empty())
                sums.back().lifetime.until = cell.lifetime.from;
            sums.push_back({cell.row, chunk, {ChunkContent::Kind::Sum, cell.content.workers},
                {cell.lifetime.from}});
        }
    return sums;
}

LateGradientNote skippedNote(const SendBuffers& buffers, Step round, Rank rank) {
    const Scenario& scenario = buffers.scenario();
    const QString name = shortName(rank, scenario.cluster.workers);
    const QString zero = SceneText::tr("%1 is late, and adds 0.").arg(name);
    const SendBuffers::Taken* next = buffers.nextTaken(round, rank);
    // A gradient from newer weights is not the one that is missing here.
    if (scenario.architecture.lateGradient == LateGradient::Drop
        || (next && next->round - next->ages.front() > round))
        return {zero, SceneText::tr("Its gradient will be discarded."),
            SceneText::tr("%1: 0, its gradient is discarded").arg(name)};
    if (!next)
        return {zero, SceneText::tr("Its gradient is kept for a later step."), zero};
    return {zero,
        SceneText::tr("Its gradient joins step %1, with age %2.")
            .arg(next->round + 1)
            .arg(next->ages.front()),
        SceneText::tr("%1: 0 now, its gradient in step %2").arg(name).arg(next->round + 1)};
}

} // namespace

QString drawWrittenSum(const ValueCells& cells, const ChunkExchange& exchange, int chunk,
    const QString& name, const QRectF& line) {
    StageScene& scene = cells.scene;
    const int workers = cells.workers;
    const double label = std::min(4.2 * scene.textSize, 0.14 * line.width()),
                 sign = 0.9 * scene.textSize;
    const double pitch
        = std::min((line.width() - 1.5 * label + sign) / (workers + 1), sign + 1.7 * line.height());
    const auto termBox = [&](int term) {
        return QRectF(
            line.left() + label / 2 + term * pitch, line.top(), pitch - sign, line.height());
    };
    const auto write = [&](const QRectF& box, const QStringList& texts) {
        scene.write(box, texts, scene.textSize, {Ink::Text, 0, true});
    };
    const std::vector<ChunkExchange::Cell> sums = growingSums(exchange, chunk);
    scene.during(exchange.shown, [&] {
        write({line.topLeft(), QSizeF(label / 2 - 2, line.height())}, {name + u':'});
        for (int term = 0; term <= workers; ++term) {
            scene.outline(termBox(term), Ink::Link, 1);
            if (term < workers)
                write({termBox(term).right(), line.top(), sign, line.height()},
                    {term + 1 < workers ? "+" : "="});
        }
    });
    QStringList terms;
    for (Rank rank = 0; rank < workers; ++rank) {
        const auto added = std::ranges::find_if(sums, [rank](const ChunkExchange::Cell& sum) {
            return (sum.content.workers >> rank & 1) != 0;
        });
        const Time at = added == sums.end() ? Time::max() : added->lifetime.from;
        using enum ChunkContent::Kind;
        for (const auto& [kind, lifetime] :
            {std::pair(PendingTerm, Lifetime{exchange.ready[std::size_t(rank)], at}), {Sum, {at}}})
            scene.during(lifetime.within(exchange.shown),
                [&] { cells.draw(termBox(rank), chunk, {kind, 1U << rank}); });
        terms << (cells.values ? signedText(cells.sum(chunk, 1U << rank)) : QString());
    }
    for (const ChunkExchange::Cell& sum : sums)
        scene.during(sum.lifetime.within(exchange.shown), [&] {
            cells.draw(termBox(workers), chunk, sum.content);
            const QString node = shortName(sum.row, workers);
            write({termBox(workers).right() + 2, line.top(), label - 2, line.height()},
                {SceneText::tr("at %1").arg(node), node});
        });
    if (!cells.values || sums.empty())
        return {};
    return SceneText::tr("One gradient value of chunk %1: %2 = %3, summed at %4.")
        .arg(name, terms.join(QStringLiteral(" + ")),
            signedText(cells.sum(chunk, sums.back().content.workers)),
            shortName(sums.back().row, workers));
}

std::vector<LateGradientNote> lateGradientNotes(const SendBuffers& buffers, Step round) {
    const int workers = buffers.scenario().cluster.workers;
    std::vector<LateGradientNote> notes(2);
    for (Rank rank = 0; rank < workers; ++rank) {
        const SendBuffers::Taken* taken = buffers.takenBy(round, rank);
        const QString name = shortName(rank, workers);
        if (taken && taken->ages.empty())
            notes[0] = skippedNote(buffers, round, rank);
        else if (const int age = taken ? taken->ages.front() : 0; age > 0)
            notes[1] = {(taken->fresh ? SceneText::tr("%1 adds a fresh gradient and a stale one.")
                                      : SceneText::tr("%1 adds a stale gradient."))
                            .arg(name),
                SceneText::tr("It was missing in step %1, and has age %2.")
                    .arg(round - age + 1)
                    .arg(age),
                SceneText::tr("%1: from step %2, age %3").arg(name).arg(round - age + 1).arg(age)};
    }
    std::erase_if(notes, [](const LateGradientNote& note) { return note.first.isEmpty(); });
    return notes;
}

} // namespace ringside
