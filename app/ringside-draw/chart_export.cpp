// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/exports.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/range_argument.h"
#include "app/ringside-draw/drawing.h"
#include "app/ringside-draw/former_labels.h"
#include "engine/base/error.h"
#include "engine/base/file_text.h"
#include "engine/export/figure_source.h"
#include "views/charts/run_figures.h"
#include "views/export/figure_recipe.h"
#include "views/export/panel_figures.h"
#include "views/figure/figure_caption.h"
#include "views/figure/figure_export.h"
#include "views/portable/moment/contribution_rows.h"
#include "views/portable/moment/run_store.h"
#include "views/session/measurements.h"
#include "views/sweep/sweep_results.h"
#include "views/sweep/sweep_words.h"

#include <QFileInfo>
#include <QJsonDocument>

#include <algorithm>
#include <deque>
#include <iostream>

namespace ringside {

namespace {

/// The runs that a chart is made of: the first one's rows, and what the others measured.
struct Runs {
    RunStore store;
    std::deque<RunStore> others;
    std::optional<RunTally> tally;
    Measurements measurements;
    std::optional<EpochBy> eagerEpochs; ///< of the first eager-SGD run
};

void warnOfOmittedRuns(const Figure& figure, const std::vector<std::string>& files) {
    for (const std::string& file : std::span(files).subspan(1))
        if (std::ranges::find(
                figure.runs, QFileInfo(QString::fromStdString(file)).fileName(), &FigureRun::file)
            == figure.runs.end())
            say("warning: " + file
                + " is not in the chart. The charts epoch-time, accuracy and loss combine runs "
                  "that used real processes and matching settings, and Python code only in the "
                  "first; memory, schedule and "
                  "memory-over-time combine any runs that have such data. To compare other runs, "
                  "use `ringside-cli report` or `sweep`.");
}

void readRun(const std::string& path, RunStore& store, std::optional<RunTally>* tally) {
    RunReader reader(path, tally ? RowsRead::All : RowsRead::AllButMessages);
    store.begin(reader.scenario());
    store.setHead(reader.scenario(), reader.host());
    if (tally)
        tally->emplace(reader.scenario());
    readBatches(reader, [&](const RunBatch& batch) {
        store.append(batch);
        if (tally)
            (*tally)->add(batch);
    });
}

void readRuns(const std::vector<std::string>& files, Runs& runs) {
    runs.measurements.markAsSelection();
    for (std::size_t i = 0; i < files.size(); ++i) {
        RunStore& store = i == 0 ? runs.store : runs.others.emplace_back();
        readRun(files[i], store, i == 0 ? &runs.tally : nullptr);
        if (!runs.eagerEpochs && isEager(store.scenario().architecture.kind))
            runs.eagerEpochs = store.scenario().training.epochBy;
        if (auto measurement = measurementOf(store.scenario(), store.run(), store.end(),
                store.epochs(), store.evaluations(), store.changes(), store.times())) {
            measurement->path = files[i];
            runs.measurements.add(*measurement);
        }
        std::vector<Measurement> phases
            = phaseMeasurements(store.scenario(), store.run(), store.epochs(), store.times());
        for (Measurement& phase : phases)
            phase.path = files[i];
        runs.measurements.addPhases(phases);
    }
}

void requireKnownEnding(const QString& path) {
    const QString ending = QFileInfo(path).suffix().toLower();
    if (!figureEndings().contains(ending))
        throw ScenarioError("--to",
            "must end with .svg, .png, .pdf or .csv for a chart, got " + path.toStdString());
}

FigureRecipe recipeFrom(const std::string& path) {
    QString fault;
    QJsonParseError error;
    const QByteArray text = QByteArray::fromStdString(fileText(path, 16 << 20));
    const QJsonDocument document = QJsonDocument::fromJson(text, &error);
    if (text.trimmed().isEmpty())
        throw FileError(path + " is empty.");
    if (error.error != QJsonParseError::NoError)
        throw FileError(path + " is not valid JSON: " + error.errorString().toStdString()
            + " at byte " + std::to_string(error.offset) + ".");
    if (!document.isObject())
        throw FileError(path
            + " is not a figure recipe. The file must contain one JSON object with chart "
              "settings.");
    const FigureRecipe recipe = recipeFromJson(document.object(), &fault);
    if (!fault.isEmpty())
        throw ScenarioError(path, fault.toStdString());
    return recipe;
}

void applySize(FigureStyle& style, const ChartOptions& options) {
    if (!options.size)
        return;
    const auto size = sizeFromText(QString::fromStdString(*options.size));
    if (!size)
        throw ScenarioError("--size",
            "must be a width such as 85mm, a size such as 175x105mm, 3.5x2.5in or 1280x720px, or "
            "\"slide\". Each side must be 20 to 2000 mm; got "
                + *options.size);
    style.millimetres = *size;
    style = withPreset(QString::fromStdString(*options.size), style);
}

void applyStyle(FigureStyle& style, const ChartOptions& options) {
    applySize(style, options);
    style.dotsPerInch = options.dotsPerInch.value_or(style.dotsPerInch);
    style.fontPoints = options.fontPoints.value_or(style.fontPoints);
    if (options.font)
        style.fontFamily = QString::fromStdString(*options.font);
    if (options.title)
        style.title = QString::fromStdString(*options.title);
    if (options.caption)
        style.caption = QString::fromStdString(*options.caption);
    style.titled = style.titled || options.title || options.look == "slide";
    if (options.plain)
        style.titled = style.stamped = false;
    if (options.look) {
        const auto look = lookFromId(QString::fromStdString(*options.look));
        if (!look)
            throw ScenarioError(
                "--look", "must be paper, slide, dark or transparent, got " + *options.look);
        style.look = *look;
    }
    if (const QString fault = faultOf(style); !fault.isEmpty())
        throw ScenarioError("style", fault.toStdString());
}

bool isFirst(const std::optional<std::string>& value, const char* option, const char* first,
    const char* second, bool otherwise) {
    if (!value)
        return otherwise;
    if (*value != first && *value != second)
        throw ScenarioError(
            option, std::string("must be ") + first + " or " + second + ", got " + *value);
    return *value == first;
}

void applyChoice(ChartChoice& choice, const ChartOptions& options) {
    choice.clock = isFirst(options.clock, "--clock", "seconds", "epochs",
                       choice.clock == LearningClock::Seconds)
        ? LearningClock::Seconds
        : LearningClock::Epochs;
    choice.throughput = isFirst(options.throughput, "--throughput", "samples", "rounds",
                            choice.throughput == ThroughputUnit::Samples)
        ? ThroughputUnit::Samples
        : ThroughputUnit::Rounds;
}

/// A field or result by its name on the screen or in the table; `usual` where nothing is said.
std::string columnNamed(const char* option, const std::optional<std::string>& name,
    const std::vector<std::string>& columns, const std::string& usual) {
    if (!name)
        return usual;
    const QString wanted = QString::fromStdString(*name);
    QStringList known;
    for (const std::string& column : columns) {
        const QString words = sweepColumnName(column);
        if (*name == column || isFormerLabel(column, wanted)
            || wanted.compare(words, Qt::CaseInsensitive) == 0)
            return column;
        known << words;
    }
    throw ScenarioError(option,
        "must be one of " + known.join(QStringLiteral(", ")).toStdString() + "; got " + *name);
}

Step singleStep(const std::string& text, const RunStore& run) {
    const RoundRange range = roundsFrom(text);
    if (range.first != range.last || !run.indexOf(range.first) || !run.holds(range.first))
        throw ScenarioError("--rounds",
            "must be one step for this chart, from "
                + std::to_string(run.oldestRound().value_or(0) + 1) + " to "
                + std::to_string(run.rounds().size()) + ", got " + text);
    return range.first;
}

StepRange stepsFrom(const std::optional<std::string>& text, Step usualCount, StepRange limits) {
    if (!text) // the last step of a run may be incomplete
        return stepsEndingAt(limits.last - 1, usualCount, limits);
    const RoundRange range = roundsFrom(*text);
    if (limits.first <= limits.last && (range.first < limits.first || range.last > limits.last))
        throw ScenarioError("--rounds",
            "must be within " + std::to_string(limits.first + 1) + ".."
                + std::to_string(limits.last + 1) + " for this chart, got " + *text);
    return {range.first, range.last};
}

bool statesHeight(const ChartOptions& options) {
    return options.size && options.size->find('x') != std::string::npos;
}

/// Saves the figure and prints its caption. Returns the style with the page's final height.
FigureStyle saveWithCaption(
    const Figure& figure, FigureStyle style, const QString& path, bool fitHeight) {
    const bool isTable = path.endsWith(QStringLiteral(".csv"), Qt::CaseInsensitive);
    if (fitHeight) {
        const FigureStyle fitted = withFittedHeight(figure, style);
        style = withReadablePlot(figure, fitted);
        if (style != fitted && !isTable)
            say("note: " + readabilityText(fitted, style).toStdString());
    } else if (!isTable && !hasReadablePlot(figure, style)) {
        say("warning: the plot is too small to be read. Give only a width as --size, or a smaller "
            "font.");
    }
    if (const QString error = saveFigure(figure, style, path); !error.isEmpty())
        throw FileError(error.toStdString());
    if (!figure.isEmpty() && !isTable)
        std::cout << figureCaption(figure).toStdString() << '\n';
    return style;
}

void writePanelFigure(const std::string& chart, const std::vector<std::string>& runFiles,
    const std::string& path, const ChartOptions& options) {
    const QString target = QString::fromStdString(path);
    requireKnownEnding(target);
    if (runFiles.size() > 1)
        throw ScenarioError("FILE", "must be a single run file for chart:" + chart);
    if (options.keepRecipe)
        throw ScenarioError("--keep-recipe", "is not available for chart:" + chart + '.');
    FigureStyle style
        = options.recipe.empty() ? FigureRecipe().style : recipeFrom(options.recipe).style;
    applyStyle(style, options);
    const Drawing drawing;
    const bool isTimeline = chart == timelineChartId;
    RunReader reader(runFiles.front(), isTimeline ? RowsRead::All : RowsRead::AllButMessages);
    RunStore store;
    store.begin(reader.scenario());
    store.setHead(reader.scenario(), reader.host());
    ContributionRows rows;
    rows.begin(reader.scenario());
    readBatches(reader, [&](const RunBatch& batch) {
        store.append(batch);
        rows.add(batch);
    });
    const Measurements noMeasurements;
    const ChartData data{store.scenario(), store, noMeasurements};
    const Figure figure = isTimeline
        ? timelineFigure(data, stepsFrom(options.rounds, usualTimelineSteps, timelineSteps(store)))
        : contributionFigure(
            data, rows, stepsFrom(options.rounds, usualContributionRounds, {0, rows.rounds() - 1}));
    if (figure.isEmpty())
        throw ScenarioError("FILE", runFiles.front() + ": " + figure.emptyText.toStdString());
    saveWithCaption(figure, style, target, !statesHeight(options));
}

void writeFigure(FigureRecipe recipe, const std::vector<std::string>& runFiles,
    const std::string& path, const ChartOptions& options) {
    const QString target = QString::fromStdString(path);
    requireKnownEnding(target);
    applyChoice(recipe.choice, options);
    applyStyle(recipe.style, options);
    const Drawing drawing;
    Runs runs;
    readRuns(runFiles, runs);
    Scenario scenario = runs.store.scenario();
    if (!isEager(scenario.architecture.kind)) // it has no effect on the first run
        scenario.training.epochBy = runs.eagerEpochs.value_or(scenario.training.epochBy);
    if (!recipe.choice.architectures)
        recipe.choice.architectures = measuredArchitectures(scenario, runs.measurements);
    const RunTotals totals = runs.tally->totals();
    ChartData data{scenario, runs.store, runs.measurements, &totals};
    for (const RunStore& other : runs.others)
        data.otherRuns.push_back(&other);
    if (options.rounds
        && (recipe.chart == ChartKind::Schedule || recipe.chart == ChartKind::MemoryOverTime))
        data.step = singleStep(*options.rounds, runs.store);
    const Figure figure = makeFigure(recipe.chart, data, recipe.choice);
    if (figure.isEmpty()) {
        const std::string noData
            = "this run has no data for the chart " + std::string(chartInfo(recipe.chart).id);
        if (QFileInfo(target).isFile())
            throw ScenarioError("--what", noData + ", so " + path + " was not replaced.");
        say("warning: " + noData + '.');
    }
    if (recipe.chart != ChartKind::Memory
        && figure.bars.headings.size() - figure.bars.headings.count(QString())
            < std::ssize(runFiles))
        warnOfOmittedRuns(figure, runFiles);
    recipe.style = saveWithCaption(figure, recipe.style, target, !statesHeight(options));
    if (!options.keepRecipe)
        return;
    recipe.name = QFileInfo(target).completeBaseName();
    if (const QString error = keepRecipe(QString::fromStdString(runFiles.front()), recipe);
        !error.isEmpty())
        throw FileError(error.toStdString());
}

} // namespace

std::vector<std::string> chartNames() {
    std::vector<std::string> names{studyChartName};
    for (const ChartInfo& info : charts())
        names.emplace_back(info.id);
    names.insert(names.end(), {timelineChartId, contributionChartId});
    return names;
}

void exportStudyChart(
    const std::string& folder, const std::string& path, const ChartOptions& options) {
    const QString target = QString::fromStdString(path);
    requireKnownEnding(target);
    FigureStyle style = options.plain ? withPreset(QStringLiteral("85mm")) : FigureStyle();
    applyStyle(style, options);
    const Drawing drawing;
    const SweepResults results = sweepResults(QString::fromStdString(folder));
    std::vector<std::string> fields;
    for (const SweepAxis& axis : results.plan.axes)
        fields.push_back(axis.path);
    const std::string result
        = columnNamed("--result", options.result, sweepResultColumns(), usualResult(results.plan));
    fields.insert(fields.end(), sweepResultColumns().begin(), sweepResultColumns().end());
    const std::string against
        = columnNamed("--against", options.against, fields, usualField(results.plan));
    const Figure figure = sweepChart(results, result, against);
    if (figure.isEmpty())
        throw ScenarioError("FILE", folder + ": " + figure.emptyText.toStdString());
    saveWithCaption(figure, style, target, !statesHeight(options));
}

void exportFigureAgain(
    const std::string& figure, const std::string& path, const ChartOptions& options) {
    const QString target = QString::fromStdString(path);
    requireKnownEnding(target);
    const Drawing drawing;
    QString fault;
    FigureStyle style;
    const Figure kept
        = figureFromSource(QByteArray::fromStdString(figureSource(figure)), &style, &fault);
    if (!fault.isEmpty())
        throw FileError(figure + ": " + fault.toStdString());
    applyStyle(style, options);
    saveWithCaption(kept, style, target, options.size && !statesHeight(options));
}

void exportChart(const std::string& chart, const std::vector<std::string>& runFiles,
    const std::string& path, const ChartOptions& options) {
    if (chart == timelineChartId || chart == contributionChartId)
        return writePanelFigure(chart, runFiles, path, options);
    FigureRecipe recipe;
    recipe.choice.equation = options.equation;
    if (!options.recipe.empty())
        recipe = recipeFrom(options.recipe);
    recipe.chart = chartFromId(QString::fromStdString(chart)).value();
    writeFigure(recipe, runFiles, path, options);
}

void exportKeptFigure(const std::string& name, const std::vector<std::string>& runFiles,
    const std::string& path, const ChartOptions& options) {
    const QString runFile = QString::fromStdString(runFiles.front());
    QString fault;
    const auto recipes = recipesOf(runFile, &fault);
    if (!fault.isEmpty())
        throw FileError(fault.toStdString());
    std::string known;
    for (const FigureRecipe& recipe : recipes) {
        if (recipe.name.toStdString() == name)
            return writeFigure(recipe, runFiles, path, options);
        known += (known.empty() ? "" : ", ") + recipe.name.toStdString();
    }
    throw ScenarioError("--what",
        "no figure called \"" + name + "\" is saved with this run; saved figures: "
            + (known.empty() ? std::string("none") : known));
}

} // namespace ringside
