// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_frame.h"

#include "views/figure/figure_caption.h"
#include "views/figure/figure_chart.h"

#include <QFontMetricsF>

#include <algorithm>

namespace ringside {

namespace {
// In heights of text.
constexpr double lineHeight = 1.5;
constexpr double titleLarger = 3; ///< pixels at 11 px text

} // namespace

QStringList brokenLines(
    const QFont& font, const QString& text, double width, const QString& separator) {
    const QFontMetricsF metrics(font);
    QStringList lines;
    if (text.isEmpty())
        return lines;
    for (const QString& piece : text.split(separator)) {
        const QString longer = lines.isEmpty() ? piece : lines.back() + separator + piece;
        if (lines.isEmpty() || metrics.horizontalAdvance(longer) > width)
            lines << piece;
        else
            lines.back() = longer;
    }
    return lines;
}

double balancedWidth(const QFont& font, const QString& text, double widest) {
    const auto lines
        = [&](double width) { return brokenLines(font, text, width, QStringLiteral(" ")).size(); };
    const auto fewest = lines(widest);
    const double step = widest / 40;
    double width = widest;
    while (width > widest / 2 && lines(width - step) == fewest)
        width -= step;
    return width;
}

FigureFrame::FigureFrame(const FigureChart& chart)
    : m_chart(chart)
    , m_line(chart.textPixels())
    , m_width(chart.size().width() - 1.4 * chart.textPixels()) {
    const Figure& figure = chart.figure();
    if (!chart.standalone())
        return;
    const QFont small = chart.textFont(), large = chart.textFont(titleLarger, QFont::DemiBold);
    const QString space = QStringLiteral(" ");
    m_title = brokenLines(large, figure.title, m_width, space);
    const double used = QFontMetricsF(large).horizontalAdvance(figure.title) + 2 * m_line;
    m_subtitleBeside = m_title.size() == 1
        && used + QFontMetricsF(small).horizontalAdvance(figure.subtitle) <= m_width;
    m_subtitle = m_subtitleBeside ? QStringList{figure.subtitle}
                                  : brokenLines(small, figure.subtitle, m_width, space);
    m_caption = brokenLines(small, figure.caption, m_width, space);
    m_stamps = brokenLines(small, figureConditions(figure), m_width, space);
}

double FigureFrame::above() const {
    const auto lines = double(m_subtitleBeside ? 0 : m_subtitle.size());
    return m_title.isEmpty() ? 0
                             : (0.7 + 1.8 * double(m_title.size()) + lineHeight * lines) * m_line;
}

double FigureFrame::below() const {
    const auto lines = double(m_caption.size() + m_stamps.size());
    return lines > 0 ? (0.4 + lineHeight * lines) * m_line : 0;
}

void FigureFrame::paint(QPainter& painter) const {
    const double left = 0.7 * m_line;
    const auto capHeight = [&] { return QFontMetricsF(painter.font()).capHeight(); };
    double y = 0.6 * m_line;
    painter.setFont(m_chart.textFont(titleLarger, QFont::DemiBold));
    painter.setPen(m_chart.theme().text);
    for (const QString& line : m_title) {
        y += 1.8 * m_line;
        painter.drawText(QPointF(left, y - 0.9 * m_line + capHeight() / 2), line);
    }
    painter.setFont(m_chart.textFont());
    painter.setPen(m_chart.theme().secondary);
    for (const QString& line : m_subtitle) {
        y += m_subtitleBeside ? 0 : lineHeight * m_line;
        const double x = m_subtitleBeside
            ? left + m_width - QFontMetricsF(painter.font()).horizontalAdvance(line)
            : left;
        painter.drawText(
            QPointF(x, y - (m_subtitleBeside ? 0.9 : 0.75) * m_line + capHeight() / 2), line);
    }
    const double bottom = m_chart.size().height() - 0.5 * m_line;
    const double texts = lineHeight * double(m_caption.size() + m_stamps.size()) * m_line;
    double baseline = bottom - texts;
    painter.setPen(m_chart.theme().text);
    for (const QString& line : m_caption)
        painter.drawText(QPointF(left, baseline += lineHeight * m_line), line);
    painter.setPen(m_chart.theme().secondary);
    for (const QString& line : m_stamps)
        painter.drawText(QPointF(left, baseline += lineHeight * m_line), line);
}

} // namespace ringside
