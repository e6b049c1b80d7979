// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/remedies.h"
#include "engine/scenario/unit.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace ringside {

/// A quantity that What if can vary, in the order of the sliders.
enum class Slider : std::uint8_t {
    Workers,
    Servers,
    Quorum,
    Period,
    Staleness,
    Microbatches,
    ZeroStage,
    KeptFraction,
    LearningRate,
    GpusPerNode,
    RackBandwidth,
    Bandwidth,
    Latency,
    Straggler,
    Batch,
    Sequence,
    GradientSize,
    ComputeTime,
};

struct SliderInfo {
    Slider slider;
    const char* path; ///< of the setting that it edits
    const char* phrase; ///< the value in an English sentence: "a latency of %1"
    Unit unit;
    double low, high; ///< the range of the handle; more can be typed
    bool isWhole;
};

std::span<const SliderInfo> allSliders();
const SliderInfo& infoOf(Slider);

/// The label of the setting that the slider edits in this scenario.
QString sliderLabel(Slider, const Scenario&);
/// The same without a scenario, for an axis that several setups share.
QString sliderName(Slider);
/// "1.71 ms", "× 4", "1,024".
QString sliderValueText(Slider, double value);
/// "a latency of 1.71 ms", "8 workers".
QString sliderPhrase(Slider, double value);

double sliderValue(Slider, const Setup&);
/// The stragglers that apply besides that of the slider; empty if there are none.
QString otherStragglersText(Scenario);
/// Why it changes nothing here, by the rule for unused settings; empty if it has an effect.
QString whySliderHasNoEffect(Slider, Scenario);
/// Whether this architecture and workload have the slider.
bool hasSlider(Slider, const Scenario&);
/// The upper end of the axis.
double sliderMaximum(Slider, const Scenario&);
/// The same for the handle, which stops before the global batch exceeds the data set.
double handleMaximum(Slider, const Scenario&, bool hasFixedGlobalBatch);
/// The only values that suit the scenario, such as whole nodes; empty if all do.
std::vector<double> sliderStops(Slider, const Scenario&);

/// Round values from `low` to `high` at which to evaluate a curve; fewer if `coarse`.
std::vector<double> sliderGrid(Slider, const Scenario&, double low, double high, bool coarse);
/// A possible value near `wanted` that lies strictly between the other two.
std::optional<double> sliderValueBetween(
    Slider, const Scenario&, double low, double high, double wanted);

} // namespace ringside
