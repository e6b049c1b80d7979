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

constexpr std::array overviewLines{
    OverviewLine{"Run", "run", "Train with real worker processes"},
    OverviewLine{"Run", "simulate", "Simulate a scenario in virtual time"},
    OverviewLine{"Run", "sweep", "Run every combination of some settings"},
    OverviewLine{"Run", "torchrun", "Run a PyTorch script on a simulated cluster"},
    OverviewLine{"Run", "fork", "Continue a recorded run with other settings"},
    OverviewLine{"Look at results", "inspect", "Summarize a run file"},
    OverviewLine{"Look at results", "compare", "Compare two runs"},
    OverviewLine{"Look at results", "export", "Export a chart, a table, an animation or weights"},
    OverviewLine{"Look at results", "report", "Write figures with their data and captions"},
    OverviewLine{"Look at results", "explain", "Break down the gap between prediction and run"},
    OverviewLine{"Ask what if", "predict", "Predict times from formulas"},
    OverviewLine{"Ask what if", "advise", "Find what would speed up a scenario most"},
    OverviewLine{"Ask what if", "layouts", "Rank the parallel layouts that fit into memory"},
    OverviewLine{"Ask what if", "whatif", "Simulate a run without its slow node"},
    OverviewLine{"Teach", "lesson", "List, check, export and grade lessons"},
    OverviewLine{"Teach", "assignment", "Hand out and grade a programming assignment"},
    OverviewLine{"Teach", "check", "Test a student's Python file"},
    OverviewLine{"Set up", "scenario", "List, show and validate scenarios"},
    OverviewLine{"Set up", "catalog", "List the architectures and presets"},
    OverviewLine{"Set up", "import", "Build a scenario from measurements or a config.json"},
    OverviewLine{"Set up", "calibrate", "Measure this machine"},
    OverviewLine{"Set up", "join", "Join this machine to a run"},
    OverviewLine{"Set up", "gather", "Let machines join before a run starts"},
    OverviewLine{"Set up", "system", "Print versions for a bug report"},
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
