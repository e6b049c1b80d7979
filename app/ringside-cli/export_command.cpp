// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/export_options.h"
#include "app/ringside-cli/exports.h"
#include "app/ringside-cli/host_calibration.h"
#include "app/ringside-cli/messages.h"
#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/input_guard.h"
#include "engine/data/dataset.h"
#include "engine/export/figure_source.h"
#include "engine/export/folder_redactor.h"
#include "engine/record/record.h"
#include "engine/record/run_file.h"
#include "engine/scenario/schema/data_path.h"
#include "engine/scenario/schema/nearest_name.h"

#include <algorithm>
#include <filesystem>
#include <string_view>

namespace ringside {

namespace {

struct ExportArguments {
    std::vector<std::string> files;
    std::string what;
    std::string to;
    ChartOptions chart;
    PageOptions page;
    const CLI::App* command = nullptr;
};

constexpr std::string_view chartPrefix = "chart:", figurePrefix = "figure:",
                           animationName = "animation", pageName = "page";

/// Exports do not read the training data, but must not replace it either.
void protectDataOf(const std::string& file) {
    try {
        if (isFigureName(file)) {
            for (const std::string& path : dataPathsIn(figureSource(file))) {
                DataSettings data{DataSource::Csv, path};
                locateRecordedData(data, file);
                protectInput(data.path, InputKind::Data);
            }
        } else if (isRunFile(file)) {
            for (const Part part : {Part::Train, Part::Test})
                for (const std::string& path : filesOf(RunReader(file).scenario().data, part))
                    protectInput(path, InputKind::Data);
        }
    } catch (const FileError&) {
        return; // missing data needs no protection, and the export reports a damaged file
    }
}

/// Refuses before any work is done.
void requireOtherFile(const ExportArguments& arguments) {
    if (std::error_code ignored; std::filesystem::exists(arguments.to, ignored))
        for (const std::string& file : arguments.files)
            protectDataOf(file);
    // Inputs and run files give exit code 2, and a sweep's files 3.
    if (const std::string conflict = outputConflict(arguments.to, OutputKind::Managed);
        !conflict.empty())
        throw ScenarioError("--to", conflict);
    requireWritable(arguments.to);
}

int done(bool whole, std::string_view what) {
    if (whole)
        return exitCode::done;
    say("Interrupted; no " + std::string(what) + " was written.");
    return exitCode::interrupted;
}

std::string whatHelp() {
    return "What to export: " + CLI::detail::join(exportNames(), ", ")
        + ". The Run tab's chart Epochs is chart:epochs-finished. Use figure:NAME "
          "to draw a chart from settings saved with the run. It may be omitted for .mp4, .gif, "
          ".html and .safetensors, and with --presented";
}

void warnOfFurtherFiles(const std::vector<std::string>& files, const std::string& reason) {
    for (std::size_t index = 1; index < files.size(); ++index)
        say("warning: " + files[index] + " is not in the chart. " + reason);
}

/// Empty if no export has a similar name. People often leave out "chart:".
std::string exportHint(const std::string& what, const std::vector<std::string>& names) {
    for (const auto& [word, file] : {std::pair("slides", "slides.pdf"), {"video", "video.mp4"},
             {"mp4", "video.mp4"}, {"gif", "video.gif"}})
        if (!likelyName(what, {word}).empty())
            return std::string("; use --what animation --presented --to ") + file + '.';
    std::string name = likelyName(what, names);
    if (const std::string chart = likelyName(what, chartNames()); name.empty() && !chart.empty())
        name = std::string(chartPrefix) + chart;
    return name.empty() ? "." : "; did you mean \"" + name + "\"?";
}

/// Empty if the output's suffix and the options fit several exports.
std::string exportOfSuffix(const ExportArguments& arguments) {
    const std::string suffix
        = CLI::detail::to_lower(std::filesystem::path(arguments.to).extension().string());
    if (suffix == ".mp4" || suffix == ".gif" || arguments.chart.presented || arguments.chart.price)
        return std::string(animationName);
    return std::string(suffix == ".html" ? pageName : suffix == ".safetensors" ? "weights" : "");
}

/// Resolves what --what may omit or shorten.
std::string exportNamed(const ExportArguments& arguments) {
    const bool isFolder = std::filesystem::is_directory(arguments.files.front());
    if (arguments.what.empty() && !arguments.chart.recipe.empty()
        && !isFigureName(arguments.files.front()))
        if (const std::string chart = chartOfRecipe(arguments.chart.recipe);
            !isFolder || chart == "accuracy" || chart == "loss")
            return std::string(chartPrefix) + chart;
    if (arguments.what.empty() && !isFolder && !isFigureName(arguments.files.front()))
        return exportOfSuffix(arguments);
    if (arguments.what.empty() && isFolder)
        return std::string(chartPrefix) + studyChartName;
    return arguments.what == "chart:epochs" ? "chart:epochs-finished" : arguments.what;
}

int exportRun(const ExportArguments& parsed) {
    ExportArguments arguments = parsed;
    arguments.what = exportNamed(parsed);
    for (const CLI::Option* option : parsed.command->get_options())
        if (const std::string name = option->get_name();
            option->count() > 0 && option->nonpositional() && name != "--what" && name != "--to")
            arguments.chart.given.push_back(name);
    if (arguments.what.empty()) {
        if (!isFigureName(arguments.files.front()))
            throw ScenarioError("--what", "is required: " + whatHelp());
        requireOtherFile(arguments);
        warnOfFurtherFiles(arguments.files, "One figure is drawn again at a time.");
        exportFigureAgain(arguments.files.front(), arguments.to, arguments.chart);
        return exitCode::done;
    }
    if (arguments.what.starts_with(figurePrefix)) {
        requireOtherFile(arguments);
        exportKeptFigure(arguments.what.substr(figurePrefix.size()), arguments.files, arguments.to,
            arguments.chart);
        return exitCode::done;
    }
    const auto names = exportNames();
    const bool isChart = chartNames().empty() && arguments.what.starts_with(chartPrefix);
    if (!isChart && std::find(names.begin(), names.end(), arguments.what) == names.end())
        throw ScenarioError("--what",
            "Unknown export \"" + arguments.what + '"' + exportHint(arguments.what, names)
                + " Available: " + CLI::detail::join(names, ", "));
    requireOtherFile(arguments);
    const bool isSweep = arguments.what == std::string(chartPrefix) + studyChartName
        || (arguments.what.starts_with(chartPrefix)
            && std::filesystem::is_directory(arguments.files.front()));
    if (isSweep)
        warnOfFurtherFiles(arguments.files, "A chart shows one sweep.");
    else
        warnOfUnusedOptions(arguments.what, arguments.to, arguments.chart.given);
    if ((arguments.what.starts_with("chart:epoch-") || arguments.what == pageName)
        && isRunFile(arguments.files.front()))
        hostCalibrationOfRun(arguments.files.front()); // for the model's curve
    if (isSweep)
        exportStudyChart(arguments.what.substr(chartPrefix.size()), arguments.files.front(),
            arguments.to, arguments.chart);
    else if (arguments.what.starts_with(chartPrefix))
        exportChart(arguments.what.substr(chartPrefix.size()), arguments.files, arguments.to,
            arguments.chart);
    else if (arguments.what == animationName)
        return done(exportAnimation(arguments.files, arguments.to, arguments.chart), animationName);
    else if (arguments.what == pageName)
        return done(
            exportPage(arguments.files, arguments.to, arguments.chart, arguments.page), pageName);
    else
        writeData(arguments.what, arguments.files, arguments.to, arguments.chart.rounds);
    return exitCode::done;
}

void addChartOptions(CLI::App& command, ChartOptions& chart) {
    const auto add = [&](const char* name, auto& value, const char* help, const char* type) {
        addValue(command, name, value, help, type)->group("Charts and animations");
    };
    add("--size", chart.size,
        "Figure size: 85mm (one column), 175mm (two columns), slide, or a size such as 120x80mm, "
        "3.5in, 1280x720px",
        "SIZE");
    add("--dpi", chart.dotsPerInch, "Resolution of a .png in dots per inch (default: 300)", "N");
    add("--font-pt", chart.fontPoints, "Font size in points", "PT");
    add("--font", chart.font, "Font family", "NAME");
    add("--look", chart.look, "Colour theme: paper, slide, dark or transparent", "LOOK");
    add("--title", chart.title,
        "Title of the chart or page. By default, only charts for slides have one", "TEXT");
    add("--caption", chart.caption, "Text below the chart", "TEXT");
    add("--curves", chart.curves,
        "Show only the curves with one of these texts in their name, such as \"ring,solo\" or "
        "\"400 ms\". A whole name selects only that curve; auto shows all again",
        "TEXTS");
    add("--names", chart.names,
        "Your own names for the series or bars in their order, then for the categories of the x "
        "axis. An empty name changes nothing. Separate them with commas, or with semicolons if a "
        "name has a comma",
        "NAMES");
    add("--lang", chart.language, "Language: en or de", "CODE");
    add("--result", chart.result,
        "Metric on the y axis, such as \"epoch time\". For a sweep's training loss, use --what "
        "chart:loss --result train_loss",
        "NAME");
    add("--against", chart.against, "Scenario field or metric on the x axis", "NAME");
    add("--clock", chart.clock, "X axis of learning curves: seconds, epochs or, for a sweep, steps",
        "CLOCK");
    add("--throughput", chart.throughput,
        "Whether the throughput chart counts samples or rounds per second", "UNIT");
    add("--rounds", chart.rounds, "Steps to export, counted from 1, such as 3 or 3..5", "ROUNDS");
    add("--speed", chart.speed, "Playback speed of an animation; 2 is twice as fast (default: 1)",
        "X");
    add("--fps", chart.framesPerSecond, "Frames per second of an animation (default: 25)", "N");
    add("--picture", chart.picture,
        "Picture of an animation that has both: network or values (default: values, if they have "
        "numbers)",
        "NAME");
    add("--recipe", chart.recipe,
        "Read the chart settings from a JSON file (a figure recipe). Without --what, it also "
        "selects the chart",
        "FILE");
    command
        .add_flag(
            "--equation", chart.equation, "Also plot the published equation (arXiv 1909.02061)")
        ->group("Charts and animations");
    command.add_flag("--timeline", chart.timeline, "Draw the timeline below an animation")
        ->group("Charts and animations");
    command
        .add_flag("--presented", chart.presented,
            "Show an animation as when presenting, with its result, panel and chart. A .pdf then "
            "has at most twelve slides")
        ->group("Charts and animations");
    command
        .add_flag("--price", chart.price,
            "Train the run's setup and its baseline, and show their learning in place of the "
            "steps. Implies --presented")
        ->group("Charts and animations");
    command
        .add_flag("--plain", chart.plain,
            "Omit the title, also on a slide. A sweep chart then defaults to 85 mm")
        ->group("Charts and animations");
    command
        .add_flag("--keep-recipe", chart.keepRecipe,
            "Save the chart settings next to the run file, in RUNFILE.figures.json")
        ->group("Charts and animations");
}

void addOverrideOptions(CLI::App& command, ChartOptions& chart) {
    const auto add = [&](const char* name, auto& value, const char* help, const char* type) {
        addValue(command, name, value, help, type)->group("Axes and added lines");
    };
    add("--x-title", chart.x.title,
        "Title of the x axis. Values are converted to its unit, as in \"Time (ms)\" or \"Memory "
        "(GB)\"; auto undoes it",
        "TEXT");
    add("--y-title", chart.y.title, "Title of the y axis, like --x-title", "TEXT");
    add("--x-range", chart.x.range,
        "Range of the x axis, such as 1..64, ..500ms or 1Gbit/s..; auto undoes it", "MIN..MAX");
    add("--y-range", chart.y.range, "Range of the y axis, like --x-range", "MIN..MAX");
    add("--x-scale", chart.x.scale, "Scale of the x axis: linear, log or auto", "SCALE");
    add("--y-scale", chart.y.scale, "Scale of the y axis: linear, log or auto", "SCALE");
    command
        .add_flag_function(
            "--log-y", [&chart](std::int64_t count) { chart.logY = count > 0; },
            "Like --y-scale log, but omits values of zero; --log-y=false undoes it")
        ->group("Axes and added lines");
    add("--hide", chart.hide,
        "Parts to leave out, separated by commas: predicted, published, ideal, limit, finding, "
        "error-bars, bands, marks, mark-labels, point-labels, bar-labels, notes, legend, grid; "
        "none shows all again",
        "PARTS");
    command.get_option("--hide")->multi_option_policy(CLI::MultiOptionPolicy::Join)->delimiter(',');
}

void addPageOptions(CLI::App& command, PageOptions& page) {
    const auto add = [&](const char* name, auto& value, const char* help, const char* type) {
        return addValue(command, name, value, help, type)->group("Pages");
    };
    add("--note", page.note, "Introductory text at the top of the page", "TEXT");
    add("--moment", page.moments,
        "Add a bookmark as STEP@MILLISECONDS=TEXT, such as \"12@21.4=Look at W3\"; repeatable",
        "MOMENT")
        ->allow_extra_args(false);
}

} // namespace

std::vector<std::string> exportNames() {
    std::vector<std::string> names = dataNames();
    for (const std::string& chart : chartNames())
        names.push_back("chart:" + chart);
    names.insert(names.end(), {std::string(animationName), std::string(pageName)});
    return names;
}

void addExportCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "export",
        "Export data, weights, charts, animations or a web page from a run file", exportRun);
    addValue(command, "FILE", arguments.files,
        "The run file to export. Charts and pages accept several files, and an animation shows up "
        "to four side by side. For --what runs, pass a "
        "folder of run files. A sweep folder gives chart:study, which needs no --what, "
        "chart:accuracy and chart:loss. To redraw an exported "
        "figure (.pdf, .svg), pass the figure and omit --what")
        ->required();
    addValue(command, "--what", arguments.what, whatHelp(), "NAME");
    addValue(command, "-o,--to", arguments.to,
        "Output file. Its extension selects the format. Tables: .csv or .json. Lists of runs: .csv "
        "or .jsonl. Charts: .svg, .png, .pdf or .csv. Animation: .mp4, .gif, .png, or .pdf for one "
        "slide per hop. Web page: "
        ".html. Scenario: .json. Trace: .json (Chrome trace events, for Perfetto). Weights and "
        "test data: .safetensors",
        "PATH")
        ->required();
    addChartOptions(command, arguments.chart);
    command
        .add_flag("--progress", arguments.chart.progress,
            "Show the progress of an animation even if standard error is not a terminal")
        ->group("Charts and animations");
    addOverrideOptions(command, arguments.chart);
    addPageOptions(command, arguments.page);
    arguments.command = &command;
    command.footer(exportOptionsText() + '\n' + command.get_footer());
}

} // namespace ringside
