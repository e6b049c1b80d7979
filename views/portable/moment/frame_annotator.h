// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/compute_history.h"
#include "views/portable/moment/left_overs.h"
#include "views/portable/moment/run_values.h"
#include "views/portable/moment/scene_context.h"
#include "views/portable/moment/send_buffers.h"
#include "views/portable/moment/update_staleness.h"

namespace ringside {

/// Counts the hops to a server and back, if they are the reason for the result.
void showReason(StageFrame& frame, const Reason& reason);

/// Adds the labels that depend on the whole run to a frame: faults, stragglers, reasons for being
/// late, eager-SGD contributions, staleness and compression residuals. The GUI, videos and web
/// pages all label their frames with it.
class FrameAnnotator {
public:
    FrameAnnotator() = default;
    explicit FrameAnnotator(const Scenario& scenario, const SceneContext& context = {});

    void setContext(const Scenario& scenario, const SceneContext& context);
    const SceneContext& context() const { return m_context; }

    /// Takes the rows of a run file in order. Messages are not needed.
    void add(const RunBatch& batch);
    /// Replaces the changes collected by add(), for callers that have read further ahead.
    void setChanges(std::vector<ChangeEvent> changes);
    void setMachines(const std::vector<MachineRow>& machines) { m_machines = machines; }

    /// Labels a frame of `slice`, as returned by frameAt() or cardsAt().
    StageFrame annotated(StageFrame frame, const RoundSlice& slice) const;
    /// Labels a frame that shows the latest state of the run.
    StageFrame annotatedLive(StageFrame frame) const;

    const std::vector<MachineRow>& machines() const { return m_machines; }
    const std::vector<ChangeEvent>& changes() const { return m_changes; }
    const SendBuffers& buffers() const { return m_buffers; }
    const RunValues& values() const { return m_values; }
    const UpdateStaleness& updates() const { return m_staleness; }
    const ComputeHistory& computes() const { return m_computes; }

private:
    /// Of a gradient that is still being computed when the slice ends.
    std::optional<double> progressBeyondSlice(Rank, const RoundSlice&, Time) const;
    void noteLostWorkers();
    void takeMachines(const Scenario&);
    void markFaults(StageFrame& frame, Time moment) const;
    void markStragglers(StageFrame& frame, Time moment) const;
    void explainLastArrival(NodeFrame& node, const RoundSlice& slice) const;
    void explainMissedRound(NodeFrame& node, const RoundSlice& slice, Time moment) const;
    void explainDelay(NodeFrame& node, Time start, Rank other, Time otherStart) const;

    int m_workers = 0;
    SceneContext m_context;
    bool m_isOutOfMemory = false;
    SendBuffers m_buffers;
    RunValues m_values;
    LeftOvers m_residuals;
    UpdateStaleness m_staleness;
    ComputeHistory m_computes;
    std::vector<ChangeEvent> m_changes; ///< by time
    std::vector<MachineRow> m_machines;
    /// By rank, from the scenario's machines, the measured ones, or namesRacksOnCards(); else
    /// empty.
    struct ModelMachine {
        QString name;
        bool hasSlowLink = false;
    };
    std::vector<ModelMachine> m_modelMachines;
    Time m_lastRoundEnd;
    bool m_failed = false;
    bool m_ended = false;
};

} // namespace ringside
