// SPDX-License-Identifier: GPL-3.0-or-later
// What the lists do with real models, and what their headline and memory chart then say.
#include "engine/answer/price.h"
#include "engine/answer/setup_answer.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/transformer/transformer_links.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/model_list.h"
#include "views/charts/memory_purpose_figure.h"
#include "views/portable/whatif/curves.h"
#include "views/words/window_language.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

using namespace ringside;
using Kind = ArchitectureKind;

namespace {

ScenarioRequest withModel(const ScenarioRequest& request, const QString& name) {
    const ModelList models(request);
    const auto entry = std::ranges::find(models.choices(), name, &Choice::text);
    return models.choose(static_cast<int>(entry - models.choices().begin()));
}

ScenarioRequest model(const QString& name) {
    return withModel(ScenarioRequest(scenarioFromJson(builtInScenarios().front().text)), name);
}

ScenarioRequest withEntry(
    const ScenarioRequest& request, const std::vector<Choice>& list, const QString& text) {
    const Scenario shown = request.adapted().scenario;
    Scenario edited = shown;
    list.at(std::size_t(std::ranges::find(list, text, &Choice::text) - list.begin())).apply(edited);
    return request.withEdit(shown, edited);
}

ScenarioRequest withOption(const ScenarioRequest& request, const QString& text) {
    return withEntry(request, mainOptions(request.adapted().scenario).front().choices, text);
}

/// Replicas, stages, tensor ranks and the global batch.
QString layoutOf(const ScenarioRequest& request) {
    const Adaptation adapted = request.adapted();
    const ParallelGrid grid = gridOf(adapted.scenario);
    return !adapted.errors.empty() ? "invalid"
                                   : QString("%1x%2x%3, %4")
                                         .arg(grid.replicas)
                                         .arg(grid.stages)
                                         .arg(grid.tensorRanks)
                                         .arg(globalBatch(adapted.scenario));
}

/// If a step of both takes 4 s.
SetupAnswer answerAfter(const ScenarioRequest& before, const ScenarioRequest& chosen) {
    const ComparedSetup setup = afterChoice(ComparedSetup(before), chosen);
    return makeAnswer({setup.scenario, setup.baseline, setup.note, {4.0}, {4.0}});
}

} // namespace

class RealModelsTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QCOMPARE(loadLanguage("en"), "en"); }

    void memoryComesFirst() {
        const ScenarioRequest sharded = model("Llama 3 8B"),
                              ring = sharded.withArchitecture(Kind::Ring);
        const SetupAnswer tooBig = answerAfter(sharded, ring);
        QCOMPARE(tooBig.headline(), "Out of memory: needs 175 GiB, and a GPU has 80 GiB");
        QVERIFY(!tooBig.factor);
        const SetupAnswer fits = answerAfter(ring, ring.withArchitecture(Kind::Sharded));
        QVERIFY2(fits.headline().startsWith("Fits: 43.6 GiB of 80 GiB"), qPrintable(fits.lead));
        QVERIFY(!fits.factor);
        QVERIFY(answerAfter(sharded, sharded.withWorkers(4)).note.contains("Memory is tight"));
    }

    void bothSidesOverlapOrNeitherDoes() {
        const ScenarioRequest resnet = model("ResNet-50"),
                              sharded = resnet.withArchitecture(Kind::Sharded);
        for (const auto& [chosen, name] : {std::pair{resnet.withArchitecture(Kind::Tree), "Ring"},
                 {resnet.withArchitecture(Kind::EagerSolo), "Ring"},
                 {resnet.withArchitecture(Kind::PsAsync), "the synchronous server, no overlap"},
                 {withOption(sharded, "ZeRO stage 1"), "with ZeRO stage 3"}}) {
            const ComparedSetup setup = afterChoice(ComparedSetup(sharded), chosen);
            const Baseline baseline = setup.baseline.value_or(Baseline());
            QCOMPARE(baseline.name, name);
            QVERIFY(baseline.scenario.architecture.overlap == setup.scenario.architecture.overlap);
            QVERIFY(baseline.scenario.cluster.gpusPerNode == 8);
            QCOMPARE(setup.note, "");
        }
    }

    void aNetworkChosenWithoutNodesIsTheOneBetweenThem() {
        const ScenarioRequest ring = model("VGG-16").withArchitecture(Kind::Ring);
        const auto onFasterNetwork = [](const ScenarioRequest& request) {
            return withEntry(
                request, networkChoices(request.adapted().scenario), "Ethernet 25 Gbit/s");
        };
        const ScenarioRequest solo = onFasterNetwork(ring.withArchitecture(Kind::EagerSolo));
        QVERIFY(networkSpeed(solo.adapted().scenario.cluster) == networkNamed("ethernet-25").speed);
        QVERIFY(solo.withArchitecture(Kind::Ring).adapted().scenario
            == onFasterNetwork(ring).adapted().scenario);
    }

    void undoneWorkersBringBackTheirRacksAndQuorum() {
        const ScenarioRequest many
            = ScenarioRequest(scenarioFromJson(builtInScenarios().front().text)).withWorkers(16);
        for (const auto& [kind, setting] : {std::pair{Kind::Hierarchical, "cluster.racks=4"},
                 {Kind::EagerQuorum, "architecture.quorum=15"}}) {
            const Scenario shown = many.withArchitecture(kind).adapted().scenario;
            const ScenarioRequest before
                = many.withArchitecture(kind).withEdit(shown, withSetting(shown, setting));
            const ComparedSetup few = afterChoice(
                ComparedSetup(before), before.withWorkers(kind == Kind::Hierarchical ? 1 : 4));
            QVERIFY(haveSameSettings(few.baseline.value_or(Baseline()).scenario,
                few.request.withWorkers(16).adapted().scenario));
        }
    }

    void aBaselineWithoutTheChosenCompressionSaysSo() {
        const ScenarioRequest ring
            = WhatIfRequest(model("ResNet-50"), 0)
                  .with(Kind::Ring)
                  .withEdit([](Scenario& one) { one.architecture.overlap = Overlap::None; })
                  .withTopK(true)
                  .choices();
        const ComparedSetup tree
            = afterChoice(ComparedSetup(ring), ring.withArchitecture(Kind::Tree));
        QCOMPARE(tree.baseline.value_or(Baseline()).name, "Ring, no compression");
    }

    void trainingTokensGiveTheDurationAndKeepTheBaseline() {
        const ScenarioRequest llama = model("Llama 3 8B"), more = llama.withWorkers(128);
        const Scenario shown = more.adapted().scenario;
        const Scenario edited = withSetting(shown, "tokens=15T");
        const ComparedSetup setup
            = afterChoice(afterChoice(ComparedSetup(llama), more), more.withEdit(shown, edited));
        // 15e12 tokens at 512 x 8,192 in 4 s.
        QCOMPARE(makeAnswer({setup.scenario, setup.baseline, setup.note, {4.0}, {4.0}}).headline(),
            "166 days for 15T tokens (1,050,000 tokens/s): 2.0× as fast as with 64 workers "
            "(331 days)");
        // A lower rate must not read as "29 % less".
        QVERIFY(makeAnswer({setup.scenario, setup.baseline, setup.note, {11.2}, {4.0}})
                .headline()
                .contains(": 1.4× as long as"));
        QVERIFY(!planPrice(shown, edited).text.contains("updates"));
    }

    void aSmallBatchIsNamedAndTakesLongerPerSample() {
        const ScenarioRequest one = model("ResNet-50").withWorkers(1).withGlobalBatch(32);
        QCOMPARE(ComparedSetup(one).note, "");
        const ComparedSetup eight = afterChoice(ComparedSetup(one), one.withWorkers(8));
        QCOMPARE(eight.note,
            "This also means a batch of 4 per worker instead of 32. All workers share one node.");
        QVERIFY(eight.scenario.cluster.compute.fixedS > 4 * eight.scenario.cluster.compute.seconds);
    }

    void moreStagesNameTheirMicrobatches() {
        const ScenarioRequest pipeline = model("MLP 196-64-10").withArchitecture(Kind::Pipeline);
        QCOMPARE(afterChoice(ComparedSetup(pipeline), pipeline.withWorkers(8)).note,
            "This also means 20 micro-batches instead of 10.");
    }

    void shardingALargeModelBringsRecomputation() {
        const ScenarioRequest llama = model("Llama 3 70B"),
                              sharded = llama.withArchitecture(Kind::Sharded);
        QVERIFY(answerAfter(llama, sharded).factor);
        QVERIFY(sharded.withArchitecture(Kind::Pipeline).adapted().scenario
            == llama.adapted().scenario);
        const Scenario shown = sharded.adapted().scenario;
        Scenario edited = shown;
        edited.training.recompute = Recompute::None;
        QVERIFY(sharded.withEdit(shown, edited).adapted().scenario == edited);
    }

    void notesSayWhatTheListsDoNotShow() {
        QCOMPARE(ComparedSetup(model("GPT-2 124M")).note, "All workers share one node.");
        QCOMPARE(ComparedSetup(model("MPT-7B").withWorkers(512)).note, "");
        QCOMPARE(ComparedSetup(model("ResNet-50").withArchitecture(Kind::Ps)).note, "");
    }

    void aLargerGlobalBatchHasNoPrice() {
        for (const char* name : {"ResNet-50", "Llama 3 8B", "Llama 3 70B"})
            QVERIFY(!planPrice(
                model(name).adapted().scenario, model(name).withWorkers(512).adapted().scenario)
                    .text.contains("updates"));
    }

    void workersAreComparedByTokensPerSecond() {
        const ScenarioRequest llama = model("Llama 3 8B");
        // 512 and 256 sequences of 8,192 tokens.
        QCOMPARE(answerAfter(llama, llama.withWorkers(128)).headline(),
            "1,050,000 tokens/s: 2.0× as fast as with 64 workers (524,000 tokens/s)");
    }

    void whatIfAsksForTokensPerSecondToo() {
        for (const char* name : {"MPT-7B", "Llama 3 8B"})
            QVERIFY(resultsOf(WhatIfRequest(model(name), 0).adjusted()).front()
                == WhatIfResult::Throughput);
    }

    void fixingTheGlobalBatchAlsoFixesTheBaselines() {
        const ScenarioRequest llama = model("Llama 3 8B"), more = llama.withWorkers(128);
        const ComparedSetup weak = afterChoice(ComparedSetup(llama), more),
                            fixed = afterChoice(weak, more.withGlobalBatch(512));
        if (!fixed.baseline)
            QFAIL("the baseline is gone");
        const Scenario& baseline = fixed.baseline->scenario;
        QCOMPARE(baseline.cluster.workers, 64);
        QCOMPARE(globalBatch(baseline), 512);
    }

    void closeLayoutsAreATie() {
        const ScenarioRequest tensor = model("Llama 3 8B").withArchitecture(Kind::Tensor);
        const ComparedSetup setup
            = afterChoice(ComparedSetup(tensor), tensor.withArchitecture(Kind::Pipeline));
        for (const double seconds : {4.2, 5.0})
            QCOMPARE(makeAnswer({setup.scenario, setup.baseline, {}, {4.0}, {seconds}})
                         .note.contains("within the estimate's error"),
                seconds == 4.2);
    }

    void moreWorkersAddReplicas() {
        const ScenarioRequest llama = model("Llama 3 70B");
        QCOMPARE(layoutOf(llama.withWorkers(512)), "16x4x8, 512");
        QCOMPARE(layoutOf(llama.withWorkers(64)), "2x4x8, 64");
        QCOMPARE(layoutOf(llama.withWorkers(16)), "1x2x8, 16");
        QCOMPARE(llama.withWorkers(16).adapted().notes, std::vector{AdaptationReason::OtherSplit});
        QCOMPARE(layoutOf(llama.withWorkers(16).withWorkers(128)), "4x4x8, 128");
        QCOMPARE(layoutOf(llama.withWorkers(64).withArchitecture(Kind::Tensor)), "8x1x8, 64");
        QCOMPARE(offeredWorkers(llama), (std::vector{1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024}));
        QCOMPARE(layoutOf(model("GPT-2 124M").withArchitecture(Kind::Tensor).withWorkers(24)),
            "6x1x4, 1440");
    }

    void chosenSplitSurvivesOtherWorkersAndSaving() {
        const ScenarioRequest wide
            = withOption(model("MPT-7B").withArchitecture(Kind::Tensor), "4 replicas");
        QCOMPARE(layoutOf(wide), "4x1x16, 1024");
        QCOMPARE(layoutOf(wide.withWorkers(128)), "8x1x16, 2048");
        QVERIFY(ScenarioRequest::fromText(wide.toText()) == wide);
        QCOMPARE(layoutOf(wide.withArchitecture(Kind::Pipeline)), "16x4x1, 1024");
        QCOMPARE(layoutOf(wide.withArchitecture(Kind::Pipeline).withArchitecture(Kind::Tensor)),
            "4x1x16, 1024");
    }

    void curvesOmitCountsThatDoNotDivide() {
        const WhatIfQuestion question{.request = WhatIfRequest(model("Llama 3 70B"), 0),
            .result = WhatIfResult::Memory,
            .architectures = std::vector<Kind>()};
        const auto counts
            = unevaluatedCurves(question, {8, 24, 32, 48, 64, 72, 96}).curves[0].points;
        const auto keys = counts | std::views::keys;
        QCOMPARE(std::vector(keys.begin(), keys.end()), (std::vector<double>{8, 32, 64, 96}));
    }

    void anotherModelKeepsTheChosenCluster() {
        const ScenarioRequest vgg = model("VGG-16").withWorkers(8);
        ScenarioRequest request
            = withEntry(vgg, networkChoices(vgg.adapted().scenario), "Ethernet 25 Gbit/s");
        for (const char* name : {"ResNet-50", "GPT-2 124M", "Llama 3 8B"}) {
            request = withModel(request, name);
            QCOMPARE(request.adapted().scenario.cluster.workers, 8);
            QVERIFY(networkSpeed(request.adapted().scenario.cluster)
                == networkNamed("ethernet-25").speed);
        }
        QVERIFY(withModel(model("VGG-16"), "Llama 3 70B").adapted().scenario
            == model("Llama 3 70B").adapted().scenario);
    }

    void listedTreeIsPipelined() {
        const Scenario mlp = scenarioFromJson(builtInScenarios().front().text);
        const Scenario listed
            = ScenarioRequest(mlp).withArchitecture(Kind::Tree).adapted().scenario,
            stated = adapt(mlp, Kind::Tree).scenario;
        QCOMPARE(gradientBytes(listed) / treeChunkBytes(listed), 16.0);
        QVERIFY(listed == stated);
    }

    /// Figure 1 of arXiv 1910.02054, with 32-bit gradients: 2 + 4 + 12 bytes per parameter.
    void fourChoicesBuildTheZeroFigure() {
        const ScenarioRequest llama = model("Llama 3 8B");
        const Scenario third = llama.adapted().scenario;
        const Figure figure
            = layoutMemoryFigure({third, withNetwork(third, networkNamed("ethernet-10")),
                                     withOption(llama, "ZeRO stage 1").adapted().scenario,
                                     llama.withArchitecture(Kind::Ring).adapted().scenario},
                withOption(llama, "ZeRO stage 2").adapted().scenario);
        QCOMPARE(figure.bars.rows, (QStringList{"DDP", "ZeRO-1", "ZeRO-2", "ZeRO-3"}));
        const double perByte = double(modelParameters(third)) / gibibyte;
        const std::array bytes{2.0, 4.0, 12.0};
        for (int stage = 0; stage <= 3; ++stage)
            for (std::size_t part = 0; part < bytes.size(); ++part) {
                const double expected = perByte * bytes[part] / (int(part) + stage >= 3 ? 64 : 1);
                QVERIFY(std::abs(figure.bars.parts[part].values[stage] / expected - 1) < 0.01);
            }
        QCOMPARE(figure.bars.marks, QList<double>(4, 80));
    }

    void moreBandwidthIsNeverSlower() {
        Scenario scenario = model("Llama 3 8B").adapted().scenario;
        std::vector<double> rates(600);
        for (int step = 0; double& rate : rates)
            rate = 1e8 * std::pow(1.02, step++);
        for (const auto presets : {clusterNetworks(), interconnects()})
            for (const LinkPreset& preset : presets)
                rates.insert(rates.end(), {preset.speed.bandwidthBitsPerS, preset.nominalBitsPerS});
        std::ranges::sort(rates);
        double inside = 0, between = 0;
        for (const double rate : rates) {
            scenario.cluster.bandwidthBitsPerS = rate;
            scenario.cluster.betweenRacks.bandwidthBitsPerS = rate;
            const TransformerLinks links(scenario);
            QVERIFY(links.inside.bytesPerS >= inside && links.between.bytesPerS >= between);
            inside = links.inside.bytesPerS;
            between = links.between.bytesPerS;
            QCOMPARE(8 * between, rate);
            QVERIFY(8 * inside <= rate);
        }
    }
};

QTEST_GUILESS_MAIN(RealModelsTest)
#include "tst_real_models.moc"
