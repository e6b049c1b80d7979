// SPDX-License-Identifier: GPL-3.0-or-later
// A comparison as JSON, and its words.
#include "engine/compare/run_comparison.h"
#include "engine/scenario/schema/json_text.h"

#include <array>

namespace ringside {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 6> groupIds{
    "speed", "time", "traffic", "memory", "learning", "trust"};
constexpr std::array<std::string_view, 5> unitIds{"s", "share", "B", "1/s", ""};
constexpr std::array<std::string_view, 3> betterIds{"less", "more", "neither"};
constexpr std::array<std::string_view, 12> cautionIds{"different-kinds", "different-data",
    "different-models", "different-hosts", "unfinished", "stopped-early", "forked", "changed",
    "unequal-work", "different-batches", "first-does-not-fit", "second-does-not-fit"};
Json orNull(const std::optional<double>& value) {
    return value ? Json(*value) : Json();
}

Json comparedPhaseToJson(const ComparedRun& run) {
    const ComparedPhase* phase = run.phase();
    if (!phase)
        return {};
    return {{"number", run.phaseIndex + 1}, {"count", run.phases.size()},
        {"begin_s", phase->begin.seconds()},
        {"end_s", phase->end ? Json(phase->end->seconds()) : Json()},
        {"first_step", phase->firstStep}, {"steps", phase->metrics.steps}};
}

Json runToJson(const ComparedRun& run) {
    constexpr std::array<std::string_view, 3> outcomes{"finished", "stopped", "failed"};
    return {{"file", run.path}, {"title", run.title},
        {"kind", runKindIds[static_cast<std::size_t>(run.result.run.kind)]},
        {"started_at", run.result.run.startedAt},
        {"outcome",
            run.result.ended ? outcomes[static_cast<std::size_t>(run.result.end.outcome)]
                             : std::string_view("unfinished")},
        {"phase", comparedPhaseToJson(run)}};
}

} // namespace

std::string_view groupId(ComparedGroup group) {
    return groupIds[static_cast<std::size_t>(group)];
}

std::string_view unitId(ComparedUnit unit) {
    return unitIds[static_cast<std::size_t>(unit)];
}

std::string cautionText(ComparisonCaution caution, const TextLanguage& language) {
    const std::array texts{
        language.phrase(
            "One run was timed on real hardware, but the other was emulated or simulated."),
        language.phrase(
            "The runs use different datasets, so their losses and accuracies are not comparable."),
        language.phrase(
            "The runs train different models, which affects their traffic and accuracy."),
        language.phrase("The runs were measured on different machines or Ringside versions."),
        language.phrase("One run is in progress or was interrupted, so its results are partial."),
        language.phrase("At least one run was stopped or failed before it finished."),
        language.phrase("One run was forked from an earlier run. Its steps and times start at the "
                        "fork, but its epoch count includes the earlier run."),
        language.phrase(
            "A run was changed while it trained, so its accuracy belongs to no single setting."),
        language.phrase("The runs processed different numbers of samples, so their total times and "
                        "accuracies are not directly comparable."),
        language.phrase("The runs have different global batches, so they make different numbers of "
                        "updates per epoch. This alone changes loss and accuracy."),
        language.phrase("The first run would not fit into the memory of real GPUs."),
        language.phrase("A later run would not fit into the memory of real GPUs.")};
    return texts[static_cast<std::size_t>(caution)];
}

nlohmann::ordered_json comparisonToJson(const RunComparison& comparison) {
    Json json;
    json["first"] = runToJson(comparison.first);
    json["second"] = runToJson(comparison.second);
    json["differences"] = Json::array();
    for (const ScenarioDifference& row : comparison.differences)
        json["differences"].push_back({{"path", row.path}, {"label", row.label},
            {"first", row.first}, {"second", row.second}});
    json["target_accuracy"] = orNull(comparison.targetAccuracy);
    json["quantities"] = Json::array();
    for (const ComparedQuantity& row : comparison.quantities)
        json["quantities"].push_back({{"id", row.id}, {"name", row.name},
            {"group", groupId(row.group)}, {"unit", unitId(row.unit)},
            {"better", betterIds[static_cast<std::size_t>(row.better)]},
            {"first", orNull(row.first)}, {"second", orNull(row.second)},
            {"difference", orNull(row.difference())}, {"factor", orNull(row.factor())},
            {"first_low", orNull(row.firstLow)}, {"second_low", orNull(row.secondLow)},
            {"spans_phases", row.spansPhases}});
    json["cautions"] = Json::array();
    for (const ComparisonCaution caution : comparison.cautions)
        json["cautions"].push_back({{"id", cautionIds[static_cast<std::size_t>(caution)]},
            {"text", cautionText(caution)}});
    return json;
}

} // namespace ringside
