// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/formula.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ringside {

/// A lesson as its file has it: one idea, one question that is answered before the run, the reason,
/// an experiment that turns the result round, and a question to carry it further. Texts still have
/// their {{ }}; a Rehearsal fills them. Lines count from 1.

enum class Act : std::uint8_t { Situation, Question, Why, Flip, Transfer };
inline constexpr std::array<std::string_view, 5> actNames{
    "Situation", "Question", "Why", "Flip", "Transfer"};

/// A built-in scenario, or a run above, with some fields changed.
struct LessonRun {
    std::string name;
    std::string from;
    /// Path and JSON value, as --set has them; a value may hold "{{ }}" of drawn values.
    std::vector<std::pair<std::string, std::string>> fields;
    std::vector<std::string> controls; ///< fields that the learner may change in this act
    Act act = Act::Situation; ///< when it is run
    int line = 0;
    /// By control, the JSON values that a list offers; without them, they follow from the runs.
    std::map<std::string, std::vector<std::string>> offered = {};
    std::string baseline = {}; ///< the run that its headline compares it with; empty: `from`

    const std::string& comparedWith() const { return baseline.empty() ? from : baseline; }
};

/// One of these values for each student; in class the first.
struct DrawnValue {
    std::string name;
    std::vector<double> values;
};

/// Somewhere on the screen: a panel of a run and, for a click, what to look at in it.
struct Place {
    std::string words; ///< as the text has them
    std::string run, panel;
    std::string key; ///< "node", "wait", "round", "play"; empty: the panel itself
    std::string value; ///< "server-0", "worker-3", "last", "12"
    std::optional<Act> stackedIn = {}; ///< the act that compares this timeline with others
};

/// What one must think to give a certain wrong answer.
struct Thought {
    int line = 0;
    std::string tag;
    std::string sentence;
    std::vector<Formula> values; ///< of a number one, of a curve one for each point to draw
};

/// An answer to choose, or to put in its place.
struct Answer {
    int line = 0;
    std::string text;
    std::string run; ///< in an order: whose epoch time counts
    int place = 0; ///< in an order: the right one, from 1; in a choice 1 = right, 0 = wrong
    std::string tag, thought; ///< of who chooses it, or puts it first; may be empty if right
};

/// How far an answer may be off: a share of the right value, or so much.
struct Tolerance {
    double size = 0;
    bool isShare = false;
    bool accepts(double answer, double right) const;
};

/// A number to find, or a point of a curve.
struct AskedValue {
    int line = 0;
    Formula x; ///< of a curve
    Formula right;
    std::optional<Tolerance> tolerance; ///< none: the point is given
};

enum class QuestionKind : std::uint8_t { Choice, Order, Number, Curve };
struct LessonQuestion {
    QuestionKind kind = QuestionKind::Choice;
    int line = 0;
    std::vector<Answer> answers; ///< of a choice or an order
    std::vector<AskedValue> values; ///< of a number one
    std::vector<Thought> thoughts; ///< behind wrong numbers and curves
    std::string before, after; ///< of a number: the sentence around it; of a curve: its axes
};

/// What a note is for: words to say, something to do, a question for when nobody speaks.
enum class Cue : std::uint8_t { Say, Do, Ask };
inline constexpr std::array<std::string_view, 3> cueNames{"say:", "do:", "ask:"};

/// A paragraph, or what stands in the place of one.
struct LessonPart {
    enum class Kind : std::uint8_t {
        Text, ///< Markdown with {{ }} and links to places
        Picture, ///< shows `place` until the next one
        Question, ///< the act's question; what follows is read once it is answered
        Note ///< for who teaches, never in the hall
    };
    Kind kind = Kind::Text;
    int line = 0;
    std::string text;
    Place place;
    Cue cue = Cue::Say; ///< of a note
};

struct LessonAct {
    int line = 0;
    std::vector<LessonPart> parts; ///< the first is the headline
    std::optional<LessonQuestion> question;
};

/// A promise: the formula's value lies between these in every run of the lesson.
struct Expectation {
    int line = 0;
    Formula formula;
    double low = 0, high = 0;
};

struct Lesson {
    std::string name; ///< "one-server", of the file
    std::string file; ///< as sentences name it
    std::string sha256; ///< of the file; a translation has its original's
    /// Hashes of earlier wordings with the same runs and answers, from "replaces:" comments.
    std::vector<std::string> replacedHashes;
    /// For those whose last question had another order: the letters that its A, B, C have now.
    std::map<std::string, std::string> reorderedOptions;
    std::string title, goal;
    std::array<LessonAct, 5> acts;
    std::vector<DrawnValue> drawn;
    std::vector<LessonRun> runs; ///< in the order in which one builds on the other
    std::vector<Expectation> expectations;

    const LessonAct& act(Act which) const { return acts[static_cast<std::size_t>(which)]; }
    const LessonRun* run(std::string_view which) const; ///< nullptr: there is none
};

/// A number of a lesson, and the line that has it.
struct PlacedFormula {
    int line = 0;
    Formula formula;
};
/// All numbers of its texts, answers, thoughts and promises.
std::vector<PlacedFormula> formulasOf(const Lesson&);

/// The panels that a lesson may show; all but the first five are charts of one run, by their export
/// names.
inline constexpr std::array<std::string_view, 23> lessonPanels{"stage", "timeline", "contributions",
    "classes", "collectives", "epoch-time", "accuracy", "loss", "waiting", "epoch-history", "bytes",
    "throughput", "blame", "arrivals", "streaks", "longest-streak", "quorums", "drift",
    "step-times", "memory", "schedule", "memory-over-time", "staleness"};

/// The arrows of the panel "collectives", in the order in which it plays them.
inline constexpr std::array<std::string_view, 7> collectiveIds{
    "reduce-scatter", "allgather", "reduce", "broadcast", "scatter", "gather", "allreduce"};

/// "eight/stage?node=server-0" as a place; nullopt: it leads out of the lesson.
std::optional<Place> placeOf(std::string_view target);
/// The runs that a picture shows: one in a panel, "eight/stage", or several side by side, a bar
/// each for one of their facts: "four+eight/epoch_s".
std::vector<std::string> runsOf(const Place&);
/// The places that a text leads to, in order.
std::vector<Place> placesIn(std::string_view text);

/// Reads a lesson. Throws ScenarioError with all that is wrong, each fault's path being file and
/// line: "one-server.md:12".
Lesson readLesson(std::string_view text, const std::string& file);
/// The same lesson in another language: a file with texts alone, whose runs and promises are those
/// of the original, and whose questions must be the same. Throws like readLesson.
Lesson readTranslation(std::string_view text, const std::string& file, const Lesson& original);

} // namespace ringside
