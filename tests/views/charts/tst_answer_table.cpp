// SPDX-License-Identifier: GPL-3.0-or-later
// The answer to every ordinary choice, against answers.txt and real_answers.txt.
// RINGSIDE_WRITE_ANSWERS=PATTERN rewrites the lines that match, or all with "."; read their diff
// as a student would.
#include "engine/answer/short_simulation.h"
#include "engine/base/error.h"
#include "engine/base/side_by_side.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/choices.h"
#include "engine/setup/model_list.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "tests/support/paths.h"
#include "tests/support/tier.h"
#include "views/portable/whatif/what_if_question.h"
#include "views/results/answer_model.h"
#include "views/scenario/background_estimates.h"
#include "views/words/window_language.h"

#include <QEventLoop>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include <cmath>
#include <map>
#include <set>

using namespace ringside;

namespace {

struct TableLine {
    QString choice;
    ScenarioRequest before;
    std::function<ComparedSetup()> setup;
};
using Choices = std::vector<std::pair<QString, ScenarioRequest>>;

constexpr const char *noAnswer = "NO ANSWER", *impossibleFactor = "FACTOR WITHOUT FITTING";

QString lineOf(const SetupAnswer& answer) {
    const QString tag = answer.baseline ? answer.baselineTag() : QString();
    return answer.headline() + (tag.isEmpty() ? tag : " [" + tag + ']') + " | " + answer.cause
        + " | " + answer.explanation().mid(answer.cause.size()).trimmed();
}

std::optional<SetupAnswer> shownAnswer(const ComparedSetup& setup) {
    std::optional<AnswerModel::Question> question = AnswerModel::questionOf(setup);
    if (!question)
        return std::nullopt;
    question->hasPrice = false;
    QEventLoop events;
    AnswerModel model;
    model.ask(question);
    while (model.isPending())
        events.processEvents(QEventLoop::WaitForMoreEvents);
    return model.answer();
}

QString answerLine(const ComparedSetup& setup) {
    const std::optional<SetupAnswer> shown = shownAnswer(setup);
    if (!shown)
        return runErrors(setup.scenario).empty() ? "measured by the run" : "cannot be run";
    const SetupAnswer& answer = *shown;
    const bool isImpossible = memoryExcess(setup.scenario)
        || (setup.baseline && memoryExcess(setup.baseline->scenario));
    return answer.lead.isEmpty()        ? noAnswer
        : answer.factor && isImpossible ? impossibleFactor
                                        : lineOf(answer);
}

void addList(Choices& all, const ScenarioRequest& request, const std::vector<Choice>& list) {
    const Scenario shown = request.adapted().scenario;
    for (const Choice& choice : list) {
        Scenario edited = shown;
        choice.apply(edited);
        all.emplace_back(choice.text, request.withEdit(shown, edited));
    }
}

Choices optionChoices(const ScenarioRequest& request) {
    Choices all;
    for (const ArchitectureOption& option : mainOptions(request.adapted().scenario))
        addList(all, request, option.choices);
    return all;
}

/// A real model brings its own cluster, so it has the same answer from every start.
Choices setupBarChoices(const ScenarioRequest& request, bool withRealModels) {
    const Scenario shown = request.adapted().scenario;
    Choices all = optionChoices(request);
    for (const Architecture& row : catalog())
        all.emplace_back(architectureName(row.kind), request.withArchitecture(row.kind));
    for (int workers = 1; workers <= 32; workers += workers < 16 ? 1 : 8)
        all.emplace_back(workersText(workers), request.withWorkers(workers));
    addList(all, request, networkChoices(shown));
    addList(all, request, stragglerChoices(request.scenario()));
    addList(all, request, trainingChoices(request));
    const ModelList models(request);
    for (int index = 0; const Choice& model : models.choices())
        if (const ScenarioRequest chosen = models.choose(index++);
            withRealModels || !changesWorkload(request, chosen))
            all.emplace_back(model.text, chosen);
    return all;
}

std::vector<std::pair<QString, WhatIfRequest>> whatIfChoices(const WhatIfQuestion& question) {
    const WhatIfRequest& request = question.request;
    const Setup own = request.adjusted().setup;
    std::vector<std::pair<QString, WhatIfRequest>> all{
        {"Overlap", request.withEdit([](Scenario& one) {
             one.architecture.overlap = Overlap::WithinStep;
         })},
        {"16 bits", request.withGradientBits(16)}, {"Top-k", request.withTopK(true)},
        {"Fixed global batch", request.withFixedGlobalBatch(true)}};
    for (const Slider slider : actingSliders(question, own))
        for (const double end : {infoOf(slider).low, handleMaximum(slider, own.scenario, false)})
            all.emplace_back(
                sliderName(slider) + ' ' + sliderValueText(slider, end), request.with(slider, end));
    return all;
}

class AnswerTable {
public:
    /// The start, and then each step of the class tutorial.
    void addTutorial() {
        ComparedSetup setup = m_first;
        addStart("first-run", setup.request, setup, true);
        for (const Architecture& row : catalog()) {
            const ComparedSetup other
                = afterChoice(setup, setup.request.withArchitecture(row.kind));
            if (other.request != setup.request)
                addChoices(architectureName(row.kind), other, optionChoices(other.request));
        }
        for (int step = 0; const char* text : {"Parameter server", "8 workers", "Ring allreduce",
                               "one straggler × 4", "Eager, solo", "widely varying times",
                               "momentum 0.9, rate 0.03", "Ring allreduce", "Eager, majority"}) {
            const Choices choices = setupBarChoices(setup.request, false);
            const ScenarioRequest before = setup.request;
            setup = afterChoice(
                setup, std::ranges::find(choices, text, &Choices::value_type::first)->second);
            addStart(QString("step %1 (%2)").arg(++step).arg(text), before, setup, false);
        }
        // These reach the phrases of the cause that no single choice does.
        for (const char* path :
            {"2 workers > Peer to peer, sharded", "VGG-16 > Eager, solo > Ring allreduce",
                "8 workers > 100 Mbit/s, 5 ms > overlap within a step",
                "Parameter server > architecture.update_s=0.02",
                "8 workers > widely varying times > Eager, quorum > quorum of 7",
                "architecture.compression=top_k > Parameter server",
                "home Wi-Fi: 50 Mbit/s, 2 ms > Halving-doubling",
                "architecture.piece_bytes=1000000 > Double binary tree",
                "VGG-16 > workers=4 > Parameter server > servers=4 > overlap=none",
                ("VGG-16 > workers=4 > gpus_per_node=1 > Parameter server > servers=4 > "
                 "overlap=none"),
                "ResNet-50 > workers=24 > Halving-doubling",
                "VGG-16 > Asynchronous parameter server > Ring allreduce",
                "ResNet-50 > Asynchronous parameter server > servers=8 > one straggler × 4",
                "ResNet-50 > one straggler × 4 > Asynchronous parameter server",
                "VGG-16 > Ring allreduce > overlap=none > compression=top_k > Parameter server",
                "Parameter server > 2 racks, 10 Mbit/s > servers=4",
                "GPT-2 124M > Pipeline parallelism > sequence=256 > GPipe",
                "Pipeline parallelism > GPipe > 1F1B", "ResNet-50 > workers=4 > gradient_bits=16",
                ("ResNet-50 > one straggler × 4 > Parameter server > servers=8 > Asynchronous "
                 "parameter server"),
                "BERT-large > Fully sharded > Ring allreduce",
                "2 racks, 10 Mbit/s > cluster.between_racks.latency_s=5ms",
                "8 workers > 100 Mbit/s, 5 ms > overlap within a step > no overlap",
                "Parameter server > 4 servers > Ring allreduce",
                "Parameter server > 4 servers > Ring allreduce > Parameter server",
                "ResNet-50 > workers=32 & batch=256", "2 racks, 10 Mbit/s > 100 Mbit/s, 100 µs",
                "2 racks, 10 Mbit/s > cluster.between_racks.latency_s=100ms",
                "GPT-2 124M > workers=4 & accumulation_steps=10"})
            addPath(path);
    }

