// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/panel_painter.h"

#include "engine/answer/setup_answer.h"
#include "views/charts/chart_run.h"
#include "views/portable/scene/deciding_scene.h"
#include "views/stage/scene_painter.h"

#include <QFontInfo>

#include <algorithm>
#include <cmath>

namespace ringside {

PanelPainter::PanelPainter(const PanelPlace& place, bool omitsBars)
    : m_place(place)
    , m_barLines(stepBarsLines(omitsBars)) {
    const double lines = decidingHeight + stepBarsLines(false).first;
    const double fitting = place.area.height() / lines / StageScene{.textSize = 1}.lineHeight();
    m_textSize = std::max(
        minTextPixels, std::floor(std::min<double>(QFontInfo(place.font).pixelSize(), fitting)));
}

QRectF PanelPainter::below() const {
    return m_place.area.adjusted(0, decidingHeight * lineHeight(), 0, 0);
}

WorkerRows PanelPainter::rows(const WaitRows& waits, const ContributionRows& contributions,
    Step round, bool isReplay, bool isBelow) const {
    return {waits, contributions, round,
        isReplay ? WorkerRows::Marks::Replay : WorkerRows::Marks::Live,
        isBelow ? below() : m_place.area, static_cast<double>(QFontInfo(m_place.font).pixelSize())};
}

double PanelPainter::heightWithBars() const {
    return std::clamp(m_place.area.height(), (decidingHeight + m_barLines.first) * lineHeight(),
        (decidingHeight + m_barLines.second) * lineHeight());
}

void PanelPainter::paintDeciding(
    QPainter& painter, const SetupAnswer& answer, double corner) const {
    paint(painter, decidingScene(answer.deciding, inner(m_place.area), m_textSize, corner), answer);
}

void PanelPainter::paintBars(QPainter& painter, const StepBars& bars, const StepBarsMoment& moment,
    const SetupAnswer& answer) const {
    QRectF area = inner(below());
    area.setBottom(m_place.area.top() + heightWithBars());
    paint(painter, stepBarsScene(bars, moment, area, m_textSize).scene, answer);
}

QRectF PanelPainter::inner(const QRectF& area) const {
    const double margin = workerMargin * QFontInfo(m_place.font).pixelSize();
    return area.adjusted(margin, 1, -margin, 0);
}

void PanelPainter::paint(
    QPainter& painter, const StageScene& scene, const SetupAnswer& answer) const {
    const auto colourOf = nameColours(m_place.theme);
    paintScene(painter,
        {.theme = m_place.theme,
            .font = m_place.font,
            .inks
            = {{Ink::Baseline, colourOf(answer.baseline ? answer.baseline->colour : SetupColour())},
                {Ink::Setup, colourOf(answer.own.colour)}}},
        scene, {});
}

} // namespace ringside
