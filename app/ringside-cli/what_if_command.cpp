// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/setup_argument.h"
#include "engine/advice/what_if.h"
#include "engine/scenario/json_text.h"
#include "engine/scenario/nearest_name.h"
#include "engine/scenario/quantity_text.h"

#include <algorithm>
#include <cmath>
#include <iostream>

namespace ringside {

namespace {

struct WhatIfArguments {
    ScenarioArgument scenario;
    std::vector<std::string> normal;
    std::string calibration;
    bool json = false;
};

/// The asked nodes; every one when none is named.
std::vector<Rank> nodesOf(const Scenario& scenario, const std::vector<std::string>& asked) {
    std::vector<std::string> names;
    std::vector<Rank> ranks;
    for (Rank rank = 0; rank < scenario.cluster.workers + serverCount(scenario); ++rank) {
        names.push_back(nodeName(rank, scenario.cluster.workers));
        if (asked.empty())
            ranks.push_back(rank);
    }
    for (std::string name : asked) {
        if (name.find_first_not_of("0123456789") == std::string::npos)
            name.insert(0, "worker-");
        const auto found = std::ranges::find(names, name);
        if (found == names.end())
            throw ScenarioError("--normal",
                "There is no node \"" + name + "\"; the closest match is \""
                    + nearestName(name, names) + '"');
        ranks.push_back(static_cast<Rank>(found - names.begin()));
    }
    return ranks;
}

std::string savedText(const WhatIf& answer) {
    if (!answer.different)
        return "already at normal speed";
    return percentText(std::abs(answer.saved())) + (answer.saved() < 0 ? " more" : " less");
}

int whatIf(const WhatIfArguments& arguments) {
    Interruption interruption;
    const Setup question = setupOf(arguments.scenario, arguments.calibration);
    nlohmann::ordered_json rows = nlohmann::ordered_json::array();
    TextTable table({"node set to normal speed", "current epoch time", "new epoch time", "change"});
    WhatIf answer;
    for (const Rank node : nodesOf(question.scenario, arguments.normal)) {
        answer = whatIfNormal(
            question.scenario, node, question.measuredSeconds,
            [&] { return !interruption.arrived(); }, rows.empty() ? nullptr : &answer);
        const std::string name = nodeName(node, question.scenario.cluster.workers);
        rows.push_back({{"node", name}, {"epoch_s", answer.epochSeconds},
            {"normal_epoch_s", answer.normalEpochSeconds}, {"different", answer.different}});
        table.add({name, timeText(answer.epochSeconds), timeText(answer.normalEpochSeconds),
            savedText(answer)});
    }
    if (arguments.json)
        std::cout << jsonText(
            nlohmann::ordered_json{{"kind", "simulated"}, {"steps", answer.steps}, {"rows", rows}},
            2) << '\n';
    else
        std::cout << table.text() << "Each epoch time comes from a simulation of " << answer.steps
                  << " steps.\n";
    std::cout << std::flush;
    return exitCode::done;
}

} // namespace

void addWhatIfCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "whatif",
        "Simulate how long an epoch would take if a slow node ran at normal speed", whatIf);
    arguments.scenario.addTo(command);
    addValue(command, "--normal", arguments.normal,
        "The node to simulate at normal speed, such as 3, worker-3 or server-0 (default: each node "
        "in turn)",
        "NODE");
    addCalibrationOption(command, arguments.calibration);
    command.add_flag("--json", arguments.json, "Print the result as JSON");
}

} // namespace ringside
