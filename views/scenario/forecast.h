// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "engine/prediction/host_profile.h"
#include "engine/scenario/scenario.h"

#include "engine/scenario/adaptation/adaptation.h"
#include "engine/setup/source_text.h"
#include <optional>
#include <vector>

#include <QString>

namespace ringside {

class Measurements;

/// What the corrected model says about an epoch of all samples (engine/scenario/whole_epoch.h), the
/// wait for stragglers included.
struct Forecast {
    double epochSeconds = 0;
    double computeSeconds = 0, networkSeconds = 0, waitSeconds = 0; ///< parts of epochSeconds
    double uncertainSeconds
        = 0; ///< by which epochSeconds may be off either way, where t_c is calibrated
    std::optional<theory::Printed> printed; ///< the paper's equation; knows of no stragglers
    double samplesPerSecond = 0, stepSeconds = 0, scalingEfficiency = 0;
    EstimateSource source = EstimateSource::Formula;
    std::string_view formulaLimit; ///< see EpochEstimate
    bool simulating = false; ///< an approximation until BackgroundEstimates::changed()
    ModelInput input; ///< what was predicted
};

/// t_c in seconds, without stragglers: stated by the scenario, or calibrated by an earlier run with
/// this model and batch. nullopt = only a run can tell.
std::optional<double> computeSecondsOf(const Scenario& scenario, const Measurements& measurements);
/// A set-up as the models are to see it.
struct Modelled {
    Scenario scenario;
    std::optional<double> computeSeconds; ///< t_c; nullopt = only a run can tell
    std::optional<Scenario> machines{}; ///< as they were measured, if `scenario` describes them
    std::optional<HostProfile> host; ///< without emulation on this host
    AdaptationScope scope = AdaptationScope::Comparison; ///< for other architectures
};
/// Without emulation: the machines of the latest run if it had several, else this host.
Modelled modelled(const Scenario& scenario, const Measurements& measurements);
/// Prediction of one epoch; nullopt when the batches do not fit into the data, or the architecture
/// or so many workers not into the racks.
std::optional<Forecast> forecast(
    const Scenario& scenario, ArchitectureKind kind, int workers, double computeSeconds);
/// The same, and nullopt while the compute time is unknown.
std::optional<Forecast> forecast(const Modelled& model, ArchitectureKind kind, int workers);
/// For a scenario that was derived from the model's.
std::optional<Forecast> forecast(const Modelled& model, const Scenario& variant);
Forecast forecast(const ModelInput& input);
Forecast forecastOf(const ModelInput& input, const EpochEstimate& estimate);
/// With its epoch time and the parts of that scaled by reportedPartOfEpoch().
Forecast asReported(Forecast);

/// "+30.1 %"; see deviationFromModel().
QString deviationPercent(double runSeconds, double modelSeconds);

} // namespace ringside
