// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/answer_picture.h"

#include "views/portable/lesson/prepared_lesson.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

struct AnswerText {
    Q_DECLARE_TR_FUNCTIONS(AnswerChart)
};

constexpr double titleHeight = 60, valuesWidth = 62;
constexpr double letterDistance = 42; ///< beside the true place, so that the result can land

} // namespace

QString valueText(const AnswerPicture& picture, double value) {
    Quantity quantity = picture.unit;
    quantity.value = value;
    return QString::fromStdString(lessonNumber(quantity));
}

QString tickText(const AnswerPicture& picture, double value) {
    if (value == 0)
        return QStringLiteral("0");
    return picture.unit.sameUnit({0, 1})
        ? QStringLiteral("%1 s").arg(QLocale().toString(value, 'g', 3))
        : valueText(picture, value);
}

QString accessibleText(const AnswerPicture& picture) {
    QStringList spoken;
    for (const AnswerColumn& column : picture.columns) {
        if (column.known)
            spoken += AnswerText::tr("%1: %2").arg(column.label, valueText(picture, *column.known));
        if (column.own)
            spoken += AnswerText::tr("%1, your answer: %2")
                          .arg(column.label, valueText(picture, *column.own));
        if (column.result)
            spoken += AnswerText::tr("%1, result: %2")
                          .arg(column.label, valueText(picture, *column.result));
    }
    return spoken.join(QStringLiteral("; "));
}

AnswerPainter::AnswerPainter(
    const AnswerPicture& picture, const QRectF& area, QFont font, double hallWords)
    : m_picture(picture)
    , m_area(area)
    , m_font(std::move(font))
    , m_hallWords(hallWords)
    , m_words(inHall() ? hallWords : 14)
    , m_letter(inHall() ? 0.62 * hallWords : 14)
    , m_mark(inHall() ? 0.7 * hallWords : 13)
    , m_line(inHall() ? 0.15 * hallWords : 2.5) {
    qsizetype lines = 1; // of the labels below
    for (const AnswerColumn& column : picture.columns)
        lines = std::max(lines, column.label.count('\n') + 1);
    lines += picture.axisName.isEmpty() ? 0 : 1;
    const double below = (0.4 + 1.36 * double(lines)) * m_words;
    const double above = tellsValues() ? 1.8 * m_words : m_letter + m_line;
    m_plot = inHall() ? area.adjusted(m_words, above, -besidePlot(), -below)
                      : area.adjusted(valuesWidth + 22, titleHeight + 14, -besidePlot(), -52);
    if (inHall() && !picture.bars && !picture.columns.empty())
        placeAudienceAxis();
    placeColumns();
    placeOptions();
    placeCurves();
}

/// Makes space for the y axis: its title above the plot and its labels at the left.
void AnswerPainter::placeAudienceAxis() {
    const QFontMetricsF metrics(sized(m_words));
    // Until there is a result, the headline names the quantity and the answers need the height.
    if (std::ranges::any_of(m_picture.columns,
            [](const AnswerColumn& column) { return column.result.has_value(); })) {
        m_axisTitle = m_area;
        m_axisTitle.setHeight(
            metrics.boundingRect(m_area, Qt::TextWordWrap, m_picture.title).height());
        m_area.setTop(m_axisTitle.bottom());
        m_plot.setTop(m_plot.top() + m_axisTitle.height());
    }
    const FigureAxis& axis = m_picture.axis;
    const int steps = std::max(1, qRound(axis.high / axis.step));
    const int stride = std::clamp(
        int(std::ceil(1.4 * m_words * steps / std::max(m_plot.height(), 1.0))), 1, steps);
    double widest = 0;
    for (int step = 0; step <= steps; step += stride) {
        m_ticks.push_back(step * axis.step);
        widest = std::max(widest, metrics.horizontalAdvance(tickText(m_picture, m_ticks.back())));
    }
    m_plot.setLeft(m_plot.left() + widest);
}

/// Room for the letters and what they stand for.
double AnswerPainter::besidePlot() const {
    if (inHall())
        return (tellsValues() ? 1 : 2.4) * m_words;
    if (m_picture.options.empty())
        return 64;
    const QFontMetricsF metrics(sized(15, true));
    double widest = metrics.horizontalAdvance(AnswerText::tr("result ✓"));
    for (const AnswerOption& option : m_picture.options)
        widest = std::max(widest, metrics.horizontalAdvance(valueText(m_picture, option.value)));
    return letterDistance + m_letter + 12 + widest;
}

QFont AnswerPainter::sized(double pixels, bool bold) const {
    QFont font = m_font;
    font.setPixelSize(std::max(1, int(std::ceil(pixels))));
    font.setWeight(bold ? QFont::DemiBold : QFont::Normal);
    return font;
}

