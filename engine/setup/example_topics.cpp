// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/example_topics.h"

#include <QCoreApplication>

namespace ringside {

std::vector<ExampleTopic> exampleTopics() {
    return {
        {QCoreApplication::translate("Examples", "First steps"),
            {"first-run", "server-bottleneck", "one-slow-worker", "measured"}},
        {QCoreApplication::translate("Examples", "Eager-SGD and stragglers"),
            {"always-slow", "hyperplane-skew", "light-imbalance", "linear-skew", "rotated-skew",
                "video-like", "backup-workers", "moving-quorum"}},
        {QCoreApplication::translate("Examples", "Less communication"),
            {"first-layers-first", "top-k", "diloco"}},
        {QCoreApplication::translate("Examples", "Networks and topologies"),
            {"small-gradients", "two-racks", "our-own-room"}},
        {QCoreApplication::translate("Examples", "Sharding and model parallelism"),
            {"zero-adam", "fully-sharded", "pipeline", "tensor-parallel", "3d-parallel"}},
        {QCoreApplication::translate("Examples", "Data sets"),
            {"fashion-full", "spiral", "hyperplane", "own-classes"}},
        {QCoreApplication::translate("Examples", "Real models (timing studies)"),
            {"resnet-50", "vgg-16", "bert-large", "gpt-2", "mpt-7b"}},
        {QCoreApplication::translate("Examples", "Transformers: memory and layouts"),
            {"gpt-2-transformer", "mpt-7b-transformer", "llama-3-8b", "llama-3-70b"}},
        {QCoreApplication::translate("Examples", "The two papers"), {"paper-a"}},
    };
}

} // namespace ringside
