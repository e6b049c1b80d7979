// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/lesson_files.h"
#include "views/portable/lesson/answer_columns.h"
#include "views/portable/lesson/compared_runs.h"
#include "views/portable/lesson/lesson_parts.h"
#include "views/portable/page/page_learning.h"
#include "views/portable/scene/scenes.h"

#include <QCoreApplication>

#include <limits>

namespace ringside {

namespace {

using Json = nlohmann::json;

constexpr std::size_t shownRounds = 5; ///< the first three and the last two
constexpr std::array<const char*, 4> questionKinds{"choice", "order", "number", "curve"};

Json textsJson(const QStringList& texts) {
    Json list = Json::array();
    for (const QString& text : texts)
        list.push_back(unbroken(text).toStdString());
    return list;
}

Json placeJson(PreparedLesson& lesson, const Place& place) {
    Json json{{"words", place.words}, {"run", place.run}, {"panel", place.panel},
        {"key", place.key}, {"value", place.value}};
    if (const NamedPicture picture = lesson.pictureOf(place); !picture.isEmpty())
        json["classes"] = learningJson(picture);
    const TimelineStack stack = lesson.stackOf(place);
    if (place.panel == "accuracy") {
        for (const TimelineStack::Run& run : stack.runs)
            json["curves"].push_back({{"label", run.label.toStdString()},
                {"points", run.accuracies}, {"byTime", stack.byTime}});
        return json;
    }
    for (const TimelineStack::Run& run : stack.runs)
        json["stack"]["runs"].push_back({{"run", run.name}, {"label", run.label.toStdString()}});
    if (!stack.runs.empty())
        json["stack"]["seconds"] = stack.seconds;
    return json;
}

Json actJson(PreparedLesson& lesson, Act act) {
    Json clues = Json::array();
    for (const Clue& clue : lesson.clues(act))
        clues.push_back({{"place", placeJson(lesson, clue.place)},
            {"text", unbroken(clue.explanation).toStdString()}});
    return {{"texts", textsJson(lesson.paragraphs(act))},
        {"after", textsJson(lesson.paragraphs(act, true))},
        {"picture", placeJson(lesson, lesson.picture(act))}, {"clues", clues}};
}

Json givenJson(const GivenAnswer& answer) {
    return std::visit([](const auto& value) { return Json(value); }, answer);
}

Json answersJson(PreparedLesson& lesson, const LessonQuestion& question) {
    Json answers = Json::array();
    for (const Answer& answer : question.answers)
        answers.push_back({{"text", unbroken(lesson.plain(answer.text)).toStdString()},
            {"tag", answer.tag}, {"thought", answer.thought},
            {"time", answer.run.empty() ? "" : lesson.epochWords(answer.run).toStdString()}});
    return answers;
}

Json thoughtsJson(PreparedLesson& lesson, const LessonQuestion& question) {
    Json thoughts = Json::array();
    for (const Thought& thought : question.thoughts) {
        Json values = Json::array();
        for (const Formula& value : thought.values)
            values.push_back(lesson.rehearsal().value(value).value);
        thoughts.push_back(
            {{"values", values}, {"tag", thought.tag}, {"thought", thought.sentence}});
    }
    return thoughts;
}

Json chartOf(PreparedLesson& lesson, const LessonQuestion& question) {
    const AnswerColumns columns = columnsOf(lesson, question);
    std::vector<std::optional<double>> results;
    for (const Formula& result : columns.results)
        results.push_back(result.names().empty()
                ? std::nullopt
                : std::optional(lesson.rehearsal().value(result).value));
    return columns.empty() ? Json() : chartJson(columns.picture, results);
}

Json questionJson(PreparedLesson& lesson, const LessonQuestion& question) {
    Json tolerances = Json::array();
    for (const AskedValue& value : question.values)
        if (value.tolerance)
            tolerances.push_back(Json::array({value.tolerance->size, value.tolerance->isShare}));
    return {{"kind", questionKinds.at(std::size_t(question.kind))},
        {"before", lesson.plain(question.before).toStdString()},
        {"after", lesson.plain(question.after).toStdString()},
        {"units", answerUnits(lesson, question)}, {"answers", answersJson(lesson, question)},
        {"thoughts", thoughtsJson(lesson, question)}, {"tolerances", tolerances},
        {"right", givenJson(rightAnswer(question, lesson.rehearsal()))},
        {"chart", chartOf(lesson, question)}};
}

/// Null unless it has several bars.
Json comparedChart(const ComparedRuns& compared) {
    return compared.empty() ? Json() : chartJson(compared.picture(), {});
}

/// What the last page shows once it is answered.
Json answeredJson(PreparedLesson& lesson, const LessonQuestion& question) {
    const ComparedRuns compared(lesson, Act::Transfer, true);
    const std::optional<std::size_t> asked = compared.asked(question);
    Json values = Json::array(); // of the choices
    for (const Answer& answer : question.answers) {
        const std::vector<Formula> formulas = formulasIn(answer.text);
        values.push_back(
            formulas.empty() ? Json() : Json(lesson.rehearsal().value(formulas.front()).value));
    }
    return {{"picture", placeJson(lesson, lesson.picture(Act::Transfer, true))},
        {"chart", comparedChart(compared)}, {"asked", asked ? Json(*asked) : Json()},
        {"values", values}};
}

/// Runs that the lesson shows, and how many of their rounds: all where each of them is spoken of.
std::map<std::string, ShownRounds> shownRuns(PreparedLesson& lesson) {
    std::map<std::string, ShownRounds> shown;
    const auto show = [&](const std::string& run, const std::string& panel) {
        if (run.empty())
            return;
        std::size_t& rounds = shown.try_emplace(run, ShownRounds{shownRounds}).first->second.most;
        if (panel == "contributions")
            rounds = std::numeric_limits<std::size_t>::max();
    };
    for (std::size_t i = 0; i < actNames.size(); ++i) {
        const Act act = Act(i);
        show(lesson.picture(act).run, lesson.picture(act).panel);
        if (act == Act::Transfer)
            show(lesson.picture(act, true).run, lesson.picture(act, true).panel);
        for (const Clue& clue : lesson.clues(act))
            show(clue.place.run, clue.place.panel);
        for (const TimelineStack::Run& run : lesson.stackOf({.stackedIn = act}).runs) {
            if (!run.accuracies.empty())
                continue; // a learning curve needs no recorded steps
            show(run.name, {});
            shown[run.name].first = std::max(shown[run.name].first, run.rounds);
        }
    }
    for (const std::string& run : lesson.runs(Act::Question))
        show(run, {});
    return shown;
}

} // namespace

Json lessonJson(const Lesson& lesson) {
    Json drawn = Json::array();
    for (const DrawnValue& value : lesson.drawn)
        drawn.push_back({{"name", value.name}, {"count", value.values.size()}});
    Json titles;
    for (const BuiltInLesson& builtIn : builtInLessons())
        titles[std::string(builtIn.name)] = titleOf(builtIn, lessonLanguage().toStdString());
    return {{"name", lesson.name}, {"sha256", lesson.sha256}, {"drawn", drawn},
        {"title", lesson.title}, {"titles", titles},
        {"version", QCoreApplication::applicationVersion().toStdString()}};
}

Json lessonWords(PreparedLesson& lesson, PlayedRuns& runs, TryResults results) {
    Json acts = Json::object(), numbers = Json::object();
    std::map<std::string, ShownRounds> shown = shownRuns(lesson);
    for (auto& [run, rounds] : shown)
        rounds.hidesResults
            = lesson.hidesResults(run) && hasScene(lesson.rehearsal().scenario(run));
    for (const LessonRun& run : lesson.lesson().runs) // the first one gives the page its hue
        if (const auto rounds = shown.find(run.name); rounds != shown.end())
            numbers[run.name] = runs.add(lesson.rehearsal().scenario(run.name),
                lesson.record(run.name).toStdString(), rounds->second);
    for (const Act act : {Act::Situation, Act::Question, Act::Why, Act::Flip, Act::Transfer}) {
        Json json = actJson(lesson, act);
        if (const auto& question = lesson.lesson().act(act).question)
            json["question"] = questionJson(lesson, *question);
        if (act == Act::Flip)
            json["chart"] = comparedChart(ComparedRuns(lesson, act, true));
        if (const auto& question = lesson.lesson().act(act).question;
            question && act == Act::Transfer)
            json["answered"] = answeredJson(lesson, *question);
        if (act == Act::Question || act == Act::Flip)
            json["pair"] = runs.pairJson(lessonPair(lesson, act));
        if (Json tries = triesOf(lesson, act, runs, results); !tries.is_null())
            json["tries"] = std::move(tries);
        acts[std::string(actNames.at(std::size_t(act)))] = std::move(json);
    }
    return {{"runs", numbers}, {"asked", lesson.runs(Act::Question)}, {"acts", acts}};
}

} // namespace ringside
