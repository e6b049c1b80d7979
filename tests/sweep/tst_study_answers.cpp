// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulated/simulate.h"
#include "views/sweep/study_answers.h"
#include "views/sweep/study_conditions.h"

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

    void unequalWorkIsStatedEverywhere() {
        for (const EpochBy epochBy : {EpochBy::Rounds, EpochBy::Samples}) {
            const SweepResults results = studyOf("ring,eager-solo", epochBy);
            for (const QString& text :
                {studySummary(results), studyConditions(results), lastAnswer(results).caveat,
                    sweepChart(results, "whole_epoch_s", "architecture.kind").caption})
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

    void aMissingBarIsNotABarOfHeightZero() {
        SweepResults results = studyOf("ring,ps");
        std::erase_if(
            results.means, [](const SweepMean& mean) { return mean.values[0] == "ring"; });
        QCOMPARE(sweepChart(results, "whole_epoch_s", "architecture.kind").x.names,
            QStringList({"ring (no result)", "parameter server"}));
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
