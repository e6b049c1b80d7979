// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/assignment_grading.h"

#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "engine/assignment/torch_grader.h"
#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/shown_text.h"
#include "engine/export/export_table.h"
#include "engine/node/node.h"
#include "engine/python/python_launcher.h"
#include "engine/scenario/code/python_code.h"
#include "engine/submissions/file_backup.h"
#include "engine/submissions/notebook.h"
#include "engine/submissions/program_choice.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace ringside {

namespace {

struct GradedSubmission {
    std::string path;
    ExportedGrade grade;
    std::string feedback;
    std::string choice; ///< which file was graded, if there were several
};

/// The submission needs a library that this machine lacks, which is not the student's mistake.
struct MissingLibrary : Error {
    using Error::Error;
};

/// Grades each distinct program once.
class ProgramGrader {
public:
    /// Throws ScenarioError if the assignment's Python or PyTorch is missing.
    ProgramGrader(const python::Assignment& assignment, const std::function<bool()>& keepGoing)
        : m_assignment(assignment) {
        if (!assignment.usesTorch()) {
            m_launcher = std::make_unique<python::PythonLauncher>(keepGoing);
            return;
        }
        m_torchLauncher = std::make_unique<python::TorchLauncher>(keepGoing);
        m_torchGrader = std::make_unique<python::TorchGrader>(
            assignment, *m_torchLauncher, python::TorchGrader::Ranks::Separate, keepGoing);
    }

    bool usesTorch() const { return m_assignment.usesTorch(); }

    std::optional<std::string> isolate(const std::vector<std::filesystem::path>& hidden) {
        return m_launcher ? m_launcher->isolate(hidden) : m_torchLauncher->isolate(hidden);
    }

    python::Grade grade(const python::Program& program) {
        for (const auto& [known, grade] : m_grades) // another name matters only if it is mentioned
            if (known == program
                || (known.code.source == program.code.source && known.modules.empty()
                    && program.modules.empty()
                    && python::feedbackText(grade).find(known.code.fileName) == std::string::npos))
                return grade;
        const PythonCode& code = program.code;
        python::Grade grade = m_launcher ? m_assignment.grade(checked(program))
                                         : m_torchGrader->grade(program).grade;
        if (const python::Assignment* other = python::assignmentOf(code);
            grade.points == 0 && other && other->check != m_assignment.check && definesStep(code))
            grade.deductions.push_back(std::string("The file looks like one for ") + other->name);
        return m_grades.emplace_back(program, std::move(grade)).second;
    }

private:
    python::CheckResult checked(const python::Program& program) const {
        python::CheckResult result = m_assignment.check(*m_launcher, program);
        if (result.failure && result.failure->kind == python::missingLibraryKind)
            throw MissingLibrary(result.failure->text);
        return result;
    }

