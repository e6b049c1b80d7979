// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/grade_export.h"
#include "engine/assignment/torch_grader.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ringside {

struct GradedSubmission {
    std::string path; ///< of the graded file, within the download
    ExportedGrade grade;
    std::string feedback;
    std::string choice; ///< which file was graded, if there were several
    bool isUndecided = false; ///< it has no points because of this machine, not the student
};

GradedSubmission ungradedSubmission(const std::string& path, const std::string& remark);

/// Grades submissions, and each distinct program among them once.
class ProgramGrader {
public:
    /// Throws ScenarioError if the assignment's Python or PyTorch is missing.
    ProgramGrader(const python::Assignment&, const std::function<bool()>& keepGoing);

    std::optional<python::SandboxProblem> isolate(const std::vector<std::filesystem::path>& hidden);
    /// The best of the student's files, unless one that cannot be checked may be better.
    GradedSubmission grade(const submissions::Submission&, const submissions::ExpectedFile&);

private:
    python::Grade grade(const python::Program&);

    const python::Assignment& m_assignment;
    std::unique_ptr<python::PythonLauncher> m_launcher;
    std::unique_ptr<python::TorchLauncher> m_torchLauncher;
    std::unique_ptr<python::TorchGrader> m_torchGrader;
    std::vector<std::pair<python::Program, python::Grade>> m_grades;
};

} // namespace ringside
