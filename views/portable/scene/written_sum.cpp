// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/written_sum.h"

#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <bit>

namespace ringside {

namespace {

/// The cells in which the chunk's sum grows, each with the workers of the one before and more.
std::vector<ChunkExchange::Cell> growingSums(const ChunkExchange& exchange, int chunk) {
    std::vector<ChunkExchange::Cell> cells, sums;
    std::ranges::copy_if(
        exchange.cells, std::back_inserter(cells), [chunk](const ChunkExchange::Cell& cell) {
            return cell.chunk == chunk && std::popcount(cell.content.workers) > 1;
        });
    // A sum that is passed on at once is never in a cell.
    for (const ChunkExchange::Message& message : exchange.messages)
        if (const int place = chunk - message.transfer.firstChunk; place >= 0
            && place < message.transfer.chunks
            && std::popcount(message.contents[std::size_t(place)].workers) > 1)
            cells.push_back(
                {message.fromRow, chunk, message.contents[std::size_t(place)], message.transit});
    std::ranges::stable_sort(
        cells, {}, [](const ChunkExchange::Cell& cell) { return cell.lifetime.from; });
    for (const ChunkExchange::Cell& cell : cells)
        if (const std::uint32_t before = sums.empty() ? 0 : sums.back().content.workers;
            cell.content.workers != before && (cell.content.workers & before) == before) {
            if (!sums.empty())
                sums.back().lifetime.until = cell.lifetime.from;
            sums.push_back({cell.row, chunk, {ChunkContent::Kind::Sum, cell.content.workers},
                {cell.lifetime.from}});
        }
    return sums;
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
        scene.text(termBox(rank), {shortName(rank, workers)}, {}, exchange.shown.within({{}, at}));
        scene.during(exchange.shown.within({at}),
            [&] { cells.draw(termBox(rank), chunk, {ChunkContent::Kind::Sum, 1U << rank}); });
        terms << (cells.values ? signedText(cells.sum(chunk, 1U << rank)) : QString());
    }
    for (const ChunkExchange::Cell& sum : sums)
        scene.during(sum.lifetime.within(exchange.shown), [&] {
            cells.draw(termBox(workers), chunk, sum.content);
            const QString node = shortName(sum.row, workers);
            write({termBox(workers).right() + 2, line.top(), label - 2, line.height()},
                std::popcount(sum.content.workers) < workers
                    ? QStringList{SceneText::tr("so far"), QStringLiteral("…")}
                    : QStringList{SceneText::tr("at %1").arg(node), node});
        });
    if (!cells.values || sums.empty())
        return {};
    return SceneText::tr("One gradient value of chunk %1: %2 = %3, summed at %4.")
        .arg(name, terms.join(QStringLiteral(" + ")),
            signedText(cells.sum(chunk, sums.back().content.workers)),
            shortName(sums.back().row, workers));
}

} // namespace ringside
