// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/variant.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "views/figure/figure_caption.h"
#include "views/sweep/study_answers.h"
#include "views/sweep/study_conditions.h"
#include "views/sweep/sweep_axes.h"
#include "views/sweep/sweep_form.h"
#include "views/sweep/sweep_words.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTest>

#include <set>

using namespace ringside;

namespace {

/// One simulated run per scenario, with fixed compute times and one straggler.
SweepResults studyOf(const char* architectures, EpochBy epochBy = EpochBy::Rounds) {
    SweepPlan plan;
    plan.base.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
    plan.base.cluster.stragglers = {{.factor = 3}};
    plan.base.training.epochs = 1;
    plan.base.training.batch = 25;
    plan.base.training.epochBy = epochBy;
    plan.axes = {sweepAxis(std::string("architecture.kind=") + architectures),
        sweepAxis("training.learning_rate=0.1,0.2,0.7")};
    plan.simulate = true;
    SweepResults results;
    results.setPlan(plan);
    for (const SweepPoint& point : sweepPoints(plan))
        results.rows[point.number] = sweepRow(plan, point, simulate(point.scenario, {}));
    results.means = sweepMeans(plan, results.rows);
    return results;
}

Scenario withSlowWorker() {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.cluster.stragglers = {{.worker = 3, .factor = 4}};
    scenario.training.epochs = 1;
    return scenario;
}

SweepPlan typedPlan(SweepForm& form, const QString& field, const QString& values) {
    form.setBase(ScenarioRequest(withSlowWorker()));
    auto* list = form.findChild<QComboBox*>();
    list->setCurrentText(field);
    form.findChild<QLineEdit*>({}, Qt::FindDirectChildrenOnly)->setText(values);
    return form.plan().value_or(SweepPlan());
}

StudyAnswer lastAnswer(const SweepResults& results) {
    return studyAnswers(results, {&results.means[0], &results.means[3]}).back();
}

void setAccuracies(SweepMean& mean, const std::vector<double>& values) {
    mean.repeats = {1, 2, 3};
    mean.samples = {{"test_accuracy", values}};
    mean.estimates = {{"test_accuracy", estimateOf(values)}};
}

} // namespace

class StudyAnswersTest : public QObject {
    Q_OBJECT
private slots:
    void deterministicTimingNeedsOneRun() {
        const StudyAnswer fixed = lastAnswer(studyOf("ring,eager-solo"));
        QCOMPARE(fixed.verdict, MoreThanChance::Yes);
        QCOMPARE(fixed.moreSeeds, 0);
        QCOMPARE(lastAnswer(studyOf("ring,eager-majority")).verdict, MoreThanChance::NotYet);
    }

    void aFieldWithoutEffectGetsNoConclusion() {
        SweepForm form;
        SweepResults results;
        results.setPlan(typedPlan(form, "Quorum", "1..4"));
        QVERIFY(form.findChild<QLabel*>("fault")->text().startsWith("Quorum has no effect"));
        for (const SweepPoint& point : sweepPoints(results.plan))
            results.rows[point.number]
                = sweepRow(results.plan, point, simulate(point.scenario, {}));
        results.means = sweepMeans(results.plan, results.rows);
        QVERIFY(studyAnswers(results, {&results.means[0], &results.means[3]}).empty());
        QCOMPARE(studySummary(results), idleFieldsText(results.plan));
        QVERIFY(studyConditions(results).startsWith("Quorum has no effect"));

        results.plan.axes.push_back(sweepAxis("architecture.kind=ring,eager-quorum"));
        QVERIFY(axesWithoutEffect(results.plan).empty());
    }

    void theFormBuildsItsPointsAsCompareBuildsVariants() {
        SweepForm form;
        for (const Architecture& row : catalog()) {
            if (row.kind == ArchitectureKind::Ring)
                continue;
            const SweepPlan typed
                = typedPlan(form, "Architecture", "ring, " + QString::fromUtf8(row.id));
            const std::vector<SweepPoint> points = sweepPoints(sweepFromText(sweepText(typed)));
            const AdaptedVariants compared = adaptVariants(
                ScenarioRequest(withSlowWorker()), {{}, {.architecture = row.kind}});
            QCOMPARE(points.size(), std::size_t(2));
            QCOMPARE(
                scenarioToText(points[0].scenario), scenarioToText(compared.variants[0].scenario));
            QCOMPARE(
                scenarioToText(points[1].scenario), scenarioToText(compared.variants[1].scenario));
        }
    }

