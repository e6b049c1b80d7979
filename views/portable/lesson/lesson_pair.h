// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "engine/scenario/schema/json_text.h"
#include "views/portable/lesson/prepared_lesson.h"

#include <optional>

namespace ringside {

/// A run of a lesson and its baseline, with the headline that the Run tab gives for them.
struct LessonPair {
    ComparedSetup setup;
    SetupAnswer answer; ///< without the cause and the price, which the Run tab adds
};

/// Of the act's run that has controls or a baseline, or else of its last run. None unless that run
/// is compared with another run of the lesson.
std::optional<LessonPair> lessonPair(PreparedLesson&, Act);

/// The pair after the student has changed `controls`. The baseline follows each control in which
/// the two runs agreed, so that they still differ in the same thing. It simulates that baseline.
LessonPair triedPair(const LessonPair& start, const std::vector<std::string>& controls,
    const Scenario& tried, const RunFacts&, SimulatedFacts&);

/// A control that is no scenario field: the choice between the lesson's and the Run tab's settings.
inline constexpr const char* runTabControl = "run-tab";
/// With the options that the Run tab gives eager-SGD, such as epochs of equal samples.
Scenario withRunTabSettings(Scenario);
bool hasRunTabSettings(const Scenario&);

/// The value at "cluster.workers"; null if the scenario has no such field.
nlohmann::json settingValue(const Scenario&, const std::string& path);

} // namespace ringside
