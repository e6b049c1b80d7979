// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/chart_head.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPen>
#include <QPolygonF>

#include <algorithm>

namespace ringside {

std::vector<ChartKeyEntry> chartKey(const AnswerPicture& picture) {
    const auto any = [&](auto has) { return std::ranges::any_of(picture.columns, has); };
    std::vector<ChartKeyEntry> key;
    // A run's bar replaces the simulated one.
    if (any([&](const AnswerColumn& c) { return c.known && !(picture.bars && c.result); }))
        key.push_back(
            {ValueSource::Simulation, QCoreApplication::translate("AnswerChart", "simulated")});
    if (any([](const AnswerColumn& c) { return c.own.has_value(); }))
        key.push_back(
            {ValueSource::Answer, QCoreApplication::translate("AnswerChart", "your answer")});
    if (any([](const AnswerColumn& c) { return c.result.has_value(); }))
        key.push_back({ValueSource::Run,
            picture.bars ? QCoreApplication::translate("AnswerChart", "run")
                         : QCoreApplication::translate("AnswerChart", "result")});
    return key;
}

void paintValueMark(QPainter& painter, const AnswerPicture& picture, ValueSource source,
    const QRectF& box, double line) {
    const Theme& theme = picture.theme;
    const QColor hue = theme.legible(picture.hue, 3);
    const bool isAnswer = source == ValueSource::Answer;
    QPen pen(isAnswer ? theme.secondary : hue, line, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin);
    painter.setBrush(source == ValueSource::Run ? hue : theme.panel);
    if (picture.bars && source != ValueSource::Run) {
        pen.setStyle(isAnswer ? Qt::DotLine : Qt::DashLine);
        painter.setBrush(isAnswer ? theme.panel : theme.soft(hue, 0.1));
    }
    painter.setPen(pen);
    if (!isAnswer || picture.bars) {
        painter.drawRect(box);
        return;
    }
    const QPointF middle = box.center(), across(0.65 * box.width(), 0), up(0, 0.65 * box.height());
    painter.drawPolygon(QPolygonF{middle - across, middle - up, middle + across, middle + up});
}

void paintChartHead(
    QPainter& painter, const QRectF& area, const QFont& words, const AnswerPicture& picture) {
    constexpr double side = 10, toText = 6, gap = 12;
    QRectF line(area.left() + 20, area.top() + 10, area.width() - 40, 28);
    QFont font = words;
    font.setWeight(QFont::DemiBold);
    for (int pixels = 15; pixels > 10; --pixels) {
        font.setPixelSize(pixels);
        if (QFontMetricsF(font).horizontalAdvance(picture.title) <= line.width())
            break;
    }
    painter.setFont(font);
    painter.setPen(picture.theme.text);
    painter.drawText(line, Qt::AlignVCenter, picture.title);
    const double title = QFontMetricsF(font).horizontalAdvance(picture.title) + gap;
    font.setPixelSize(13);
    font.setWeight(QFont::Normal);
    painter.setFont(font);
    const QFontMetricsF metrics(font);
    const auto write = [&](const QString& text) {
        painter.setPen(picture.theme.secondary);
        painter.drawText(line, Qt::AlignVCenter | Qt::TextDontClip, text);
        line.setLeft(line.left() + metrics.horizontalAdvance(text) + gap);
    };
    const auto wrapFor = [&](double width) {
        if (width > line.width())
            line = QRectF(area.left() + 20, line.top() + 18, area.width() - 30, line.height());
    };
    line.setLeft(line.left() + title);
    if (!picture.remark.isEmpty()) {
        wrapFor(metrics.horizontalAdvance(picture.remark));
        write(picture.remark);
    }
    for (const auto& [source, text] : chartKey(picture)) {
        wrapFor(side + toText + metrics.horizontalAdvance(text));
        paintValueMark(painter, picture, source,
            QRectF(line.left(), line.center().y() - side / 2, side, side), picture.bars ? 1.2 : 2);
        line.setLeft(line.left() + side + toText);
        write(text);
    }
}

} // namespace ringside
