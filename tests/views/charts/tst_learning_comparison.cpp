// SPDX-License-Identifier: GPL-3.0-or-later
// Which of two setups learns sooner: closed forms, and how stable the verdict is between seeds.
#include "engine/answer/price.h"
#include "engine/base/side_by_side.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/tier.h"
#include "views/charts/evaluation_store.h"
#include "views/words/window_language.h"

#include <QTest>

#include <cmath>

using namespace ringside;

namespace {

/// Five seeds whose accuracy rises from 20 % by equal steps, and is constant from epoch 10 on.
SeededRuns rampTo(double percent, double epochSeconds, double spread = 0) {
    SeededRuns runs;
    for (int seed = 0; seed < 5; ++seed)
        for (int epoch = 1; epoch <= 20; ++epoch) {
            const double share = std::min(epoch, 10) / 10.0;
            runs.bySeed[seed].push_back({.epoch = epoch,
                .at = Time{std::llround(1e12 * epoch * epochSeconds * (1 + spread * (seed - 2)))},
                .testLoss = 100 / std::lerp(20, percent, share),
                .testAccuracy = std::lerp(20, percent + seed * 0.01, share) / 100});
        }
    return runs;
}

/// Words are settings, apart from "@architecture".
Scenario setupOf(QString words) {
    words.replace("x4", "stragglers=[{kind:fixed,worker:3,factor:4}]")
        .replace("rank", "stragglers=[{kind:linear_skew,step_s:0.005}]")
        .replace("video", "stragglers=[{kind:video_like}]")
        .replace("heavy", "momentum=0.9 lr=0.03")
        .replace("adam", "optimizer=adam lr=0.001");
    ScenarioRequest request(
        withSetting(scenarioFromJson(builtInScenarios().front().text), "workers=8"));
    for (const QString& word : words.split(u' ', Qt::SkipEmptyParts)) {
        const Scenario shown = request.adapted().scenario;
        Scenario edited = shown;
        if (word.startsWith(u'@'))
            edited.architecture.kind
                = withSetting(shown, "architecture.kind=" + word.mid(1).toStdString())
                      .architecture.kind;
        else
            edited = withSetting(shown, word.toStdString());
        request = request.withEdit(shown, edited);
    }
    return request.adapted().scenario;
}

SeededRuns trainedFrom(const Scenario& scenario, std::uint64_t firstSeed) {
    SeededRuns runs{scenario};
    const auto train = [&](std::size_t index) {
        Scenario seeded = scenario;
        seeded.seed = firstSeed + index;
        return EvaluationStore::instance().evaluations(seeded, [] { return true; });
    };
    sideBySide(priceSeeds, train, [&](std::size_t index, const std::vector<EvaluationRow>& rows) {
        if (!rows.empty())
            runs.bySeed[firstSeed + index] = rows;
    });
    return runs;
}

/// Doubles or halves the rate while the final accuracy rises.
Scenario withTunedRate(Scenario scenario) {
    const auto quality = [](const Scenario& one) {
        const SeededRuns runs = trainedFrom(one, 1);
        return pricedLearning({runs, runs}, false).value_or(LearningComparison()).finalQuality[0];
    };
    for (const double factor : {2.0, 0.5})
        for (Scenario next = scenario;; scenario = next) {
            next.training.learningRate *= factor;
            if (quality(next) <= quality(scenario))
                break;
        }
    return scenario;
}

int timeVerdict(const LearningComparison& learning) {
    return static_cast<int>(learning.time.value_or(TimeToQuality()).verdict);
}

struct PricedChoice {
    const char *baseline, *change;
    double tunedSpeedup = 0; ///< found with an independent script; 0 has the test tune the rates
};

const std::vector<PricedChoice> pricedChoices{{"workers=4", "workers=8", 1.83},
    {"workers=4", "workers=16", 1.55}, {"workers=4", "workers=32", 1.15},
    {"workers=4", "workers=1", 0.65}, {"workers=4", "batch=100 cluster.compute.seconds=0.08", 0.55},
    {"", "heavy", 2.36}, {"", "adam", 1.47}, {"", "deal=by_class", 1.08},
    {"workers=4", "layers=[196,64,64,64,64,64,64,64,10]", 0.65}, {"x4", "@eager-solo", 2.39},
    {"x4", "@ps-async", 2.6}, {"", "@local-sgd", 1.22}, {"heavy rank", "@eager-solo", 0.42},
    {"heavy rank", "@eager-majority", 0.51}, {"heavy rank", "@ps-async", 0.34},
    {"rank @eager-solo", "late_gradient=drop", 0.68}, {"adam", "@local-sgd", 1.88},
    {"deal=by_class", "@gossip", 0.29}, {"deal=by_class", "@local-sgd", 0.36},
    {"deal=by_class @local-sgd", "period=32", 0.13}, {"video", "@eager-solo"},
    {"video heavy", "@eager-solo"}, {"video", "@eager-majority"}, {"video", "@ps-async"},
    {"", "compression=top-k"}, {"", "compression=sign"}, {"x4", "@gossip"}, {"heavy", "@local-sgd"},
    {"adam x4", "@eager-solo"}, {"x4", "@eager-majority"}};

} // namespace

class LearningComparisonTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { QCOMPARE(loadLanguage("en"), "en"); }

    /// The ramp to 80 % passes 79 % after 10 × 59 / 60 epochs.
    void theCrossingsFollowTheClosedForm() {
        const LearningComparison learning = compareLearning({rampTo(80, 2), rampTo(83, 1)}, true);
        const TimeToQuality time = learning.time.value_or(TimeToQuality());
        QVERIFY(std::abs(time.target - 79.02) < 1e-9);
        QVERIFY(std::abs(time.seconds[0] - 20 * 59.02 / 60.02) < 1e-9);
        QVERIFY(std::abs(time.seconds[1] - 10 * 59.02 / 63.02) < 1e-9);
    }

    void theSentenceFollowsTheVerdicts() {
        const auto text = [](const SeededRuns& own) {
            return learningPrice({rampTo(83, 1), own}, true).text.remove(" (rate 0.1, untuned).");
        };
        QCOMPARE(text(rampTo(80, 4.0 / 3)),
            "Ends 3 points lower, and takes about 1.4× as long to reach 79 % accuracy");
        QCOMPARE(text(rampTo(80, 0.36)),
            "Ends 3 points lower, but reaches 79 % accuracy about 2.5× as fast");
        QCOMPARE(text(rampTo(80, 1)), "Ends 3 points lower, at 80 % accuracy");
        QCOMPARE(text(rampTo(83.2, 0.33)),
            "Reaches 82 % accuracy about 3× as fast, with no clear difference at the end");
        const QString tie = "No clear difference at the end, or in the time to reach 82 % accuracy";
        QCOMPARE(text(rampTo(83, 1.14)), tie);
        QCOMPARE(text(rampTo(83, 1.2, 0.4)), tie); // the seeds disagree
        QCOMPARE(text(rampTo(10, 0.1)), "Learns nothing: accuracy is 10 % against 83 %");
        QCOMPARE(text(rampTo(25, 0.1)), "Ends 58 points lower, at 25 % accuracy"); // passed at once
        QCOMPARE(learningPrice({rampTo(83, 1), rampTo(83, 0.1)}, false).text,
            "No clear difference at the end: 83 % against 83 % (rate 0.1, untuned).");
    }

    void aLossIsBetterWhenItIsLower() {
        PricePair<SeededRuns> runs{rampTo(50, 1), rampTo(80, 1)};
        for (SeededRuns& side : runs)
            side.scenario.data.source = DataSource::Hyperplane;
        runs[1].scenario.training.learningRate = 0.05;
        QCOMPARE(learningPrice(runs, true).text,
            "Ends with a 38 % lower loss, and reaches a loss of 2.1 about 2× as fast (rate 0.05 "
            "against 0.1, untuned).");
    }

    void aSetupRarelyBeatsItself() {
        if (!isFullTier()) // fewer trials cannot bound a rate of 10 %
            QSKIP(fullTierOnly);
        int winners = 0;
        std::uint64_t seed = 100;
        for (const char* setup : {"", "video heavy @eager-solo", "x4 @ps-async", "adam @local-sgd"})
            for (int trial = 0; trial < 10; ++trial, seed += 2 * priceSeeds) {
                const LearningComparison learning = compareLearning(
                    {trainedFrom(setupOf(setup), seed), trainedFrom(setupOf(setup), seed + 5)},
                    true);
                winners += learning.atEnd != PriceVerdict::Unclear || timeVerdict(learning) != 0
                    ? 1
                    : 0;
            }
        qInfo("%d of 40 name a winner", winners);
        QVERIFY(winners <= 4);
    }

    void otherSeedsNeverReverseAVerdict() {
        if (!isFullTier())
            QSKIP(fullTierOnly);
        int agreeing = 0, opposite = 0;
        for (const auto& [baseline, change, tunedSpeedup] : pricedChoices) {
            const PricePair<Scenario> pair
                = withEqualTraining(setupOf(baseline), setupOf(QString(baseline) + u' ' + change));
            const auto runs = [](const PricePair<Scenario>& both, std::uint64_t seed) {
                return PricePair<SeededRuns>{
                    trainedFrom(both[0], seed), trainedFrom(both[1], seed)};
            };
            const double speedup = tunedSpeedup > 0
                ? tunedSpeedup
                : compareLearning(runs({withTunedRate(pair[0]), withTunedRate(pair[1])}, 1), true)
                      .time.value_or(TimeToQuality{.seconds = {1, 1}})
                      .speedup();
            const int tuned = speedup > 1.15 ? 1 : speedup < 1 / 1.15 ? -1 : 0;
            std::vector<LearningComparison> found;
            for (const std::uint64_t seed : {1U, 11U}) {
                const int verdict
                    = timeVerdict(found.emplace_back(compareLearning(runs(pair, seed), true)));
                agreeing += verdict == tuned ? 1 : 0;
                opposite += verdict * tuned < 0 ? 1 : 0;
                qInfo("%s > %s, tuned %.2f: %s", baseline, change, speedup,
                    qPrintable(learningPrice(runs(pair, seed), true).text));
            }
            QVERIFY(timeVerdict(found[0]) * timeVerdict(found[1]) >= 0);
            QVERIFY(static_cast<int>(found[0].atEnd) * static_cast<int>(found[1].atEnd) >= 0);
        }
        qInfo("Of 60 verdicts, %d agree with tuned rates and %d are opposite", agreeing, opposite);
    }
};

QTEST_GUILESS_MAIN(LearningComparisonTest)
#include "tst_learning_comparison.moc"
