// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_layouts.h"

#include "engine/advice/transformer_layouts.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "views/playground/playground_phrases.h"

#include <nlohmann/json.hpp>

namespace ringside {

namespace {

nlohmann::json barPartsJson(const std::vector<LayoutBarPart>& parts) {
    nlohmann::json all = nlohmann::json::array();
    for (const LayoutBarPart& part : parts)
        all.push_back(nlohmann::json::array({part.letter.toStdString(), part.name.toStdString()}));
    return all;
}

std::vector<double> barFractions(std::vector<double> values, double scale) {
    for (double& value : values)
        value /= scale;
    return values;
}

} // namespace

nlohmann::json playgroundLayouts(const Scenario& scenario) {
    if (!supports(scenario, Capability::GpuCosts))
        return nullptr;
    const LayoutReport report = rankTransformerLayouts(scenario);
    const LayoutTable table = layoutTable(report);
    const double capacity = report.memoryLimit.value_or(0);
    nlohmann::json rows = nlohmann::json::array();
    for (const LayoutTableRow& row : table.rows) {
        const Layout& layout = report.rows[row.index];
        const QString time = (layout.tied ? PlaygroundText::tr("%1, MFU %2, tie")
                                          : PlaygroundText::tr("%1, MFU %2"))
                                 .arg(row.timeText, row.mfu);
        rows.push_back({{"index", row.index}, {"name", row.name.toStdString()},
            {"details",
                QStringList{row.microbatches, row.memoryDetails, row.timeDetails}
                    .join(u'\n')
                    .toStdString()},
            {"selected", layoutLabel(layout.setup.scenario) == layoutLabel(scenario)},
            {"tooBig", layout.verdict == MemoryVerdict::TooBig},
            {"memory", barFractions(row.memory, table.memoryScale)},
            {"memoryText", row.memoryText.toStdString()}, {"verdict", row.verdict.toStdString()},
            {"time", barFractions(row.time, table.timeScale)}, {"timeText", time.toStdString()}});
    }
    return {{"answer", table.answer.toStdString()},
        {"remark",
            (PlaygroundText::tr("Layouts are data × pipeline × tensor.") + u' ' + table.remark
                + u' ' + transformerCaveatText(scenario))
                .toStdString()},
        {"capacity", capacity / table.memoryScale},
        {"capacityText", PlaygroundText::tr("GPU: %1").arg(gibibyteText(capacity)).toStdString()},
        {"memoryParts", barPartsJson(memoryBarParts(report))},
        {"timeParts", barPartsJson(timeBarParts(report))}, {"rows", rows}};
}

Scenario layoutScenario(const Scenario& scenario, std::size_t index) {
    const std::vector<Layout> rows = supports(scenario, Capability::GpuCosts)
        ? rankTransformerLayouts(scenario).rows
        : std::vector<Layout>();
    if (index >= rows.size())
        throw Error("Unknown layout.");
    return rows[index].setup.scenario;
}

} // namespace ringside
