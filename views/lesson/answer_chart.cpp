// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/answer_chart.h"
#include "views/widgets/screen_reader.h"

#include "views/theme/system_font.h"

#include <QKeyEvent>
#include <QMouseEvent>

#include <algorithm>

namespace ringside {

namespace {

constexpr int fallMs = 600;
constexpr QSize minChartSize(320, 260);

/// The chart grows with the font, as far as its size allows.
double zoomOf(const QWidget& chart) {
    return std::max(1.0,
        std::min({textScaleOf(chart.font()), double(chart.width()) / minChartSize.width(),
            double(chart.height()) / minChartSize.height()}));
}

} // namespace

AnswerChart::AnswerChart(QWidget* parent)
    : QWidget(parent) {
    // Once hidden, it may still hold the picture of another lesson.
    PaintedAccessible::install(this,
        {QAccessible::Chart, [this] { return isVisible() ? accessibleText(m_picture) : QString(); },
            [this] { return isVisible() ? m_picture.title : QString(); }});
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(minChartSize);
    m_fall.setStartValue(0.0);
    m_fall.setEndValue(1.0);
    m_fall.setDuration(fallMs);
    m_fall.setEasingCurve(QEasingCurve::InQuad);
    connect(&m_fall, &QVariantAnimation::valueChanged, this, [this](const QVariant& part) {
        m_picture.landed = part.toDouble();
        update();
    });
}

void AnswerChart::setTheme(const Theme& theme, ArchitectureKind kind) {
    m_kind = kind;
    m_picture.theme = theme;
    m_picture.hue = theme.hue(kind);
    update();
}

void AnswerChart::setPicture(AnswerPicture picture) {
    picture.theme = m_picture.theme;
    picture.hue = m_picture.hue;
    m_picture = std::move(picture);
    m_fall.stop();
    m_locked = false;
    const auto& columns = m_picture.columns;
    const auto first = std::ranges::find(columns, true, &AnswerColumn::drawn);
    m_column = first == columns.end() ? 0 : std::size_t(first - columns.begin());
    setFocusPolicy(first == columns.end() ? Qt::TabFocus : Qt::StrongFocus);
    setAccessibleName(m_picture.title);
    showColumn();
}

void AnswerChart::setOwn(std::size_t column, double value) {
    m_picture.columns.at(column).own = value;
    showColumn();
}

void AnswerChart::draw(double value) {
    setOwn(m_column, std::clamp(value, 0.0, m_picture.axis.high));

    emit drawn();
}

void AnswerChart::setResult(std::size_t column, double value) {
    m_picture.columns.at(column).result = value;
    showColumn();
}

void AnswerChart::setLocked(bool locked) {
    m_locked = locked;
    showColumn();
}

bool AnswerChart::isComplete() const {
    return std::ranges::all_of(
        m_picture.columns, [](const AnswerColumn& column) { return !column.drawn || column.own; });
}

void AnswerChart::land() {
    if (isVisible() && !m_still)
        m_fall.start();
}

/// The column that keys move is marked while they do.
void AnswerChart::showColumn() {
    const bool keys = hasFocus() && !m_locked && m_column < m_picture.columns.size()
        && m_picture.columns[m_column].drawn;
    m_picture.chosen = keys ? std::optional(m_column) : std::nullopt;
    update();
}

AnswerPainter AnswerChart::painter() const {
    return {m_picture, QRectF(QPointF(), QSizeF(size()) / zoomOf(*this)), font()};
}

void AnswerChart::paintEvent(QPaintEvent*) {
    QPainter device(this);
    device.scale(zoomOf(*this), zoomOf(*this));
    painter().paint(device);
}

void AnswerChart::focusInEvent(QFocusEvent*) {
    showColumn();
}

void AnswerChart::focusOutEvent(QFocusEvent*) {
    showColumn();
}

void AnswerChart::drawAt(const QPointF& position) {
    const auto column = painter().columnAt(position);
    if (m_locked || !column)
        return;
    m_column = *column;
    draw(painter().valueAt(position.y()));
}

void AnswerChart::mousePressEvent(QMouseEvent* event) {
    if (const auto option = painter().optionAt(event->position() / zoomOf(*this));
        option && !m_locked)
        emit optionClicked(int(*option));
    else
        drawAt(event->position() / zoomOf(*this));
}

void AnswerChart::mouseMoveEvent(QMouseEvent* event) {
    drawAt(event->position() / zoomOf(*this));
}

/// Left and right choose the point, up and down move it by a twentieth of the axis, with Shift by a
/// hundredth.
void AnswerChart::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool sideways = key == Qt::Key_Left || key == Qt::Key_Right;
    const bool upright = key == Qt::Key_Up || key == Qt::Key_Down;
    const auto& columns = m_picture.columns;
    if (m_locked || columns.empty() || !columns[m_column].drawn || (!sideways && !upright))
        return QWidget::keyPressEvent(event);
    if (sideways) {
        const std::size_t step = key == Qt::Key_Right ? 1 : columns.size() - 1; // back, modulo
        std::size_t next = (m_column + step) % columns.size();
        while (!columns[next].drawn)
            next = (next + step) % columns.size();
        m_column = next;
        showColumn();
    } else {
        const double part = event->modifiers() & Qt::ShiftModifier ? 0.01 : 0.05;
        const double from = columns[m_column].own.value_or(m_picture.axis.high / 2);
        draw(from + (key == Qt::Key_Up ? part : -part) * m_picture.axis.high);
    }
    const AnswerColumn& column = columns[m_column];
    const QString place = QStringLiteral("%1 %2").arg(m_picture.axisName, column.label).trimmed();
    speak(this,
        column.own ? QStringLiteral("%1: %2").arg(place, valueText(m_picture, *column.own))
                   : place);
}

} // namespace ringside
