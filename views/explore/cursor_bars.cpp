// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/cursor_bars.h"

#include "engine/scenario/equivalence.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/words/number_text.h"
#include "views/portable/theme/symbols.h"
#include "views/theme/fill_painter.h"
#include "views/widgets/screen_reader.h"

#include <QPainter>

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

/// The second part is sending and waiting together, so it has the colour of neither.
constexpr std::array cursorBarInks{Ink::Computing, Ink::Neutral};
constexpr std::size_t maxCursorBars = 4;
constexpr double cursorBarPitch = 1.25; ///< in line heights

double sumOfParts(const std::array<double, 2>& parts) {
    return std::accumulate(parts.begin(), parts.end(), 0.0);
}

} // namespace

CursorBars::CursorBars() {
    setAccessibleName(tr("Breakdown"));
    setFocusPolicy(Qt::TabFocus);
    PaintedAccessible::install(this, {QAccessible::Chart, [this] { return text(); }});
}

CursorBars::Row CursorBars::rowOf(
    const WhatIfCurves& cursor, const Curve& curve, bool perEpoch) const {
    const WhatIfPoint& point = curve.points.begin()->second;
    const Scenario& scenario = point.setup.scenario;
    Row row{curve.name};
    const QString result = resultText(cursor.result, scenario, point.value);
    QStringList texts;
    if (m_showsTime) {
        const theory::Corrected& epoch = point.estimate.epoch;
        const double seconds
            = perEpoch ? point.estimate.wholeEpochSeconds() : point.estimate.stepSeconds;
        // Formulas and simulations divide the rest differently, so it stays one part.
        const double computing = seconds * epoch.computeSeconds / epoch.epochSeconds;
        row.parts = {computing, seconds - computing};
        texts << (point.estimate.source == EstimateSource::Approximation ? QStringLiteral("≈ ")
                                                                         : QString())
                + durationText(seconds);
        if (cursor.result > WhatIfResult::StepTime && point.fits)
            texts << result;
    } else {
        row.parts[0] = point.value;
        texts << (supports(scenario, Capability::GpuCosts)
                ? tr("%1 to %2")
                      .arg(result,
                          resultText(cursor.result, scenario,
                              peakMemory(TransformerCosts(scenario)).highBytes))
                : result);
        if (const std::string_view verdict = memoryVerdictId(scenario);
            point.fits && !verdict.empty())
            texts << (verdict == memoryVerdictIds.front() ? tr("fits") : tr("tight"));
    }
    if (!point.fits)
        texts << tr("does not fit");
    row.value = texts.join(QStringLiteral(" · "));
    return row;
}

/// Of many curves, it shows the student's own and the best others.
void CursorBars::setCursorPoints(const std::optional<WhatIfCurves>& cursor) {
    m_rows.clear();
    m_title.clear();
    if (cursor && !cursor->curves[0].points.empty()) {
        const auto& [x, own] = *cursor->curves[0].points.begin();
        const bool perEpoch = !own.exceedsData
            && (cursor->result == WhatIfResult::EpochTime
                || (cursor->result != WhatIfResult::StepTime
                    && !isTimedPerStep(own.setup.scenario)));
        m_showsTime = cursor->result != WhatIfResult::Memory;
        m_title = (!m_showsTime ? tr("At %1")
                : perEpoch      ? tr("Epoch at %1")
                                : tr("Step at %1"))
                      .arg(sliderPhrase(cursor->axis, x));
        for (const Curve& curve : cursor->curves)
            m_rows.push_back(rowOf(*cursor, curve, perEpoch));
        std::ranges::stable_sort(m_rows.begin() + 1, m_rows.end(), {},
            [](const Row& row) { return sumOfParts(row.parts); });
        m_rows.resize(std::min(m_rows.size(), maxCursorBars));
    }
    update();
}

void CursorBars::setTheme(const Theme& theme) {
    m_theme = theme;
    update();
}

QStringList CursorBars::partNames() const {
    return {tr("computing"), tr("communicating or waiting")};
}

QString CursorBars::text() const {
    QStringList lines{m_title};
    for (const Row& row : m_rows) {
        QStringList parts;
        for (std::size_t part = 0; m_showsTime && part < row.parts.size(); ++part)
            if (row.parts[part] > 0)
                parts << partNames()[qsizetype(part)] + u' ' + durationText(row.parts[part]);
        lines << QStringLiteral("%1: %2").arg(row.name, row.value)
                + (parts.isEmpty() ? QString()
                                   : QStringLiteral(" (%1)").arg(parts.join(QStringLiteral(", "))));
    }
    return lines.join(u'\n');
}

QSize CursorBars::minimumSizeHint() const {
    const double line = fontMetrics().height();
    return {int(14 * line), int(line * (cursorBarPitch * maxCursorBars + 1))};
}

void CursorBars::paintKey(QPainter& painter, double top) const {
    const QFontMetricsF metrics(font());
    const double line = metrics.height(), box = 0.6 * line;
    for (double left = 1; const Ink ink : cursorBarInks) {
        const QString name
            = partNames()[std::ranges::find(cursorBarInks, ink) - cursorBarInks.begin()];
        FillPainter(colorOf(ink, m_theme), m_theme)
            .paint(painter, {left, top + (line - box) / 2, box, box});
        painter.setPen(m_theme.secondary);
        painter.drawText(QPointF(left + 1.4 * box, top + metrics.ascent()), name);
        left += metrics.horizontalAdvance(name) + 2.6 * box;
    }
}

void CursorBars::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QFontMetricsF metrics(font());
    const double line = metrics.height(), gap = line / 2;
    double nameWidth = 0, valueWidth = 0, longest = 0;
    for (const Row& row : m_rows) {
        nameWidth = std::max(nameWidth, metrics.horizontalAdvance(row.name));
        valueWidth = std::max(valueWidth, metrics.horizontalAdvance(row.value));
        longest = std::max(longest, sumOfParts(row.parts));
    }
    nameWidth = std::min(nameWidth + 1, width() - valueWidth - 4 * gap);
    const double scale = (width() - nameWidth - valueWidth - 2 * gap - 2) / longest;
    double top = 0;
    for (const Row& row : m_rows) {
        double left = nameWidth + gap;
        for (std::size_t part = 0; part < row.parts.size(); ++part) {
            const QRectF box(left, top + 0.1 * line, scale * row.parts[part], 0.8 * line);
            if (box.width() >= 0.5)
                FillPainter(colorOf(cursorBarInks[part], m_theme), m_theme).paint(painter, box);
            left = box.right();
        }
        painter.setPen(m_theme.text);
        painter.drawText(QPointF(0, top + metrics.ascent()),
            metrics.elidedText(row.name, Qt::ElideMiddle, nameWidth));
        painter.drawText(QPointF(left + gap, top + metrics.ascent()), row.value);
        top += cursorBarPitch * line;
    }
    if (m_showsTime && !m_rows.empty())
        paintKey(painter, top);
    if (hasFocus()) {
        painter.setPen(QPen(palette().highlight(), 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

} // namespace ringside
