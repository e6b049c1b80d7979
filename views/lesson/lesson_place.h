// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/answers.h"

#include <optional>

namespace ringside {

/// The pages of a lesson. Only a class has Hands, where votes are counted.
enum class LessonStep { Situation, Question, Hands, Run, Compare, Why, Flip, Transfer };
inline constexpr int lessonSteps = 8;

/// The act that a page belongs to.
Act actOf(LessonStep step);

/// Where a learner stands. There is always a way on: a question can be skipped, a run replaced by
/// its simulation.
class LessonPlace {
public:
    LessonPlace() = default;
    /// Where somebody went on another day who has given these answers.
    LessonPlace(std::optional<GivenAnswer> prediction, std::optional<GivenAnswer> transfer);
    /// The first page in class. There, steps have parts: each of the `clues` and the explanation;
    /// the variation's runs and their results; the transfer question, its answer and the summary.
    static LessonPlace inClass(int clues);

    LessonStep step() const { return m_step; }
    int part() const { return m_part; }
    Act act() const { return actOf(m_step); }
    /// The class is looking at the clue with the index part().
    bool looks() const { return m_step == LessonStep::Why && m_part < m_clues; }
    /// The act's runs are due: after the question, and in class also in the variation.
    bool runs() const {
        return m_step == LessonStep::Run
            || (m_inClass && m_step == LessonStep::Flip && m_part == 0);
    }
    /// The answer to the transfer question is shown.
    bool isAnswered() const { return m_step == LessonStep::Transfer && (m_part > 0 || m_transfer); }
    /// The summary page in class.
    bool isEnd() const { return m_step == LessonStep::Transfer && m_part == 2; }
    /// The committed answer; none: skipped, or not yet.
    const std::optional<GivenAnswer>& prediction() const { return m_prediction; }
    const std::optional<GivenAnswer>& transfer() const { return m_transfer; }

    /// Locks the answer of the step; the question's leads to the run.
    void commit(const GivenAnswer& answer);
    /// The last question can be answered again: the newest answer counts.
    void takeBack() { m_transfer.reset(); }
    /// Goes to the last question, unanswered.
    void reopenTransfer() {
        m_step = LessonStep::Transfer;
        takeBack();
    }
    /// To the next page; false at the end. The run's page is left when the run is over.
    bool goOn();
    /// To the page before, past the run's; false at the beginning.
    bool goBack();
    /// The run once more, when it has failed.
    void runAgain() { m_step = LessonStep::Run; }
    bool operator==(const LessonPlace&) const = default;

private:
    int lastPart() const;
    void moveStep(int by);

    bool m_inClass = false;
    int m_clues = 0;
    LessonStep m_step = LessonStep::Situation;
    int m_part = 0;
    std::optional<GivenAnswer> m_prediction, m_transfer;
};

} // namespace ringside
