// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/command_overview.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <string_view>

namespace ringside {

namespace {

struct OverviewLine {
    std::string_view task, command, summary;
};

constexpr std::string_view running = "Run", results = "Look at results", whatIf = "Ask what if",
                           teaching = "Teach", setup = "Set up";
constexpr std::array overviewLines{
    OverviewLine{running, "run", "Train with real worker processes"},
    OverviewLine{running, "simulate", "Simulate a scenario in virtual time"},
    OverviewLine{running, "sweep", "Run every combination of some settings"},
    OverviewLine{running, "torchrun", "Run a PyTorch script on a simulated cluster"},
    OverviewLine{running, "fork", "Continue a recorded run with other settings"},
    OverviewLine{results, "inspect", "Summarize a run file"},
    OverviewLine{results, "compare", "Compare two runs"},
    OverviewLine{results, "export", "Export a chart, a table, an animation or weights"},
    OverviewLine{results, "report", "Write figures with their data and captions"},
    OverviewLine{results, "explain", "Break down the gap between prediction and run"},
    OverviewLine{whatIf, "predict", "Predict times from formulas"},
    OverviewLine{whatIf, "advise", "Find what would speed up a scenario most"},
    OverviewLine{whatIf, "layouts", "Rank the parallel layouts that fit into memory"},
    OverviewLine{whatIf, "whatif", "Simulate a run without its slow node"},
    OverviewLine{teaching, "lesson", "List, check, export and grade lessons"},
    OverviewLine{teaching, "assignment", "Hand out and grade a programming assignment"},
    OverviewLine{teaching, "check", "Test a student's Python file"},
    OverviewLine{setup, "scenario", "List, show and validate scenarios"},
    OverviewLine{setup, "catalog", "List the architectures and presets"},
    OverviewLine{setup, "import", "Build a scenario from measurements or a config.json"},
    OverviewLine{setup, "calibrate", "Measure this machine"},
    OverviewLine{setup, "join", "Join this machine to a run"},
    OverviewLine{setup, "gather", "Let machines join before a run starts"},
    OverviewLine{setup, "system", "Print versions for a bug report"},
};

class OverviewFormatter final : public CLI::Formatter {
public:
    std::string make_subcommands(const CLI::App* program, CLI::AppFormatMode) const override {
        constexpr std::size_t nameWidth = 13;
        const auto commands = program->get_subcommands([](const CLI::App*) { return true; });
        std::string text = "\nSubcommands:";
        std::string_view task;
        for (const OverviewLine& line : overviewLines) {
            if (std::ranges::count(commands, line.command, &CLI::App::get_name) == 0)
                continue; // those that draw may not be installed
            if (line.task != task)
                text.append("\n").append(task = line.task) += '\n';
            text.append("  ").append(line.command).append(nameWidth - line.command.size(), ' ');
            text.append(line.summary) += '\n';
        }
        return text + "\nringside-cli SUBCOMMAND --help has the details.\n";
    }
};

} // namespace

void useCommandOverview(CLI::App& program) {
    program.formatter(std::make_shared<OverviewFormatter>());
}

} // namespace ringside
