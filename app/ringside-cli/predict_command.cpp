// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/model_report.h"
#include "app/ringside-cli/prediction_json.h"
#include "app/ringside-cli/range_argument.h"
#include "app/ringside-cli/scenario_argument.h"
#include "app/ringside-cli/setup_argument.h"
#include "engine/catalog/architecture_words.h"
#include "engine/catalog/catalog.h"
#include "engine/data/dataset.h"
#include "engine/explain/calibration.h"
#include "engine/scenario/allreduce_table.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster_links.h"
#include "engine/scenario/compute_times.h"
#include "engine/scenario/nearest_name.h"
#include "engine/scenario/parallel_grid.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/split_validation.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/scenario/workloads.h"
#include "engine/theory/model.h"

#include <algorithm>
#include <iostream>
#include <string>
#include <vector>

namespace ringside {

namespace {

struct PredictArguments {
    ScenarioArgument scenario;
    std::string workers;
    std::vector<std::string> kinds;
    std::string calibration;
    bool terms = false;
    bool json = false;
};

std::vector<ArchitectureKind> kindsOf(const std::vector<std::string>& words) {
    std::vector<ArchitectureKind> kinds;
    std::vector<std::string> known;
    for (const Architecture& row : catalog()) {
        known.emplace_back(row.id);
        if (words.empty() || std::ranges::find(words, &row, architectureNamed) != words.end())
            kinds.push_back(row.kind);
    }
    for (const std::string& word : words)
        if (!architectureNamed(word)) {
            const std::string likely = likelyName(word, known);
            throw ScenarioError("",
                "There is no architecture \"" + word + "\"; "
                    + (likely.empty() ? "\"ringside-cli catalog\" lists them"
                                      : "the closest match is \"" + likely + '"'));
        }
    return kinds;
}

/// The asked numbers of workers, each one that a scenario can have.
std::vector<int> countsOf(const PredictArguments& arguments, const Scenario& scenario) {
    if (arguments.workers.empty())
        return {scenario.cluster.workers};
    const std::vector<int> counts = workerCounts(arguments.workers);
    Scenario largest;
    largest.cluster.workers = *std::max_element(counts.begin(), counts.end());
    for (const Fault& fault : validate(largest))
        if (fault.path == "cluster.workers")
            throw ScenarioError("--workers", fault.sentence);
    return counts;
}

/// t_c of the formulas and where it comes from.
Calibration computeTimeOf(const Scenario& scenario, const Calibration& calibration) {
    if (scenario.cluster.compute.kind != ComputeKind::Measured && !calibration.host)
        return {ComputeTimes(scenario, 0).meanSeconds(), "stated"};
    if (calibration.seconds <= 0)
        throw ScenarioError("cluster.compute",
            "the compute time per batch is unknown, because the scenario sets it to \"measured\". "
            "Pass --calibration with a run file that has the same model and batch size. Or give a "
            "fixed time: --set cluster.compute.kind=fixed --set cluster.compute.seconds=0.02");
    return {calibration.seconds, "calibrated"};
}

PredictedRow predictedRow(
    const Scenario& variant, std::int64_t samples, const Calibration& calibration) {
    requireOneStep(variant, samples);
    const ModelInput input
        = modelInput(withHostLink(variant, calibration), samples, calibration.seconds);
    PredictedRow row{theory::predict(variant.architecture.kind,
                         theory::constantsOf(input.scenario, samples, input.computeSeconds)),
        estimateEpoch(input)};
    row.overlaps = variant.architecture.overlap != Overlap::None;
    if (const ParallelGrid grid = gridOf(variant); splitsModel(row.architecture))
        row.notes.push_back("Layout with " + std::to_string(row.workers) + " workers: d = "
            + std::to_string(grid.replicas) + ", p = " + std::to_string(grid.stages) + ", t = "
            + std::to_string(grid.tensorRanks) + ", m = " + std::to_string(grid.microbatches)
            + "; global batch " + std::to_string(globalBatch(variant)) + '.');
    if (!row.model.formulaLimit.empty())
        row.notes.insert(row.notes.begin(), std::string(row.model.formulaLimit));
    return row;
}

/// Of the asked numbers of workers, the one whose epoch leaves out most.
std::string leftOutLine(
    const Scenario& scenario, const std::vector<int>& counts, std::int64_t samples) {
    std::int64_t most = 0;
    int workers = 0;
    for (const int count : counts)
        if (const std::int64_t left = samplesLeftOut(theory::withWorkers(scenario, count), samples);
            left > most) {
            most = left;
            workers = count;
        }
    return most == 0 ? ""
                     : "The last incomplete batch is dropped: with " + std::to_string(workers)
            + " workers an epoch omits " + std::to_string(most) + " of " + std::to_string(samples)
            + " samples. Compare samples per second instead.\n";
}

std::string secondsCell(double seconds) {
    return fixedText(seconds, 4);
}

std::string predictionTable(const std::vector<PredictedRow>& rows) {
    TextTable table({"architecture", "workers", "published equation", "published, adapted",
        "corrected", "simulated", "samples/s", "sent per worker per step", "step time",
        "scaling efficiency"});
    for (const PredictedRow& row : rows) {
        const bool reported = row.printed && row.printed->source == "reported";
        const std::string printed = row.printed ? secondsCell(row.printed->epochSeconds) : "-";
        table.add({std::string(architecture(row.architecture).name), std::to_string(row.workers),
            reported ? printed : "-", reported ? "-" : printed,
            secondsCell(row.corrected.epochSeconds) + (row.model.formulaLimit.empty() ? "" : "*"),
            row.model.source == EstimateSource::Simulation
                ? secondsCell(row.model.epoch.epochSeconds)
                : "-",
            fixedText(row.model.samplesPerSecond, 0), byteText(row.bytesPerStepWorker),
            timeText(row.model.stepSeconds), percentText(row.model.scalingEfficiency)});
    }
    return table.text();
}

/// Leaves out the published equations, which know neither overlap nor multi-GPU nodes.
std::string timingStudyTable(const std::vector<PredictedRow>& rows) {
    TextTable table({"architecture", "workers", "step time", "samples/s", "scaling efficiency",
        "epoch time", "overlap", "source"});
    for (const PredictedRow& row : rows)
        table.add({std::string(architecture(row.architecture).name), std::to_string(row.workers),
            timeText(row.model.stepSeconds),
            fixedText(row.model.samplesPerSecond, row.model.samplesPerSecond < 100 ? 2 : 0),
            percentText(row.model.scalingEfficiency), timeText(row.model.epoch.epochSeconds),
            row.overlaps ? "yes" : "no", std::string(estimateSourceId(row.model.source))});
    return table.text();
}

std::string timingStudyHeading(const Scenario& scenario, double computeSeconds) {
    const ClusterSettings& cluster = scenario.cluster;
    const Workload* workload = workloadOf(scenario);
    const auto linkText = [](std::span<const LinkPreset> presets, const LinkSpeed& speed) {
        const LinkPreset* preset = linkPresetOf(presets, speed);
        return preset ? std::string(preset->name)
                      : bitRateText(speed.bandwidthBitsPerS) + ", " + timeText(speed.latencyS);
    };
    return "Timing estimates" + (workload ? " for " + std::string(workload->name) : "") + ": "
        + byteText(gradientBytes(scenario)) + " gradient, batch size "
        + std::to_string(scenario.training.batch) + ", " + timeText(computeSeconds)
        + " compute per step\nNetwork: "
        + (cluster.allreduceTable ? "measured times for ring allreduces, otherwise " : "")
        + linkText(clusterNetworks(), networkSpeed(cluster))
        + (cluster.gpusPerNode
                ? "; " + std::to_string(*cluster.gpusPerNode) + " GPUs per node, linked by "
                    + linkText(interconnects(), {cluster.bandwidthBitsPerS, cluster.latencyS})
                : "")
        + "\nThe manual's validation page lists the errors against real systems.\n\n";
}

/// Reports requested rows that are missing because they do not fit the nodes or racks.
void checkRackFit(const Scenario& scenario, std::size_t rows, std::size_t requested) {
    const std::string kinds
        = "an architecture that supports racks (" + idsWithFeature(SpansRacks) + ')';
    const bool nodes = scenario.cluster.gpusPerNode.has_value();
    const std::string remedy = nodes
        ? "Use a worker count that fills whole nodes and " + kinds + ", or pass --gpus-per-node 1"
        : "Use a worker count that is a multiple of the rack count, and " + kinds;
    if (rows == 0)
        throw ScenarioError(nodes ? "cluster.gpus_per_node" : "cluster.racks",
            (nodes ? "the scenario has nodes of " + std::to_string(*scenario.cluster.gpusPerNode)
                        + " GPUs, which fit no requested configuration. "
                   : "does not fit any requested configuration. ")
                + remedy);
    if (nodes && rows < requested)
        say("Configurations that do not fit the nodes are omitted. " + remedy + '.');
}

/// Why a pipeline or tensor row is missing although it fits the racks; nullopt if that is not so.
std::optional<Fault> splitOmission(const Scenario& scenario, ArchitectureKind kind, int workers) {
    Scenario variant = scenario;
    variant.architecture.kind = kind;
    if (!theory::fitsRacks(variant, workers))
        return std::nullopt;
    const std::vector<Fault> errors = splitContradictions(theory::withWorkers(variant, workers));
    if (errors.empty())
        return std::nullopt;
    return Fault{errors.front().path,
        errors.front().sentence + " (" + std::string(architecture(kind).id) + " with "
            + std::to_string(workers) + " workers)"};
}

void addTerms(TextTable& table, const std::string& form, const std::vector<theory::Term>& terms) {
    for (const theory::Term& term : terms)
        table.add({"  " + form, term.symbol, term.meaning, secondsCell(term.seconds)});
}

std::string termTables(const std::vector<PredictedRow>& rows) {
    std::string text
        = "\nK: steps per epoch; w: workers; S: servers; W: gradient size; B: bandwidth; alpha: "
          "latency\n"
          "t_c: compute time per batch; t_u: server update time; E[...]: expected value\n"
          "`ringside-cli catalog` explains further symbols.\n";
    if (std::ranges::any_of(rows, splitsModel, &PredictedRow::architecture))
        text += "With a split model: d: replicas; p: pipeline stages; t: tensor ranks; m: "
                "micro-batches; v: virtual stages per worker;\n"
                "L: layers; A: one micro-batch's activations between two layers\n";
    for (const PredictedRow& row : rows) {
        TextTable table({"  equation", "term", "meaning", "s per epoch"}, 3);
        if (row.printed)
            addTerms(table,
                row.printed->source == "reported" ? "published equation" : "published, adapted",
                row.printed->terms);
        addTerms(table, "corrected", row.corrected.terms);
        text += '\n' + std::string(architecture(row.architecture).name) + ", "
            + std::to_string(row.workers) + (row.workers == 1 ? " worker\n" : " workers\n")
            + table.text();
    }
    return text;
}

/// Each note once for the rows of its architecture, and once for all where it holds for all.
std::string noteLines(const std::vector<PredictedRow>& rows) {
    std::vector<std::string> lines;
    const auto has = [](const PredictedRow& row, const std::string& note) {
        return std::find(row.notes.begin(), row.notes.end(), note) != row.notes.end();
    };
    for (const PredictedRow& row : rows)
        for (const std::string& note : row.notes) {
            const bool forAll = std::ranges::all_of(
                rows, [&](const PredictedRow& other) { return has(other, note); });
            const std::string of
                = forAll ? "note" : std::string(architecture(row.architecture).name);
            std::string line = of + ": " + note + '\n';
            if (std::find(lines.begin(), lines.end(), line) == lines.end())
                lines.push_back(std::move(line));
        }
    std::string text;
    for (const std::string& line : lines)
        text += line;
    return text;
}

std::vector<PredictedRow> predictedRows(const PredictArguments& arguments, const Scenario& scenario,
    const std::vector<int>& counts, std::int64_t samples, const Calibration& calibration) {
    const auto kinds = kindsOf(arguments.kinds);
    std::vector<PredictedRow> rows;
    std::vector<Fault> unsplittable;
    for (const ArchitectureKind kind : kinds)
        for (const int workers : counts)
            if (const auto variant = scalingVariant(scenario, kind, workers))
                rows.push_back(predictedRow(*variant, samples, calibration));
            else if (const auto error = splitOmission(scenario, kind, workers))
                unsplittable.push_back(*error);
    if (rows.empty() && unsplittable.size() == kinds.size() * counts.size())
        throw ScenarioError(unsplittable.front().path, unsplittable.front().sentence);
    if (!unsplittable.empty() && !arguments.kinds.empty())
        say("Impossible splits are omitted, such as " + unsplittable.front().path + ": "
            + unsplittable.front().sentence + '.');
    const auto expectedKinds = arguments.kinds.empty()
        ? static_cast<std::size_t>(std::ranges::count_if(kinds, spansRacks))
        : kinds.size();
    checkRackFit(scenario, rows.size(), expectedKinds * counts.size() - unsplittable.size());
    return rows;
}

int predictScenario(const PredictArguments& arguments) {
    const auto kinds = kindsOf(arguments.kinds);
    const Scenario scenario = arguments.scenario.load(
        {.modelled = true, .calibrated = arguments.calibration.empty(), .architectures = kinds});
    const std::vector<int> counts = countsOf(arguments, scenario);
    const std::int64_t samples = trainingSamples(scenario);
    const Calibration calibration = calibrationOrHost(scenario, arguments.calibration);
    const Calibration time = computeTimeOf(scenario, calibration);
    const std::vector<PredictedRow> rows
        = predictedRows(arguments, scenario, counts, samples, calibration);
    if (arguments.json) {
        const theory::Constants constants = theory::constantsOf(
            withHostLink(theory::withWorkers(scenario, counts.front()), calibration), samples,
            time.seconds);
        std::cout << predictionText(rows, constants, time, arguments.terms) << std::flush;
        return exitCode::done;
    }
    if (isTimingStudy(scenario)) {
        std::cout << timingStudyHeading(scenario, time.seconds) << timingStudyTable(rows)
                  << (arguments.terms ? termTables(rows) : "") << '\n'
                  << noteLines(rows) << std::flush;
        return exitCode::done;
    }
    std::cout
        << "The table shows seconds per epoch. Compute time per batch: " << timeText(time.seconds)
        << " (" << time.source << ")\n"
        << (calibration.host && !scenario.cluster.emulate
                   ? "Usable cores, shared by all nodes: " + std::to_string(calibration.host->cores)
                       + ". The predicted compute time includes the weight update and the time "
                         "spent waiting for a core.\n"
                   : "")
        << (std::ranges::all_of(
                rows, [](const PredictedRow& row) { return row.model.formulaLimit.empty(); })
                   ? ""
                   : "* The formula does not cover this configuration (see the notes). Use "
                     "the simulated time, if shown.\n")
        << leftOutLine(scenario, counts, samples) << '\n'
        << predictionTable(rows) << (arguments.terms ? termTables(rows) : "") << '\n'
        << noteLines(rows) << std::flush;
    return exitCode::done;
}

} // namespace

void addPredictCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "predict",
        "Predict epoch time, step time, throughput and scaling efficiency from formulas. Shows "
        "both the equations published in arXiv 1909.02061 "
        "and Ringside's corrected versions",
        predictScenario);
    arguments.scenario.addTo(command);
    addValue(command, "--workers", arguments.workers,
        "Worker counts: a number (4), a list (1,2,4) or a range (1..8) (default: as in the "
        "scenario)",
        "RANGE");
    addValue(command, "--kind", arguments.kinds,
        "Predict only this architecture; repeatable (default: all)", "ID")
        ->allow_extra_args(false);
    addCalibrationOption(command, arguments.calibration);
    command.add_flag("--terms", arguments.terms, "Show each term of each formula");
    command.add_flag("--json", arguments.json, "Print the prediction as JSON");
}

} // namespace ringside
