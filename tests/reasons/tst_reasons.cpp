// SPDX-License-Identifier: GPL-3.0-or-later
// Breakdowns and their comparison, on seeded random choices of the setup bar and on closed forms.
#include "engine/answer/simulated_result.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/model_list.h"
#include "engine/setup/setup_lists.h"
#include "tests/support/tier.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <random>

using namespace ringside;

namespace {

ScenarioRequest firstRunWith(const std::vector<std::string>& settings) {
    return ScenarioRequest(
        withSettings(scenarioFromJson(builtInScenarios().front().text), settings));
}

StepBreakdown breakdownOfScenario(const Scenario& scenario) {
    return breakdownOf(simulationInput(scenario).value_or(ModelInput()), directAnswerEstimator())
        .value_or(StepBreakdown());
}

ScenarioRequest withRandomChoice(const ScenarioRequest& request, std::mt19937& random) {
    const auto pick = [&random](const auto& all) { return all[random() % all.size()]; };
    const Scenario shown = request.adapted().scenario;
    const auto kind = random() % 7;
    if (kind < 2) {
        const ArchitectureKind chosen = pick(catalog()).kind;
        return suitsWorkload(chosen, shown) ? request.withArchitecture(chosen) : request;
    }
    if (kind == 2)
        return request.withWorkers(pick(std::array{2, 4, 6, 8, 16}));
    const SetupList list = pick(std::array{
        SetupList::Network, SetupList::Stragglers, SetupList::Option, SetupList::SecondOption});
    const std::vector<Choice> choices = listChoices(list, request, shown);
    return choices.empty() ? request : withListChoice(list, request, shown, pick(choices));
}

struct Pair {
    StepBreakdown own, baseline;
    QString name;
};

/// Every fourth pair has a transformer, and every eighth ResNet-50.
std::vector<Pair> randomPairs(std::size_t count) {
    std::mt19937 random(151U + unsigned(qEnvironmentVariableIntValue("RINGSIDE_SEED")));
    const ScenarioRequest first = firstRunWith({"epochs=2"});
    const ModelList models(first);
    const auto modelNamed = [&models](const QString& name) {
        const auto entry = std::ranges::find(models.choices(), name, &Choice::text);
        return models.choose(static_cast<int>(entry - models.choices().begin()), 16);
    };
    std::vector<Pair> pairs;
    while (pairs.size() < count) {
        ScenarioRequest before = pairs.size() % 4 == 3 ? modelNamed("GPT-2 124M")
            : pairs.size() % 8 == 1                    ? modelNamed("ResNet-50")
                                                       : first;
        for (int choice = 0; choice < 4; ++choice)
            before = withRandomChoice(before, random);
        const ComparedSetup setup
            = afterChoice(ComparedSetup(before), withRandomChoice(before, random));
        const auto isUsable = [](const Scenario& one) {
            return validate(one).empty() && simulationInput(one) && !memoryExcess(one);
        };
        if (setup.baseline && isUsable(setup.scenario) && isUsable(setup.baseline->scenario))
            pairs.push_back(
                {breakdownOfScenario(setup.scenario), breakdownOfScenario(setup.baseline->scenario),
                    QString("pair %1, against %2").arg(pairs.size()).arg(setup.baseline->name)});
    }
    return pairs;
}

double differenceOf(const Pair& pair) {
    return stepsInPeriod(pair.own, pair.baseline) * pair.own.seconds
        - stepsInPeriod(pair.baseline, pair.own) * pair.baseline.seconds;
}

} // namespace

class ReasonsTest : public QObject {
    Q_OBJECT
    std::vector<Pair> m_pairs;

private slots:
    void initTestCase() {
        QLocale::setDefault(QLocale(QLocale::English));
        m_pairs = randomPairs(byTier(16U, 32U, 400U));
    }

    void thePairsCoverRandomTimesRacksAndSplitModels() {
        const auto occurs = [this](auto holds) {
            return std::ranges::any_of(
                m_pairs, [&](const Pair& pair) { return holds(pair.own.scenario); });
        };
        QVERIFY(occurs([](const Scenario& one) { return hasRandomTiming(one); }));
        QVERIFY(occurs([](const Scenario& one) { return usesUplinks(one); }));
        QVERIFY(occurs([](const Scenario& one) { return splitsModel(one.architecture.kind); }));
        QVERIFY(occurs([](const Scenario& one) { return one.model.transformer.has_value(); }));
    }

    void swappingTheSidesNegatesEveryReason() {
        for (const Pair& pair : m_pairs) {
            std::vector<Reason> swapped = explain(pair.baseline, pair.own).reasons;
            for (Reason& reason : swapped) {
                std::swap(reason.own, reason.baseline);
                reason.seconds = -reason.seconds;
            }
            QVERIFY2(explain(pair.own, pair.baseline).reasons == swapped, qPrintable(pair.name));
        }
    }

    void theReasonsAddUpToTheHeadlinesDifference() {
        for (const Pair& pair : m_pairs) {
            const auto headline = [](const StepBreakdown& side) {
                const ModelInput input = simulationInput(side.scenario).value_or(ModelInput());
                const double seconds = timeOfEstimate(side.scenario, directAnswerEstimator()(input))
                                           .value.value_or(0);
                return isTimedPerStep(side.scenario) ? 1 / comparedValue(side.scenario, seconds)
                                                     : seconds;
            };
            const double period = isTimedPerStep(pair.own.scenario)
                ? std::max(pair.own.workPerStep(), pair.baseline.workPerStep())
                : 1;
            const double own = period * headline(pair.own),
                         other = period * headline(pair.baseline);
            double sum = 0;
            for (const Reason& reason : explain(pair.own, pair.baseline).reasons)
                sum += reason.seconds;
            QVERIFY2(std::abs(sum - (own - other)) < 1e-9 * own, qPrintable(pair.name));
        }
    }

