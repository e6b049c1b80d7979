// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/lesson/prepared_lesson.h"

#include "engine/base/error.h"
#include "engine/lesson/shown_figures.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/simulated/simulate.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

namespace {

/// One decimal, and below a second two digits, because students calculate in seconds. Times below
/// 0.1 s are written as in the headline.
QString secondsText(double seconds) {
    const double size = std::abs(seconds);
    if (size > 0 && size < 0.0995)
        return durationText(seconds);
    const int decimals = size >= 0.995 || size == 0 ? 1 : 2;
    return QStringLiteral("%1 s").arg(QLocale().toString(seconds, 'f', decimals));
}

QString inWords(const Quantity& quantity) {
    const QLocale locale;
    if (std::isinf(quantity.value))
        return QCoreApplication::translate("Lesson", "never");
    if (quantity.sameUnit({0, 1}))
        return secondsText(quantity.value);
    if (quantity.isMemory())
        return gibibyteText(quantity.value * gibibyte);
    if (quantity.sameUnit({0, 0, 0, 1}))
        return shareText(quantity.value);
    const QString number = std::abs(quantity.value) >= 999.5
        ? locale.toString(quantity.value, 'f', 0)
        : locale.toString(quantity.value, 'g', 3);
    return quantity.sameUnit({0, 0, 1}) ? number + QStringLiteral(" ×") : number;
}

/// A web link keeps its address, and a product its asterisk.
QString withoutMarkdown(QString text) {
    static const QRegularExpression marks(QStringLiteral(R"((\\\*|\s\*(?=\s)|\d\*(?=\d))|[*`])")),
        address(QStringLiteral(R"(\]\((https?://[^)]*)\))")),
        link(QStringLiteral(R"(\[([^\]]*)\]\([^)]*\))"));
    return text.replace(marks, QStringLiteral("\\1"))
        .replace(QStringLiteral("\\*"), QStringLiteral("*"))
        .replace(address, QStringLiteral(" (\\1)]()"))
        .replace(link, QStringLiteral("\\1"))
        .simplified();
}

/// A block of Markdown as paragraphs: one for each item of a list and each row of a table.
QStringList paragraphsOfBlock(const QString& block) {
    static const QRegularExpression start(QStringLiteral(R"(\n(?=[-*+] |\d{1,2}\. |\|))")),
        bullet(QStringLiteral("^[-*+] ")), marks(QStringLiteral(R"(^#+ |^\|[-:| ]*$|^\||\|\s*$)"));
    QStringList paragraphs;
    for (QString text : block.split(start, Qt::SkipEmptyParts)) {
        const bool isRow = text.startsWith(u'|');
        text.replace(marks, QString()).replace(bullet, QStringLiteral("• "));
        if (!text.isEmpty())
            paragraphs << (isRow ? text.replace(QStringLiteral("|"), QStringLiteral(" · ")) : text);
    }
    return paragraphs;
}

/// "1. [Click the server](eight/stage?node=server-0). Eight gradients enter." in its items.
std::vector<Clue> cluesOf(const QString& text) {
    static const QRegularExpression item(QStringLiteral(R"((?:^|\n)\d+\. )"));
    static const QRegularExpression link(QStringLiteral(R"(\[([^\]]*)\]\(([^)]*)\)[.,:]?\s*)"));
    std::vector<Clue> clues;
    for (const QString& words : text.split(item, Qt::SkipEmptyParts)) {
        const QRegularExpressionMatch found = link.match(words);
        auto place = placeOf(found.captured(2).toStdString());
        if (!place)
            continue;
        place->words = found.captured(1).simplified().toStdString();
        clues.push_back({*place, withoutMarkdown(words.mid(found.capturedEnd()))});
    }
    return clues;
}

bool hasClues(Act act, std::string_view text) {
    return act == Act::Why && text.starts_with("1. ") && !placesIn(text).empty();
}

/// Runs whose accuracy is spoken of or shown. Only they need real gradients, which take most of the
/// time.
std::set<std::string> trainedRuns(const Lesson& lesson) {
    std::set<std::string> runs;
    for (const LessonAct& act : lesson.acts)
        for (const LessonPart& part : act.parts)
            if (part.place.panel == "loss" || part.place.panel == "learning"
                || needsTraining(part.place.panel))
                for (const std::string& run : runsOf(part.place))
                    runs.insert(run);
    for (const PlacedFormula& number : formulasOf(lesson))
        for (const std::string& name : number.formula.names())
            if (const std::size_t dot = name.find('.');
                dot != std::string::npos && needsTraining(name.substr(dot + 1)))
                runs.insert(name.substr(0, dot));
    return runs;
}

/// Of a plain number it is the first word behind it: "ms from one worker to the next", "rounds."
QString unitBehind(const QString& words) {
    return words.section(QLatin1Char(' '), 0, 0).remove(u'.');
}

/// A server chokes; without one the network decides how to meet; and one slow machine stops all.
constexpr std::array<std::string_view, 3> demonstrationLessons{
    "one-server", "three-ways", "one-slow-worker"};

LessonSource partOfDemonstration(std::size_t place) {
    if (place >= demonstrationLessons.size())
        return {};
    LessonSource source = LessonSource::named(demonstrationLessons.at(place));
    source.inDemonstration = true;
    return source;
}

std::size_t placeInDemonstration(const LessonSource& source) {
    const std::string_view name = builtInLessons().at(std::size_t(source.number)).name;
    return std::size_t(
        std::ranges::find(demonstrationLessons, name) - demonstrationLessons.begin());
}

} // namespace

