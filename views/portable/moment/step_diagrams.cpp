// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/step_diagrams.h"

#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/setup/workload_view.h"
#include "engine/trace/pass_timeline.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace ringside {

namespace {

struct StepDiagramText {
    Q_DECLARE_TR_FUNCTIONS(StepDiagram)
};

constexpr int maxDiagramLanes = 16;

double stepSeconds(const RoundSlice& slice) {
    return (slice.round.end - slice.round.begin).seconds();
}

/// All workers if they fit; otherwise one per stage, or the first ones.
std::vector<Rank> diagramRanks(const Scenario& scenario) {
    const ParallelGrid grid = gridOf(scenario);
    const int lanes
        = supports(scenario, Capability::GpuCosts) ? 4 : maxDiagramLanes; // its workers do the same
    const bool perStage = grid.workers() > lanes && grid.stages > 1;
    std::vector<Rank> ranks;
    for (int i = 0; i < (perStage ? grid.stages : std::min(grid.workers(), lanes)); ++i)
        ranks.push_back(perStage ? grid.rankAt({.stage = i}) : i);
    return ranks;
}

std::vector<PassSpan> passesOfStep(const RoundSlice& slice, std::size_t worker) {
    std::vector<PassSpan> spans = passSpans(slice.memory[worker]);
    std::erase_if(spans, [&](const PassSpan& span) { return span.step != slice.round.step; });
    return spans;
}

int keyIndex(LaneDiagram& diagram, const DiagramKey& key) {
    const auto found = std::ranges::find(diagram.keys, key.name, &DiagramKey::name);
    if (found != diagram.keys.end())
        return static_cast<int>(found - diagram.keys.begin());
    diagram.keys.push_back(key);
    return static_cast<int>(diagram.keys.size()) - 1;
}

DiagramKey passKey(PassKind kind) {
    if (kind == PassKind::Forward)
        return {Shade::Pale, StepDiagramText::tr("forward")};
    if (kind == PassKind::Recompute)
        return {Shade::Medium, StepDiagramText::tr("recomputation")};
    if (kind == PassKind::WeightGradient)
        return {Shade::Medium, StepDiagramText::tr("weight gradient")};
    return {Shade::Dark,
        kind == PassKind::Backward ? StepDiagramText::tr("backward")
                                   : StepDiagramText::tr("input gradient")};
}

/// Within a pass, a worker either computes or takes part in a tensor allreduce.
void addPass(LaneDiagram& diagram, const Scenario& scenario, const RoundSlice& slice, Rank worker,
    const PassSpan& span) {
    const ParallelGrid grid = gridOf(scenario);
    const bool isTransformer
        = supports(scenario, Capability::GpuCosts); // may also wait for its weights
    const std::vector<StateEvent>& states = slice.states[static_cast<std::size_t>(worker)];
    std::vector<DiagramBox>& boxes = diagram.lanes.back().boxes;
    const std::size_t first = boxes.size();
    auto next = std::ranges::upper_bound(states, span.begin, {}, &StateEvent::at);
    for (Time begin = span.begin; begin < span.end; ++next) {
        const Time end = next == states.end() ? span.end : std::min(span.end, next->at);
        const bool blocked = next != states.begin() && std::prev(next)->state != NodeState::Compute;
        DiagramBox box{.begin = (begin - slice.round.begin).seconds(),
            .end = (end - slice.round.begin).seconds()};
        if (span.pass && !(blocked && (grid.tensorRanks > 1 || isTransformer))) {
            box.key = keyIndex(diagram, passKey(span.pass->kind));
            box.microbatch = grid.stages * grid.microbatches > 1 ? span.pass->microbatch + 1 : 0;
            box.underlined = span.pass->chunk / grid.stages % 2 == 1;
        } else {
            box.key = keyIndex(diagram,
                {Shade::Striped,
                    isTransformer ? StepDiagramText::tr("collectives")
                                  : StepDiagramText::tr("allreduce")});
        }
        if (boxes.size() > first && boxes.back().key == box.key)
            boxes.back().end = box.end;
        else
            boxes.push_back(box);
        if (next == states.end())
            break;
        begin = end;
    }
}

QString splitName(const Scenario& scenario) {
    if (!supports(scenario, Capability::BuiltInMessages))
        return architectureShortName(scenario);
    const ParallelGrid grid = gridOf(scenario);
    if (grid.stages == 1 && supports(scenario, Capability::GpuCosts))
        return techniqueName(scenario);
    if (grid.stages == 1)
        return grid.tensorRanks > 1 ? StepDiagramText::tr("Tensor split")
                                    : StepDiagramText::tr("One stage");
    return capital(scheduleName(grid.schedule));
}

QString scheduleHeading(
    const Scenario& scenario, const RoundSlice& slice, const LaneDiagram& diagram) {
    const ParallelGrid grid = gridOf(scenario);
    const double period = stepPeriod(grid, slice);
    const QString step = durationText(period);
    if (grid.stages > 1)
        return StepDiagramText::tr("%1: %2, idle %3")
            .arg(splitName(scenario), step, shareText(idleShare(grid, slice)));
    double inAllreduce = 0;
    for (const DiagramLane& lane : diagram.lanes)
        for (const DiagramBox& box : lane.boxes)
            if (diagram.keys[static_cast<std::size_t>(box.key)].shade == Shade::Striped)
                inAllreduce += box.end - box.begin;
    if (inAllreduce == 0)
        return QStringLiteral("%1: %2").arg(splitName(scenario), step);
    return (supports(scenario, Capability::GpuCosts) ? StepDiagramText::tr("%1: %2, collectives %3")
                                                     : StepDiagramText::tr("%1: %2, allreduce %3"))
        .arg(splitName(scenario), step,
            shareText(inAllreduce / period / static_cast<double>(diagram.lanes.size())));
}

/// What changes during a step, in the order of the diagram's keys. A split model's other memory is
/// constant and would dwarf its activations.
std::array<double, 2> changingMemory(const MemoryEvent& row, bool isSplit) {
    return isSplit ? std::array{row.activations.value, 0.0}
                   : std::array{row.own.value + row.weights.value, row.gradient.value};
}

/// Adds stacked boxes with heights in bytes, and returns the peak.
double addMemoryBoxes(
    DiagramLane& lane, const std::vector<MemoryEvent>& rows, const RoundRow& step, bool isSplit) {
    const auto offset
        = [&](Time at) { return (std::clamp(at, step.begin, step.end) - step.begin).seconds(); };
    double peak = 0;
    std::array<std::vector<DiagramBox>, 2> bands;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const double begin = offset(rows[i].at);
        const double end = offset(i + 1 < rows.size() ? rows[i + 1].at : step.end);
        const std::array<double, 2> amounts = changingMemory(rows[i], isSplit);
        double low = 0;
        for (std::size_t key = 0; key < amounts.size() && end > begin; low += amounts[key++]) {
            std::vector<DiagramBox>& band = bands[key];
            if (!band.empty() && band.back().end == begin && band.back().low == low
                && band.back().bytes == amounts[key])
                band.back().end = end;
            else if (amounts[key] > 0)
                band.push_back({.key = static_cast<int>(key),
                    .begin = begin,
                    .end = end,
                    .low = low,
                    .high = low + amounts[key],
                    .bytes = amounts[key]});
        }
        peak = std::max(peak, low);
    }
    for (const std::vector<DiagramBox>& band : bands)
        lane.boxes.insert(lane.boxes.end(), band.begin(), band.end());
    return peak;
}