    /// The breakdown uses formulas where they hold; here, every variant is simulated.
    void removingEachCauseInTurnLosesItsPart() {
        const AnswerEstimator estimate = directAnswerEstimator();
        for (const Pair& pair : m_pairs) {
            const StepBreakdown& step = pair.own;
            for (int index = 0; index < std::to_underlying(StepPart::Bubble); ++index) {
                const auto part = static_cast<StepPart>(index);
                const double left
                    = estimate(modelInput(withoutCauses(step.scenario, part), step.samples, 0))
                          .stepSeconds;
                const double lost = step.parts.sum(StepPart::Stragglers, part);
                QVERIFY2(std::abs(step.seconds - lost - left) < 0.01 * step.seconds,
                    qPrintable(QString("%1: part %2, %3 s left instead of %4 s")
                            .arg(pair.name)
                            .arg(index)
                            .arg(left)
                            .arg(step.seconds - lost)));
            }
        }
    }

    void aShareAboveTheDifferenceComesWithItsOffset() {
        for (const Pair& pair : m_pairs) {
            const Explanation found = explain(pair.own, pair.baseline);
            const double difference = differenceOf(pair);
            double quoted = 0;
            bool namesOffset = false;
            for (const Reason& reason : found.named) {
                const bool agrees = reason.seconds * difference > 0;
                quoted += agrees ? std::abs(reason.seconds) : 0;
                namesOffset = namesOffset || !agrees;
            }
            const QString sentence = causeText(found, pair.own, pair.baseline).sentence;
            qInfo("%s: %s", qPrintable(pair.name), qPrintable(sentence));
            QVERIFY(sentence.split(u' ').size() <= maxCauseWords && !sentence.contains(". "));
            if (quoted > 1.01 * std::abs(difference))
                QVERIFY(found.isQuotable ? namesOffset && sentence.contains(", but ")
                                         : !sentence.contains(" per epoch"));
        }
    }

    /// Behind a busy server, a straggler of ×2 costs nothing, and one of ×4 less than its 60 ms.
    void aStragglerCostsTheSameInBothOrders() {
        const auto withFactor = [](const std::string& factor) {
            return breakdownOfScenario(firstRunWith(
                {"workers=8",
                    R"(stragglers=[{"kind":"fixed","worker":3,"factor":)" + factor + "}]"})
                    .withArchitecture(ArchitectureKind::Ps)
                    .adapted()
                    .scenario);
        };
        const StepBreakdown none = withFactor("1"), slow = withFactor("4");
        const auto sentenceOf = [](const StepBreakdown& own, const StepBreakdown& baseline) {
            return causeText(explain(own, baseline), own, baseline).sentence;
        };
        QCOMPARE(sentenceOf(slow, none),
            "Waiting for W3 adds 32.5 ms to a step, costing 812 ms per epoch.");
        QCOMPARE(sentenceOf(none, slow), "Nobody has to wait for W3, saving 812 ms per epoch.");
        QCOMPARE(explain(withFactor("2"), none).deciding.mechanism, Mechanism::StepTime);
        QCOMPARE(
            explain(none, withFactor("2")).named.front().mechanism, Mechanism::QueueHidesDelay);
    }

    /// Thakur, Rabenseifner and Gropp (2005), for w = 8 workers.
    void simulatedCountsAreThePublishedOnes() {
        using enum ArchitectureKind;
        for (const auto& [kind, hops, gradients] : {std::tuple{Ring, 14.0, 1.75},
                 {RecursiveDoubling, 3.0, 3.0}, {HalvingDoubling, 6.0, 1.75}, {Ps, 2.0, 8.0},
                 {P2p, 1.0, 7.0}, {P2pSharded, 2.0, 1.75}, {LocalSgd, 3.5, 1.75 / 4}}) {
            const Scenario scenario
                = firstRunWith({"workers=8"}).withArchitecture(kind).adapted().scenario;
            for (const StepCounts& counts : {stepCounts(scenario), formulaCounts(scenario)}) {
                QVERIFY2(
                    std::abs(counts.hops - hops) < 1e-6, qPrintable(QString::number(counts.hops)));
                QVERIFY(std::abs(counts.linkBytes / gradientBytes(scenario) - gradients) < 0.01);
            }
        }
    }

    /// A ring of w workers takes 2 (w - 1) latencies, and sends 2 (w - 1) / w gradients.
    void communicationSplitsAsTheClosedForm() {
        const Scenario ring = firstRunWith({"workers=8"}).adapted().scenario;
        const StepParts parts = breakdownOfScenario(ring).parts;
        const double transfer = 1.75 * 8 * gradientBytes(ring) / ring.cluster.bandwidthBitsPerS;
        QVERIFY(std::abs(parts[StepPart::Latency] / (14 * ring.cluster.latencyS) - 1) < 1e-3);
        QVERIFY(std::abs(parts[StepPart::Transfer] / transfer - 1) < 1e-3);
        QVERIFY(std::abs(parts[StepPart::Compute] / ring.cluster.compute.seconds - 1) < 1e-3);
    }
};

QTEST_GUILESS_MAIN(ReasonsTest)
#include "tst_reasons.moc"