QString unbroken(QString text) {
    static const QRegularExpression unit(
        QStringLiteral(R"((\d) (?=(?:ms|µs|s|×|%|kB|MB|GiB|Mbit/s|Gbit/s)(?:\W|$)))"));
    return text.replace(unit, QStringLiteral("\\1\u00a0"));
}

std::string lessonNumber(const Quantity& quantity) {
    return inWords(quantity).toStdString();
}

PreparedLesson::PreparedLesson(
    const Lesson& lesson, const QString& student, std::shared_ptr<SimulatedRecords> records)
    : PreparedLesson(lesson,
          student.isEmpty() ? classValues(lesson) : studentValues(lesson, student.toStdString()),
          std::move(records)) { }

const SimulatedRecords::Made& SimulatedRecords::of(
    const std::string& name, const Scenario& scenario, bool trained) {
    const std::lock_guard lock(m_mutex);
    const std::string key = (trained ? "trained " : "") + scenarioToText(scenario, -1);
    if (const auto made = m_made.find(key); made != m_made.end())
        return made->second;
    const QString path = m_folder.filePath(
        QStringLiteral("%1-%2.ringside").arg(++m_begun).arg(QString::fromStdString(name)));
    SimulateOptions options;
    options.train = trained;
    options.recordPath = path.toStdString();
    return m_made.emplace(key, Made{path, RunFacts(simulate(scenario, options))}).first->second;
}

NamedPicture SimulatedRecords::pictureOf(const PricePair<Scenario>& pair) {
    const std::lock_guard lock(m_mutex);
    const std::string key = scenarioToText(pair[0], -1) + scenarioToText(pair[1], -1);
    if (!m_pictures.contains(key))
        m_pictures[key]
            = namedPicture(std::make_shared<const LearningPicture>(learningPicture(pair)));
    return m_pictures.at(key);
}

PreparedLesson::PreparedLesson(
    Lesson lesson, const DrawnValues& drawn, std::shared_ptr<SimulatedRecords> records)
    : m_lesson(std::move(lesson))
    , m_rehearsal(m_lesson, drawn, m_facts)
    , m_simulated(std::move(records)) {
    simulateAll();
}

void PreparedLesson::simulateAll() {
    const std::set<std::string> trained = trainedRuns(m_lesson);
    for (const LessonRun& run : m_lesson.runs) {
        const SimulatedRecords::Made& made
            = m_simulated->of(run.name, m_rehearsal.scenario(run.name), trained.contains(run.name));
        m_records[run.name] = made.path;
        m_rehearsal.replace(run.name, made.facts);
    }
    for (const LessonAct& act : m_lesson.acts)
        for (const LessonPart& part : act.parts) {
            std::vector<Place> places = placesIn(part.text);
            places.push_back(part.place);
            for (const Place& place : places)
                if (const LessonRun* run = m_lesson.run(place.run); run && place.panel == "classes")
                    m_pictures[run->name]
                        = m_simulated->pictureOf({m_rehearsal.scenario(run->comparedWith()),
                            m_rehearsal.scenario(run->name)});
                else if (run && place.panel == "collectives" && !m_firstValues.contains(run->name))
                    m_firstValues[run->name] = firstChunkValues(m_rehearsal.scenario(run->name));
        }
}

