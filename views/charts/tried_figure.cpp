// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/tried_figure.h"

#include "engine/answer/setup_answer.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/figure/figure_caption.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/theme/theme.h"
#include "views/theme/fill_painter.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <array>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>

namespace ringside {

namespace {

constexpr double triedTextLine = 1.25; ///< in multiples of the font's pixel size

struct TriedText {
    Q_DECLARE_TR_FUNCTIONS(Tried)
};

QString missingTimeText(const TriedRow& row) {
    return row.phase.isDisrupted() ? TriedText::tr("fault: no time given")
                                   : TriedText::tr("measuring …");
}

QStringList eagerTexts(const TriedRow& row) {
    const Scenario& settings = row.phase.scenario;
    QStringList texts;
    if (row.staleShare)
        texts << TriedText::tr("%1 stale, %2 skipped")
                     .arg(shareText(*row.staleShare), shareText(row.skippedShare));
    if (!row.perStep && isEager(settings.architecture.kind) && !hasSampleEpochs(settings))
        texts << TriedText::tr("epochs count rounds, not samples");
    return texts;
}

/// Seconds of computing, sending and waiting.
std::optional<std::array<double, 3>> triedParts(const TriedRow& row) {
    if (!row.seconds || !row.computeShare)
        return std::nullopt;
    const double waitShare = std::max(0.0, 1 - *row.computeShare - row.sendShare);
    return std::array{
        *row.seconds * *row.computeShare, *row.seconds * row.sendShare, *row.seconds * waitShare};
}

/// A bar is as long as its row's number; 0 without one.
double barLength(const TriedRow& row, const std::optional<double>& seconds) {
    const Scenario& settings = row.phase.scenario;
    return seconds && !memoryExcess(settings) ? comparedValue(settings, *seconds) : 0;
}

bool showsThroughput(const std::vector<TriedRow>& rows) {
    return !rows.empty() && supports(rows.front().phase.scenario, Capability::GpuCosts);
}

QVariant optionalCell(const std::optional<double>& value) {
    return value ? QVariant(*value) : QVariant();
}

/// In the middle, because the end of a name often sets it apart.
/// A long text first shrinks by up to a fifth.
void drawElided(
    QPainter& painter, const QRectF& box, const QString& text, Qt::Alignment side = Qt::AlignLeft) {
    const QFont usual = painter.font();
    const double needed = QFontMetricsF(usual).horizontalAdvance(text);
    if (QFont smaller = usual; needed > box.width() && usual.pixelSize() > 0) {
        smaller.setPixelSize(int(usual.pixelSize() * std::max(0.84, box.width() / needed)));
        painter.setFont(smaller);
    }
    painter.drawText(box, int(side | Qt::AlignVCenter) | Qt::TextDontClip,
        QFontMetricsF(painter.font()).elidedText(text, Qt::ElideMiddle, box.width() + 1));
    painter.setFont(usual);
}

/// A row is a rate, whatever the length of its run.
NamingOptions triedNaming() {
    return {.style = NameStyle::Brief, .ignored = {"training.epochs", "training.steps"}};
}

ShownResult shownResultOf(const TriedRow& row, const QString& label) {
    ShownResult result{label, {row.phase.scenario}};
    for (const Disruption& fault : row.phase.disruptions)
        result.remarks << disruptionText(fault, true, row.phase.scenario.cluster.workers);
    return result;
}

QStringList settingsOf(const TriedRow& row) {
    return nameResults(std::vector{shownResultOf(row, {})}, triedNaming()).caption;
}

} // namespace

TriedPicture::TriedPicture(
    std::vector<TriedRow> rows, std::optional<Phase> current, std::optional<ResultNames> names)
    : m_rows(std::move(rows))
    , m_current(std::move(current))
    , m_names(std::move(names)) { }

const ResultNames& TriedPicture::names() const {
    if (!m_names) {
        std::vector<Phase> phases;
        std::ranges::transform(m_rows, std::back_inserter(phases), &TriedRow::phase);
        NamingOptions options = triedNaming();
        const auto isCurrent = [this](const Phase& phase) {
            return m_current && haveSameSettings(phase.scenario, m_current->scenario);
        };
        if (m_current && std::ranges::none_of(phases, isCurrent))
            phases.push_back(*m_current);
        if (m_current)
            options.current = std::ranges::find_if(phases, isCurrent) - phases.begin();
        m_names = nameResults(phases, options);
    }
    return *m_names;
}

bool TriedPicture::hasPredictions() const {
    return std::ranges::any_of(
        m_rows, [](const TriedRow& row) { return row.predictedSeconds.has_value(); });
}

QString TriedPicture::unitText() const {
    if (showsThroughput(m_rows))
        return TriedText::tr("throughput");
    return !m_rows.empty() && m_rows.front().perStep ? TriedText::tr("per step")
                                                     : TriedText::tr("per epoch");
}

void TriedPicture::paintBar(
    QPainter& painter, const QRectF& area, const TriedRow& row, const Theme& theme) const {
    double longest = 0;
    for (const TriedRow& other : m_rows)
        longest = std::max(
            {longest, barLength(other, other.seconds), barLength(other, other.predictedSeconds)});
    const auto parts = triedParts(row);
    const double length = barLength(row, row.seconds);
    if (!parts || !(length > 0))
        return;
    const double scale = area.width() / longest, inset = 0.12 * area.height();
    const std::array colours{theme.computing, theme.sending, theme.waiting};
    double left = area.left();
    for (std::size_t part = 0; part < parts->size(); ++part) {
        const double width = (*parts)[part] / row.seconds.value_or(1) * length * scale;
        FillPainter(colours[part], theme)
            .paint(painter,
                QRectF(left, area.top() + inset, width > 3 ? width - 0.7 : width,
                    area.height() - 2 * inset));
        left += width;
    }
    if (!row.predictedSeconds)
        return;
    const double x = area.left() + barLength(row, row.predictedSeconds) * scale;
    painter.setPen(QPen(theme.text, 0.16 * area.height(), Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(x, area.top() - inset), QPointF(x, area.bottom() + inset));
}

void TriedPicture::paintRow(QPainter& painter, const QRectF& area, std::size_t index,
    const Theme& theme, const QFont& font, bool marksDisplayed) const {
    const TriedRow& row = m_rows[index];
    QFont own = font;
    if (marksDisplayed && row.isDisplayed)
        own.setWeight(QFont::Bold);
    const double unit = area.height() / rowHeight;
    const QString value
        = row.seconds ? comparedText(row.phase.scenario, *row.seconds, true) : missingTimeText(row);
    const QRectF line(area.left(), area.top(), area.width(), triedTextLine * unit);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(own);
    painter.setPen(theme.text);
    drawElided(painter,
        line.adjusted(0, 0, -QFontMetricsF(own).horizontalAdvance(value) - 0.6 * unit, 0),
        names().names[static_cast<qsizetype>(index)]);
    painter.setPen(row.seconds ? theme.text : theme.secondary);
    drawElided(painter, line, value, Qt::AlignRight);
    paintBar(painter, {line.bottomLeft(), QSizeF(area.width(), 0.66 * unit)}, row, theme);
    painter.restore();
}

void TriedPicture::paint(QPainter& painter, const QRectF& area, const Theme& theme,
    const QFont& font, const QStringList&) const {
    const double unit = 11 * area.height() / preferredHeight();
    const QRectF heading(area.topLeft(), QSizeF(area.width(), triedTextLine * unit));
    painter.setFont(font);
    painter.setPen(theme.secondary);
    drawElided(painter, heading, unitText(), Qt::AlignRight);
    double top = heading.bottom();
    for (std::size_t row = 0; row < m_rows.size(); ++row) {
        const QRectF box(area.left(), top, area.width(), unit * rowHeight);
        paintRow(painter, box, row, theme, font, false);
        top = box.bottom();
    }
}

double TriedPicture::preferredHeight() const {
    return 11 * (triedTextLine + rowHeight * static_cast<double>(m_rows.size()));
}

QString TriedPicture::description(std::size_t index) const {
    const TriedRow& row = m_rows[index];
    const QString comma = QStringLiteral(", ");
    QStringList lines{settingsOf(row).join(comma)};
    lines << (row.seconds
            ? comparedText(row.phase.scenario, *row.seconds) + comma + runKindText(row.kind)
            : missingTimeText(row));
    if (row.predictedSeconds)
        lines << TriedText::tr("Predicted: %1").arg(durationText(*row.predictedSeconds));
    if (const auto parts = triedParts(row))
        lines << TriedText::tr("The median worker computes for %1, sends for %2 and waits for %3.")
                     .arg(durationText((*parts)[0]), durationText((*parts)[1]),
                         durationText((*parts)[2]));
    return (lines + eagerTexts(row)).join(u'\n');
}

FigureTable TriedPicture::table(const QStringList&) const {
    FigureTable table{{"change", "settings", "kind", "per", "time_s", "computing_s", "sending_s",
                          "waiting_s", "predicted_s", "stale_share", "skipped_share"},
        {}};
    const QString separator = QStringLiteral("; ");
    for (const TriedRow& row : m_rows) {
        const QString& name = names().names[std::ssize(table.rows)];
        QVariantList& cells = table.rows.emplace_back(
            QVariantList{name, settingsOf(row).join(separator), runKindText(row.kind),
                QLatin1String(row.perStep ? "step" : "epoch"), optionalCell(row.seconds)});
        const auto parts = triedParts(row);
        for (std::size_t part = 0; part < 3; ++part)
            cells << (parts ? QVariant((*parts)[part]) : QVariant());
        cells << optionalCell(row.predictedSeconds) << optionalCell(row.staleShare)
              << (row.staleShare ? QVariant(row.skippedShare) : QVariant());
    }
    return table;
}

QString TriedPicture::result(const QStringList&) const {
    constexpr std::size_t maxRows = 6;
    QStringList items;
    const std::size_t first = m_rows.size() - std::min(m_rows.size(), maxRows);
    for (std::size_t index = first; index < m_rows.size(); ++index) {
        const TriedRow& row = m_rows[index];
        items << QStringLiteral("%1: %2").arg(names().names[static_cast<qsizetype>(index)],
            row.seconds ? comparedText(row.phase.scenario, *row.seconds) : missingTimeText(row));
    }
    const QString list = items.join(TriedText::tr("; then "));
    return first == 0 ? list + u'.'
                      : TriedText::tr("The last %1 of %2 rows – %3.")
                            .arg(QString::number(maxRows), QString::number(m_rows.size()), list);
}

Figure triedFigure(const std::vector<TriedRow>& rows, const Scenario* current) {
    Figure figure{.title = TriedText::tr("Tried")};
    if (rows.empty()) {
        figure.emptyText = TriedText::tr("Each run and each change adds a row.");
        return figure;
    }
    const auto picture = std::make_shared<TriedPicture>(
        rows, current ? std::optional(Phase{.scenario = *current}) : std::nullopt);
    figure.picture = picture;
    figure.subtitle = showsThroughput(rows) ? picture->unitText()
                                            : TriedText::tr("time %1").arg(picture->unitText());
    figure.legend = {{.word = activityWord(Activity::Computing), .fill = BarFill::Computing},
        {.word = activityWord(Activity::Sending), .fill = BarFill::Sending},
        {.word = activityWord(Activity::Waiting), .fill = BarFill::Waiting},
        {.word = TriedText::tr("bars show the median worker")}};
    if (picture->hasPredictions())
        figure.legend.push_back({.word = TriedText::tr("predicted"), .tick = true});
    figure.source[QStringLiteral("version")] = QCoreApplication::applicationVersion();
    return figure;
}

Figure withTriedStamps(Figure tried) {
    const auto* picture = dynamic_cast<const TriedPicture*>(tried.picture.get());
    if (!picture)
        return tried;
    for (qsizetype index = 0; const TriedRow& row : picture->rows())
        tried.subjects.emplace_back(shownResultOf(row, picture->names().names[index++])).remarks
            << runKindText(row.kind);
    tried.naming = triedNaming();
    tried.source[QStringLiteral("chart")] = QStringLiteral("tried");
    tried = withCaption(std::move(tried));
    for (ResultDetail& detail : tried.details) { // the rows' names are too long to repeat
        QStringList numbers;
        for (const QString& name : detail.names)
            if (const qsizetype row = picture->names().names.indexOf(name); row >= 0)
                numbers << QString::number(row + 1);
        if (numbers.size() == detail.names.size())
            detail.names
                = {(numbers.size() == 1 ? TriedText::tr("Row %1") : TriedText::tr("Rows %1"))
                        .arg(numbers.join(QStringLiteral(", ")))};
    }
    return tried;
}

} // namespace ringside
