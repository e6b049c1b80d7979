// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/value_cells.h"

#include <QLocale>

#include <algorithm>
#include <bit>
#include <cmath>

namespace ringside {

QString signedText(std::int64_t number) {
    return (number < 0 ? QStringLiteral("−") : QString()) + QString::number(std::abs(number));
}

QString chunkLetter(int column) {
    return column < 26 ? QString(QChar(u'A' + column)) : QString();
}

std::int64_t ValueCells::sum(int chunk, std::uint32_t ofWorkers) const {
    std::int64_t total = 0;
    const auto first = std::size_t(firstChunk + chunk) * std::size_t(workers);
    for (Rank rank = 0; rank < workers; ++rank)
        total += (ofWorkers >> rank & 1) != 0 ? values->gradients[first + std::size_t(rank)] : 0;
    return total;
}

void ValueCells::drawNumber(
    const QRectF& box, int chunk, const ChunkContent& content, Ink ink) const {
    constexpr double minHeight = 11, minWidth = 18, maxPixels = 26;
    if (!values || box.height() < minHeight || box.width() < minWidth)
        return;
    const auto index = std::size_t(firstChunk) + std::size_t(chunk);
    const std::vector<std::int32_t>& weights
        = values->weights.empty() ? values->updatedWeights : values->weights;
    QStringList texts;
    if (content.workers != 0) {
        const std::int64_t number = sum(chunk, content.workers);
        texts << signedText(number);
        if (number < -9) // a hyphen is narrower
            texts << QString::number(number);
    } else if (index < weights.size()) { // with decimals, unlike a gradient
        const QString sign = weights[index] < 0 ? QStringLiteral("−") : QString();
        const double size = std::abs(weights[index]) / std::pow(10.0, ChunkValues::weightDecimals);
        const QString digits = QLocale().toString(size, 'f', ChunkValues::weightDecimals),
                      fewer = QLocale().toString(size, 'f', 2);
        texts << sign + digits << sign + digits.mid(size < 1 ? 1 : 0)
              << sign + fewer.mid(size < 0.995 ? 1 : 0);
        if (weights[index] < 0)
            texts << u'-' + fewer.mid(size < 0.995 ? 1 : 0);
    } else {
        return;
    }
    scene.write(box, texts,
        legibleSize(std::min({0.8 * box.height(), 0.48 * box.width(), maxPixels})), {ink, 0, true});
    scene.shapes.back().slot = firstSlot == 0 ? 0 : firstSlot + (index << 8) + content.workers;
}

/// A skipped gradient is a cross, and a stale one a disc.
void ValueCells::drawMarks(const QRectF& strip, std::uint32_t ofWorkers) const {
    const bool hasColours = workerInk(0, workers) == Ink::FirstWorker;
    const std::uint32_t fresh = ofWorkers & ~skipped & ~stale;
    scene.box(strip, Ink::Panel);
    for (Rank rank = 0; rank < workers; ++rank) {
        const int run = hasColours ? 1 : std::max(1, std::countr_one(fresh >> rank));
        const QRectF place = columnsOf(strip, workers, rank, run);
        const double side = std::min(place.width(), place.height() + 2);
        if (((ofWorkers & skipped) >> rank & 1) != 0)
            scene.symbol(crossSymbol(Ink::Straggler), place.center(), side);
        else if (((ofWorkers & stale) >> rank & 1) != 0)
            scene.roundedBox(centredOn(place.center(), {side, side}), Ink::Secondary, side / 2);
        else if ((fresh >> rank & 1) != 0)
            scene.box(place, workerInk(rank, workers));
        rank += run - 1;
    }
}

void ValueCells::drawSum(const QRectF& rect, int chunk, std::uint32_t ofWorkers) const {
    constexpr double minMarkWidth = 1.2, tint = 0.2;
    const int count = std::popcount(ofWorkers & ~skipped);
    if (rect.width() < minMarkWidth * workers + 2 || rect.height() < 6)
        return scene.box(rect, sumInk(count, workers));
    const Ink fill = count == workers     ? Ink::CompleteSum
        : !std::has_single_bit(ofWorkers) ? Ink::FirstSum
                                          : workerInk(std::countr_zero(ofWorkers), workers);
    scene.add({.ink = fill, .rect = rect, .strength = std::has_single_bit(ofWorkers) ? tint : 1});
    // A flat cell has its marks beside the number.
    const bool isFlat = values && rect.height() < 22 && rect.width() > 56;
    const double height
        = values ? std::clamp(0.24 * rect.height(), 3.0, 10.0) : 0.45 * rect.height();
    const QRectF number = isFlat ? columnsOf(rect, 2, 0) : rect.adjusted(0, 0, 0, -height - 1);
    drawMarks(isFlat ? columnsOf(rect, 2, 1).adjusted(0, 2, -2, -2)
                     : QRectF(rect.left() + 1, number.bottom(), rect.width() - 2, height),
        ofWorkers);
    drawNumber(number, chunk, {ChunkContent::Kind::Sum, ofWorkers},
        count == workers ? textOnSum(fill) : Ink::Text);
}

void ValueCells::draw(const QRectF& rect, int chunk, const ChunkContent& content) const {
    using enum ChunkContent::Kind;
    switch (content.kind) {
    case Sum:
        return drawSum(rect, chunk, content.workers);
    case StoredWeight:
        scene.box(rect, Ink::Secondary);
        return drawNumber(rect, chunk, content, Ink::Panel);
    case CopiedWeight:
        scene.box(rect, Ink::Stale);
        scene.outline(rect, Ink::Secondary, 1);
        return drawNumber(rect, chunk, content, Ink::Text);
    case OldWeight:
        scene.outline(rect, Ink::Secondary, 1);
        return scene.text(rect, {SceneText::tr("old", "weights")});
    case Nothing:
        break;
    }
}

void ValueCells::drawMessage(const QRectF& rect, int chunk, const ChunkContent& content,
    std::optional<std::size_t> message) const {
    const double frame = rect.height() < 20 ? 1 : 2;
    scene.add({.ink = Ink::Sending, .rect = rect, .message = message});
    if (rect.width() > 6 && rect.height() > 6)
        draw(rect.adjusted(frame, frame, -frame, -frame), chunk, content);
}

} // namespace ringside
