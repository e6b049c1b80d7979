// SPDX-License-Identifier: GPL-3.0-or-later
// Lines, marks and letters of an answer's chart.
#include "views/lesson/answer_picture.h"

#include "views/lesson/bar_painter.h"
#include "views/lesson/chart_head.h"
#include "views/theme/window_style.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

namespace {

struct MarkText {
    Q_DECLARE_TR_FUNCTIONS(AnswerChart)
};

double highestOf(const AnswerColumn& column) {
    return std::max({column.known.value_or(0), column.own.value_or(0), column.result.value_or(0)});
}

/// Whether a run gave what this answer said.
bool hits(const std::optional<double>& result, const AnswerOption& option) {
    return result && std::abs(*result - option.value) < 0.02 * std::abs(option.value);
}

} // namespace

void AnswerPainter::paint(QPainter& painter) const {
    if (m_picture.bars)
        return BarPainter(m_picture, m_area, m_font, m_hallWords).paint(painter);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_columns.empty())
        return;
    const Theme& theme = m_picture.theme;
    const QColor hue = theme.legible(m_picture.hue, 3);
    paintAxes(painter);
    paintLabels(painter);
    const std::array series{Series{&AnswerColumn::known, QPen(hue, m_line, Qt::DashLine), false},
        Series{&AnswerColumn::own, QPen(theme.secondary, m_line, Qt::DotLine), false},
        Series{&AnswerColumn::result, QPen(hue, 1.2 * m_line), true}};
    for (const Series& one : series)
        paintLine(painter, one);
    if (!m_options.empty() && !inHall()) {
        painter.setPen(QPen(theme.ink, 1.5));
        painter.drawLine(QPointF(m_plot.right(), m_plot.top()), m_plot.bottomRight());
    }
    paintCurves(painter);
    for (std::size_t i = 0; i < m_options.size(); ++i)
        paintOption(painter, i);
    for (const Series& one : series) // above all lines
        paintMarks(painter, one);
}

void AnswerPainter::paintAudienceAxis(QPainter& painter) const {
    const double x = m_plot.left() - 0.6 * m_words;
    painter.setPen(QPen(m_picture.theme.text, 0.06 * m_words));
    painter.drawLine(QPointF(x, m_plot.bottom()), QPointF(m_area.right(), m_plot.bottom()));
    painter.drawLine(QPointF(x, m_plot.top()), QPointF(x, m_plot.bottom()));
    painter.setFont(sized(m_words));
    if (!m_axisTitle.isEmpty())
        painter.drawText(m_axisTitle, Qt::TextWordWrap, m_picture.title);
    for (const double value : m_ticks) {
        const double y = placeOf(0, value).y();
        painter.drawLine(QPointF(x - 0.15 * m_words, y), QPointF(x, y));
        painter.drawText(
            QRectF(QPointF(m_area.left(), y - m_words), QPointF(x - 0.3 * m_words, y + m_words)),
            Qt::AlignRight | Qt::AlignVCenter, tickText(m_picture, value));
    }
}

void AnswerPainter::paintAxes(QPainter& painter) const {
    const Theme& theme = m_picture.theme;
    if (inHall())
        return paintAudienceAxis(painter);
    paintChartHead(painter, m_area, m_font, m_picture);
    painter.setFont(sized(13));
    for (double value = 0; value <= m_picture.axis.high * 1.001; value += m_picture.axis.step) {
        const double y = placeOf(0, value).y();
        painter.setPen(theme.grid);
        painter.drawLine(QPointF(m_plot.left() - 14, y), QPointF(m_plot.right(), y));
        painter.setPen(theme.secondary);
        painter.drawText(QRectF(m_area.left(), y - 10, m_plot.left() - 22 - m_area.left(), 20),
            Qt::AlignRight | Qt::AlignVCenter, tickText(m_picture, value));
    }
}