bool hasMemoryRows(const Scenario& scenario, const RoundSlice& slice) {
    return std::ssize(slice.memory) == scenario.cluster.workers && stepSeconds(slice) > 0
        && std::ranges::none_of(slice.memory, &std::vector<MemoryEvent>::empty);
}

} // namespace

double idleShare(const ParallelGrid& grid, const RoundSlice& slice) {
    double busy = 0;
    for (std::size_t worker = 0; worker < slice.memory.size(); ++worker)
        for (const PassSpan& span : passesOfStep(slice, worker))
            busy += (span.end - span.begin).seconds();
    return std::max(
        0.0, 1 - busy / (stepPeriod(grid, slice) * static_cast<double>(slice.memory.size())));
}

LaneDiagram scheduleDiagram(const Scenario& scenario, const RoundSlice& slice) {
    if (!splitsModel(executedKind(scenario)) || !hasMemoryRows(scenario, slice))
        return {};
    const ParallelGrid grid = gridOf(scenario);
    LaneDiagram diagram{.seconds = stepSeconds(slice)};
    for (const Rank worker : diagramRanks(scenario)) {
        diagram.lanes.push_back({.name = shortName(worker, grid.workers())});
        if (grid.stages > 1 && grid.stages < grid.workers())
            diagram.lanes.back().note
                = StepDiagramText::tr("stage %1").arg(grid.positionOf(worker).stage);
        for (const PassSpan& span : passesOfStep(slice, static_cast<std::size_t>(worker)))
            addPass(diagram, scenario, slice, worker, span);
    }
    diagram.heading = scheduleHeading(scenario, slice, diagram);
    if (grid.virtualStages > 1)
        diagram.remark = grid.virtualStages == 2
            ? StepDiagramText::tr("underlined: second virtual stage")
            : StepDiagramText::tr("underlined: every second virtual stage");
    return diagram;
}

