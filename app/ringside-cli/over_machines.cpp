// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/over_machines.h"

#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/messages.h"
#include "engine/hosts/introduction.h"
#include "engine/hosts/join_code.h"
#include "engine/hosts/machines.h"
#include "engine/hosts/maths_build.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/simulated/played_speed.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <future>
#include <memory>
#include <unistd.h>
#include <utility>

namespace ringside {

void requireOverMachines(const Scenario& scenario, const RunOptions& options) {
    // Where machines wait for several runs, some may have nothing to do in this one.
    std::vector<Fault> faults
        = faultsOverMachines(scenario, options.keepsMachines ? 1 : options.machines);
    if (!faults.empty())
        throw ScenarioError(std::move(faults));
}

void addMachineOptions(CLI::App& command, RunOptions& options) {
    CLI::Option* const machines = addValue(command, "--machines", options.machines,
        "Run the nodes on N other machines. Ringside prints a join command to enter on each "
        "machine. The run starts when all machines have joined",
        "N");
    machines->check(CLI::Range(1, 256));
    addValue(command, "--launch", options.launch,
        "Shell command that launches Ringside on all N machines, such as \"srun -N3 "
        "--ntasks-per-node=1 -c4\". Ringside puts its join command in place of \"$@\", or at the "
        "end if there is no \"$@\". Your command must keep running until all machines have joined",
        "COMMAND")
        ->needs(machines);
    command
        .add_option_function<std::vector<std::string>>(
            "--hosts",
            [&options](const std::vector<std::string>& hosts) {
                options.hosts = hosts;
                options.machines = static_cast<int>(hosts.size());
            },
            "Launch on these machines over passwordless ssh")
        ->type_name("HOST,...")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->excludes(machines);
    addValue(command, "--port", options.machinesPort,
        "Port to listen on for joining machines (default: 7100, or the next free port)", "N")
        ->check(CLI::Range(1, 65535));
    command.add_flag("--keep-machines", options.keepsMachines,
        "Keep the machines available for 30 s after the run. To reuse them, start the next run "
        "with the same port and join code (RINGSIDE_CODE)");
    command.add_flag("--measure-links", options.measuresLinks,
        "Measure the links again. Otherwise machines that were kept with --keep-machines reuse "
        "their last results. Applies only to runs without emulation");
    command.add_flag("--unencrypted", options.unencrypted,
        "Do not encrypt traffic between nodes. This is faster on links above about 2 Gbit/s, but "
        "anyone on the network can read and modify the traffic. Applies only to runs without "
        "emulation");
    command
        .add_option("--maths", options.maths,
            "CPU instruction set: x86-64-v3 (default), or baseline for processors without AVX2. "
            "All machines use the same one so that their results are bit-identical")
        ->check(CLI::IsMember({"baseline", "x86-64-v3", "x86-64-v4"}))
        ->each([&options](const std::string&) { options.choseMaths = true; });
}

std::string codeOfRun() {
    const char* given = std::getenv(joinCodeVariable);
    return given ? given : makeJoinCode();
}

void computeAsMachines(const RunOptions& options) {
    if (options.machines == 0 && options.choseMaths)
        say("warning: --maths has no effect without --machines, --hosts or --launch.");
    const std::string own = introduceThisMachine(RINGSIDE_VERSION).maths;
    if (options.machines == 0 || own == options.maths || !hasMathsBuild(own, options.maths))
        return;
    const bool isNew = computeWith(options.maths);
    std::vector<std::string> words;
    std::ifstream line("/proc/self/cmdline");
    for (std::string word; std::getline(line, word, '\0');)
        words.push_back(word);
    std::vector<char*> arguments;
    for (std::string& word : words)
        arguments.push_back(word.data());
    arguments.push_back(nullptr);
    if (isNew)
        execv("/proc/self/exe", arguments.data());
    throw Error(
        "Cannot restart ringside-cli to switch to the CPU instruction set " + options.maths + '.');
}

namespace {

/// "41 s": of what is only about right, two digits.
std::string roughly(double seconds) {
    const double digit = std::pow(10, std::floor(std::log10(seconds)) - 1);
    return timeText(std::round(seconds / digit) * digit);
}

/// Says how long the run will take, once it is known on which machines.
class Forecast {
public:
    Forecast(const Scenario& scenario, double pace)
        : m_pace(pace)
        , m_nodes(scenario.cluster.workers + serverCount(scenario))
        , m_costs(std::async(std::launch::async, [scenario] { return stepCosts(scenario, 0); })) { }

    /// `roster`: see MachinesSetup::show. Empty: it is not known.
    std::string text(const std::string& roster) {
        constexpr std::chrono::seconds patience(5);
        Players players;
        const nlohmann::json facts = parsedJson(roster);
        for (const nlohmann::json& machine : facts.value("machines", nlohmann::json::array()))
            if (machine.contains("first_node")) {
                players.cores.push_back(machine.at("cores"));
                players.wordSeconds = std::max<double>(players.wordSeconds, machine.at("window_s"));
                players.byteSeconds = std::max<double>(players.byteSeconds, machine.at("byte_s"));
            }
        if (players.cores.empty() || !m_costs.valid()
            || m_costs.wait_for(patience) != std::future_status::ready)
            return {};
        try {
            const StepCosts costs = m_costs.get();
            const PlayedSpeeds speeds = playedSpeeds(costs, m_nodes, players).atPace(m_pace);
            return std::string(std::isfinite(m_pace) ? "At this pace the run" : "The run")
                + " will take about " + roughly(costs.runSeconds / speeds.there)
                + " on these machines; it would take about "
                + roughly(costs.runSeconds / speeds.here) + " on the local machine alone.";
        } catch (const Error&) { // nothing that could be simulated
            return {};
        }
    }

private:
    double m_pace; ///< cluster seconds a second
    int m_nodes;
    std::future<StepCosts> m_costs;
};

} // namespace

RunNodes::Elsewhere overMachines(const Scenario& scenario, const RunOptions& options,
    const std::function<void(const std::string&)>& tell,
    std::function<void(const std::string&)> show) {
    if (options.machines == 0)
        return {};
    const std::string code = codeOfRun();
    if (!options.launch.empty()) // hands it on
        for (const char* variable : {joinCodeVariable, openMpiJoinCodeVariable})
            setenv(variable, code.c_str(), 1);
    const auto forecast = std::make_shared<Forecast>(scenario, options.pace);
    const auto showAll = [forecast, tell, show = std::move(show)](const std::string& json) {
        show(json);
        if (const std::string speed = forecast->text(json); !speed.empty())
            tell(speed);
    };
    const MachinesSetup setup{options.machines, scenario.cluster.workers + serverCount(scenario),
        RINGSIDE_VERSION, code, options.hosts, options.launch, tell, scenario.data, showAll,
        options.machinesPort, options.keepsMachines, !scenario.cluster.emulate,
        !options.unencrypted, options.measuresLinks};
    return [setup](const std::filesystem::path& directory) {
        return std::make_unique<Machines>(directory, setup);
    };
}

} // namespace ringside
