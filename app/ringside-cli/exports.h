// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace ringside {

struct AxisOptions {
    std::optional<std::string> title, scale; ///< "auto" undoes each option
    std::optional<std::string> range; ///< "MIN..MAX"; either may be missing
};

/// How an exported chart or animation looks; what is not given comes from the recipe, or is as in
/// the window.
struct ChartOptions {
    std::optional<std::string> size; ///< "85mm", "175x105mm", "3.5in", "1280x720px", "slide"
    std::optional<int> dotsPerInch;
    std::optional<double> fontPoints;
    std::optional<std::string> font;
    std::optional<std::string> look; ///< paper, slide, dark, transparent
    std::optional<std::string> title;
    std::optional<std::string> caption;
    std::optional<std::string> names; ///< see namesFromText()
    std::optional<std::string> curves; ///< a list like `names`; see withCurves()
    std::optional<bool> logY;
    AxisOptions x, y;
    std::optional<std::string> hide; ///< see partFromId()
    std::string language; ///< empty = English
    bool equation = false; ///< epoch-time, study: the paper's equation, too
    bool plain = false; ///< without title and set-up: a paper's caption has them
    std::optional<std::string> clock; ///< seconds, epochs
    std::optional<std::string> throughput; ///< samples, rounds
    std::optional<std::string> rounds; ///< animation: "3" or "3..5", from 1
    std::optional<double> speed; ///< animation: of the slow motion, 1 = as in the window
    std::optional<int> framesPerSecond; ///< animation
    std::optional<std::string> picture; ///< animation: network, values
    bool timeline = false; ///< animation
    bool presented = false; ///< animation
    bool price = false; ///< animation
    bool progress = false; ///< animation
    std::optional<std::string> result; ///< chart:study: "Epoch time", "test accuracy"
    std::optional<std::string> against; ///< chart:study: "Workers"
    std::string recipe; ///< a file with a recipe; empty = none
    bool keepRecipe = false; ///< beside the run, under the name of the written file
    std::vector<std::string> given; ///< the options on the command line: "--size"
};

/// The chart of a sweep's folder, among the others.
inline constexpr const char* studyChartName = "study";
/// The charts that can be exported; none in a build without the window's parts.
std::vector<std::string> chartNames();
/// The chart that a recipe file names. Throws like exportChart().
std::string chartOfRecipe(const std::string& path);
/// Draws a chart of run files into a file whose ending chooses the
/// format (.svg, .png, .pdf, .csv). Throws FileError; ScenarioError for a wrong option.
void exportChart(const std::string& chart, const std::vector<std::string>& runFiles,
    const std::string& path, const ChartOptions& options);
/// Draws any result of a sweep against any field, by the names that the window has for them.
/// The charts accuracy and loss are its learning curves.
void exportStudyChart(const std::string& chart, const std::string& folder, const std::string& path,
    const ChartOptions& options);
/// Draws a figure again from its own .pdf or .svg: the same numbers, in its own style where no
/// option says otherwise.
void exportFigureAgain(
    const std::string& figure, const std::string& path, const ChartOptions& options);
/// Makes a figure again whose recipe is kept beside the first run file.
void exportKeptFigure(const std::string& name, const std::vector<std::string>& runFiles,
    const std::string& path, const ChartOptions& options);

/// Writes rounds of a run as a film of the stage: .mp4 and .gif (with ffmpeg), or .png, one a
/// frame. False when it was interrupted: then nothing of it is left. Throws FileError;
/// ScenarioError for a wrong option. Further runs appear beside the first, on its clock.
bool exportAnimation(
    const std::vector<std::string>& runFiles, const std::string& path, const ChartOptions& options);

/// What an author adds to a page, besides the title of ChartOptions.
struct PageOptions {
    std::string note;
    std::vector<std::string> moments; ///< "12@21.4=Look at W3": round, ms since its begin, words
};

/// Writes runs as one web page; several stand side by side. False when it was interrupted: then
/// nothing of it is left. Throws FileError; ScenarioError for a wrong option.
bool exportPage(const std::vector<std::string>& runFiles, const std::string& path,
    const ChartOptions& chart, const PageOptions& options);

/// Writes a lesson (a file, or the name of a built-in one) as one web page. False and throws as
/// above.
bool exportLessonPage(
    const std::string& lesson, const std::string& path, const std::string& language);

/// "scenario", "runs" (a row a run, of several files or folders) and what else can be written from
/// one run file without drawing.
std::vector<std::string> dataNames();

/// Writes one of them; says on standard error when the run file is unfinished. Throws ScenarioError
/// when there are too many run files, or for another ending; FileError.
void writeData(const std::string& what, const std::vector<std::string>& runFiles,
    const std::string& path, const std::optional<std::string>& rounds);

/// All that --what accepts, except figure:NAME.
std::vector<std::string> exportNames();

} // namespace ringside
