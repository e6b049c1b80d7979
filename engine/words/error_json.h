// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"

#include <optional>

namespace ringside {

/// If this environment variable holds the ID of its parent process, ringside-cli repeats an error
/// as a line of JSON, which the GUI can translate.
constexpr const char* jsonErrorsVariable = "RINGSIDE_JSON_ERRORS_FOR";

std::string errorToJson(const Error& error);
/// Empty for any other line. An error that is no ScenarioError has one entry, without a path.
std::optional<ScenarioError> errorFromJson(std::string_view line);

} // namespace ringside
