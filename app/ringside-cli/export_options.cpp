// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/export_options.h"

#include "app/ringside-cli/messages.h"
#include "engine/export/export_data.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

/// These are lists that are separated by ", ".
struct OptionRow {
    std::string_view exports, options, exceptions;
};

/// An export takes the options of every row that lists it.
constexpr std::array<OptionRow, 11> optionRows{{
    {"rounds, waits, changes, events, trace", "--rounds"},
    {"every chart, an exported figure",
        "--size, --dpi, --font, --font-pt, --look, --title, --plain, --caption, --names, --curves, "
        "--x-title, --y-title, --x-range, --y-range, --x-scale, --y-scale, --log-y, --hide, "
        "--recipe"},
    {"every chart, an exported sweep figure", "--lang"},
    {"chart:study", "--result, --against"},
    {"chart:epoch-time, chart:study", "--equation"},
    {"chart:accuracy, chart:loss", "--clock"},
    {"chart:throughput", "--throughput"},
    {"every chart", "--rounds",
        "chart:study, chart:epoch-time, chart:memory, chart:epochs-finished, chart:classes"},
    {"every chart", "--keep-recipe",
        "chart:study, chart:timeline, chart:contributions, chart:epochs-finished, chart:classes"},
    {"animation",
        "--size, --look, --rounds, --speed, --fps, --picture, --timeline, --presented, --price, "
        "--progress, "
        "--names, --lang"},
    {"page", "--title, --note, --moment, --rounds, --lang"},
}};

bool lists(std::string_view list, std::string_view item) {
    return (", " + std::string(list) + ", ").find(", " + std::string(item) + ", ")
        != std::string::npos;
}

bool isListed(const OptionRow& row, std::string_view what) {
    const bool isChart = what.starts_with("chart:") && !lists(row.exceptions, what);
    return lists(row.exports, what) || (isChart && lists(row.exports, "every chart"));
}

/// Why an option that the export takes does nothing for this kind of file; empty if it does.
std::string formatLimit(std::string_view what, const std::string& ending, std::string_view option) {
    const bool isFigure = what.starts_with("chart:") || what == redrawnFigure;
    if (isFigure && ending == ".csv"
        && lists("--size, --dpi, --font, --font-pt, --look, --title, --plain, --caption, --log-y, "
                 "--x-title, --y-title, --x-range, --y-range, --x-scale, --y-scale, --lang",
            option))
        return "a .csv file, which has only the chart's data";
    if (option == "--dpi" && ending != ".png")
        return "a " + ending + " file, which is a vector graphic";
    if (what == "animation" && ending == ".pdf" && lists("--speed, --fps", option))
        return "slides";
    return {};
}

} // namespace

bool takesOption(std::string_view what, std::string_view option) {
    return std::ranges::any_of(optionRows,
        [&](const OptionRow& row) { return isListed(row, what) && lists(row.options, option); });
}

void warnOfUnusedOptions(
    std::string_view what, const std::string& path, const std::vector<std::string>& given) {
    for (const std::string& option : given)
        if (const std::string target = takesOption(what, option)
                ? formatLimit(what, endingOf(path), option)
                : std::string(what);
            !target.empty())
            say(std::string("warning: ").append(option).append(" has no effect on ").append(target)
                + '.');
}

std::string exportOptionsText() {
    std::string text = "Each export takes these options, and warns about any other:\n";
    for (const OptionRow& row : optionRows)
        text.append("* ")
            .append(row.exports)
            .append(row.exceptions.empty() ? "" : " except ")
            .append(row.exceptions)
            .append(": ")
            .append(row.options)
            .append("\n");
    return text;
}

} // namespace ringside
