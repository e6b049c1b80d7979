// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "views/portable/whatif/what_if_question.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct ExampleText {
    Q_DECLARE_TR_FUNCTIONS(ExampleQuestion)
};

using Kinds = std::vector<ArchitectureKind>;

WhatIfRequest builtInRequest(std::string_view name) {
    const Scenario scenario = scenarioFromJson(
        std::ranges::find(builtInScenarios(), name, &BuiltInScenario::name)->text);
    return WhatIfRequest({scenario, ComputeTimes(scenario, 0).meanSeconds()});
}

WhatIfQuestion againstRival(
    const WhatIfRequest& request, Slider axis, WhatIfResult result, ArchitectureKind rival) {
    return {.request = request,
        .axis = axis,
        .result = result,
        .architectures = Kinds{rival},
        .baseline = {.heldRival = rival}};
}

WhatIfQuestion againstSetup(const WhatIfRequest& request, Slider axis, WhatIfResult result,
    const WhatIfRequest& baseline, const LinkPreset* secondNetwork = nullptr) {
    return {.request = request,
        .axis = axis,
        .result = result,
        .architectures = Kinds{},
        .secondNetwork = secondNetwork,
        .baseline = {.chosen = baseline.choices()}};
}

} // namespace

/// Each starts from a built-in scenario, so that its answer does not depend on earlier choices.
std::vector<ExampleQuestion> exampleQuestions() {
    using enum Slider;
    using enum WhatIfResult;
    using Kind = ArchitectureKind;
    const WhatIfRequest mlp = builtInRequest("first-run"), resNet = builtInRequest("resnet-50");
    // A shard of the MLP would fit into one segment.
    const WhatIfRequest servers = mlp.with(Kind::Ps).with(GradientSize, 1e6).with(Bandwidth, 1e9);
    // On a fast network, nearly all idle time is the bubble. 28 divides the global batch.
    const WhatIfRequest pipeline
        = mlp.with(Batch, 21).with(Kind::Pipeline).with(Bandwidth, 1e11).with(Latency, 1e-6);
    const WhatIfRequest eightWorkers = servers.with(Workers, 8),
                        quorum = mlp.with(Kind::EagerQuorum).with(Straggler, 4),
                        slowLink = mlp.with(Bandwidth, 1e7),
                        mpt = builtInRequest("mpt-7b").with(Workers, 1024);
    const LinkPreset& infiniBand = networkNamed("infiniband-100");
    const auto onInfiniBand = [&](Scenario& one) { one = withNetwork(one, infiniBand); };
    return {
        {ExampleText::tr("At what bandwidth does a server catch up with the ring?"),
            againstRival(mlp.with(Workers, 8), Bandwidth, EpochTime, Kind::Ps)},
        {ExampleText::tr("At what latency does a tree beat the ring?"),
            againstRival(mlp.with(Workers, 16), Latency, EpochTime, Kind::Tree)},
        {ExampleText::tr("How many servers do I need?"),
            againstSetup(eightWorkers.with(Servers, 2), Servers, EpochTime, eightWorkers)},
        {ExampleText::tr("Does a bigger batch help?"),
            againstSetup(mlp.with(Batch, 250), Batch, EpochTime, mlp)},
        {ExampleText::tr("How slow must a straggler be before eager-SGD pays?"),
            againstRival(mlp.with(Straggler, 2), Straggler, TimeToTarget, Kind::EagerSolo)},
        {ExampleText::tr("Which quorum is best?"),
            againstSetup(quorum, Quorum, TimeToTarget, quorum.with(Quorum, 4))},
        {ExampleText::tr("Is top-k compression worth it on a slow link?"),
            againstSetup(slowLink.withTopK(true), KeptFraction, TimeToTarget, slowLink)},
        {ExampleText::tr("How many micro-batches bring the bubble under 10 %?"),
            againstSetup(pipeline, Microbatches, IdleShare, pipeline.with(Microbatches, 1))},
        {ExampleText::tr("How many workers are worth it for ResNet-50?"),
            WhatIfQuestion{resNet.withFixedGlobalBatch(true), Workers, Efficiency, Kinds{}}
                .againstFewestWorkers()},
        {ExampleText::tr("ResNet-50: Ethernet or InfiniBand?"),
            againstSetup(resNet, Batch, EpochTime, resNet.withEdit(onInfiniBand), &infiniBand)},
        {ExampleText::tr("Does Llama 3 8B fit on 8 GPUs?"),
            WhatIfQuestion{builtInRequest("llama-3-8b").with(Workers, 8), Workers, Memory}
                .againstFewestWorkers()},
        {ExampleText::tr("Which bandwidth does a 7B model need on 1,024 GPUs?"),
            againstSetup(mpt, Bandwidth, StepTime,
                mpt.with(Bandwidth, sliderValue(Bandwidth, mpt.adjusted().setup) / 2))},
    };
}

} // namespace ringside