/// The last one is the question's, and stands out; it makes way for the one before it.
void AnswerPainter::paintLabels(QPainter& painter) const {
    const auto& columns = m_picture.columns;
    painter.setPen(m_picture.theme.text);
    double free = m_area.left();
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const bool asked = i + 1 == columns.size() && !m_picture.options.empty();
        painter.setFont(sized(m_words, inHall() || asked));
        const QSizeF size = QFontMetricsF(painter.font()).size(0, columns[i].label);
        const double x = std::min(
            std::max(free, m_columns[i] - size.width() / 2), m_area.right() - size.width() - 4);
        free = x + size.width() + 0.5 * m_words;
        painter.drawText(QRectF(QPointF(x, m_plot.bottom() + 0.35 * m_words), size),
            Qt::AlignHCenter | Qt::AlignTop, columns[i].label);
    }
    if (inHall())
        painter.drawText(
            QRectF(m_area.left(), m_area.bottom() - 1.36 * m_words, m_area.width(), 1.36 * m_words),
            Qt::AlignHCenter | Qt::AlignTop, m_picture.axisName);
}

/// Values with the same look are joined; a line of one's own begins at the last known value.
void AnswerPainter::paintLine(QPainter& painter, const Series& series) const {
    const auto& columns = m_picture.columns;
    const auto height = [&](std::size_t i) {
        return (columns[i].*series.value).has_value() ? columns[i].*series.value : columns[i].known;
    };
    painter.setPen(series.pen);
    for (std::size_t i = 1; i < columns.size(); ++i) {
        const bool own
            = (columns[i].*series.value).has_value() || (columns[i - 1].*series.value).has_value();
        const bool falls
            = series.filled && m_picture.landed < 1; // its line comes when it has landed
        if (own && !falls && height(i - 1) && height(i))
            painter.drawLine(placeOf(i - 1, *height(i - 1)), placeOf(i, *height(i)));
    }
    if (series.value == &AnswerColumn::own && m_picture.chosen) {
        painter.setPen(QPen(m_picture.theme.text, 1, Qt::DashLine));
        painter.drawLine(
            placeOf(*m_picture.chosen, 0), placeOf(*m_picture.chosen, m_picture.axis.high));
    }
}

void AnswerPainter::paintMarks(QPainter& painter, const Series& series) const {
    const auto& columns = m_picture.columns;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (!(columns[i].*series.value))
            continue;
        const QPointF place = placeOf(i, *(columns[i].*series.value));
        const double above
            = series.filled ? (1 - m_picture.landed) * (place.y() - m_plot.top()) : 0;
        const ValueSource source = series.filled ? ValueSource::Run
            : series.value == &AnswerColumn::own ? ValueSource::Answer
                                                 : ValueSource::Simulation;
        paintValueMark(painter, m_picture, source,
            QRectF(place - QPointF(m_mark / 2, m_mark / 2 + above), QSizeF(m_mark, m_mark)),
            m_line);
        if (tellsValues() || (!inHall() && i + 1 < columns.size()))
            paintValue(painter, i, series.value); // else the letters say it
    }
}

/// Beside the lines that meet there: above a peak, below a valley, at the right of a slope that
/// falls. Of two values in one column the higher one has its words above.
void AnswerPainter::paintValue(QPainter& painter, std::size_t column, Value value) const {
    const auto& columns = m_picture.columns;
    const double shown = *(columns[column].*value);
    const auto isHigher = [&](std::size_t other) {
        return other < columns.size() && other != column && highestOf(columns[other]) > shown;
    };
    const bool falls = column > 0 && isHigher(column - 1), rises = isHigher(column + 1);
    const QPointF place = placeOf(column, shown);
    const double k = inHall() ? m_words / 15 : 1;
    const bool room = place.y() + 31 * k < m_plot.bottom(); // above the labels of the axis
    const bool below = room && (highestOf(columns[column]) > shown || rises);
    painter.setFont(sized(15 * k, inHall() || value == &AnswerColumn::result));
    painter.setPen(value == &AnswerColumn::own ? m_picture.theme.secondary : m_picture.theme.text);
    const QString words = valueText(m_picture, shown);
    const double width = QFontMetricsF(painter.font()).horizontalAdvance(words);
    const double left = place.x() + (falls && !below ? 4 * k : -width / 2);
    painter.drawText(
        QRectF(std::max(m_ticks.empty() ? m_area.left() : m_plot.left() - 0.4 * m_words,
                   std::min(left, (m_options.empty() ? m_area : m_plot).right() - width - 2)),
            place.y() + (below ? 9 : -31) * k, width + 2, 22 * k),
        Qt::AlignVCenter, words);
}

