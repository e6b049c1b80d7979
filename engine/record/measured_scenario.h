// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/scenario/scenario.h"

#include <span>

namespace ringside {

/// The emulated scenario that describes a run without emulation on these machines. `batchSeconds`
/// has the calibration of each worker, or one value for all. Nothing from the training goes in.
Scenario measuredScenario(const Scenario& native, std::span<const MachineRow>,
    std::span<const MachineLinkRow>, std::span<const double> batchSeconds);

/// Ends RunRow::calibrationSource if the run did not measure its links itself.
inline constexpr std::string_view keptLinksRemark = "; links kept from an earlier run";

/// The text for RunRow::measuredScenario.
std::string measuredScenarioText(const Scenario& measured);
/// nullopt if the text is empty or damaged.
std::optional<Scenario> measuredScenarioFromText(const std::string&);

/// The run's measured scenario, if it describes several machines and not one computer.
std::optional<Scenario> measuredMachines(const RunRow&);

/// Files of earlier releases have only the links and the slowest calibration; this derives their
/// scenario from those.
void deriveMeasuredScenario(
    RunRow&, const Scenario& native, std::span<const MachineRow>, std::span<const MachineLinkRow>);

} // namespace ringside
