// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/setup/choices.h"
#include "views/portable/lesson/answer_data.h"
#include "views/portable/lesson/lesson_pair.h"
#include "views/portable/lesson/prepared_lesson.h"

#include <map>

namespace ringside {

/// Runs side by side, a bar each: those that an act's picture names, then what people have tried
/// with the settings that the act opens.
class ComparedRuns {
public:
    /// The act may have none. Of an act that asks, runs of which it has not told before its
    /// question are unknown until it is `answered`.
    ComparedRuns(PreparedLesson& lesson, Act act, bool answered = true);

    /// One bar alone says nothing.
    bool empty() const { return m_picture.columns.size() < 2; }
    const AnswerPicture& picture() const { return m_picture; }
    /// The bar that the answer to this question is about; none: it is about something else.
    std::optional<std::size_t> asked(const LessonQuestion& question) const;
    /// The height of a try's bar. An epoch covers all samples, as in the headline.
    double valueOf(const RunFacts& facts) const;
    /// The variation and its baseline, as the lesson states them.
    const std::optional<LessonPair>& pair() const { return m_pair; }
    /// Paths of the settings that are open, and perhaps runTabControl.
    const std::vector<std::string>& controls() const { return m_controls; }
    /// The values that the lesson lists for a control, as JSON; empty if it lists none.
    std::vector<std::string> offered(const std::string& path) const;
    /// The scenario from which changes begin.
    const Scenario& scenario() const { return m_scenario; }
    /// Whether the model must be trained for a try's bar or for the act's picture.
    bool trains() const { return needsTraining(m_fact) || m_showsTraining; }
    /// The same settings once more give their bar another value, or the real one.
    void add(const Scenario& scenario, const RunFacts& facts, bool real);

private:
    void addRuns(PreparedLesson& lesson, const Place& place, bool answered);
    void compareEpochs(PreparedLesson& lesson, const std::string& changed);
    void raise(double value);

    std::string m_fact;
    std::vector<std::string> m_runs; ///< of the first bars
    std::vector<std::string> m_controls;
    std::map<std::string, std::vector<std::string>> m_offered;
    bool m_showsTraining = false;
    Scenario m_scenario;
    std::optional<LessonPair> m_pair;
    AnswerPicture m_picture;
    double m_highest = 0;
};

/// The values of these settings, a line each.
QString controlWords(const Scenario& scenario, const std::vector<std::string>& paths);

/// The lesson's settings, and those of the Run tab.
std::vector<Choice> runTabChoices();
QString runTabControlName();

/// One choice per JSON value of a setting, except for values that `start` cannot have.
std::vector<Choice> settingChoices(
    const Scenario& start, const std::string& path, const std::vector<std::string>& values);

/// The simulator's answer to a try.
struct Try {
    RunFacts facts;
    QString fault; ///< why there are none; empty: there are
    std::optional<LessonPair> pair = {};
};
/// Writes a run file if `record` is not empty.
Try simulatedTry(const Scenario& scenario, bool train, const QString& record = {});

} // namespace ringside