    void addRealModels() {
        const ModelList models(m_first.request);
        for (std::size_t index = models.mlpCount(); index < models.choices().size(); ++index)
            addRealModel(models.choices()[index].text,
                afterChoice(m_first, models.choose(static_cast<int>(index))));
    }

    std::vector<TableLine> lines;

private:
    ComparedSetup m_first{ScenarioRequest(scenarioFromJson(builtInScenarios().front().text))};

    /// Each list of the setup bar, and each architecture's main options.
    void addRealModel(const QString& model, const ComparedSetup& setup) {
        const ScenarioRequest& request = setup.request;
        Choices choices = optionChoices(request);
        for (const int workers : offeredWorkers(request))
            choices.emplace_back(workersText(workers), request.withWorkers(workers));
        addList(choices, request, networkChoices(setup.scenario));
        addList(choices, request, stragglerChoices(request.scenario()));
        addList(choices, request, trainingChoices(request));
        addChoices(model, setup, choices);
        for (const Architecture& row : catalog())
            if (suitsWorkload(row.kind, setup.scenario) && row.kind != request.architecture()) {
                const QString name = architectureName(row.kind);
                const ScenarioRequest chosen = request.withArchitecture(row.kind);
                addChoices(model, setup, {{name, chosen}});
                addChoices(model + " > " + name, afterChoice(setup, chosen), optionChoices(chosen));
            }
    }

