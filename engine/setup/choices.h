// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>

#include <functional>
#include <vector>

namespace ringside {

class ScenarioRequest;

/// A named setting of a few fields of the scenario, as a list offers it.
struct Choice {
    QString text;
    std::function<void(Scenario&)> apply;
    QString source = {}; ///< of a preset's figures
};

/// The networks in the menus, from slow to fast. Presets that resemble one of them are left out.
std::vector<Choice> networkChoices();
/// The same as one choice of links and racks. An architecture that needs racks keeps them; others
/// that support them have an entry for them.
std::vector<Choice> networkChoices(const Scenario& shown);
/// The name of the preset that the scenario uses, if networkChoices() leaves it out; else empty.
QString unlistedNetworkName(const Scenario& scenario);
/// All Ethernet and InfiniBand presets.
std::vector<Choice> clusterNetworkChoices();
std::vector<Choice> interconnectChoices();
std::vector<Choice> gpuChoices();
/// Plain SGD, momentum, Adam and non-IID data, each with its learning rate. None for a timing
/// study.
std::vector<Choice> trainingChoices(const ScenarioRequest&);
/// "plain SGD", "momentum 0.9" or "Adam".
QString optimizerText(const Scenario&);
QString dataSplitText(const Scenario&);
/// Both and the learning rate, as that list has them.
QString trainingText(const Scenario&);
/// Who is late.
std::vector<Choice> stragglerChoices(const Scenario& scenario);
/// Samples a worker and step: round numbers that fit the data, and the scenario's own.
std::vector<int> batchChoices(const Scenario& scenario);
/// Index of the choice that the scenario has already; -1 when none.
int matching(const std::vector<Choice>& choices, const Scenario& scenario);

/// What the scenario has, in the words of the lists, also when it came from a file.
QString networkText(const Scenario& scenario);
QString stragglerText(const Scenario& scenario);
/// The layer sizes; for a timing study, the workload or the gradient size.
QString modelText(const Scenario& scenario);
/// "64 × H100 80 GB"
QString gpusText(const ClusterSettings& cluster);
/// Of a transformer: "sequences of 8,192 tokens".
QString sequenceText(const Scenario& scenario);
/// "100", or "480 (5 accumulation steps)".
QString globalBatchText(const Scenario& scenario);
/// The speed at which the workers of a PyTorch script compute.
QString deviceFact(const Scenario& scenario);
/// The name of the network preset, or else its bandwidth and latency.
QString networkName(const Scenario& scenario);
/// "home Wi-Fi", if the network is a preset that also sets jitter and loss; else empty.
QString networkPlaceName(const Scenario& scenario);
QString layersText(const std::vector<int>& layers);
/// "Fashion-MNIST 14 × 14, 5,000 images".
QString dataText(const Scenario& scenario);
/// Says in figures that times of epochs are those of engine/scenario/whole_epoch.h.
QString wholeEpochText();

} // namespace ringside
