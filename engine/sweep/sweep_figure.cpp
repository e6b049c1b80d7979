// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/sweep_figure.h"

#include "engine/export/csv_cells.h"
#include "engine/scenario/schema/json_text.h"

#include <algorithm>

namespace ringside {

namespace {

std::string textOfKey(const nlohmann::json& source, const char* name) {
    const auto found = source.is_object() ? source.find(name) : source.end();
    return source.is_object() && found != source.end() && found->is_string()
        ? found->get<std::string>()
        : std::string();
}

/// Wall time, file names and predictions are not results of the run. A stored cell may be empty.
bool isCompared(const std::string& column, const std::string& stored) {
    constexpr std::string_view ignored[]{"wall_s", "record", "data.path", "corrected_epoch_s",
        "printed_epoch_s", "model_epoch_s", "model_source", stalenessColumn};
    // The causes of waiting come from an analysis, not from the run.
    const bool isCause = column.starts_with("wait_") && column != "wait_s";
    return !stored.empty() && !isCause && std::ranges::count(ignored, column) == 0;
}

bool sameResult(const std::vector<std::string>& columns, const std::vector<std::string>& first,
    const std::vector<std::string>& second) {
    for (std::size_t i = 0; i < columns.size(); ++i)
        if (isCompared(columns[i], first[i]) && first[i] != second[i])
            return false;
    return true;
}

} // namespace

KeptSweep sweepOfFigure(const std::string& path) {
    const auto source = parsedJsonIfAny(figureSource(path));
    const std::string plan = textOfKey(source, keptPlanName);
    if (plan.empty())
        throw FileError(phrase(
            "%1 is not a figure exported from a sweep, so there is no sweep to rerun.", {path}));
    KeptSweep kept{storedSweepFromText(plan), {}};
    kept.rows = rowsOf(textOfKey(source, keptTableName), kept.plan, path);
    return kept;
}

Repetition comparedWithFigure(
    const KeptSweep& figure, const std::map<int, std::vector<std::string>>& rows) {
    const std::vector<std::string> columns = sweepColumns(figure.plan);
    const auto weights
        = static_cast<std::size_t>(std::ranges::find(columns, "weights_sha256") - columns.begin());
    Repetition found{static_cast<int>(figure.rows.size())};
    for (const auto& [number, row] : figure.rows)
        if (const auto again = rows.find(number); again != rows.end()
            && again->second.size() == row.size() && again->second[weights] == row[weights]) {
            ++found.sameWeights;
            found.sameNumbers += sameResult(columns, row, again->second);
        }
    return found;
}

std::string sentenceOf(const Repetition& again) {
    const std::string runs = std::to_string(again.runs);
    if (again.sameNumbers == again.runs)
        return "Figure reproduced: all " + runs
            + " runs have the same results and weights as the originals.";
    return "Figure not reproduced exactly: of " + runs + " runs, "
        + std::to_string(again.sameWeights) + " match the original weights, and "
        + std::to_string(again.sameNumbers) + " of those also match the original metrics.";
}

} // namespace ringside