    /// Each step is an entry of the setup bar, or settings that are typed under More.
    void addPath(const QString& path) {
        ComparedSetup setup = m_first;
        ScenarioRequest before = setup.request;
        for (const QString& step : path.split(" > ")) {
            before = setup.request;
            const Choices choices = setupBarChoices(before, true);
            const auto entry = std::ranges::find(choices, step, &Choices::value_type::first);
            const Scenario shown = before.adapted().scenario;
            std::vector<std::string> typed;
            for (const QString& setting : step.split(" & "))
                typed.push_back(setting.toStdString());
            setup = afterChoice(setup,
                entry != choices.end() ? entry->second
                                       : before.withEdit(shown, withSettings(shown, typed)));
        }
        lines.push_back({"first-run > " + path, before, [setup] { return setup; }});
    }

    void addChoices(const QString& start, const ComparedSetup& setup, const Choices& choices) {
        for (const auto& [text, chosen] : choices)
            if (!haveSameSettings(chosen.adapted().scenario, setup.scenario))
                lines.push_back({start + " > " + text, setup.request,
                    [setup, chosen = chosen] { return afterChoice(setup, chosen); }});
    }

    void addStart(const QString& start, const ScenarioRequest& before, const ComparedSetup& setup,
        bool withRealModels) {
        lines.push_back({start, before, [setup] { return setup; }});
        addChoices(start, setup, setupBarChoices(setup.request, withRealModels));
        for (const BaselineEntry& entry : baselineEntries(setup))
            if (!entry.isCurrent)
                lines.push_back({start + " > baseline " + entry.text, before,
                    [setup, entry] { return ComparedSetup(setup.request, entry.choice); }});
        const WhatIfQuestion question{
            .request = WhatIfRequest(setup.request, setup.scenario.cluster.compute.seconds),
            .architectures = std::vector<ArchitectureKind>(),
            .baseline = setup.choice};
        for (const auto& [text, changed] : whatIfChoices(question))
            addChoices(start, setup, {{"What if " + text, changed.choices()}});
    }
};

QStringList storedLines(const char* name) {
    QFile file(sourcePath("tests/views/charts/") + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).trimmed().split('\n')
                                          : QStringList();
}

/// A pattern for each phrase of the cause.
QList<QRegularExpression> causePhrases() {
    QFile source(sourcePath("engine/answer/cause_text.cpp"));
    const QString code = source.open(QIODevice::ReadOnly) ? source.readAll() : QByteArray();
    QList<QRegularExpression> phrases;
    for (const auto& call :
        QRegularExpression("(?<!::)\\btr\\(\\s*\"((?:[^\"]|\"\\s+\")*)\"\\)").globalMatch(code)) {
        QStringList parts = call.captured(1)
                                .remove(QRegularExpression("\"\\s+\""))
                                .split(QRegularExpression("%\\d"));
        for (QString& part : parts)
            part = QRegularExpression::escape(part);
        phrases << QRegularExpression(
            parts.join("[^|]+"), QRegularExpression::CaseInsensitiveOption);
    }
    return phrases;
}

/// What the user does to get the baseline: choose its architecture or its workers, or else undo.
/// Then they choose what its name adds.
ScenarioRequest choiceOfBaseline(
    const TableLine& line, const ComparedSetup& setup, const Scenario& baseline) {
    if (line.choice.contains(" & ")) // one edit of two settings
        return line.before;
    if (baseline.cluster.workers != setup.scenario.cluster.workers)
        return setup.request.withWorkers(baseline.cluster.workers);
    if (setup.baseline && setup.baseline->name.endsWith(", 20 micro-batches")) {
        const Scenario undone = line.before.adapted().scenario;
        return line.before.withEdit(undone, withSetting(undone, "microbatches=20"));
    }
    if (baseline.architecture.kind == setup.scenario.architecture.kind)
        return line.before;
    const ScenarioRequest rival = setup.request.withArchitecture(baseline.architecture.kind);
    const Scenario shown = rival.adapted().scenario;
    return setup.baseline && setup.baseline->name.endsWith(", no overlap")
        ? rival.withEdit(shown, withSetting(shown, "overlap=none"))
        : rival;
}

/// Equal settings have equal times, so only a sample of them is simulated.
QStringList untrueBaselines(const std::vector<TableLine>& lines) {
    QStringList untrue;
    for (std::size_t index = 0; index < lines.size(); ++index) {
        const ComparedSetup setup = lines[index].setup();
        if (!setup.baseline)
            continue;
        const ComparedSetup chosen(choiceOfBaseline(lines[index], setup, setup.baseline->scenario));
        if (haveSameSettings(chosen.scenario, setup.baseline->scenario)
            && index % byTier(97U, 29U, 1U) != 0)
            continue;
        const SetupAnswer stated = shownAnswer(setup).value_or(SetupAnswer());
        if (!stated.baseline || !stated.baseline->hasResult)
            continue;
        const AnswerSide alone = shownAnswer(chosen).value_or(SetupAnswer()).own;
        if (stated.baseline->epochSeconds != alone.epochSeconds
            || stated.baseline->stepSeconds != alone.stepSeconds)
            untrue << lines[index].choice + " | " + stated.headline();
    }
    return untrue;
}

/// No line of the file may contain one of the `forbidden` texts.
void checkTable(const std::vector<TableLine>& lines, const char* name, QStringList forbidden) {
    const auto textOf = [&lines](std::size_t index) -> QString {
        try {
            return (lines[index].choice + " | " + answerLine(lines[index].setup())).trimmed();
        } catch (const Error& error) {
            return lines[index].choice + " | " + noAnswer + ": " + error.what();
        }
    };
    const QStringList expected = storedLines(name);
    if (const QString pattern = qEnvironmentVariable("RINGSIDE_WRITE_ANSWERS");
        !pattern.isEmpty()) {
        const std::vector<QString> texts = sideBySide(lines.size(), [&](std::size_t index) {
            const QString old = expected.value(qsizetype(index));
            const bool stays
                = old.startsWith(lines[index].choice) && !old.contains(QRegularExpression(pattern));
            return stays ? old : textOf(index);
        });
        QFile file(sourcePath("tests/views/charts/") + name);
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (const QString& text : texts)
            QVERIFY(file.write(text.toUtf8() + '\n') > 0);
        return;
    }
    QCOMPARE(expected.size(), std::ssize(lines));
    for (const QString& text : forbidden << noAnswer << impossibleFactor)
        QCOMPARE(expected.filter(text), QStringList());
    std::set<qsizetype> checked;
    for (qsizetype index = 0; index < expected.size(); index += byTier(29, 7, 1))
        checked.insert(index);
    for (const QRegularExpression& phrase : causePhrases())
        if (const qsizetype index = expected.indexOf(
                QRegularExpression(".*" + phrase.pattern(), phrase.patternOptions()));
            index >= 0)
            checked.insert(index);
    for (const qsizetype index : checked)
        QCOMPARE(textOf(std::size_t(index)), expected[index]);
}

} // namespace

class AnswerTableTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        QCOMPARE(loadLanguage("en"), "en");
        BackgroundEstimates::instance(); // on this thread
    }

    void everyChoiceHasItsAnswer() {
        AnswerTable table;
        table.addTutorial();
        checkTable(table.lines, "answers.txt", {});
    }

    void everyEntryForARealModelHasAnAnswer() {
        AnswerTable table;
        table.addRealModels();
        checkTable(table.lines, "real_answers.txt", {"cannot be run", "measured by the run"});
    }

    void everyPhraseOfTheCauseHasALine() {
        const QStringList lines = storedLines("answers.txt") + storedLines("real_answers.txt");
        const QList<QRegularExpression> phrases = causePhrases();
        QVERIFY(phrases.size() > 50);
        QStringList unused;
        for (const QRegularExpression& phrase : phrases)
            if (lines.filter(phrase).isEmpty())
                unused << phrase.pattern().remove('\\');
        QVERIFY2(unused.isEmpty(), qPrintable(unused.join('\n')));
    }

    void everyCauseIsOneShortSentence() {
        for (const QString& line : storedLines("answers.txt") + storedLines("real_answers.txt"))
            if (const QStringList cells = line.split(" |"); cells.size() > 2) {
                const QString cause = cells[2].trimmed();
                QVERIFY2(cause.endsWith(u'.') && !cause.contains(". ")
                        && cause.split(u' ').size() <= maxCauseWords,
                    qPrintable(line));
            }
    }

    void choosingTheBaselineGivesItsStatedTime() {
        AnswerTable table;
        table.addTutorial();
        table.addRealModels();
        const QStringList untrue = untrueBaselines(table.lines);
        for (const QString& line : untrue)
            qWarning("%s", qPrintable(line));
        QCOMPARE(untrue.size(), 0);
    }

    void everyClickWinsAgainstItsTrueBaseline() {
        AnswerTable table;
        table.addTutorial();
        table.addRealModels();
        const QStringList stored = storedLines("answers.txt") + storedLines("real_answers.txt");
        QCOMPARE(stored.size(), std::ssize(table.lines));
        int clicks = 0;
        for (qsizetype index = 0; const TableLine& line : table.lines) {
            if (!stored[index++].contains(" Try ") || clicks++ % byTier(29, 7, 1) != 0)
                continue;
            const ComparedSetup asked = line.setup();
            const std::optional<WinOffer> offer
                = shownAnswer(asked).value_or(SetupAnswer()).hint.offer;
            if (!offer || !offer->setup.baseline)
                QFAIL(qPrintable(line.choice));
            const ComparedSetup& setup = offer->setup;
            const ArchitectureKind kind = setup.baseline->scenario.architecture.kind;
            const ComparedSetup chosen(kind != setup.request.architecture()
                    ? setup.request.withArchitecture(kind)
                    : setup.baseline->request);
            const auto headlineValue = [](const ComparedSetup& one) {
                const AnswerSide own = shownAnswer(one).value_or(SetupAnswer()).own;
                return comparedValue(
                    own.scenario, own.stepSeconds.value_or(own.epochSeconds.value_or(NAN)));
            };
            const double ratio = headlineValue(setup) / headlineValue(chosen);
            const bool isRate = supports(setup.scenario, Capability::GpuCosts);
            QVERIFY2((isRate ? 1 / ratio : ratio) <= 0.9, qPrintable(line.choice));
        }
        QVERIFY(clicks > 0);
    }
};

QTEST_GUILESS_MAIN(AnswerTableTest)
#include "tst_answer_table.moc"