LaneDiagram memoryDiagram(const Scenario& scenario, const RoundSlice& slice) {
    const bool isSplit = splitsModel(executedKind(scenario));
    if (!(isSplit || shardsState(executedKind(scenario))) || !hasMemoryRows(scenario, slice))
        return {};
    const ParallelGrid grid = gridOf(scenario);
    LaneDiagram diagram{.seconds = stepSeconds(slice)};
    double highest = 0;
    for (const Rank worker : diagramRanks(scenario)) {
        const std::vector<MemoryEvent>& rows = slice.memory[static_cast<std::size_t>(worker)];
        DiagramLane& lane = diagram.lanes.emplace_back();
        const double peak = addMemoryBoxes(lane, rows, slice.round, isSplit);
        lane.name = shortName(worker, grid.workers());
        lane.note = memoryAmountText(scenario, peak);
        if (isSplit)
            lane.note += QStringLiteral(" + ")
                + memoryAmountText(scenario, rows[0].own.value + rows[0].gradient.value);
        highest = std::max(highest, peak);
    }
    for (DiagramLane& lane : diagram.lanes)
        for (DiagramBox& box : lane.boxes) {
            box.low /= highest;
            box.high /= highest;
        }
    if (isSplit) {
        diagram.heading = StepDiagramText::tr("%1: activations up to %2")
                              .arg(splitName(scenario), memoryAmountText(scenario, highest));
        diagram.keys = {{Shade::Dark, StepDiagramText::tr("activations")}};
        diagram.remark = StepDiagramText::tr("right: peak activations + model state");
    } else {
        diagram.heading
            = StepDiagramText::tr("Peak %1, without activations").arg(bytesText(highest));
        diagram.keys = {{Shade::Medium, StepDiagramText::tr("weights and optimizer state")},
            {Shade::Pale, StepDiagramText::tr("gradients")}};
    }
    return diagram;
}

double stepPeriod(const ParallelGrid& grid, const RoundSlice& slice) {
    const int workers = grid.workers() / grid.stages;
    double sum = 0;
    for (int worker = 0; worker < workers; ++worker)
        if (const auto spans = passesOfStep(slice, static_cast<std::size_t>(worker));
            !spans.empty())
            sum += (spans.back().end - spans.front().begin).seconds();
    return sum > 0 ? sum / workers : stepSeconds(slice);
}

} // namespace ringside
