// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/setup/choices.h"
#include "engine/words/number_text.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace ringside {

/// The lists of settings that the setup bar and the playground both have.
enum class SetupList : std::uint8_t { Option, SecondOption, Training, Network, Stragglers };

/// Empty if the list does not apply. `shown` is the request as adapted.
std::vector<Choice> listChoices(SetupList, const ScenarioRequest&, const Scenario& shown);
/// The request after one of these has been chosen.
ScenarioRequest withListChoice(
    SetupList, const ScenarioRequest&, const Scenario& shown, const Choice&);

/// A bare number has the unit of the `shown` value: 10 in place of 100 Mbit/s is 10 Mbit/s.
std::optional<double> typedValue(const QString& text, Unit, std::optional<double> shown);

} // namespace ringside
