// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "engine/base/export_file.h"
#include "engine/base/input_guard.h"
#include "engine/base/shown_text.h"
#include "engine/export/export_table.h"
#include "engine/python/assignment.h"
#include "engine/python/python_files.h"
#include "engine/python/submission_folder.h"
#include "engine/scenario/python_code.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <utility>

namespace ringside {

namespace {

struct AssignmentArguments {
    std::string name, folder, table;
    bool runCode = false;

    const python::Assignment& assignment() const {
        return *std::ranges::find(python::assignments(), name, &python::Assignment::name);
    }
};

int startAssignment(const AssignmentArguments& arguments) {
    const std::filesystem::path folder
        = arguments.folder.empty() ? arguments.name : arguments.folder;
    const python::Assignment& assignment = arguments.assignment();
    const std::pair<const char*, const char*> files[]{{"HANDOUT.md", assignment.handout},
        {assignment.fileName, assignment.starter}, {"ringside.pyi", python::typeStubs}};
    std::error_code error;
    for (const auto& [name, text] : files)
        if (std::filesystem::exists(folder / name, error))
            throw FileError((folder / name).string() + " exists already; choose another folder.");
    std::filesystem::create_directories(folder, error);
    for (const auto& [name, text] : files)
        writeFile(folder / name, text);
    std::cout << "Read " << shownText((folder / "HANDOUT.md").string()) << std::endl;
    return exitCode::done;
}

python::Grade gradeSubmission(const python::Assignment& assignment,
    const python::PythonLauncher& launcher, const python::Submission& submission) {
    if (!submission.isPython)
        return {0, {"Not graded: no Python file was found. Archives and notebooks are not read"}};
    try {
        const PythonCode code = readPythonFile(submission.file);
        python::Grade grade = assignment.grade(assignment.check(launcher, {code}));
        if (const python::Assignment* other = python::assignmentOf(code);
            grade.points == 0 && other && other != &assignment && definesStep(code))
            grade.deductions.push_back(std::string("The file looks like one for ") + other->name);
        return grade;
    } catch (const FileError& error) {
        return {0, {error.what()}};
    }
}

int gradeAssignment(const AssignmentArguments& arguments) {
    if (!arguments.runCode)
        throw ScenarioError("--run-code",
            "this option is required, because grading runs every submitted file with your "
            "permissions. This is not a sandbox; use a container or a separate account");
    const std::filesystem::path folder = arguments.folder;
    const auto submissions = python::findSubmissions(folder, arguments.assignment().fileName);
    if (submissions.empty())
        throw FileError(folder.string() + " contains no .py files.");
    if (std::filesystem::path(arguments.table).extension() != ".csv")
        throw ScenarioError("--to", "must end with .csv, got " + arguments.table);
    for (const python::Submission& submission : submissions)
        protectInput(submission.file);
    Interruption interruption;
    const python::PythonLauncher launcher([&] { return !interruption.arrived(); });
    ExportFile target(arguments.table);
    ExportTable table(
        target, TableFormat::Csv, {"student", "file", "points", "max_points", "feedback"});
    for (const python::Submission& submission : submissions) {
        const python::Grade grade = gradeSubmission(arguments.assignment(), launcher, submission);
        const std::string feedback = python::feedbackText(grade);
        table.row({submission.student, submission.file.lexically_relative(folder).string(),
            submission.isPython ? Cell(std::int64_t{grade.points}) : Cell(),
            std::int64_t{python::maxPoints}, shownText(feedback)});
        const std::string points
            = std::to_string(grade.points) + " of " + std::to_string(python::maxPoints);
        std::cout << shownText(submission.student) << ": "
                  << (submission.isPython ? points : feedback) << std::endl;
    }
    table.end();
    target.commit();
    return exitCode::done;
}

void addAssignmentName(CLI::App& command, AssignmentArguments& arguments) {
    std::vector<std::string> names;
    for (const python::Assignment& assignment : python::assignments())
        names.emplace_back(assignment.name);
    addValue(command, "NAME", arguments.name, "The assignment")
        ->required()
        ->check(CLI::IsMember(names));
}

} // namespace

void addAssignmentCommand(CLI::App& program, Chosen& chosen) {
    CLI::App* command
        = program.add_subcommand("assignment", "Hand out and grade a programming assignment");
    command->require_subcommand(1);
    const auto [start, toStart] = addCommand(*command, chosen, "start",
        "Write the handout, a starter file and type stubs", startAssignment);
    addAssignmentName(start, toStart);
    addValue(start, "FOLDER", toStart.folder, "Where to write them (default: NAME)");
    const auto [grade, toGrade] = addCommand(*command, chosen, "grade",
        "Check every Python file in a folder and write points and feedback as CSV",
        gradeAssignment);
    addAssignmentName(grade, toGrade);
    addValue(grade, "FOLDER", toGrade.folder,
        "Holds STUDENT.py, or a folder STUDENT with the file, for each student")
        ->required();
    addValue(grade, "--to", toGrade.table, "The CSV file to write", "FILE")->required();
    grade.add_flag(
        "--run-code", toGrade.runCode, "Agree to run the submissions. This is not a sandbox");
}

} // namespace ringside