/// A letter in a disc, whose edge is drawn by the pen that is set.
void AnswerPainter::paintLetter(
    QPainter& painter, const QPointF& middle, const QString& letter, const QColor& fill) const {
    const Theme& theme = m_picture.theme;
    const QColor edge = painter.pen().color();
    painter.setBrush(fill);
    painter.drawEllipse(middle, m_letter, m_letter);
    painter.setFont(sized(inHall() ? 0.87 * m_words : 14, true));
    painter.setPen(fill == theme.panel ? (inHall() ? theme.text : edge) : readableOn(fill));
    painter.drawText(QRectF(middle - QPointF(m_letter, m_letter), QSizeF(m_letter, m_letter) * 2),
        Qt::AlignCenter, letter);
}

/// Whole curves to choose, each with its letter.
void AnswerPainter::paintCurves(QPainter& painter) const {
    const Theme& theme = m_picture.theme;
    for (std::size_t i = 0; i < m_curves.size(); ++i) {
        painter.setPen(QPen(theme.secondary, 0.6 * m_line, Qt::DotLine));
        const auto& values = m_picture.curves[i].values;
        const auto at = [&](std::size_t column) {
            return placeOf(
                column, values[column].value_or(m_picture.columns[column].known.value_or(0)));
        };
        for (std::size_t column = 1; column < values.size(); ++column)
            painter.drawLine(at(column - 1), at(column));
        painter.setPen(QPen(theme.ink, inHall() ? 0.05 * m_words : 1.5));
        painter.drawLine(m_curvePlaces[i], m_curves[i]);
        paintLetter(painter, m_curves[i], m_picture.curves[i].letter, theme.panel);
    }
}

/// The learner's is grey once the run has spoken, the run's has the architecture's hue.
void AnswerPainter::paintOption(QPainter& painter, std::size_t option) const {
    const Theme& theme = m_picture.theme;
    const AnswerColumn& asked = m_picture.columns.back();
    const AnswerOption& answer = m_picture.options[option];
    const bool over = asked.result && m_picture.landed >= 1;
    const bool own = asked.own == answer.value, result = over && hits(asked.result, answer);
    const QColor hue = buttonGround(m_picture.hue);
    const QColor fill = result || (own && !over) ? hue : own ? theme.secondary : theme.panel;
    const QColor faint = over && !own && !result ? theme.soft(theme.secondary, 0.6) : theme.ink;
    const QPointF from = placeOf(m_columns.size() - 1, answer.value), middle = m_options[option];
    painter.setPen(QPen(faint, inHall() ? 0.05 * m_words : 1.5));
    painter.drawLine(from, middle - QPointF(m_letter, 0));
    paintLetter(painter, middle, answer.letter, fill);
    if (inHall())
        return;
    const QString whose = !over ? QString()
        : own && result         ? MarkText::tr("result ✓")
        : result                ? MarkText::tr("result")
        : own                   ? MarkText::tr("you")
                                : QString();
    const QString value = valueText(m_picture, answer.value);
    painter.setFont(sized(15, own || result));
    painter.setPen(over && !result ? theme.secondary : theme.text);
    painter.drawText(QRectF(middle + QPointF(m_letter + 7, -20), QSizeF(120, 40)), Qt::AlignVCenter,
        whose.isEmpty() ? value : whose + '\n' + value);
}

} // namespace ringside
