// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/lesson/lesson.h"
#include "engine/lesson/lesson_blocks.h"

namespace ringside {

/// What is wrong with a lesson, by line.
class LessonFaults {
public:
    explicit LessonFaults(std::string file)
        : m_file(std::move(file)) { }
    void add(int line, Phrase sentence);
    /// Calls `read`; what it throws is a fault of that line.
    template <typename Read>
    void guard(int line, const Read& read) {
        try {
            read();
        } catch (const ScenarioError& error) {
            for (const Fault& fault : error.faults())
                add(line, (fault.path.empty() ? "" : fault.path + ": ") + fault.sentence);
        } catch (const Error& error) {
            add(line, error.message());
        }
    }
    bool empty() const { return m_faults.empty(); }
    /// Throws ScenarioError when there are any, in the order of the file.
    void raise();

private:
    std::string m_file;
    std::vector<std::pair<int, Phrase>> m_faults;
};

/// [( )] and [(X)], or [(1)] [(2)] [(3)].
LessonQuestion readAnswers(const LessonBlock& block, LessonFaults& faults);
/// A sentence with [[ VALUE +- TOLERANCE ]].
LessonQuestion readNumber(const LessonBlock& block, LessonFaults& faults);
/// A table with such marks in its last column.
LessonQuestion readCurve(const LessonBlock& block, LessonFaults& faults);
/// "TAG 3.2, 8.1: sentence"; nullopt: the comment is none of these.
std::optional<Thought> readThought(const LessonBlock& comment, LessonFaults& faults);
/// Whether question and thoughts are complete and agree.
void checkQuestion(const LessonQuestion& question, LessonFaults& faults);

/// Whether all that a lesson speaks of exists: scenarios, settings, facts, panels, nodes.
void checkNames(const Lesson&, LessonFaults& faults);

/// Throws ScenarioError unless the translation asks the same: only words may differ.
void requireSameQuestions(const Lesson& translation, const Lesson& original);

} // namespace ringside
