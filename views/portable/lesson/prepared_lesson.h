// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/answers.h"
#include "engine/lesson/lesson_files.h"
#include "views/portable/scene/learning_scene.h"

#include <QDir>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

#include <memory>
#include <mutex>
#include <set>

namespace ringside {

/// The text with its numbers and units held together where lines are broken.
QString unbroken(QString text);
/// "7.1 s", "0.67 s", "1.75 W", "76 %": sentence, answers and chart say the same.
std::string lessonNumber(const Quantity& quantity);

/// Something to look for on the screen, and what it means.
struct Clue {
    Place place;
    QString explanation; ///< said once somebody has looked
};

/// Runs whose timelines or learning curves a lesson compares.
struct TimelineStack {
    struct Run {
        std::string name;
        QString label, record;
        Step rounds = 0; ///< that fill the axis
        std::vector<std::pair<double, double>> accuracies; ///< only for learning curves
        bool operator==(const Run&) const = default;
    };
    std::vector<Run> runs; ///< none: the timeline of a single run is shown
    double seconds = 0; ///< the length of their common axis, from the start of the runs
    bool byTime = false; ///< learning curves are drawn against seconds, not epochs
    bool operator==(const TimelineStack&) const = default;
};

/// Simulates each scenario once, and keeps its record as long as it lives itself. For any thread.
class SimulatedRecords {
public:
    struct Made {
        QString path;
        RunFacts facts;
    };
    /// Throws what simulate() throws.
    const Made& of(const std::string& name, const Scenario&, bool trained);
    /// Of a baseline and a run. Throws Error if one of them diverges.
    NamedPicture pictureOf(const PricePair<Scenario>&);

private:
    std::mutex m_mutex;
    /// Not Qt's default name: a starting run removes empty folders named ringside-XXXXXX.
    QTemporaryDir m_folder{QDir::temp().filePath("ringside-lesson-XXXXXX")};
    std::map<std::string, Made> m_made; ///< by scenario
    std::map<std::string, NamedPicture> m_pictures;
    int m_begun = 0;
};

/// A lesson with one student's numbers, all of them at hand. Making one simulates and takes up to
/// some seconds, so it has its place in the background; after that every call is quick.
class PreparedLesson {
public:
    /// `student` empty: the numbers of a class. Who shares `records` shares the runs in which a
    /// student's numbers play no part.
    PreparedLesson(
        const Lesson&, const QString& student, std::shared_ptr<SimulatedRecords> records);
    PreparedLesson(Lesson, const DrawnValues&, std::shared_ptr<SimulatedRecords> records);

    const Lesson& lesson() const { return m_lesson; }
    Rehearsal& rehearsal() { return m_rehearsal; }
    /// For further runs, on any thread.
    SimulatedFacts& simulatedFacts() { return m_facts; }
    /// Words without marks, numbers filled in.
    QString plain(std::string_view text);
    /// The paragraphs of an act from its headline on: before its question, or behind it.
    QStringList paragraphs(Act act, bool behindQuestion = false);
    /// What is told to who teaches, never in the hall.
    QStringList notes(Act act, Cue cue);
    /// What the act sends the learner to.
    std::vector<Clue> clues(Act act);
    /// The panel that the act shows, before its question or behind it; `run` is empty when it shows
    /// none.
    Place picture(Act act, bool behindQuestion = false) const;
    /// Whether the run is on screen during the prediction, and must not give its answer away.
    bool hidesResults(const std::string& run) const;
    /// The runs that the act shows side by side; `run` is empty when there are none.
    Place comparison(Act act) const;
    /// The stack that takes the place of this timeline; it has no runs if there is none.
    TimelineStack stackOf(const Place& place);
    /// What the panels "classes" and "collectives" show of a run; empty for another panel.
    NamedPicture pictureOf(const Place&) const;
    /// The runs that belong to an act, in their order.
    std::vector<std::string> runs(Act act) const;
    /// False if all of them are timing studies, which are simulated.
    bool trains(Act act);
    /// What is said of an answer: its words, or the number with its unit.
    QString words(const LessonQuestion& question, const GivenAnswer& answer);
    /// Epoch time of a run.
    QString epochWords(const std::string& run);
    /// The texts of the answers; of a number what stands before and behind it.
    QStringList answerTexts(const LessonQuestion& question);
    /// The run's record: simulated, unless a real one was put in its place.
    QString record(const std::string& run) const { return m_records.at(run); }
    /// From now on the run is the one in this file, made with real processes, its facts those of
    /// the record.
    void replace(const std::string& run, const QString& path, RunFacts facts);
    bool isReal(const std::string& run) const { return m_real.contains(run); }

private:
    void simulateAll();

    Lesson m_lesson;
    SimulatedFacts m_facts;
    Rehearsal m_rehearsal;
    std::shared_ptr<SimulatedRecords> m_simulated;
    std::map<std::string, QString> m_records;
    std::map<std::string, NamedPicture> m_pictures; ///< by run
    std::map<std::string, ChunkValues> m_firstValues; ///< by run
    std::set<std::string> m_real; ///< runs
};

/// Where a lesson comes from: its place in the list of built-in ones, or a file.
struct LessonSource {
    LessonSource() = default;
    LessonSource(int place)
        : number(place) { }
    LessonSource(const QString& path)
        : file(path) { }
    /// The built-in lesson with this name, or none.
    static LessonSource named(std::string_view name);
    /// The first of three lessons that tell one story in 25 minutes; they follow each other.
    static LessonSource demonstration();
    int number = -1;
    QString file;
    bool inDemonstration = false;
    bool isNone() const { return number < 0 && file.isEmpty(); }
    /// The one after it in its list; none behind the last, and behind a file.
    LessonSource next() const;
    /// The lesson, in the language of the window. Throws FileError and ScenarioError.
    Lesson read() const;
    /// "lesson 2 of 12", or the file's name.
    QString words() const;
    bool operator==(const LessonSource&) const = default;
};

struct LessonPreparation {
    std::shared_ptr<PreparedLesson> lesson;
    QString fault; ///< why there is none: the file is wrong, or the disk full
};
/// Reads and simulates a lesson; for another thread.
LessonPreparation prepareLesson(const LessonSource& source, const QString& student);
/// Facts of a kept run; null when it cannot be read. For another thread.
std::shared_ptr<RunFacts> factsOfRecord(const QString& record);
/// The language that lessons are read in: "en", "de".
QString lessonLanguage();

} // namespace ringside
