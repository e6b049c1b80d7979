// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/setup_argument.h"
#include "engine/advice/layouts.h"
#include "engine/scenario/json_text.h"
#include "engine/scenario/quantity_parser.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/scenario_json.h"
#include "engine/scenario/words.h"

#include <cmath>
#include <iostream>

namespace ringside {

namespace {

struct LayoutsArguments {
    ScenarioArgument scenario;
    std::string calibration;
    std::string memoryLimit;
    bool json = false;
};

std::optional<double> parsedMemoryLimit(const std::string& text) {
    if (text.empty())
        return std::nullopt;
    const std::optional<double> bytes = parseQuantity(text, {.unit = Unit::Bytes}).value;
    if (!bytes || !std::isfinite(*bytes) || *bytes <= 0)
        throw ScenarioError("--memory-limit",
            "must be a positive size such as 2MB or 512KiB, got \"" + text.substr(0, 80) + '"');
    return bytes;
}

std::string layoutName(const ParallelGrid& grid) {
    return std::to_string(grid.replicas) + " x " + std::to_string(grid.stages) + " x "
        + std::to_string(grid.tensorRanks);
}

std::string layoutReason(const Layout& layout, const Scenario& scenario) {
    const ParallelGrid& grid = layout.grid;
    switch (layout.status) {
    case LayoutStatus::Fits:
        return {};
    case LayoutStatus::OverLimit:
        return "over the memory limit";
    case LayoutStatus::UnevenBatch:
        return std::to_string(grid.replicas) + " replicas do not divide the global batch of "
            + std::to_string(globalBatch(scenario));
    case LayoutStatus::TooFewLayers:
        return "needs " + std::to_string(grid.stages * grid.layersPerBlock())
            + " layers, but the model has " + std::to_string(scenario.model.layers.size() - 1);
    case LayoutStatus::OddLayers:
        return "tensor parallelism needs an even number of layers";
    case LayoutStatus::NarrowLayer:
        return "a hidden layer has fewer than " + std::to_string(grid.tensorRanks) + " units";
    case LayoutStatus::Invalid:
        break;
    }
    return layout.error.path + ": " + layout.error.sentence;
}

nlohmann::ordered_json layoutToJson(const Layout& layout, const Scenario& scenario) {
    using Json = nlohmann::ordered_json;
    const ParallelGrid& grid = layout.grid;
    Json json{{"data_parallel", grid.replicas}, {"stages", grid.stages},
        {"tensor_parallel", grid.tensorRanks},
        {"status", layoutStatusIds[static_cast<std::size_t>(layout.status)]},
        {"reason", layoutReason(layout, scenario)}};
    if (layout.isPossible())
        json.update(Json{{"schedule", grid.stages > 1 ? Json(textOf(grid.schedule)) : Json()},
            {"virtual_stages", grid.virtualStages}, {"microbatches", grid.microbatches},
            {"step_s", layout.stepSeconds}, {"idle_fraction", layout.idleFraction},
            {"peak_memory_bytes", layout.peakBytes},
            {"source", layout.simulated ? "simulated" : "approximate"},
            {"dropped_settings", layout.droppedSettings},
            {"scenario", scenarioToJson(layout.setup.scenario)}});
    return json;
}

/// One line, or empty if the layouts use all settings.
std::string droppedSettingsLine(const std::vector<Layout>& layouts) {
    const DroppedSettings dropped = droppedSettingsOf(layouts);
    std::string line;
    const auto add = [&](const std::string& heading, const std::vector<std::string>& paths) {
        if (!paths.empty())
            line += (line.empty() ? "" : " ") + heading;
        for (const std::string& path : paths)
            line += ' ' + path + (&path == &paths.back() ? '.' : ',');
    };
    add("Ignored by all layouts:", dropped.byAll);
    add("Ignored by layouts that split the model:", dropped.bySplitLayouts);
    return line.empty() ? line : line + '\n';
}

std::string layoutsText(const std::vector<Layout>& layouts, const Scenario& scenario) {
    TextTable table({"data x pipeline x tensor", "schedule", "micro-batches", "step time", "idle",
                        "peak memory", ""},
        2);
    std::string impossible;
    bool estimates = false;
    for (const Layout& layout : layouts) {
        const ParallelGrid& grid = layout.grid;
        if (!layout.isPossible()) {
            impossible += "  " + layoutName(grid) + ": " + layoutReason(layout, scenario) + '\n';
            continue;
        }
        std::string schedule(grid.stages > 1 ? textOf(grid.schedule) : "-");
        if (grid.virtualStages > 1)
            schedule += ", v = " + std::to_string(grid.virtualStages);
        table.add({layoutName(grid), schedule, std::to_string(grid.microbatches),
            timeText(layout.stepSeconds) + (layout.simulated ? "" : "*"),
            percentText(layout.idleFraction), byteText(layout.peakBytes),
            layoutReason(layout, scenario)});
        estimates = estimates || !layout.simulated;
    }
    const Layout& best = layouts.front();
    const std::string verdict = best.status == LayoutStatus::Fits ? "Fastest layout that fits: "
            + layoutName(best.grid) + ", " + timeText(best.stepSeconds) + " per step.\n"
                                                                  : "No layout fits.\n";
    return table.text() + (estimates ? "* Estimated by formula: too large to simulate.\n" : "")
        + (impossible.empty() ? "" : "\nImpossible:\n" + impossible) + '\n'
        + droppedSettingsLine(layouts) + verdict;
}

int listLayouts(const LayoutsArguments& arguments) {
    const std::optional<double> limit = parsedMemoryLimit(arguments.memoryLimit);
    Interruption interruption;
    const Setup setup = setupOf(arguments.scenario, arguments.calibration);
    const Scenario& scenario = setup.scenario;
    const std::vector<Layout> layouts
        = rankLayouts(setup, limit, [&] { return !interruption.arrived(); });
    if (arguments.json) {
        nlohmann::ordered_json json{{"workers", scenario.cluster.workers},
            {"global_batch", globalBatch(scenario)},
            {"memory_limit_bytes", limit ? nlohmann::ordered_json(*limit) : nullptr}};
        for (const Layout& layout : layouts)
            json["rows"].push_back(layoutToJson(layout, scenario));
        std::cout << jsonText(json, 2) << std::endl;
        return exitCode::done;
    }
    std::cout << "Simulated layouts. Workers: " << scenario.cluster.workers
              << "; global batch: " << globalBatch(scenario)
              << "; memory limit per worker: " << (limit ? byteText(*limit) : "none") << "\n\n"
              << layoutsText(layouts, scenario) << std::flush;
    return exitCode::done;
}

} // namespace

void addLayoutsCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "layouts",
        "Rank the data x pipeline x tensor layouts of the workers by simulated step time. All "
        "layouts use the scenario's global batch",
        listLayouts);
    arguments.scenario.addTo(command);
    addValue(command, "--memory-limit", arguments.memoryLimit,
        "Memory per worker for weights, gradients, optimizer state and activations, such as 2MB "
        "(default: no limit)",
        "SIZE");
    addCalibrationOption(command, arguments.calibration);
    command.add_flag("--json", arguments.json, "Print the layouts and their scenarios as JSON");
}

} // namespace ringside
