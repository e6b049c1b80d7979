// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/help_format.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <memory>
#include <sstream>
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

/// Each begins with its command. They use the files that earlier ones write.
constexpr std::array<std::string_view, 34> helpExamples{
    "run first-run --set epochs=2 --record ring.ringside",
    "simulate first-run --architecture ps --set epochs=2 --record ps.ringside",
    "sweep first-run --simulate --vary workers=2,4,8 --out sweep",
    "torchrun --nproc-per-node 4 --network ethernet-1 train.py",
    "fork ring.ringside --round 12 --set bandwidth=2Gbit/s",
    "inspect ring.ringside",
    "compare ring.ringside ps.ringside",
    "export ring.ringside --what chart:accuracy --size 85mm --to accuracy.pdf",
    "report ring.ringside --to report",
    "explain ring.ringside",
    "predict first-run --kind ring --terms",
    "advise server-bottleneck",
    "layouts llama-3-8b --gpu h100-80 --set workers=16 --global-batch 256",
    "whatif one-slow-worker --normal 3",
    "lesson list",
    "lesson check my-lesson.md --details",
    "lesson grade a.answers",
    "lesson page one-server --to one-server.html",
    "assignment start ring-allreduce homework",
    "assignment check ring-allreduce ring.py",
    "assignment copy ring-allreduce homework3",
    "assignment grade ring-allreduce submissions.zip --run-code --to grades.csv",
    "check ring.py",
    "scenario list",
    "scenario show first-run --set workers=8",
    "scenario code python.ringside",
    "scenario validate first-run --set workers=8",
    "scenario fields",
    "catalog --presets",
    "import config.json --to model.json",
    "calibrate measured",
    "join lab1",
    "gather --port 7100",
    "system",
};

/// `name` is "ringside-cli" and the words of a command.
std::string exampleOf(const std::string& name) {
    const std::size_t space = name.find(' ');
    const std::string command
        = space == std::string::npos ? "simulate " : name.substr(space + 1) + ' ';
    for (const std::string_view example : helpExamples)
        if (const std::string line(example); (line + ' ').starts_with(command))
            return "\nExample: ringside-cli " + line + '\n';
    return {};
}

/// Breaks lines at spaces. The text starts at `column`, and its further lines at `indent`.
std::string wrappedHelp(const std::string& text, std::size_t column, std::size_t indent) {
    constexpr std::size_t width = 100;
    std::istringstream words(text);
    std::string result;
    for (std::string word; words >> word; column += word.size()) {
        if (!result.empty() && column + 1 + word.size() > width) {
            column = indent;
            result.append("\n").append(indent, ' ');
        } else if (!result.empty()) {
            ++column;
            result += ' ';
        }
        result += word;
    }
    return result + '\n';
}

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
    return text + wrappedHelp(description, column, column);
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
        std::string text = wrappedHelp(command->get_description(), 0, 0) + usage + '\n'
            + helpSection("Positionals", positionals) + optionsOf(*command)
            + (command->get_parent() ? helpSection("Subcommands", subcommands)
                                     : overviewOf(*command));
        text += exampleOf(name) + '\n';
        std::istringstream footer(command->get_footer());
        for (std::string line; std::getline(footer, line);)
            text += wrappedHelp(line, 0, line.starts_with('*') ? 4 : 0);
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