    void aLoadedSweepKeepsItsRuns() {
        for (const BuiltInSweep& builtIn : builtInSweeps()) {
            SweepForm form;
            const SweepPlan plan = sweepFromText(builtIn.text);
            form.setPlan(plan);
            QVERIFY2(form.plan(),
                qPrintable(builtIn.name.data() + form.findChild<QLabel*>("fault")->text()));
            const SweepPlan shown = form.plan().value_or(SweepPlan());
            QVERIFY2(!shown.adapts && !shown.evaluatesBySteps, builtIn.name.data());
        }
    }

    void aStragglerThatStillActsIsNamed() {
        SweepForm form;
        SweepResults results;
        results.setPlan(typedPlan(form, "Straggler delay", "0, 10 ms"));
        QVERIFY2(
            studyConditions(results).contains("4× slowdown"), qPrintable(studyConditions(results)));
    }

    /// Evaluation changes neither the weights nor the time, under any architecture.
    void aTargetIsTimedWithinItsEpoch() {
        SweepForm form;
        for (const Architecture& row : catalog()) {
            SweepPlan plan = typedPlan(form, "Architecture", QString::fromUtf8(row.id));
            const TrainingTarget target{.value = 0.25};
            plan.target = target;
            const RunResult coarse = simulate(sweepPoints(plan)[0].scenario, {.train = true});
            plan.evaluatesBySteps = true;
            const RunResult fine = simulate(sweepPoints(plan)[0].scenario, {.train = true});
            QCOMPARE(fine.end.weightsSha256, coarse.end.weightsSha256);
            QCOMPARE(fine.end.cluster, coarse.end.cluster);
            QVERIFY2(coarse.evaluations.size() == 1 && fine.evaluations.size() == 5, row.id.data());
            QVERIFY2(std::abs(fine.evaluations[1].epochsTrained() - 0.4) < 0.03, row.id.data());
            const TargetReached reached = whenReached(fine, target).value_or(TargetReached());
            QVERIFY2(reached.at < coarse.evaluations[0].at && reached.rounds > 0, row.id.data());
        }
    }

    void unequalWorkIsStatedEverywhere() {
        for (const EpochBy epochBy : {EpochBy::Rounds, EpochBy::Samples}) {
            const SweepResults results = studyOf("ring,eager-solo", epochBy);
            for (const QString& text :
                {studySummary(results), studyConditions(results), lastAnswer(results).caveat,
                    figureCaption(sweepChart(results, "whole_epoch_s", "architecture.kind"))})
                QCOMPARE(text.contains("different numbers of samples"), epochBy == EpochBy::Rounds);
        }
    }

    void identicalTrainingsGetNoVerdictOnAccuracy() {
        SweepResults results = studyOf("ring,ps");
        setAccuracies(results.means[0], {0.8, 0.8, 0.8});
        setAccuracies(results.means[3], {0.81, 0.82, 0.815});
        QVERIFY(studyAnswers(results, {&results.means[0], &results.means[3]}).empty());
        QVERIFY(!studySummary(results).contains("more accurate"));
    }

    void summaryAgreesWithEachVerdict() {
        SweepResults results = studyOf("ring,gossip");
        setAccuracies(results.means[0], {0.8, 0.8, 0.8});
        std::set<bool> seen;
        for (int points = 0; points < 12; ++points) {
            const double mean = 0.8 - 0.01 * points;
            setAccuracies(results.means[3], {mean - 0.01, mean, mean + 0.01});
            const bool significant = lastAnswer(results).verdict == MoreThanChance::Yes;
            QCOMPARE(!studySummary(results).contains("No configuration is"), significant);
            seen.insert(significant);
        }
        QCOMPARE(seen.size(), std::size_t(2));
    }

    void aFieldWithOneValueIsNotVaried() {
        SweepPlan plan;
        plan.axes = {sweepAxis("cluster.workers=4"), sweepAxis("training.batch=1,2"),
            sweepAxis("training.steps=15")};
        QCOMPARE(usualField(plan), "training.batch");
        QCOMPARE(groupingField(plan), std::size_t{1});
        QCOMPARE(setupPhrase(plan, {"4", "2", "15"}), "batch size 2 per worker");
    }

