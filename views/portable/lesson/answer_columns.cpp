// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/lesson/answer_columns.h"

#include "engine/scenario/schema/quantity_parser.h"
#include "engine/words/catalog_words.h"
#include "engine/words/metric_text.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QLocale>

#include <cmath>
#include <set>

namespace ringside {

namespace {

struct LessonText {
    Q_DECLARE_TR_FUNCTIONS(Lesson)
};

/// Adds columns and keeps in mind how high they are.
class ColumnMaker {
public:
    ColumnMaker(PreparedLesson& lesson, const LessonQuestion& question)
        : m_lesson(lesson)
        , m_question(question) { }

    AnswerColumns make();

private:
    void addPoints();
    void addOptions();
    void addRuns(const std::string& rightName);
    void addRun(const std::string& run, const std::string& fact, bool byWorkers, bool known);
    void raise(const Quantity& value) {
        if (std::isfinite(value.value) && value.value >= m_highest.value)
            m_highest = value;
    }
    Quantity valueOf(const Formula& formula) { return m_lesson.rehearsal().value(formula); }

    PreparedLesson& m_lesson;
    const LessonQuestion& m_question;
    AnswerColumns m_all;
    Quantity m_highest;
};

AnswerColumns ColumnMaker::make() {
    if (m_question.kind == QuestionKind::Curve)
        addPoints();
    else if (m_question.kind == QuestionKind::Choice)
        addOptions();
    else if (m_question.kind == QuestionKind::Number
        && !m_question.values.front().right.names().empty())
        addRuns(m_question.values.front().right.names().front());
    if (m_all.empty())
        return {};
    for (const Thought& thought : m_question.thoughts) // the axis has room for every answer
        for (const Formula& value : thought.values)
            raise(valueOf(value));
    AnswerPicture& picture = m_all.picture;
    picture.unit = m_highest;
    picture.axis = niceAxis(0, m_highest.value * 1.03, 6);
    return std::move(m_all);
}

void ColumnMaker::addPoints() {
    m_all.picture.title = m_all.picture.quantity = capital(m_lesson.plain(m_question.after));
    m_all.picture.axisName = m_lesson.plain(m_question.before);
    m_all.picture.remark = LessonText::tr("vs. %1").arg(m_all.picture.axisName);
    for (const AskedValue& point : m_question.values) {
        const Quantity value = valueOf(point.right);
        AnswerColumn column;
        column.x = valueOf(point.x).value;
        column.label = QLocale().toString(*column.x);
        for (const std::string& name : point.right.names())
            if (const LessonRun* run = m_lesson.lesson().run(name.substr(0, name.find('.'))))
                column.scenario = m_lesson.rehearsal().scenario(run->name);
        column.drawn = point.tolerance.has_value();
        if (!column.drawn)
            column.known = value.value;
        m_all.picture.columns.push_back(column);
        m_all.results.push_back(column.drawn ? point.right : Formula());
        raise(value);
    }
}

void ColumnMaker::addOptions() {
    std::string right;
    for (const Answer& answer : m_question.answers) {
        const std::vector<Formula> formulas = formulasIn(answer.text);
        if (formulas.empty())
            return m_all.picture.options.clear();
        const Quantity value = valueOf(formulas.front());
        m_all.picture.options.push_back(
            {QChar(char16_t(u'A' + m_all.picture.options.size())), value.value});
        raise(value);
        if (answer.place == 1 && !formulas.front().names().empty())
            right = formulas.front().names().front();
    }
    if (!right.empty())
        addRuns(right);
}

/// The known runs with the same fact as the right answer, "eight.epoch_s", and its run at the end.
void ColumnMaker::addRuns(const std::string& rightName) {
    const std::size_t dot = rightName.find('.');
    if (dot == std::string::npos)
        return;
    const std::string asked = rightName.substr(0, dot), fact = rightName.substr(dot + 1);
    Rehearsal& rehearsal = m_lesson.rehearsal();
    std::vector<std::string> runs;
    for (const LessonRun& run : m_lesson.lesson().runs)
        if (run.act == Act::Situation && run.name != asked
            && factFault(run.name, rehearsal.scenario(run.name), fact).empty())
            runs.push_back(run.name);
    const auto workersOf
        = [&](const std::string& run) { return rehearsal.scenario(run).cluster.workers; };
    if (runs.size() > 1 && workersOf(runs[0]) == workersOf(runs[1]))
        runs.resize(1); // there is one "before"
    runs.push_back(asked);
    std::set<int> workers;
    for (const std::string& run : runs)
        workers.insert(workersOf(run));
    for (const std::string& run : runs)
        addRun(run, fact, workers.size() == runs.size(), run != asked);
    const Place picture = m_lesson.picture(Act::Situation);
    m_all.picture.quantity = factTitle(fact);
    m_all.picture.title
        = picture.panel == "epoch-time" ? QString::fromStdString(picture.words) : factTitle(fact);
}

/// Runs that differ in their workers are called by these, the last one in full.
void ColumnMaker::addRun(
    const std::string& run, const std::string& fact, bool byWorkers, bool known) {
    const Formula value(run + '.' + fact);
    const int workers = m_lesson.rehearsal().scenario(run).cluster.workers;
    AnswerColumn column;
    column.label = !byWorkers ? (known ? LessonText::tr("before") : LessonText::tr("now"))
        : known               ? QLocale().toString(workers)
                              : workersText(workers);
    column.scenario = m_lesson.rehearsal().scenario(run);
    if (byWorkers)
        column.x = workers;
    if (known)
        column.known = valueOf(value).value;
    raise(valueOf(value));
    m_all.picture.columns.push_back(column);
    m_all.results.push_back(known ? Formula() : value);
}

} // namespace

AnswerColumns columnsOf(PreparedLesson& lesson, const LessonQuestion& question) {
    if (lesson.picture(Act::Situation).panel == "collectives") // the question is about its cells
        return {};
    return ColumnMaker(lesson, question).make();
}

AnswerPicture knownRuns(const AnswerColumns& columns) {
    AnswerPicture known = columns.picture;
    known.options.clear();
    if (!known.columns.empty())
        known.columns.pop_back();
    if (!known.columns.empty() && known.columns.back().x)
        known.columns.back().label = workersText(int(*known.columns.back().x));
    return known;
}

std::map<std::string, double> answerUnits(PreparedLesson& lesson, const LessonQuestion& question) {
    if (question.kind != QuestionKind::Number)
        return {};
    const QString after = lesson.plain(question.after).trimmed().toLower();
    const std::string word = after.section(u' ', 0, 0).remove(QStringLiteral(".")).toStdString();
    std::map<std::string, double> units{{"", 1}, {word, 1}, {word == "×" ? "x" : word, 1}};
    std::optional<NamedUnit> unit = parseUnit(word);
    if (!unit && lesson.rehearsal().value(question.values.front().right).sameUnit({0, 1}))
        unit = parseUnit("s");
    if (unit && unit->unit == Unit::Seconds)
        for (const char* symbol : {"h", "min", "s", "sec", "ms", "us", "µs"})
            units.emplace(symbol, parseUnit(withPlainSymbols(symbol))->factor / unit->factor);
    return units;
}

QString factTitle(const std::string& fact) {
    if (const Metric* metric = findMetric(InLessons, fact))
        return metric->unit == ComparedUnit::PerSecond // the bars have no unit
            ? QStringLiteral("%1 (%2)").arg(metricLabel(*metric), chartUnit(*metric, {}).symbol)
            : metricLabel(*metric);
    const QString name = QString::fromStdString(fact), number = name.section('.', 1);
    if (name == QLatin1String("epoch_s"))
        return LessonText::tr("Epoch time");
    if (name.endsWith(QLatin1String("_gib")))
        return LessonText::tr("Memory per GPU");
    if (name == QLatin1String("exchange_s"))
        return LessonText::tr("Communication per epoch");
    if (name == QLatin1String("compute_s"))
        return LessonText::tr("Compute time per epoch");
    if (name == QLatin1String("sent"))
        return LessonText::tr("Data sent per worker per step (× gradient size)");
    if (name == QLatin1String("memory"))
        return LessonText::tr("Peak memory per worker (× model size)");
    if (name == QLatin1String("activations"))
        return LessonText::tr("Peak activation memory per worker (× model size)");
    if (name == QLatin1String("peak_microbatches"))
        return LessonText::tr("Micro-batches stored at once");
    if (name.startsWith(QLatin1String("on_time.")))
        return LessonText::tr("Rounds in which worker %1 is on time").arg(number);
    if (name.startsWith(QLatin1String("streak.")))
        return LessonText::tr("Most consecutive rounds missed by worker %1").arg(number);
    return LessonText::tr("Result of the run");
}

} // namespace ringside
