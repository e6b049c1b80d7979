// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/host_calibration.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/model_report.h"
#include "app/ringside-cli/setup_argument.h"
#include "engine/catalog/catalog.h"
#include "engine/explain/residuals.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/run_kind.h"
#include "engine/scenario/run_name.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/workload.h"

#include <iostream>

namespace ringside {

namespace {

struct ExplainArguments {
    std::vector<std::string> runs;
    std::string calibration;
    bool json = false;
};

std::string signedText(double seconds) {
    return (seconds >= 0 ? "+" : "-") + fixedText(std::abs(seconds), 4);
}

std::string shareText(double seconds, double whole) {
    return (seconds >= 0 ? "+" : "-") + percentText(std::abs(seconds) / whole);
}

std::string waterfallTable(const Residuals& found) {
    const double whole = found.model.epochSeconds;
    TextTable table({"", "s per epoch", "relative to prediction"});
    table.add({"performance model, " + std::string(estimateSourceId(found.modelSource)),
        fixedText(whole, 4), deviationText(0)});
    for (std::size_t part = 0; part < gapPartIds.size(); ++part)
        if (found.has(GapPart(part)))
            table.add({"  " + std::string(gapPartIds[part]), signedText(found.gap[part]),
                shareText(found.gap[part], whole)});
    table.add({std::string(runKindIds[static_cast<std::size_t>(found.kind)]),
        fixedText(found.measuredSeconds, 4), deviationText(found.deviation())});
    if (!found.has(GapPart::Compute))
        return table.text();
    return table.text()
        + "The indented rows add up to the gap between the prediction (first row) and the run "
          "(last row).\n"
          "waiting: time spent waiting for stragglers and server updates.\n"
          "protocol: communication details that the formula omits, such as start-up and uneven "
          "shards.\n";
}

std::string fitLine(const Residuals& found) {
    return "compute time fitted to " + std::to_string(found.fittedRuns)
        + (found.fittedRuns == 1 ? " run" : " runs") + ": " + timeText(found.fittedComputeSeconds)
        + " per batch, which predicts an epoch time of " + fixedText(found.fittedSeconds, 4)
        + " s (the run differs by "
        + deviationText(deviationFromModel(found.measuredSeconds, found.fittedSeconds))
        + "). The fit is not an independent check, because it uses the runs that it is compared "
          "with.\n";
}

std::string coresLine(const Residuals& found) {
    if (!found.sharedCores)
        return {};
    const auto [processes, cores] = *found.sharedCores;
    return std::to_string(processes) + " processes shared " + std::to_string(cores)
        + (cores == 1 ? " core" : " cores")
        + (found.isOneComputer ? ".\n\n"
                               : ". Latency and bandwidth below include waiting for a core, so "
                                 "they do not describe the network.\n\n");
}

std::string pageOf(const std::string& file, const Residuals& found) {
    const int workers = found.scenario.cluster.workers;
    std::string text = file + ": " + algorithmName(found.scenario) + ", " + std::to_string(workers)
        + (workers == 1 ? " worker" : " workers") + ", batch "
        + std::to_string(found.scenario.training.batch)
        + (found.isOneComputer
                ? "; "
                : "; compute time per batch " + timeText(found.batchSeconds()) + ", ")
        + found.source + "\n\n" + coresLine(found) + waterfallTable(found) + '\n'
        + (found.isFitMeaningful() ? fitLine(found) : "");
    if (!found.isOneComputer)
        text += "predicted epoch time if compute time, bandwidth and latency are each "
            + percentText(found.tolerance) + " off: " + fixedText(found.bandLowSeconds, 4) + " to "
            + fixedText(found.bandHighSeconds, 4) + " s\n";
    if (!supports(found.scenario, Capability::BuiltInMessages))
        text += "the prediction and the fit describe the built-in "
            + std::string(architecture(found.scenario.architecture.kind).id)
            + ", so the difference includes that between the two algorithms\n";
    if (found.printed && !found.isOneComputer)
        text += std::string("epoch time from the equation based on arXiv 1909.02061") + ": "
            + fixedText(found.printed->epochSeconds, 4) + " s (the run differs by "
            + deviationText(deviationFromModel(found.measuredSeconds, found.printed->epochSeconds))
            + ")\n";
    if (found.wholeFactor > 1)
        text += "epoch time corrected for the dropped last batch, as in charts: run "
            + fixedText(found.measuredSeconds * found.wholeFactor, 4) + " s, predicted "
            + fixedText(found.model.epochSeconds * found.wholeFactor, 4) + " s\n";
    for (const std::string& note : found.notes)
        text += "note: " + sentence(note) + '\n';
    return text;
}

int explainRuns(const ExplainArguments& arguments) {
    std::vector<Residuals> found;
    for (const std::string& run : arguments.runs) {
        const Scenario scenario = RunReader(run).scenario();
        const std::string calibration
            = arguments.calibration.empty() ? hostCalibrationOfRun(run) : arguments.calibration;
        found.push_back(residualsOf(run, calibrationFor(scenario, calibration)));
    }
    fitCompute(found);
    nlohmann::ordered_json json = nlohmann::ordered_json::array();
    std::string text;
    for (std::size_t i = 0; i < found.size(); ++i) {
        json.push_back(residualsToJson(found[i]));
        json.back()["file"] = arguments.runs[i];
        text += (i ? "\n" : "") + pageOf(arguments.runs[i], found[i]);
    }
    std::cout << (arguments.json ? jsonText(json, 2) + '\n' : text) << std::flush;
    return exitCode::done;
}

} // namespace

void addExplainCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "explain",
        "Break down the gap between predicted and observed epoch time", explainRuns);
    addValue(command, "RUN", arguments.runs,
        "Run files to analyse. The runs must have used real processes, not simulation")
        ->required();
    addValue(command, "--calibration", arguments.calibration,
        "Calibration file from the calibrate command. You can also pass the run file of another "
        "run, if that run used one worker and the same model and batch size",
        "FILE");
    command.add_flag("--json", arguments.json, "Print the breakdown as JSON");
}

} // namespace ringside