    const python::Assignment& m_assignment;
    std::unique_ptr<python::PythonLauncher> m_launcher;
    std::unique_ptr<python::TorchLauncher> m_torchLauncher;
    std::unique_ptr<python::TorchGrader> m_torchGrader;
    std::vector<std::pair<python::Program, python::Grade>> m_grades;
};

GradedSubmission gradeOneSubmission(const submissions::Submission& submission,
    const submissions::ExpectedFile& expected, ProgramGrader& grader) {
    const submissions::ProgramChoice choice = submissions::chooseProgram(submission, expected);
    if (!choice.program)
        return {choice.path, {std::nullopt, choice.remark, {}}, choice.remark, {}};
    python::Grade grade;
    try {
        grade = grader.grade(*choice.program);
    } catch (const MissingLibrary& error) {
        const std::string remark = std::string("Not graded. ") + error.what();
        return {choice.path, {std::nullopt, remark, {}}, remark, {}};
    }
    if (const std::string name = python::mentionedInternals(*choice.program);
        grader.usesTorch() && !name.empty() && grade.points > 0)
        say("warning: read " + choice.path + ". It mentions " + name
            + ", with which code could alter its own measurements.");
    for (python::Criterion& criterion : grade.criteria)
        criterion.reason = submissions::withCellLocations(criterion.reason, choice.program->code);
    for (std::string& deduction : grade.deductions)
        deduction = submissions::withCellLocations(deduction, choice.program->code);
    if (!choice.remark.empty())
        grade.deductions.push_back(choice.remark);
    return {choice.path,
        {grade.points, python::feedbackText({0, grade.deductions, {}}), grade.criteria},
        python::feedbackText(grade), choice.remark};
}

void requireGradingOptions(const AssignmentGradingOptions& options) {
    if (!options.runCode)
        throw ScenarioError("--run-code",
            "this option is required, because grading runs every submitted file. Without "
            "bubblewrap, the files run with your permissions");
    const GradeExportArguments& exports = options.exports;
    if (options.table.empty() && exports.gradebookTo.empty() && exports.gradescope.empty())
        throw ScenarioError(
            "--to", "this option is required unless --gradebook-to or --gradescope is given");
    if (options.table.empty())
        return;
    if (std::filesystem::path(options.table).extension() != ".csv")
        throw ScenarioError("--to", "must end with .csv, got " + options.table);
    const auto resolved = [](const std::string& path) {
        std::error_code ignored;
        return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
    };
    for (const std::string& other : {exports.gradebookTo, exports.gradescope})
        if (!other.empty() && resolved(other) == resolved(options.table))
            throw ScenarioError("--to", "names the same file as another output: " + options.table);
}

/// Whether the submissions will be isolated. Says so in either case.
bool isolateSubmissions(ProgramGrader& grader, const AssignmentGradingOptions& options) {
    std::vector<std::filesystem::path> hidden;
    for (const std::string& path :
        {options.source, options.table, options.exports.gradebook, options.exports.gradebookTo}) {
        std::error_code error;
        if (std::filesystem::path real = std::filesystem::canonical(path, error); !error)
            hidden.push_back(std::move(real));
    }
    const std::optional<std::string> reason = grader.isolate(hidden);
    if (reason)
        say("warning: submissions are not isolated, because " + *reason
            + ". They run with your permissions, and can use the network and read or change your "
              "files and each other's. All have been read already; those that change will be "
              "reported and restored.");
    else
        say("Submissions are isolated with bubblewrap.");
    return !reason;
}

void restoreSubmissions(const std::optional<submissions::FileBackup>& backup) {
    if (backup)
        for (const std::string& message : backup->restore())
            say("warning: " + message);
}

void writeGradeTable(const std::string& path, std::span<const submissions::Submission> students,
    std::span<const GradedSubmission> results, int maxPoints) {
    std::vector<std::string> columns{"student", "file", "points", "max_points", "feedback"};
    std::ranges::move(identityColumns(), std::back_inserter(columns));
    ExportFile target(path);
    ExportTable table(target, TableFormat::Csv, std::move(columns));
    for (std::size_t i = 0; i < students.size(); ++i) {
        const std::optional<int> points = results[i].grade.points;
        std::vector<Cell> cells{students[i].student, results[i].path,
            points ? Cell(std::int64_t{*points}) : Cell(), std::int64_t{maxPoints},
            shownText(results[i].feedback)};
        for (const std::string& cell : identityCells(students[i].identity))
            cells.emplace_back(shownText(cell));
        table.row(cells);
    }
    table.end();
    target.commit();
}

} // namespace

int gradeSubmissions(
    const python::Assignment& assignment, const AssignmentGradingOptions& options) {
    requireGradingOptions(options);
    const submissions::ExpectedFile expected{
        assignment.fileName, assignment.entryPoint, assignment.starter()};
    const int maxPoints = assignment.totalPoints();
    submissions::Download download = loadDownload(options.source, expected, options.exports);
    if (download.submissions.empty())
        throw FileError(options.source + " contains no .py files, notebooks, archives or folders.");
    const GradeExport exports(options.exports, download.submissions, assignment.name);
    if (!options.table.empty())
        requireWritable(options.table);
    Interruption interruption;
    ProgramGrader grader(assignment, [&] { return !interruption.arrived(); });
    std::optional<submissions::FileBackup> backup;
    if (!isolateSubmissions(grader, options)) {
        download.diskFiles.push_back(options.exports.gradebook);
        backup.emplace(download.diskFiles);
    }
    std::vector<GradedSubmission> results;
    std::vector<ExportedGrade> grades;
    try {
        for (const submissions::Submission& submission : download.submissions) {
            if (interruption.arrived())
                throw RunStopped();
            const GradedSubmission& result
                = results.emplace_back(gradeOneSubmission(submission, expected, grader));
            const std::optional<int> points = grades.emplace_back(result.grade).points;
            std::cout << shownText(submission.student + ": "
                + (points ? std::to_string(*points) + " of " + std::to_string(maxPoints)
                          : result.feedback)
                + (result.choice.empty() ? "" : ". " + result.choice))
                      << std::endl;
        }
    } catch (...) {
        restoreSubmissions(backup);
        throw;
    }
    restoreSubmissions(backup);
    if (!options.table.empty())
        writeGradeTable(options.table, download.submissions, results, maxPoints);
    exports.write(grades, maxPoints);
    return exitCode::done;
}

} // namespace ringside
