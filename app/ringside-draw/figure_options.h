// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/exports.h"
#include "views/export/figure_recipe.h"

#include <functional>
#include <string>

namespace ringside {

/// These throw ScenarioError for an invalid option, and FileError.

void requireFigureEnding(const std::string& path);
FigureRecipe recipeFrom(const std::string& path);
/// `style`, or that of --recipe, with the options that are given.
FigureStyle styleFrom(const ChartOptions&, FigureStyle style);
ChartChoice choiceFrom(const ChartOptions&, ChartChoice choice);

/// Calls `draw` in the language of --lang, and before that in English for the names of the table's
/// columns. Needs a Drawing.
Figure inLanguage(
    const std::string& language, const std::string& path, const std::function<Figure()>& draw);
/// Saves the figure, prints its caption, and warns about options that this figure has no use for.
/// Returns the style with the page's final height.
FigureStyle saveWithCaption(const Figure&, FigureStyle, const std::string& path,
    const ChartOptions&, bool keepsHeight = false);

} // namespace ringside
