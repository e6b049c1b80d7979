// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/bar_painter.h"

#include "views/figure/figure_frame.h"
#include "views/lesson/chart_head.h"

#include <QFontMetricsF>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr double headOfBars = 60; ///< the hall has its headline instead
constexpr double linePitch = 1.3; ///< in words
constexpr double widestOfBars = 6; ///< in words; each of two beside each other

/// With a third digit if two different times would otherwise read the same.
QString barValueText(const AnswerPicture& picture, double value) {
    for (const AnswerColumn& one : picture.columns)
        for (const AnswerColumn& other : picture.columns)
            if (picture.unit.sameUnit({0, 1}) && one.known && other.known && value >= 1
                && std::isfinite(value)
                && valueText(picture, *one.known) == valueText(picture, *other.known)
                && std::abs(*one.known - *other.known) >= 0.01)
                return QStringLiteral("%1 s").arg(QLocale().toString(value, 'f', 2));
    return valueText(picture, value);
}

} // namespace

BarPainter::BarPainter(
    const AnswerPicture& picture, const QRectF& area, QFont font, double hallWords)
    : m_picture(picture)
    , m_area(area)
    , m_plot(area)
    , m_font(std::move(font))
    , m_inHall(hallWords > 0)
    , m_words(m_inHall ? hallWords : 14) {
    if (!m_inHall)
        m_plot.adjust(16, headOfBars, -16, -12);
    const auto labelsFit = [&] {
        const QFontMetricsF metrics(sized(m_words, false));
        for (std::size_t i = 0; i < picture.columns.size(); ++i)
            for (const QString& line : labelLines(i))
                if (metrics.horizontalAdvance(line) > slot(i).width() - 2)
                    return false;
        return true;
    };
    constexpr double smallestWords = 9;
    while (!m_inHall && m_words > smallestWords && !labelsFit())
        --m_words;
    qsizetype lines = 1;
    for (std::size_t i = 0; i < picture.columns.size(); ++i)
        lines = std::max(lines, labelLines(i).size());
    const double above = 1.6 * m_words; // of the highest bar, for its value
    m_plot.adjust(0, above, 0, -(double(lines) * linePitch + 0.4) * m_words);
}

QFont BarPainter::sized(double pixels, bool bold) const {
    QFont font = m_font;
    font.setPixelSize(std::max(1, int(std::ceil(pixels))));
    font.setWeight(bold ? QFont::DemiBold : QFont::Normal);
    return font;
}

QRectF BarPainter::slot(std::size_t column) const {
    const double width = m_plot.width() / double(m_picture.columns.size());
    return {m_plot.left() + double(column) * width, m_plot.top(), width, m_plot.height()};
}

QStringList BarPainter::labelLines(std::size_t column) const {
    QStringList lines;
    for (const QString& line : m_picture.columns[column].label.split('\n'))
        lines += brokenLines(sized(m_words, m_inHall), line, slot(column).width() - 0.4 * m_words,
            QStringLiteral(" "));
    return lines;
}

void BarPainter::paint(QPainter& painter) const {
    painter.setRenderHint(QPainter::Antialiasing);
    if (!m_inHall)
        paintChartHead(painter, m_area, m_font, m_picture);
    for (std::size_t i = 0; i < m_picture.columns.size(); ++i)
        paintColumn(painter, i);
    painter.setPen(QPen(m_picture.theme.text, m_inHall ? 0.06 * m_words : 1.5));
    painter.drawLine(m_plot.bottomLeft(), m_plot.bottomRight());
}

/// The own answer stands at the left of what the run says.
void BarPainter::paintColumn(QPainter& painter, std::size_t index) const {
    const Theme& theme = m_picture.theme;
    const QColor hue = theme.legible(m_picture.hue, 3);
    const double line = m_inHall ? 0.1 * m_words : 2;
    const AnswerColumn& column = m_picture.columns[index];
    const auto& value = column.result ? column.result : column.known;
    const QRectF room = slot(index);
    const double wide
        = std::min(0.84 * room.width(), (column.own ? 2 : 1) * widestOfBars * m_words);
    QRectF bar(room.center().x() - wide / 2, room.top(), wide, room.height());
    if (column.own) {
        QRectF own = bar;
        own.setRight(own.center().x() - 0.1 * m_words);
        bar.setLeft(bar.center().x() + 0.1 * m_words);
        paintBar(painter, own, *column.own, QPen(theme.secondary, line, Qt::DotLine), theme.panel);
    }
    if (value) {
        paintBar(painter, bar, *value,
            QPen(hue, line, column.result ? Qt::SolidLine : Qt::DashLine),
            column.result ? QBrush(hue) : QBrush(theme.soft(hue, 0.1)));
    } else {
        painter.setFont(sized(2.2 * m_words, true));
        painter.setPen(theme.text);
        painter.drawText(bar, Qt::AlignHCenter | Qt::AlignBottom, QStringLiteral("?"));
    }
    painter.setFont(sized(m_words, m_inHall));
    painter.setPen(theme.text);
    double top = m_plot.bottom() + 0.4 * m_words;
    for (const QString& words : labelLines(index)) {
        painter.drawText(QRectF(room.left(), top, room.width(), linePitch * m_words),
            Qt::AlignCenter | Qt::TextDontClip, words);
        top += linePitch * m_words;
    }
}

/// What never came to an end fills its place.
void BarPainter::paintBar(QPainter& painter, const QRectF& place, double value, const QPen& pen,
    const QBrush& brush) const {
    double axisTop = m_picture.axis.high;
    for (const AnswerColumn& column : m_picture.columns) // an answer may exceed every result
        if (column.own && std::isfinite(*column.own))
            axisTop = std::max(axisTop, *column.own);
    const double share = std::clamp(value / axisTop, 0.0, 1.0);
    QRectF bar = place;
    bar.setTop(place.bottom() - share * place.height());
    painter.setPen(pen);
    painter.setBrush(brush);
    if (share > 0)
        painter.drawRect(bar);
    painter.setFont(
        sized(m_inHall ? m_words : m_words + 1, m_inHall || pen.style() == Qt::SolidLine));
    painter.setPen(pen.style() == Qt::DotLine ? m_picture.theme.secondary : m_picture.theme.text);
    const double high = 1.5 * m_words;
    const QString words = barValueText(m_picture, value);
    // The run's bar follows at the right of the learner's.
    const bool leans = pen.style() == Qt::DotLine
        && QFontMetricsF(painter.font()).horizontalAdvance(words) > bar.width();
    painter.drawText(QRectF(bar.left(), bar.top() - high, bar.width(), high),
        (leans ? Qt::AlignRight : Qt::AlignHCenter) | Qt::AlignVCenter | Qt::TextDontClip, words);
}

} // namespace ringside
