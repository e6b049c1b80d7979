// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "engine/base/shown_text.h"
#include "engine/python/assignment.h"
#include "engine/python/check_report.h"
#include "engine/scenario/json_text.h"
#include "engine/scenario/quantity_text.h"

#include <iostream>
#include <sstream>

namespace ringside {

namespace {

struct PythonCheckArguments {
    std::string file;
    bool json = false;
};

std::string allreduceCostTable(const std::vector<python::AllreduceCost>& costs) {
    std::vector<std::string> heads{"workers", "max sent", "x optimum", "your time"};
    for (const python::BuiltInTime& time : costs.front().builtIn)
        heads.emplace_back(time.architecture);
    TextTable table(heads);
    for (const python::AllreduceCost& cost : costs) {
        std::vector<std::string> cells{std::to_string(cost.workers), byteText(cost.bytes),
            fixedText(cost.bytes / cost.optimalBytes, 2), timeText(cost.seconds)};
        for (const python::BuiltInTime& time : cost.builtIn)
            cells.push_back(timeText(time.seconds));
        table.add(std::move(cells));
    }
    return "Cost of " + byteText(4.0 * python::costLength) + " on a simulated network ("
        + bitRateText(python::checkBandwidthBitsPerS) + ", latency "
        + timeText(python::checkLatencyS) + "), compared with the built-in algorithms:\n"
        + table.text();
}

std::string printedOutputText(const python::CheckResult& result) {
    std::string text;
    for (std::size_t rank = 0; rank < result.output.size(); ++rank) {
        std::istringstream lines(result.output[rank]);
        for (std::string line; std::getline(lines, line);)
            text += "  W" + std::to_string(rank) + ": " + line + '\n';
    }
    return text.empty() ? text : "\nOutput of the last test:\n" + text;
}

std::string pythonCheckText(const python::CheckResult& result, const python::Grade& grade) {
    std::string text = result.file
        + (result.failure ? " is not correct.\n" : " is correct for 1 to 8 workers.\n\n");
    if (!result.failure)
        text += allreduceCostTable(result.costs) + "\nPoints in the assignment "
            + python::ringAssignment + ": " + std::to_string(grade.points) + " of "
            + std::to_string(python::maxPoints) + ".\n";
    for (const std::string& reason : grade.deductions)
        text += sentence(reason) + '\n';
    if (result.failure)
        for (const python::Finding& warning : result.warnings)
            text += "Warning: " + sentence(warning.text) + '\n';
    return text + printedOutputText(result);
}

int checkPythonFile(const PythonCheckArguments& arguments) {
    Interruption interruption;
    const python::PythonLauncher launcher([&] { return !interruption.arrived(); });
    const python::CheckResult result = python::checkAllreduce(launcher, arguments.file);
    const python::Grade grade = python::gradeRingAllreduce(result);
    nlohmann::ordered_json json = python::checkToJson(result);
    json["points"] = grade.points;
    std::cout << (arguments.json ? jsonText(json, 2) + '\n'
                                 : shownText(pythonCheckText(result, grade)))
              << std::flush;
    return result.failure ? exitCode::failed : exitCode::done;
}

} // namespace

void addCheckCommand(CLI::App& program, Chosen& chosen) {
    const auto [command, arguments] = addCommand(program, chosen, "check",
        "Test a Python file's allreduce(comm, grad) for correctness, deadlocks and cost. Exits "
        "with 0 if it is "
        "correct, and with 1 if not. The file runs with your permissions; this is not a sandbox",
        checkPythonFile);
    addValue(command, "FILE", arguments.file, "The Python file")->required();
    command.add_flag("--json", arguments.json, "Print the result as JSON");
}

} // namespace ringside
