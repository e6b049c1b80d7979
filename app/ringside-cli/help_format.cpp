// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/help_format.h"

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
    OverviewLine{"Ask what if", "whatif", "Simulate a run with one node at normal speed"},
    OverviewLine{"Teach", "lesson", "List, check, export and grade lessons"},
    OverviewLine{"Teach", "assignment", "Hand out and grade a programming assignment"},
    OverviewLine{"Teach", "check", "Test an allreduce or another exchange written in Python"},
    OverviewLine{"Set up", "scenario", "List, show and validate scenarios"},
    OverviewLine{"Set up", "catalog", "List the architectures and presets"},
    OverviewLine{"Set up", "import", "Build a scenario from measurements or a config.json"},
    OverviewLine{"Set up", "calibrate", "Measure this machine"},
    OverviewLine{"Set up", "join", "Join this machine to a run"},
    OverviewLine{"Set up", "gather", "Wait for other machines, and list those that join"},
    OverviewLine{"Set up", "system", "Print versions for a bug report"},
};

std::string overviewOf(const CLI::App& program) {
    constexpr std::size_t nameWidth = 13;
    const auto commands = program.get_subcommands([](const CLI::App*) { return true; });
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

/// A name and its description in two columns. A long name gets a line of its own.
std::string helpRow(const std::string& name, const std::string& description) {
    constexpr std::size_t column = 30;
    std::string text = "  " + name;
    if (text.size() < column)
        text.resize(column, ' ');
    else
        text.append("\n").append(column, ' ');
    return text + description + '\n';
}

std::string helpSection(const std::string& title, const std::string& rows) {
    return title.empty() || rows.empty() ? std::string() : '\n' + title + ":\n" + rows;
}

class HelpFormatter final : public CLI::Formatter {
public:
    std::string make_help(
        const CLI::App* command, std::string name, CLI::AppFormatMode) const override {
        std::string usage = "Usage: " + name + " [OPTIONS]", positionals, subcommands;
        for (const CLI::Option* option : command->get_options(&CLI::Option::get_positional)) {
            usage.append(" ").append(make_option_usage(option));
            positionals += rowOf(*option);
        }
        for (const CLI::App* child : command->get_subcommands([](const CLI::App*) { return true; }))
            subcommands += helpRow(child->get_name(), child->get_description());
        if (!subcommands.empty())
            usage += command->get_require_subcommand_min() > 0 ? " SUBCOMMAND" : " [SUBCOMMAND]";
        std::string text = command->get_description() + '\n' + usage + '\n'
            + helpSection("Positionals", positionals) + optionsOf(*command)
            + (command->get_parent() ? helpSection("Subcommands", subcommands)
                                     : overviewOf(*command));
        if (const std::string footer = command->get_footer(); !footer.empty())
            text += '\n' + footer + '\n';
        return text;
    }

private:
    std::string rowOf(const CLI::Option& option) const {
        const bool positional = option.get_positional();
        return helpRow(option.get_name(positional, !positional) + make_option_opts(&option),
            option.get_description());
    }

    std::string optionsOf(const CLI::App& command) const {
        std::string text;
        for (const std::string& group : command.get_groups()) {
            std::string rows;
            for (const CLI::Option* option : command.get_options(&CLI::Option::nonpositional))
                if (option->get_group() == group)
                    rows += rowOf(*option);
            text += helpSection(group == "OPTIONS" ? "Options" : group, rows);
        }
        return text;
    }
};

} // namespace

void useHelpFormat(CLI::App& program) {
    program.formatter(std::make_shared<HelpFormatter>());
}

} // namespace ringside
