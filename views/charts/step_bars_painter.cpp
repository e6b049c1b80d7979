// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/step_bars_painter.h"

#include "engine/answer/setup_answer.h"
#include "views/charts/chart_run.h"
#include "views/stage/scene_painter.h"

#include <QFontInfo>

#include <algorithm>
#include <cmath>

namespace ringside {

double stepBarsTextSize(double heightLimit, int fontPixels) {
    const double fitting
        = heightLimit / (minStepBarsHeight + 1) / StageScene{.textSize = 1}.lineHeight();
    return std::max(minTextPixels, std::floor(std::min<double>(fontPixels, fitting)));
}

double stepBarsHeight(const StepBars* bars, double heightLimit, double textSize) {
    const double line = StageScene{.textSize = textSize}.lineHeight();
    return std::clamp(heightLimit, minStepBarsHeight * line,
        (bars ? fullHeightOf(*bars) : fullStepBarsHeight) * line);
}

void paintStepBars(QPainter& painter, const StepBars& bars, const StepBarsMoment& moment,
    const SetupAnswer& answer, const PanelPlace& place, double textSize) {
    const double margin = workerMargin * QFontInfo(place.font).pixelSize();
    const StepBarsScene picture = stepBarsScene(
        bars, moment, place.area.adjusted(margin, 1, -margin, 0), textSize, place.corner);
    StageStyle style{place.theme, place.font};
    paintScene(painter, style, picture.scene, {});
    const SetupColour other = answer.baseline ? answer.baseline->colour : SetupColour();
    for (std::size_t side = 0; const SetupColour& colour : {other, answer.own.colour}) {
        style.theme.text = nameColours(place.theme)(colour);
        paintScene(painter, style, picture.labels[side++], {});
    }
}

} // namespace ringside
