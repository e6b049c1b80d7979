// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/program_grader.h"

#include "app/ringside-cli/messages.h"
#include "engine/scenario/code/python_code.h"
#include "engine/submissions/notebook.h"
#include "engine/submissions/program_choice.h"

namespace ringside {

namespace {

std::string choiceText(
    const submissions::ProgramChoice& choice, const submissions::PossibleAnswer& graded) {
    std::vector<std::string> others;
    for (const submissions::PossibleAnswer& answer : choice.answers)
        if (&answer != &graded)
            others.push_back(answer.name);
    if (others.empty())
        return choice.remark;
    return "Graded " + graded.name + ", not " + submissions::shortList(others, 4)
        + ", because the best file counts." + (choice.remark.empty() ? "" : ' ' + choice.remark);
}

GradedSubmission gradedSubmission(
    const submissions::PossibleAnswer& answer, python::Grade grade, const std::string& choice) {
    const PythonCode code = answer.program.value_or(python::Program()).code;
    for (python::Criterion& criterion : grade.criteria)
        criterion.reason = submissions::withCellLocations(criterion.reason, code);
    for (std::string& deduction : grade.deductions)
        deduction = submissions::withCellLocations(deduction, code);
    if (!choice.empty())
        grade.deductions.push_back(choice);
    return {answer.path,
        {grade.points, python::feedbackText({0, grade.deductions, {}}), grade.criteria},
        python::feedbackText(grade), choice};
}

} // namespace

GradedSubmission ungradedSubmission(const std::string& path, const std::string& remark) {
    const std::string text = sentence("Not graded: " + remark);
    return {path, {std::nullopt, text, {}}, text, {}};
}

ProgramGrader::ProgramGrader(
    const python::Assignment& assignment, const std::function<bool()>& keepGoing)
    : m_assignment(assignment) {
    if (!assignment.usesTorch()) {
        m_launcher = std::make_unique<python::PythonLauncher>(keepGoing);
        return;
    }
    m_torchLauncher = std::make_unique<python::TorchLauncher>(keepGoing);
    m_torchGrader = std::make_unique<python::TorchGrader>(assignment, *m_torchLauncher, keepGoing);
}

std::optional<python::SandboxProblem> ProgramGrader::isolate(
    const std::vector<std::filesystem::path>& hidden) {
    return m_launcher ? m_launcher->isolate(hidden) : m_torchLauncher->isolate(hidden);
}

python::Grade ProgramGrader::grade(const python::Program& program) {
    for (const auto& [known, grade] : m_grades) // another name matters only if it is mentioned
        if (known == program
            || (known.code.source == program.code.source && known.modules.empty()
                && program.modules.empty()
                && python::feedbackText(grade).find(known.code.fileName) == std::string::npos))
            return grade;
    const PythonCode& code = program.code;
    python::Grade grade = m_launcher ? m_assignment.grade(m_assignment.check(*m_launcher, program))
                                     : m_torchGrader->grade(program).grade;
    if (const python::Assignment* other = python::assignmentOf(code);
        grade.points == 0 && other && other->check != m_assignment.check && definesStep(code))
        grade.deductions.push_back(std::string("The file looks like one for ") + other->name);
    return m_grades.emplace_back(program, std::move(grade)).second;
}

GradedSubmission ProgramGrader::grade(
    const submissions::Submission& submission, const submissions::ExpectedFile& expected) {
    const submissions::ProgramChoice choice = submissions::choosePrograms(submission, expected);
    const submissions::PossibleAnswer* best = nullptr;
    python::Grade bestGrade;
    std::optional<GradedSubmission> unchecked;
    for (const submissions::PossibleAnswer& answer : choice.answers) {
        if (!answer.program) {
            unchecked = unchecked.value_or(ungradedSubmission(answer.path, answer.error));
            continue;
        }
        try {
            if (python::Grade own = grade(*answer.program);
                !best || own.points > bestGrade.points) {
                best = &answer;
                bestGrade = std::move(own);
            }
        } catch (const python::Undecided& cause) {
            unchecked = ungradedSubmission(
                answer.path, submissions::withCellLocations(cause.what(), answer.program->code));
            unchecked->isUndecided = true;
            continue;
        }
        if (const std::string name = python::mentionedInternals(*answer.program);
            m_torchGrader && best == &answer && !name.empty() && bestGrade.points > 0)
            say("warning: read " + answer.path + ". It mentions " + name
                + ", with which code could alter its own measurements.");
        if (bestGrade.points == m_assignment.totalPoints())
            return gradedSubmission(answer, bestGrade, choiceText(choice, answer));
    }
    if (unchecked || !best)
        return unchecked.value_or(GradedSubmission());
    return gradedSubmission(*best, bestGrade, choiceText(choice, *best));
}

} // namespace ringside
