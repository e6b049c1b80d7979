// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/assignment_check.h"

#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "engine/assignment/torch_grader.h"
#include "engine/base/shown_text.h"
#include "engine/python/check_report.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/submissions/notebook.h"
#include "engine/submissions/program_files.h"

#include <algorithm>
#include <iostream>
#include <sstream>

namespace ringside {

namespace {

struct SubmissionCheck {
    python::Grade grade;
    nlohmann::ordered_json json; ///< with the keys of `check --json`
    std::string details;
};

SubmissionCheck checkWithComm(const python::Assignment& assignment, const python::Program& program,
    const std::function<bool()>& keepGoing) {
    const python::CheckResult result = assignment.check(python::PythonLauncher(keepGoing), program);
    return {assignment.grade(result), python::checkToJson(result), {}};
}

nlohmann::ordered_json torchCaseToJson(const python::TorchCaseResult& result) {
    using Json = nlohmann::ordered_json;
    Json json{{"id", result.test.id}, {"workers", result.test.workers},
        {"correct", !result.failure}, {"bytes", nullptr}, {"calls", nullptr}, {"time_s", nullptr},
        {"overlap", nullptr}, {"reported", result.reported}};
    if (const auto& measures = result.measures)
        json.update({{"bytes", measures->bytes}, {"calls", measures->calls},
            {"time_s", measures->seconds}, {"overlap", measures->overlap}});
    return json;
}

std::string torchMeasuresText(const python::TorchCaseResult& result) {
    std::string text;
    if (const auto& measures = result.measures)
        text = "  per step: " + timeText(measures->seconds) + ", " + byteText(measures->bytes)
            + " sent by the busiest rank, " + amountText(measures->calls, Unit::None)
            + " calls, overlap " + percentText(measures->overlap) + '\n';
    for (const auto& [name, value] : result.reported)
        text += "  " + name + ": " + amountText(value, Unit::None) + '\n';
    return text.empty() ? text : "\nWith " + result.description() + ":\n" + text;
}

std::string torchOutputText(const python::TorchCaseResult& result) {
    std::string text;
    for (std::size_t rank = 0; rank < result.output.size(); ++rank) {
        std::istringstream lines(result.output[rank]);
        for (std::string line; std::getline(lines, line);)
            text += "  rank " + std::to_string(rank) + ": " + line + '\n';
    }
    text += result.traceback;
    return text.empty() ? text : "\nOutput with " + result.description() + ":\n" + text;
}

SubmissionCheck checkWithTorch(const python::Assignment& assignment, const python::Program& program,
    const std::function<bool()>& keepGoing) {
    const python::TorchLauncher launcher(keepGoing);
    const python::TorchReport report
        = python::TorchGrader(assignment, launcher, keepGoing).grade(program);
    const auto failed = std::ranges::find_if(
        report.cases, [](const python::TorchCaseResult& one) { return one.failure.has_value(); });
    const python::TorchCaseResult& shown
        = failed != report.cases.end() ? *failed : report.cases.back();
    python::CheckResult summary{.file = program.code.fileName,
        .failure = shown.failure,
        .workers = shown.test.workers,
        .test = shown.description(),
        .output = shown.output};
    for (const std::string& warning : shown.warnings)
        summary.warnings.push_back({"warning", warning});
    SubmissionCheck check{report.grade, python::checkToJson(summary), {}};
    for (const python::TorchCaseResult& result : report.cases) {
        check.json["cases"].push_back(torchCaseToJson(result));
        check.details += torchMeasuresText(result);
    }
    check.details += torchOutputText(shown);
    return check;
}

ProgramCheck checkForAssignment(const python::Assignment& assignment,
    const python::Program& program, bool json, const std::function<bool()>& keepGoing) {
    SubmissionCheck check
        = (assignment.usesTorch() ? checkWithTorch : checkWithComm)(assignment, program, keepGoing);
    const bool isCorrect = check.json["correct"].get<bool>();
    check.json.update({{"assignment", assignment.name}, {"points", check.grade.points},
        {"max_points", assignment.totalPoints()}});
    std::string text = program.code.fileName + (isCorrect ? " is correct" : " is not correct")
        + ".\n\nPoints in the assignment " + assignment.name + ": "
        + std::to_string(check.grade.points) + " of " + std::to_string(assignment.totalPoints())
        + ".\n";
    for (python::Criterion& criterion : check.grade.criteria) {
        criterion.reason = submissions::withCellLocations(criterion.reason, program.code);
        text += "  " + python::feedbackText({.criteria = {criterion}}) + '\n';
        check.json["criteria"].push_back(
            {{"id", criterion.id}, {"title", criterion.title}, {"points", criterion.points},
                {"max_points", criterion.maxPoints}, {"reason", criterion.reason}});
    }
    return {json ? jsonText(check.json, 2) + '\n' : shownText(text + check.details), isCorrect,
        check.grade.points, assignment.totalPoints()};
}

} // namespace

ProgramCheck bestCheck(const std::vector<python::Program>& programs,
    const std::function<ProgramCheck(const python::Program&)>& check) {
    ProgramCheck best{.points = -1};
    std::string doubt;
    for (const python::Program& program : programs) {
        try {
            if (ProgramCheck own = check(program); own.points > best.points)
                best = std::move(own);
        } catch (const python::Undecided& cause) {
            doubt = submissions::withCellLocations(cause.what(), program.code);
        }
        if (best.isCorrect && best.points == best.maxPoints)
            return best;
    }
    if (!doubt.empty())
        throw ScenarioError("", "Not graded: " + doubt);
    return best;
}

int checkSubmission(const python::Assignment& assignment, const std::string& file, bool json) {
    const auto programs = submissions::readPrograms(file, assignment.entryPoint);
    Interruption interruption;
    const ProgramCheck best = bestCheck(programs, [&](const python::Program& program) {
        return checkForAssignment(
            assignment, program, json, [&] { return !interruption.arrived(); });
    });
    std::cout << best.output << std::flush;
    return best.isCorrect ? exitCode::done : exitCode::failed;
}

std::optional<int> checkIfTorchSubmission(const std::string& file, bool json) {
    for (const python::Assignment& assignment : python::assignments()) {
        if (!assignment.usesTorch())
            continue;
        const std::string source
            = submissions::readPrograms(file, assignment.entryPoint).front().code.source;
        const auto defines
            = [&](const std::string& name) { return submissions::definesFunction(source, name); };
        if (defines(assignment.entryPoint) && !defines("allreduce") && !defines("step"))
            return checkSubmission(assignment, file, json);
    }
    return std::nullopt;
}

} // namespace ringside
