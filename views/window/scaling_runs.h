// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "engine/base/host_load.h"
#include "views/charts/epoch_curves.h"
#include "views/runs/run_queue.h"
#include "views/window/workbench.h"

class QAction;
class QMenu;

namespace ringside {

class AutoCalibration;
class ChartColumn;

/// The button that runs 1 to N workers for each curve in the epoch-time chart. The runs use
/// real processes, one run at a time, and are kept in the library.
class ScalingRuns : public QObject {
    Q_OBJECT
public:
    ScalingRuns(Workbench& bench, ChartColumn* charts, AutoCalibration* calibration);

    void stop() { m_queue.clear(); }

signals:
    /// For the status bar; empty when the runs have ended.
    void busy(const QString& text);
    /// The same in three words.
    void progressed(const QString& text);
    /// The error of the performance model after measured runs; empty once it no longer applies.
    void modelTested(const ringside::SetupAnswer& result);
    void runKept();

private:
    QMenu* makeRangeMenu();
    void start(const std::vector<ScenarioRequest>& curves, int maxWorkers, int maxEpochs,
        const std::string& filePrefix);
    void toggle();
    void testModel();
    void announceEnd();
    QString measuringConditions() const;
    void stopDisturbedMeasurement();
    void onRunEnded(const RunSetRow& row);
    void showState();
    void savePdf();

    Workbench& m_bench;
    ChartColumn* m_charts;
    AutoCalibration* m_calibration;
    QAction* m_action;
    int m_maxWorkers = 8;
    QMenu* m_range;
    RunQueue m_queue;
    Scenario m_startedFrom;
    HostLoad m_load; ///< since the start
    EpochCurves m_curves; ///< of the runs in the queue
};

} // namespace ringside
