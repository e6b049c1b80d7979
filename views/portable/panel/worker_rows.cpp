// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/panel/worker_rows.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/typical_step.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr int ownRows = 8, minSummaryRows = 3, maxSummaryRows = 6, maxRows = 16;
/// In font sizes.
constexpr double workerRowPitch = 1.25, roundMarkSize = 1.2;

double heightInEms(int rows) {
    return rows * workerRowPitch + 2 * workerTextLine + 0.4;
}

} // namespace

WorkerRows::WorkerRows(const WaitRows& waits, const ContributionRows& contributions, Step round,
    Marks marks, const QRectF& area, double fontPixels)
    : m_waits(waits)
    , m_contributions(contributions)
    , m_round(round)
    , m_marks(marks)
    , m_area(area)
    , m_em(fontPixels) {
    if (const auto workers = static_cast<int>(waits.workers.size()); workers <= ownRows)
        m_em = std::min(
            fontPixels, std::max(minTextPixels, std::floor(area.height() / heightInEms(workers))));
    std::function<bool(Rank)> hasUnusualMark;
    if (round >= 0)
        hasUnusualMark = [this, usual = mark(noRank, round)](Rank worker) {
            return m_marks != Marks::Around && mark(worker, m_round) != usual;
        };
    m_rows = waits.chosen(rowCount(), hasUnusualMark);
}

int WorkerRows::rowCount() const {
    const double available = m_area.height() / m_em - 2 * workerTextLine;
    const int fitting = std::min(static_cast<int>(available / workerRowPitch), maxRows);
    const auto workers = static_cast<int>(m_waits.workers.size());
    // On a very low screen, the charts below need the space more.
    const bool mayExceed
        = workers <= ownRows && heightInEms(workers) * m_em <= 1.05 * m_area.height();
    return workers <= std::max(fitting, minSummaryRows + 1) || mayExceed
        ? workers
        : std::clamp(fitting, minSummaryRows, maxSummaryRows);
}

double WorkerRows::height() const {
    return heightInEms(rowCount()) * m_em;
}

std::optional<WorkerRows::RoundMark> WorkerRows::mark(Rank worker, Step round) const {
    if (round < 0 || m_contributions.isDead(worker, round))
        return std::nullopt;
    if (round >= m_contributions.rounds())
        return RoundMark(Contribution::Pending, 0);
    const auto markOf = [this, round](Rank rank) {
        const ContributionCell& cell = m_contributions.cell(rank, round);
        return RoundMark(cell.symbol(), cell.symbol() == Contribution::Stale ? cell.age : 0);
    };
    if (worker != noRank)
        return markOf(worker);
    std::vector<RoundMark> marks;
    for (Rank rank = 0; rank < m_contributions.workers(); ++rank)
        if (!m_contributions.isDead(rank, round))
            marks.push_back(markOf(rank));
    std::ranges::sort(marks);
    return marks.empty() ? std::nullopt : std::optional(marks[marks.size() / 2]);
}

QString WorkerRows::description() const {
    QStringList lines{m_waits.headings().first()};
    for (const WorkerWait& row : rows()) {
        QString text = m_waits.elapsed > 0 ? m_waits.description(row) : row.name;
        if (const auto last = mark(row.rank, m_round); last && last->first != Contribution::Pending)
            text += QStringLiteral("; %1: %2")
                        .arg(roundText(m_round),
                            last->second > 0 ? tr("staleness %1").arg(last->second)
                                             : contributionWord(last->first));
        lines << text;
    }
    return lines.join(u'\n');
}

QRectF WorkerRows::line(int row) const {
    const double pitch = workerRowPitch * m_em, text = workerTextLine * m_em;
    const double top = text + 0.2 * m_em, margin = workerMargin * m_em;
    const double middle = row < 0
        ? top - text / 2
        : top + row * pitch + (row < std::ssize(m_rows) ? pitch : text) / 2;
    return centredOn({m_area.center().x(), std::round(m_area.top() + middle)},
        {m_area.width() - 2 * margin, pitch});
}

WorkerRows::MarkColumns WorkerRows::markColumns() const {
    double names = 0;
    for (const WorkerWait& row : m_rows)
        names = std::max(names, estimatedWidth(row.name, m_em));
    MarkColumns columns{.left = line(0).left() + names + 0.6 * m_em, .pitch = line(0).height()};
    if (m_round < 0)
        return columns;
    const bool isAround = m_marks == Marks::Around, isAlone = isAround && m_waits.elapsed <= 0;
    const double right = isAlone ? line(0).right() : m_area.left() + 0.42 * m_area.width();
    columns.count = std::clamp(static_cast<int>((right - columns.left) / columns.pitch), 1,
        isAround ? static_cast<int>(std::max<Step>(1, m_contributions.rounds())) : maxMarkedRounds);
    const Step end = isAround
        ? std::min(m_round + 1 + columns.count / 2, std::max(m_round + 1, m_contributions.rounds()))
        : m_round + 1;
    columns.first = std::max<Step>(0, end - columns.count);
    return columns;
}

QRectF WorkerRows::barsOf(const QRectF& row, const MarkColumns& columns) const {
    double values
        = estimatedWidth(m_waits.baseline.isEmpty() ? QStringLiteral("00.0 ms")
                                                    : QString::fromUtf8("00.0 s → 0.00 s"),
            m_em);
    for (const WorkerWait& worker : m_rows)
        values = std::max(values, estimatedWidth(m_waits.comparedText(worker), m_em));
    const double left
        = columns.left + (columns.count > 0 ? columns.count * columns.pitch + m_em : 0);
    return {left, row.center().y() - 0.52 * m_em,
        std::max(0.0, row.right() - values - 0.6 * m_em - left), 1.04 * m_em};
}

