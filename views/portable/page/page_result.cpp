// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_result.h"

#include "engine/answer/run_baseline.h"
#include "engine/answer/short_simulation.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/stall.h"
#include "views/portable/page/page_rounds.h"
#include "views/portable/page/page_scene.h"
#include "views/portable/panel/panel_choice.h"
#include "views/portable/scene/deciding_scene.h"
#include "views/portable/scene/step_bars_scene.h"

#include <cmath>

namespace ringside {

namespace {

using Json = nlohmann::json;

WaitTotals waitTotalsOf(const PageRun& run) {
    WaitTotals totals{.seconds = std::vector<double>(static_cast<std::size_t>(run.workers())),
        .elapsed = run.length().seconds(),
        .steps = static_cast<double>(run.store.gradients()) / run.workers()};
    for (const NodeAccount& account : run.store.accounts())
        if (account.node < run.workers())
            totals.seconds[static_cast<std::size_t>(account.node)] = account.wait.seconds();
    for (Rank worker = 0; const double factor : run.annotator.computes().meanFactors()) {
        if (factor >= stragglerThreshold)
            totals.stragglers.push_back(worker);
        ++worker;
    }
    return totals;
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

Json shapesOf(const StageScene& scene, NumberedValues<std::string>& words) {
    return Json::parse(sceneJson(
        scene, {}, [](Time) { return 0; },
        [&words](const QString& text) { return words.of(text.toStdString()); }));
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

Json decidingData(const PageResult& result) {
    constexpr double textSize = minTextPixels, width = 370, switchWidth = 80;
    const DecidingComparison& deciding = result.answer.deciding;
    if (deciding.isEmpty() || (!result.bars && !result.waits))
        return nullptr;
    const double height = decidingHeight * StageScene{.textSize = textSize}.lineHeight();
    NumberedValues<std::string> words;
    words.of({});
    const Json scene
        = shapesOf(decidingScene(deciding, {0, 0, width, height}, textSize, switchWidth), words);
    return {{"h", height}, {"scene", scene}, {"words", words.values()},
        {"inks", pairInks(result.answer)}, {"description", deciding.text().toStdString()}};
}

Json barsData(const PageResult& result) {
    constexpr double textSize = minTextPixels;
    if (!result.bars)
        return nullptr;
    const StepBars& bars = *result.bars;
    const StepBarsMoment moment{.omitsBars = result.baselineStep().has_value()};
    const double height
        = stepBarsLines(moment.omitsBars).second * StageScene{.textSize = textSize}.lineHeight();
    NumberedValues<std::string> words;
    words.of({});
    Json layouts = Json::array();
    for (const double width : {460.0, 370.0}) {
        const auto [scene, bar] = stepBarsScene(bars, moment, {0, 0, width, height}, textSize);
        layouts.push_back({{"w", width}, {"h", height}, {"scene", shapesOf(scene, words)},
            {"bar", {bar.x(), bar.y(), bar.width(), bar.height()}}});
    }
    return {{"layouts", layouts}, {"words", words.values()}, {"seconds", bars[1].seconds},
        {"inks", pairInks(result.answer)},
        {"description", stepBarsDescription(bars).toStdString()}};
}

Json waitsData(const PageResult& result, bool hasContributions) {
    constexpr int maxRows = 10, summaryRows = 6;
    if (!result.waits)
        return nullptr;
    const WaitRows& waits = *result.waits;
    const auto workers = static_cast<int>(waits.workers.size());
    std::function<bool(Rank)> hasUnusualMark;
    if (hasContributions)
        hasUnusualMark = [](Rank) { return false; };
    Json rows = Json::array(), headings = Json::array();
    for (const WorkerWait& row :
        waits.chosen(workers <= maxRows ? workers : summaryRows, hasUnusualMark))
        rows.push_back({{"rank", row.rank}, {"name", row.name.toStdString()},
            {"own", fourDecimals(row.seconds / waits.fullBar)},
            {"other", fourDecimals(row.baselineSeconds / waits.fullBar)},
            {"text", waits.comparedText(row).toStdString()}, {"isStraggler", row.isStraggler},
            {"description", waits.description(row).toStdString()}});
    for (const QString& heading : waits.headings())
        headings.push_back(heading.toStdString());
    return {{"rows", rows}, {"headings", headings},
        {"baseline", waits.baselineTexts().value(0).toStdString()}};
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
