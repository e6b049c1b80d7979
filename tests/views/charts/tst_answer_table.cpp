// SPDX-License-Identifier: GPL-3.0-or-later
// The answer to every ordinary choice, against answers.txt and real_answers.txt.
// RINGSIDE_WRITE_ANSWERS=PATTERN rewrites the lines that match, or all with "."; read their diff
// as a student would.
#include "engine/base/error.h"
#include "engine/base/side_by_side.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/choices.h"
#include "engine/setup/model_list.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "tests/support/paths.h"
#include "tests/support/tier.h"
#include "views/charts/answer_model.h"
#include "views/portable/whatif/what_if_question.h"
#include "views/scenario/background_estimates.h"
#include "views/session/short_simulation.h"
#include "views/words/window_language.h"

#include <QEventLoop>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include <map>

using namespace ringside;

namespace {

struct TableLine {
    QString choice;
    std::function<QString()> answer;
};
using Choices = std::vector<std::pair<QString, ScenarioRequest>>;

constexpr const char *noAnswer = "NO ANSWER", *impossibleFactor = "FACTOR WITHOUT FITTING";

QString lineOf(const SetupAnswer& answer) {
    const QString tag = answer.baseline ? answer.baselineTag() : QString();
    return answer.headline() + (tag.isEmpty() ? tag : " [" + tag + ']') + " | "
        + answer.explanation();
}

QString runAnswer(const ComparedSetup& setup) {
    std::optional<AnswerModel::Question> question = AnswerModel::questionOf(setup);
    if (!question)
        return runErrors(setup.scenario).empty() ? "measured by the run" : "cannot be run";
    question->hasPrice = false;
    QEventLoop events;
    AnswerModel model;
    model.ask(question);
    while (model.isPending())
        events.processEvents(QEventLoop::WaitForMoreEvents);
    const SetupAnswer& answer = model.answer();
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
    std::vector<std::pair<QString, WhatIfRequest>> all{{"Overlap", request.withOverlap(true)},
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
        addStart("first-run", setup, true);
        for (const Architecture& row : catalog()) {
            const ComparedSetup other
                = afterChoice(setup, setup.request.withArchitecture(row.kind));
            if (other.request != setup.request)
                addChoices(architectureName(row.kind), other, optionChoices(other.request));
        }
        for (int step = 0; const char* text : {"Parameter server", "8 workers", "Ring allreduce",
                               "one straggler × 4", "Eager, solo", "video-like times",
                               "momentum 0.9, rate 0.03", "Ring allreduce", "Eager, majority"}) {
            const Choices choices = setupBarChoices(setup.request, false);
            setup = afterChoice(
                setup, std::ranges::find(choices, text, &Choices::value_type::first)->second);
            addStart(QString("step %1 (%2)").arg(++step).arg(text), setup, false);
        }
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

    void addChoices(const QString& start, const ComparedSetup& setup, const Choices& choices) {
        for (const auto& [text, chosen] : choices)
            if (!haveSameSettings(chosen.adapted().scenario, setup.scenario))
                lines.push_back({start + " > " + text,
                    [setup, chosen = chosen] { return runAnswer(afterChoice(setup, chosen)); }});
    }

    void addStart(const QString& start, const ComparedSetup& setup, bool withRealModels) {
        lines.push_back({start, [setup] { return runAnswer(setup); }});
        addChoices(start, setup, setupBarChoices(setup.request, withRealModels));
        for (const BaselineEntry& entry : baselineEntries(setup))
            if (!entry.isCurrent)
                lines.push_back({start + " > baseline " + entry.text, [setup, entry] {
                                     return runAnswer(ComparedSetup(setup.request, entry.choice));
                                 }});
        const WhatIfQuestion question{
            .request = WhatIfRequest(setup.request, setup.scenario.cluster.compute.seconds),
            .architectures = std::vector<ArchitectureKind>(),
            .baseline = setup.choice};
        for (const auto& [text, changed] : whatIfChoices(question))
            addChoices(start, setup, {{"What if " + text, changed.choices()}});
    }
};

/// No line of the file may contain one of the `forbidden` texts.
void checkTable(const std::vector<TableLine>& lines, const char* name, QStringList forbidden) {
    const auto textOf = [&lines](std::size_t index) -> QString {
        try {
            return (lines[index].choice + " | " + lines[index].answer()).trimmed();
        } catch (const Error& error) {
            return lines[index].choice + " | " + noAnswer + ": " + error.what();
        }
    };
    QFile file(sourcePath("tests/views/charts/") + name);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QStringList expected = QString::fromUtf8(file.readAll()).trimmed().split('\n');
    file.close();
    if (const QString pattern = qEnvironmentVariable("RINGSIDE_WRITE_ANSWERS");
        !pattern.isEmpty()) {
        const std::vector<QString> texts = sideBySide(lines.size(), [&](std::size_t index) {
            const QString old = expected.value(qsizetype(index));
            const bool stays
                = old.startsWith(lines[index].choice) && !old.contains(QRegularExpression(pattern));
            return stays ? old : textOf(index);
        });
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (const QString& text : texts)
            QVERIFY(file.write(text.toUtf8() + '\n') > 0);
        return;
    }
    QCOMPARE(expected.size(), std::ssize(lines));
    for (const QString& text : forbidden << noAnswer << impossibleFactor)
        QCOMPARE(expected.filter(text), QStringList());
    const std::size_t stride = byTier(29U, 7U, 1U);
    for (std::size_t index = 0; index < lines.size(); index += stride)
        QCOMPARE(textOf(index), expected[qsizetype(index)]);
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
};

QTEST_GUILESS_MAIN(AnswerTableTest)
#include "tst_answer_table.moc"