void WorkerRows::drawHeadings(StageScene& scene, const MarkColumns& columns) const {
    const QRectF row = line(-1);
    const double split = columns.count > 0 ? barsOf(row, columns).left() - row.left() : 0;
    const QString step = roundText(m_round);
    QStringList rounds = m_marks == Marks::Around
        ? QStringList{tr("Contributions, %1").arg(step), step}
        : QStringList{
              (m_marks == Marks::Replay ? tr("Replay, up to %1") : tr("Up to %1")).arg(step),
              tr("Up to %1").arg(step), step};
    while (rounds.size() > 1 && estimatedWidth(rounds.front(), m_em) > split - m_em)
        rounds = rounds.mid(1); // shorter words are easier to read than smaller ones
    if (columns.count > 0)
        scene.write({row.topLeft(), QSizeF(split - m_em, row.height())}, rounds, m_em,
            {Ink::Text, -1, true});
    if (m_waits.elapsed > 0 || m_marks != Marks::Around)
        scene.write(row.adjusted(split, 0, 0, 0), m_waits.headings(), m_em, {Ink::Text, -1, true});
}

void WorkerRows::drawRow(StageScene& scene, const QRectF& row, const MarkColumns& columns,
    const WorkerWait& worker) const {
    const QRectF name(row.topLeft(), QSizeF(columns.left - row.left(), row.height()));
    if (worker.isStraggler) { // its name is inverted, so that it stands out without colour too
        scene.roundedBox(row.adjusted(-0.35 * m_em, 0, 0.35 * m_em, 0), Ink::Straggler, 4, 0.09);
        scene.add({.kind = SceneShape::Kind::Label,
            .ink = Ink::Straggler,
            .rect = name.adjusted(-3, 1, 0, -1),
            .size = m_em,
            .text = worker.name,
            .style = {Ink::Panel, -1},
            .radius = 3});
    } else {
        scene.write(name, {worker.name}, m_em, {Ink::Text, -1});
    }
    for (int column = 0; column < columns.count; ++column) {
        const Step round = columns.first + column;
        if (const auto shown = round > m_round && m_marks != Marks::Around
                ? RoundMark(Contribution::Pending, 0)
                : mark(worker.rank, round))
            scene.symbol(contributionSymbol(shown->first, shown->second),
                {columns.left + (column + 0.5) * columns.pitch, row.center().y()},
                roundMarkSize * m_em, shown->second < 10 ? m_em : 0);
    }
    const QRectF bars = barsOf(row, columns);
    if (bars.width() > 0)
        scene.box({bars.left() - 1, row.top(), 1, row.height()}, Ink::Track);
    if (m_waits.elapsed <= 0)
        return;
    if (const QRectF other = columnsOf(bars, m_waits.fullBar, 0, worker.baselineSeconds);
        other.width() >= 0.5)
        scene.box(other, Ink::Link);
    if (const QRectF own = columnsOf(bars, m_waits.fullBar, 0, worker.seconds); own.width() >= 0.5)
        scene.box(m_waits.baseline.isEmpty() ? own : rowsOf(own, 4, 1, 3), Ink::Waiting);
    scene.write({QPointF(bars.right() + 2, row.top()), row.bottomRight()},
        {m_waits.comparedText(worker)}, m_em, {Ink::Text, 1});
}

void WorkerRows::drawKey(StageScene& scene, const MarkColumns& columns) const {
    QRectF free = line(static_cast<int>(m_rows.size()));
    const double indent = 1.35 * m_em;
    for (const auto& [contribution, text] : {std::pair{Contribution::Fresh, tr("fresh")},
             {Contribution::Stale, free.width() > 28 * m_em ? tr("rounds stale") : tr("stale")},
             {Contribution::Skipped, tr("skipped")}}) {
        const double width = estimatedWidth(text, m_em) + 0.3 * m_em;
        if (columns.count == 0 || indent + width > free.width())
            break;
        scene.symbol(contributionSymbol(contribution, contribution == Contribution::Stale ? 2 : 0),
            {free.left() + roundMarkSize * m_em / 2, free.center().y()}, roundMarkSize * m_em,
            m_em);
        scene.write(
            {free.left() + indent, free.top(), width, free.height()}, {text}, m_em, {.align = -1});
        free = free.adjusted(indent + width + 0.2 * m_em, 0, 0, 0);
    }
    const QRectF bars = barsOf(free, columns);
    free = free.adjusted(std::max(0.0, bars.left() - free.left()), 0, 0, 0);
    if (const QStringList texts = m_waits.baselineTexts();
        !texts.isEmpty() && free.width() > 1.6 * m_em + estimatedWidth(texts.last(), m_em)) {
        scene.box({free.left(), bars.top(), 1.25 * m_em, bars.height()}, Ink::Link);
        scene.write(free.adjusted(1.6 * m_em, 0, 0, 0), texts, m_em, {.align = -1});
    }
}

StageScene WorkerRows::scene() const {
    StageScene scene{m_area, m_em};
    const MarkColumns columns = markColumns();
    drawHeadings(scene, columns);
    for (int row = 0; const WorkerWait& worker : m_rows)
        drawRow(scene, line(row++), columns, worker);
    drawKey(scene, columns);
    if (columns.count > 0) // the column that the animation shows
        scene.add({.kind = SceneShape::Kind::Outline,
            .ink = Ink::Secondary,
            .rect = {columns.left + static_cast<double>(m_round - columns.first) * columns.pitch,
                line(0).top() - 1.5, columns.pitch,
                static_cast<double>(m_rows.size()) * columns.pitch + 3},
            .size = 1,
            .radius = columns.pitch / 2});
    return scene;
}

} // namespace ringside
