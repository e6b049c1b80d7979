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
    Samples,
};

struct SliderInfo {
    /// What the curve of a time says about the slider, apart from where it crosses others.
    enum class Advice : std::uint8_t {
        None, ///< nobody chooses this value, such as a straggler's slowdown
        Best,
        BestOrDoubling, ///< also where a doubling no longer pays
    };

    Slider slider;
    const char* path; ///< of the setting that it edits
    const char* name; ///< English, like the next one
    const char* phrase; ///< the value in a sentence: "a latency of %1"
    Unit unit;
    double low, high; ///< the range of the handle; more can be typed
    bool isWhole;
    Advice advice;
    bool changesTraining;
};

std::span<const SliderInfo> allSliders();
const SliderInfo& infoOf(Slider);

QString sliderName(Slider);
/// "1.71 ms", "× 4", "1,024".
QString sliderValueText(Slider, double value);
/// "a latency of 1.71 ms", "8 workers".
QString sliderPhrase(Slider, double value);

double sliderValue(Slider, const Setup&);
/// Whether moving the slider changes a run of this scenario.
bool sliderActs(Slider, const Scenario&);
/// The upper end of the handle's range.
double sliderMaximum(Slider, const Scenario&);
/// The only values that suit the scenario, such as whole nodes; empty if all do.
std::vector<double> sliderStops(Slider, const Scenario&);

/// Round values from `low` to `high` at which to evaluate a curve; fewer if `coarse`.
std::vector<double> sliderGrid(Slider, const Scenario&, double low, double high, bool coarse);
/// A possible value near `wanted` that lies strictly between the other two.
std::optional<double> sliderValueBetween(
    Slider, const Scenario&, double low, double high, double wanted);
double roundedToDigits(double value, int digits);

} // namespace ringside
