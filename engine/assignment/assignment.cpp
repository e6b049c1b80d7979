// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/assignment/assignment.h"

#include "engine/assignment/assignment_folder.h"
#include "engine/assignment/comm_limits.h"
#include "engine/python/check_report.h"
#include "engine/scenario/code/python_code.h"

#include <algorithm>
#include <cctype>

namespace ringside::python {

namespace {

using std::to_string;

std::string asSentence(std::string text) {
    if (text.empty())
        return text;
    text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
    return text.ends_with('.') || text.ends_with('?') ? text : text + '.';
}

} // namespace

std::string feedbackText(const Grade& grade) {
    std::string text;
    const auto add = [&](const std::string& part) {
        if (!part.empty())
            text += (text.empty() ? "" : " ") + asSentence(part);
    };
    for (const Criterion& criterion : grade.criteria) {
        add(criterion.title + ": " + to_string(criterion.points) + " of "
            + to_string(criterion.maxPoints));
        add(criterion.reason);
    }
    std::ranges::for_each(grade.deductions, add);
    return text;
}

std::string withAdvice(const std::string& reason, const std::string& advice) {
    return advice.empty() ? reason : asSentence(reason) + ' ' + asSentence(advice);
}

Grade gradeByRules(std::span<const GradingRule> rules,
    const std::function<std::string(const GradingRule&)>& shortfall) {
    Grade grade;
    const GradingRule* unmet = nullptr;
    for (const GradingRule& rule : rules) {
        const std::string reason
            = unmet ? "No points, because it requires \"" + unmet->title + '"' : shortfall(rule);
        grade.criteria.push_back({rule.id, rule.title, reason.empty() ? rule.points : 0,
            rule.points, asSentence(reason)});
        grade.points += grade.criteria.back().points;
        if (!unmet && rule.isRequired && !reason.empty())
            unmet = &rule;
    }
    return grade;
}

int Assignment::totalPoints() const {
    int total = 0;
    for (const GradingRule& rule : rules)
        total += rule.points;
    return total;
}

Grade Assignment::grade(const CheckResult& result) const {
    Grade grade = gradeByRules(rules, [&](const GradingRule& rule) {
        if (result.failure)
            return failureText(result);
        for (const Limit& limit : rule.limits)
            if (const std::string reason = commShortfall(limit, result); !reason.empty())
                return withAdvice(reason, limit.advice);
        return std::string();
    });
    const auto hang = std::ranges::find(result.warnings, unbufferedDeadlockKind, &Finding::kind);
    if (!result.failure && hang != result.warnings.end()) {
        Criterion& correctness = grade.criteria.front();
        correctness.points /= 2;
        correctness.reason = asSentence(hang->text);
        grade.points -= correctness.maxPoints - correctness.points;
    }
    return grade;
}

std::span<const Assignment> assignments() {
    static const std::vector<Assignment> all = [] {
        std::vector<Assignment> parsed;
        for (const FolderFiles& files : builtInAssignmentFolders())
            parsed.push_back(assignmentFromFiles(files));
        return parsed;
    }();
    return all;
}

const Assignment* assignmentOf(const PythonCode& code) {
    const Parallelism supported = parallelismOf(code);
    if (!definesStep(code))
        return &assignments()[0];
    if (supported.data || supported.tensor == supported.pipeline)
        return nullptr;
    return &assignments()[supported.tensor ? 1 : 2];
}

} // namespace ringside::python