NamedPicture PreparedLesson::pictureOf(const Place& place) const {
    if (place.panel == "collectives")
        return {.collectives = CollectivesPicture{m_firstValues.at(place.run), place.value}};
    const auto found = m_pictures.find(place.run);
    return place.panel == "classes" && found != m_pictures.end() ? found->second : NamedPicture();
}

QString PreparedLesson::plain(std::string_view text) {
    return withoutMarkdown(QString::fromStdString(m_rehearsal.filled(text, lessonNumber)));
}

QStringList PreparedLesson::paragraphs(Act act, bool behindQuestion) {
    QStringList paragraphs;
    bool behind = false;
    for (const LessonPart& part : m_lesson.act(act).parts) {
        behind = behind || part.kind == LessonPart::Kind::Question;
        if (part.kind != LessonPart::Kind::Text || behind != behindQuestion
            || hasClues(act, part.text))
            continue;
        for (const QString& text : paragraphsOfBlock(QString::fromStdString(part.text)))
            paragraphs += plain(text.toStdString());
    }
    return paragraphs;
}

QStringList PreparedLesson::notes(Act act, Cue cue) {
    QStringList notes;
    for (const LessonPart& part : m_lesson.act(act).parts)
        if (part.kind == LessonPart::Kind::Note && part.cue == cue)
            notes += plain(part.text);
    return notes;
}

std::vector<Clue> PreparedLesson::clues(Act act) {
    std::vector<Clue> clues;
    for (const LessonPart& part : m_lesson.act(act).parts)
        if (part.kind == LessonPart::Kind::Text && hasClues(act, part.text))
            clues = cluesOf(QString::fromStdString(m_rehearsal.filled(part.text, lessonNumber)));
    const Place* stacked = stackedFigure(m_lesson.act(act));
    for (Clue& clue : clues)
        if (stacked && clue.place.panel == sharedPanel(*stacked)
            && std::ranges::count(runsOf(*stacked), clue.place.run) > 0)
            clue.place.stackedIn = act;
    return clues;
}

Place PreparedLesson::picture(Act act, bool behindQuestion) const {
    const Place* figure = panelFigure(m_lesson.act(act), behindQuestion);
    if (!figure || runsOf(*figure).size() == 1)
        return figure ? *figure : Place();
    return {.run = runsOf(*figure).back(), .panel = sharedPanel(*figure), .stackedIn = act};
}

bool PreparedLesson::hidesResults(const std::string& run) const {
    const Place first = picture(Act::Situation);
    return run == first.run && first.panel != "memory";
}

Place PreparedLesson::comparison(Act act) const {
    const Place* figure = barFigure(m_lesson.act(act));
    return figure ? *figure : Place();
}

TimelineStack PreparedLesson::stackOf(const Place& place) {
    const Place* figure = place.stackedIn ? stackedFigure(m_lesson.act(*place.stackedIn)) : nullptr;
    if (!figure)
        return {};
    const auto stepSeconds
        = [this](const std::string& run) { return m_rehearsal.facts(run).fact("step_s").value; };
    const std::vector<std::string> names = runsOf(*figure);
    const QStringList labels
        = plain(figure->words).section(QStringLiteral(": "), 1).split(QStringLiteral(", "));
    // Two steps, or one period of local steps and the beginning of the next.
    TimelineStack stack;
    for (const std::string& run : names)
        stack.seconds = std::max(stack.seconds,
            stepSeconds(run)
                * static_cast<double>(localStepCount(m_rehearsal.scenario(run).architecture) + 1));
    for (const std::string& run : names)
        stack.runs.push_back({run, labels.value(std::ssize(stack.runs)), record(run),
            static_cast<Step>(std::ceil(stack.seconds / stepSeconds(run))) + 1});
    stack.byTime = figure->key == "by" && figure->value == "time";
    if (figure->panel == "learning")
        for (TimelineStack::Run& run : stack.runs)
            run.accuracies = m_rehearsal.facts(run.name, true).learningCurve(stack.byTime);
    return stack;
}

