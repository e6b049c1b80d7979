// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/chart_run.h"
#include "views/compare/comparison.h"
#include "views/portable/moment/scene_context.h"
#include "views/portable/theme/theme.h"
#include "views/runs/run_queue.h"
#include "views/session/displayed_run.h"
#include "views/timeline/timeline_axis.h"

#include <QWidget>

namespace ringside {

class RunModel;
class StageView;
class TimelineView;

/// The animation and timeline of one variant. Its times are those of the shared clock.
class VariantLane : public QWidget {
    Q_OBJECT

public:
    explicit VariantLane(QWidget* parent = nullptr);
    ~VariantLane() override;

    void setShowsTimeline(bool shown);
    void setTheme(const Theme& theme);
    /// Shows the scenario at rest until the row's file has a step. `row` may be null.
    void setRun(const Comparison::Entry& entry, const RunSetRow* row, SceneContext context);
    /// While the run is in progress, its results are those read so far. None before it has begun.
    ChartRun chartRun() const;
    bool isGrowing() const;
    DisplayedRun displayed() const;

    /// The run's own time at which the shared clock is at 0.
    void setOrigin(double seconds) { m_origin = seconds; }
    /// The run's own time at the start of this step, or of its last one.
    double stepStart(Step step) const;
    /// The same for the first step of the phase that the run stands for.
    double phaseStart() const;
    /// Up to where it can be replayed, and the mean step time; 0 before the first step.
    double recordedSeconds() const;
    double stepSeconds() const;
    /// The nearest stop after (+1) or before (-1) a time that is not practically the same picture.
    std::optional<double> stopBeside(double seconds, int direction) const;
    void setTime(double seconds, AxisRange range);

signals:
    void grown();
    /// The user has clicked or zoomed the timeline.
    void timeChosen(double seconds);
    void rangeChosen(ringside::AxisRange range);

private:
    double phaseEnd() const;
    void createReplay();
    void onArrived();

    StageView* m_animation;
    Theme m_theme = Theme::light();
    QString m_name;
    RunSetRow m_row;
    bool m_showsTimeline = true;
    bool m_isOutOfMemory = false;
    bool m_opened = false;
    double m_origin = 0, m_seconds = 0;
    AxisRange m_range;
    std::unique_ptr<RunModel> m_run;
    std::unique_ptr<TimelineView> m_timeline;
};

} // namespace ringside