/// True to scale where the labels have room, else equally far apart.
void AnswerPainter::placeColumns() {
    const auto& columns = m_picture.columns;
    const std::size_t count = columns.size();
    for (std::size_t i = 0; i < count; ++i)
        m_columns.push_back(count < 2
                ? m_plot.right()
                : m_plot.left() + double(i) / double(count - 1) * m_plot.width());
    if (count < 3 || std::ranges::any_of(columns, [](const AnswerColumn& c) { return !c.x; }))
        return;
    const double first = *columns.front().x, span = *columns.back().x - first;
    std::vector<double> scaled;
    for (const AnswerColumn& column : columns)
        scaled.push_back(m_plot.left() + (*column.x - first) / span * m_plot.width());
    const QFontMetricsF metrics(sized(m_words));
    for (std::size_t i = 1; i < count; ++i) {
        const double words = (metrics.size(0, columns[i - 1].label).width()
                                 + (i + 1 < count ? metrics.size(0, columns[i].label).width() : 0))
            / 2;
        if (scaled[i] - scaled[i - 1] < words + 0.6 * m_words)
            return;
    }
    m_columns = std::move(scaled);
}

/// Letters stand apart from each other; a tick joins each to its true value.
void AnswerPainter::placeOptions() {
    const auto& options = m_picture.options;
    std::vector<std::size_t> order(options.size());
    for (std::size_t i = 0; i < order.size(); ++i)
        order[i] = i;
    std::ranges::sort(order, {}, [&](std::size_t i) { return -options[i].value; });
    std::vector<double> wanted;
    for (const std::size_t i : order)
        wanted.push_back(placeOf(m_columns.size() - 1, options[i].value).y());
    const double pitch = (inHall() ? 2.1 : 3) * m_letter; // two lines: whose it is, and the value
    const std::vector<double> heights
        = spreadLabels(wanted, pitch, m_area.top() + m_letter, m_plot.bottom());
    m_options.resize(options.size());
    for (std::size_t place = 0; place < order.size(); ++place)
        m_options[order[place]]
            = QPointF(m_plot.right() + (inHall() ? 1.6 * m_words : letterDistance), heights[place]);
}

/// In the column in which the nearest two of them are the farthest apart.
void AnswerPainter::placeCurves() {
    const auto& curves = m_picture.curves;
    double best = -1;
    for (std::size_t column = 0; column < m_columns.size() && !curves.empty(); ++column) {
        std::vector<std::pair<double, std::size_t>> heights;
        for (std::size_t i = 0; i < curves.size(); ++i)
            if (curves[i].values[column])
                heights.emplace_back(placeOf(column, *curves[i].values[column]).y(), i);
        if (heights.size() < curves.size())
            continue;
        std::ranges::sort(heights);
        double nearest = m_plot.height();
        std::vector<double> wanted{heights[0].first};
        for (std::size_t i = 1; i < heights.size(); ++i) {
            nearest = std::min(nearest, heights[i].first - heights[i - 1].first);
            wanted.push_back(heights[i].first);
        }
        if (nearest <= best)
            continue;
        best = nearest;
        const std::vector<double> free = spreadLabels(
            wanted, 2.1 * m_letter, m_area.top() + m_letter, m_plot.bottom() - m_letter);
        m_curves.resize(curves.size());
        m_curvePlaces.resize(curves.size());
        const double beside = column + 1 == m_columns.size() ? 1.6 * m_words : 0;
        for (std::size_t i = 0; i < heights.size(); ++i) {
            m_curvePlaces[heights[i].second] = {m_columns[column], heights[i].first};
            m_curves[heights[i].second] = {m_columns[column] + beside, free[i]};
        }
    }
}

QPointF AnswerPainter::placeOf(std::size_t column, double value) const {
    const double share = std::clamp(value / m_picture.axis.high, 0.0, 1.0);
    return {m_columns.at(column), m_plot.bottom() - share * m_plot.height()};
}

double AnswerPainter::valueAt(double y) const {
    return (m_plot.bottom() - y) / m_plot.height() * m_picture.axis.high;
}

std::optional<std::size_t> AnswerPainter::optionAt(const QPointF& point) const {
    for (std::size_t i = 0; i < m_options.size(); ++i)
        if (std::abs(point.y() - m_options[i].y()) < 1.2 * m_letter
            && point.x() > m_options[i].x() - m_letter)
            return i;
    return std::nullopt;
}

std::optional<std::size_t> AnswerPainter::columnAt(const QPointF& point) const {
    std::optional<std::size_t> nearest;
    for (std::size_t i = 0; i < m_columns.size(); ++i)
        if (m_picture.columns[i].drawn
            && (!nearest
                || std::abs(point.x() - m_columns[i]) < std::abs(point.x() - m_columns[*nearest])))
            nearest = i;
    return nearest;
}

} // namespace ringside