std::vector<std::string> PreparedLesson::runs(Act act) const {
    std::vector<std::string> runs;
    for (const LessonRun& run : m_lesson.runs)
        if (run.act == act)
            runs.push_back(run.name);
    return runs;
}

bool PreparedLesson::trains(Act act) {
    return std::ranges::any_of(runs(act), [this](const std::string& run) {
        return supports(m_rehearsal.scenario(run), Capability::Training);
    });
}

QString PreparedLesson::words(const LessonQuestion& question, const GivenAnswer& answer) {
    QStringList words;
    if (const auto* letters = std::get_if<std::string>(&answer))
        for (const char letter : *letters)
            words += plain(question.answers.at(std::size_t(letter - 'A')).text);
    else
        for (const double value : std::get<std::vector<double>>(answer)) {
            Quantity number = m_rehearsal.value(question.values.front().right);
            number.value = value;
            words += QString::fromStdString(lessonNumber(number));
            if (question.kind == QuestionKind::Number && number.sameUnit({0}))
                words.back()
                    = (words.back() + QChar(0xa0) + unitBehind(plain(question.after))).trimmed();
        }
    return words.join(QStringLiteral(", "));
}

QString PreparedLesson::epochWords(const std::string& run) {
    return inWords(m_rehearsal.facts(run).fact("epoch_s"));
}

QStringList PreparedLesson::answerTexts(const LessonQuestion& question) {
    if (question.kind == QuestionKind::Number)
        return {plain(question.before), plain(question.after)};
    QStringList texts;
    for (const Answer& answer : question.answers)
        texts += plain(answer.text);
    return texts;
}

void PreparedLesson::replace(const std::string& run, const QString& path, RunFacts facts) {
    m_records[run] = path;
    m_real.insert(run);
    m_rehearsal.replace(run, std::move(facts));
}

LessonSource LessonSource::demonstration() {
    return partOfDemonstration(0);
}

LessonSource LessonSource::named(std::string_view name) {
    const std::optional<std::size_t> found = builtInLessonNumber(name);
    return found ? LessonSource(int(*found)) : LessonSource();
}

LessonSource LessonSource::next() const {
    if (inDemonstration)
        return partOfDemonstration(placeInDemonstration(*this) + 1);
    return number >= 0 && number + 1 < int(builtInLessons().size()) ? LessonSource(number + 1)
                                                                    : LessonSource();
}

Lesson LessonSource::read() const {
    return number >= 0 ? readBuiltInLesson(builtInLessons().at(std::size_t(number)),
                             lessonLanguage().toStdString())
                       : readLessonFile(file.toStdString());
}

QString LessonSource::words() const {
    if (inDemonstration)
        return QCoreApplication::translate("Lesson", "demonstration, lesson %1 of %2")
            .arg(placeInDemonstration(*this) + 1)
            .arg(demonstrationLessons.size());
    return number >= 0 ? QCoreApplication::translate("Lesson", "lesson %1").arg(number)
                       : QFileInfo(file).fileName();
}

namespace {

/// Of the lesson that was prepared last: who opens it again, or types a name, need not wait for all
/// of it again.
std::shared_ptr<SimulatedRecords> recordsFor(const Lesson& lesson) {
    static std::mutex mutex;
    static std::string known;
    static std::shared_ptr<SimulatedRecords> records;
    const std::lock_guard lock(mutex);
    if (std::exchange(known, lesson.sha256) != lesson.sha256 || !records)
        records = std::make_shared<SimulatedRecords>();
    return records;
}

} // namespace

LessonPreparation prepareLesson(const LessonSource& source, const QString& student) {
    try {
        const Lesson lesson = source.read();
        return {std::make_shared<PreparedLesson>(lesson, student, recordsFor(lesson)), {}};
    } catch (const Error& error) {
        return {nullptr, errorText(error)};
    }
}

std::shared_ptr<RunFacts> factsOfRecord(const QString& record) {
    try {
        return std::make_shared<RunFacts>(resultFromRecord(record.toStdString()));
    } catch (const Error&) {
        return nullptr;
    }
}

QString lessonLanguage() {
    return QCoreApplication::translate(
        "Lesson", "en", "code of the language that lessons are read in");
}

} // namespace ringside
