// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <string_view>

/// What an editor shows beside what the engine says about a setting. Texts are in English, for
/// QCoreApplication::translate("ScenarioField", ...).
namespace ringside {

struct Scenario;

/// A word of the scenario's JSON as people read it; without one here, the word itself.
const char* choiceText(std::string_view path, std::string_view word);
/// Translates a choiceText(), with the meaning that it has in this scenario.
QString choiceLabel(const char* text, const Scenario&);
/// What stands in an editor where a setting has no value.
const char* textOfNone(std::string_view path);
/// What may be typed where a setting is text or a list.
const char* exampleOf(std::string_view path);

/// What is usual where more is possible; with a slider, equal steps are equal ratios.
struct UsualRange {
    std::string_view path;
    double low, high;
    bool slider = false;
};
/// nullptr: all that is possible.
const UsualRange* usualRange(std::string_view path);

} // namespace ringside