    void theStepTimeOfEagerSgdIsThatOfARound() {
        const auto title = [](const char* architectures) {
            return sweepChart(studyOf(architectures), "step_s", "architecture.kind").y.title;
        };
        QVERIFY(title("ring,eager-solo").startsWith("Time per step or round"));
        QVERIFY(!title("ring,ps").contains("round"));
    }

    void aCaptionNamesTheBaselineAndOnlyDrawnCurves() {
        const SweepResults results = studyOf("ring,eager-solo");
        const auto caption = [&](const char* result) {
            return figureCaption(sweepChart(results, result, "training.learning_rate"));
        };
        QVERIFY(caption("speedup").contains("Baseline of the speed-up: Ring allreduce."));
        QVERIFY(!caption("mean_quorum").contains("Ring"));
    }

    void stepsToTargetHaveALineOfPerfectScaling() {
        SweepResults results;
        SweepPlan plan{.axes = {sweepAxis("training.batch=1,2,4")}};
        plan.base.training.evaluateEverySteps = 10;
        plan.target = {.kind = TrainingTarget::Kind::TestAccuracy, .value = 0.5};
        results.setPlan(plan);
        results.rows[1] = {"1", "1", "1"};
        results.rows[1].resize(results.columns.size());
        for (const auto& [batch, steps] : {std::pair{"1", 400.0}, {"2", 250.0}, {"4", 180.0}}) {
            SweepMean& mean = results.means.emplace_back();
            mean.values = {batch};
            mean.repeats = {1};
            mean.estimates[targetRoundsColumn] = mean.estimates[targetTimeColumn] = {.mean = steps};
        }
        const Figure figure = sweepChart(results, targetRoundsColumn, "training.batch");
        QCOMPARE(figure.series.at(0).part, FigurePart::Ideal);
        QCOMPARE(figure.series.at(0).points.front(), QPointF(0, 400));
        QCOMPARE(figure.series.at(0).points.back(), QPointF(2, 100));
        QVERIFY(figureCaption(figure).contains("evaluation interval (10 step"));
        QCOMPARE(
            sweepChart(results, targetTimeColumn, "training.batch").series.size(), std::size_t{1});
    }

    void enterKeepsATypedField() {
        SweepForm form;
        QVERIFY(!typedPlan(form, "cluster.workers", "4,8").axes.empty());
        QTest::keyClick(form.findChild<QComboBox*>(), Qt::Key_Return);
        form.findChild<QLineEdit*>({}, Qt::FindDirectChildrenOnly)->setText("4,6");
        QCOMPARE(form.plan().value_or(SweepPlan()).axes.size(), std::size_t{1});
    }

    void noLineCrossesAMissingResult() {
        SweepResults results = studyOf("ring");
        const auto line = [&] {
            return sweepChart(results, "step_s", "training.learning_rate").series.at(0).line;
        };
        QCOMPARE(line(), Qt::SolidLine);
        results.means.at(1).estimates.erase("step_s");
        QCOMPARE(line(), Qt::NoPen);
    }

    void skippedValuesAreNotSaidToRepeatARun() {
        SweepPlan plan{.axes = {sweepAxis("architecture.compression=none,top-k")}};
        plan.base.architecture.kind = ArchitectureKind::Tree;
        std::vector<SkippedPoint> skipped;
        sweepPoints(plan, &skipped);
        QCOMPARE(skipped.size(), std::size_t{1});
        QVERIFY(!idleFieldsText(plan, skipped).contains("repeat"));
        QVERIFY(!skippedPointsText(plan, skipped).contains(".."));
    }

    void aMissingBarIsNotABarOfHeightZero() {
        SweepResults results = studyOf("ring,ps");
        std::erase_if(
            results.means, [](const SweepMean& mean) { return mean.values[0] == "ring"; });
        QCOMPARE(sweepChart(results, "whole_epoch_s", "architecture.kind").x.names,
            QStringList({"Ring allreduce (no result)", "Parameter server"}));
    }

    void chartHasTrueCoordinatesAndLegendSymbols() {
        QTest::failOnWarning(QRegularExpression("Argument missing"));
        const Figure figure
            = sweepChart(studyOf("ring,ps"), "whole_epoch_s", "training.learning_rate");
        QCOMPARE(figure.series.at(0).points.back().x(), 0.7);
        QVERIFY(figure.series.at(0).marker != figure.series.at(1).marker);
        QVERIFY(figure.legend.at(0).marker != Marker::None);
    }
};

QTEST_MAIN(StudyAnswersTest)
#include "tst_study_answers.moc"
