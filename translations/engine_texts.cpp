// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the engine's English texts that the window translates, as lupdate reads them: the engine
// itself knows nothing of translations. Run by the target update-translations.
#include "engine/catalog/catalog.h"
#include "engine/results/metric_table.h"
#include "engine/results/run_verdict.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/run_kind.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/scenario/workload.h"
#include "engine/sweep/sweep_plan.h"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <string>

using namespace ringside;

namespace {

using Texts = std::set<std::string>;

void write(const char* context, Texts texts) {
    texts.erase("");
    for (const std::string& text : texts) // JSON quotes a text as C++ does
        std::cout << "QT_TRANSLATE_NOOP(\"" << context << "\", " << nlohmann::json(text) << ")\n";
}

} // namespace

/// The argument is the folder of the sources.
int main(int, char** arguments) {
    Texts fields, words(runKindIds.begin(), runKindIds.end()), glossary;
    for (const Setting& setting : settings()) {
        fields.insert({setting.label, setting.about, setting.reason});
        for (const Setting& entry : setting.entries)
            fields.insert(entry.label);
    }
    for (const std::string_view reason : furtherReasonsWithoutEffect())
        fields.emplace(reason);
    for (const Architecture& kind : catalog())
        for (const std::string_view text :
            {kind.name, kind.shortName, kind.summary, kind.advantage.text})
            words.emplace(text);
    for (const BuiltInScenario& scenario : builtInScenarios())
        words.insert({std::string(scenario.title), scenarioFromJson(scenario.text).notes});
    for (const BuiltInSweep& sweep : builtInSweeps())
        words.insert(sweepFromText(sweep.text).base.notes);
    for (const WorkloadPreset& workload : workloadPresets())
        words.emplace(workload.source);
    for (const TransformerPreset& preset : transformerPresets())
        words.emplace(preset.source);
    for (const GpuPreset& gpu : gpuPresets())
        words.emplace(gpu.source);
    for (const auto& links : {clusterNetworks(), interconnects()})
        for (const LinkPreset& link : links)
            words.emplace(link.source);
    write("ScenarioField", fields);
    write("Catalog", words);
    Texts sweeps;
    for (const BuiltInSweep& sweep : builtInSweeps())
        sweeps.emplace(sweep.title);
    write("SweepText", sweeps);
    Texts metrics{roundTimeLabel};
    for (const Metric& metric : metricTable())
        metrics.insert({metric.label, metric.scale.unit ? metric.scale.unit : ""});
    write("Metric", metrics);
    Texts reasons;
    for (int reason = 0; reason < int(AdaptationReason::Count); ++reason)
        reasons.insert(reasonText(AdaptationReason(reason)));
    write("Adaptation", reasons);
    Texts workloadTexts;
    for (int workload = 0; workload < workloadCount; ++workload)
        workloadTexts.insert(workloadSubject(Workload(workload)));
    for (int capability = 0; capability < capabilityCount; ++capability)
        workloadTexts.insert(lackPattern(Capability(capability)));
    write("Workload", workloadTexts);
    write("RunVerdict", Texts(verdictPatterns().begin(), verdictPatterns().end()));
    const auto terms = nlohmann::json::parse(
        std::ifstream(std::filesystem::path(arguments[1]) / "resources/glossary.json"));
    for (const auto& [term, definition] : terms.items()) {
        glossary.insert(term);
        glossary.insert(definition.get<std::string>());
    }
    write("Glossary", glossary);
}
