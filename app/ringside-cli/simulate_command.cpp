// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/command_runs.h"
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/scenario_argument.h"
#include "app/ringside-cli/setup_argument.h"

namespace ringside {

namespace {

struct SimulateArguments {
    ScenarioArgument scenario;
    std::string record;
    std::string calibration;
    bool train = false;
    bool json = false;
    bool progress = false;
};

int simulateScenario(const SimulateArguments& arguments) {
    // This may wait for a pipe: Ctrl+C ends that.
    const Scenario asked
        = arguments.scenario.loadForRecording({.modelled = true, .calibrated = true});
    Interruption interruption;
    const Calibration calibration = calibrationFor(asked, arguments.calibration);
    const Scenario scenario = withHostLink(asked, calibration);
    if (arguments.train && scenario.cluster.gradientBytes && !isTimingStudy(scenario))
        say("warning: cluster.gradient_bytes affects only times. Loss and accuracy are those of "
            "the MLP in model.layers.");
    const SimulateOptions options{.train = arguments.train,
        .causes = arguments.json, // the table does not tell them
        .recordPath = arguments.record,
        .version = RINGSIDE_VERSION,
        .measuredSeconds = calibration.seconds,
        .calibrationSource = calibration.source,
        .keepGoing = [&] { return !interruption.arrived(); }};
    return simulateAndTell(scenario, options, arguments.json, arguments.progress);
}

} // namespace

void addSimulateCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "simulate",
        "Simulate a scenario in virtual time, without worker processes", simulateScenario);
    arguments.scenario.addTo(command);
    command.add_flag("--train", arguments.train, "Also compute real gradients and train the model");
    addValue(command, "--record", arguments.record, "The run file to write", "FILE");
    addCalibrationOption(command, arguments.calibration);
    command.add_flag("--progress", arguments.progress,
        "Show progress on standard error even if it is not a terminal");
    command.add_flag("--json", arguments.json, "Print the result as JSON");
}

} // namespace ringside
