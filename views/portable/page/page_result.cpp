// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_result.h"

#include "engine/answer/run_baseline.h"
#include "engine/answer/short_simulation.h"
#include "views/portable/moment/stall.h"
#include "views/portable/page/page_run.h"
#include "views/portable/page/page_scene.h"
#include "views/portable/panel/panel_choice.h"
#include "views/portable/panel/worker_rows.h"
#include "views/portable/scene/deciding_scene.h"
#include "views/portable/scene/step_bars_scene.h"

#include <nlohmann/json.hpp>

#include <array>
#include <cmath>

namespace ringside {

namespace {

using Json = nlohmann::json;

WaitTotals waitTotalsOf(const PageRun& run) {
    std::vector<Rank> stragglers;
    for (Rank worker = 0; const double factor : run.annotator.computes().meanFactors()) {
        if (factor >= stragglerThreshold)
            stragglers.push_back(worker);
        ++worker;
    }
    return WaitTotals::ofRun(run.store, run.length(), stragglers);
}

double fourDecimals(double value) {
    return std::round(value * 1e4) / 1e4;
}

/// For the light theme and the dark one. A baseline of the setup's own architecture is grey.
Json setupInks(const SetupColour& colour, bool isGrey) {
    Json inks = Json::array();
    for (const Theme& theme : {Theme::light(), Theme::darkTheme()})
        inks.push_back((isGrey ? theme.secondary : theme.legible(theme.hue(colour.kind), 4.5))
                .name()
                .toStdString());
    return inks;
}

Json baselineInks(const SetupAnswer& answer) {
    const SetupColour colour = answer.baseline.value_or(answer.own).colour;
    return setupInks(colour, colour.kind == answer.own.colour.kind);
}

Json pairInks(const SetupAnswer& answer) {
    return Json::array({baselineInks(answer), setupInks(answer.own.colour, false)});
}

constexpr std::array panelWidths{680.0, 460.0, 370.0};
constexpr double panelLine = 1.3 * minTextPixels;

/// `draw(width)` returns the panel's scene for that width.
int panelItem(PageScenes& scenes, const QString& description, const auto& draw) {
    std::vector<StageScene> versions;
    versions.reserve(panelWidths.size());
    for (const double width : panelWidths)
        versions.push_back(draw(width));
    return scenes.item(scenes.group(versions), description);
}

Json barsData(const PageResult& result, const StepBars& bars, PageScenes& scenes) {
    const StepBarsMoment moment{.omitsBars = result.baselineStep().has_value()};
    const double height = stepBarsLines(moment.omitsBars).second * panelLine;
    Json cursors;
    const int item = panelItem(scenes, stepBarsDescription(bars), [&](double width) {
        const auto [scene, bar] = stepBarsScene(bars, moment, {0, 0, width, height}, minTextPixels);
        cursors.push_back({bar.x(), bar.y(), bar.width(), bar.height()});
        return scene;
    });
    return {{"item", item}, {"height", height}, {"cursors", cursors}, {"seconds", bars[1].seconds}};
}

} // namespace

PageResult pageResult(
    const PageRun& run, const SetupAnswer& answer, const std::function<bool()>& keepGoing) {
    PageResult result{answer};
    if (!answer.own.fits)
        return result;
    const RunStore& store = run.store;
    const Phase& phase = store.phases().last();
    const bool isUnchanged = store.phases().size() == 1;
    result.bars = barsOfAnswer(answer, store, phase, keepGoing);
    result.isSideBySide = run.annotator.context().isSideBySide;
    result.hasCursor
        = isUnchanged && smallerStepText(answer.own.scenario, phase.scenario).isEmpty();
    // The totals lack the waits that never end.
    if (!run.unfinished && !stallOf(store) && !store.accounts().empty()) {
        const WaitRows waits = WaitRows::of(store, phase, waitTotalsOf(run),
            answer.baseline ? answer.baseline->name : QString(),
            isUnchanged ? baselineWaitsOfAnswer(answer, phase, keepGoing) : std::vector<double>());
        if (result.bars || showsWaitRows(answer, waits))
            result.waits = waits;
    }
    if (!run.unfinished && !needsSimulation(answer.own.scenario))
        result.lines = linesOfAnswer(store, EpochProgress(store, {}), answer);
    return result;
}

std::optional<BaselineStep> PageResult::baselineStep() const {
    return bars && hasCursor && !isSideBySide ? baselineStepOf(*bars) : std::nullopt;
}

SceneContext PageResult::contextFrom(SceneContext context) const {
    context.baselineStep = baselineStep();
    context.reason = answer.mainReason();
    return context;
}

Json panelData(const PageRun& run, PageScenes& scenes) {
    constexpr double switchWidth = 80, height = decidingHeight * panelLine;
    Json panel{{"widths", panelWidths}};
    if (!run.result || (!run.result->bars && !run.result->waits))
        return panel;
    const PageResult& result = *run.result;
    panel["inks"] = pairInks(result.answer);
    if (result.bars)
        panel["bars"] = barsData(result, *result.bars, scenes);
    if (result.waits)
        panel["rows"] = rowsData(run, -1, scenes);
    if (const DecidingComparison& deciding = result.answer.deciding; !deciding.isEmpty())
        panel["deciding"]
            = {{"height", height}, {"item", panelItem(scenes, deciding.text(), [&](double width) {
                                        return decidingScene(deciding, {0, -height, width, height},
                                            minTextPixels, switchWidth);
                                    })}};
    return panel;
}

Json rowsData(const PageRun& run, Step step, PageScenes& scenes) {
    constexpr double maxHeight = 13 * panelLine;
    const WaitRows waits
        = run.result && run.result->waits ? *run.result->waits : WaitRows::unknown(run.workers());
    const auto rows = [&](double width) {
        return WorkerRows(waits, run.contributions, step, WorkerRows::Marks::Around,
            {0, 0, width, maxHeight}, minTextPixels);
    };
    Json columns;
    const WorkerRows widest = rows(panelWidths.front());
    const int item = panelItem(scenes, widest.description(), [&](double width) {
        const auto [first, count, left, pitch] = rows(width).markColumns();
        columns.push_back({first, count, std::round(left), pitch});
        return rows(width).scene();
    });
    return {{"item", item}, {"height", std::ceil(widest.height())}, {"columns", columns}};
}

Json epochsData(const PageResult& result, const RunStore& store) {
    constexpr std::size_t maxPoints = 200;
    const std::optional<RunRow>& run = store.run();
    if (!result.lines || !run || (!result.lines->own && store.epochs().empty()))
        return nullptr;
    const EpochProgress progress(store, {});
    const Scenario& setup = result.answer.own.scenario;
    Json lines = Json::array(), points = Json::array();
    for (const EpochLine& line : namedEpochLines(progress, setup, *result.lines).lines)
        lines.push_back({{"name", line.name.toStdString()}, {"seconds", line.seconds},
            {"time", line.timeText().toStdString()},
            {"inks",
                line.isBaseline ? baselineInks(result.answer) : setupInks(line.colour, false)}});
    const std::vector<QPointF> all = progress.points();
    for (std::size_t index = 0; index < all.size(); index += 1 + all.size() / maxPoints)
        points.push_back({all[index].x(), fourDecimals(all[index].y())});
    QStringList notes;
    if (!lines.empty())
        notes << epochLinesNote();
    if (!points.empty())
        notes << epochPointsNote(run->kind);
    return {{"start", {progress.start().x(), progress.start().y()}}, {"lines", lines},
        {"points", points}, {"top", progress.shownEpochs(setup.training.epochs)},
        {"note", notes.join(QStringLiteral("; ")).toStdString()}};
}

} // namespace ringside
