// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/compare/ready_made.h"
#include "views/runs/run_queue.h"

#include <QWidget>

class QActionGroup;
class QComboBox;
class QDoubleSpinBox;
class QLabel;
class QMenu;
class QPushButton;

namespace ringside {

class RaceClock;

/// The controls above the Compare page. They only report what the user chose.
class CompareToolbar : public QWidget {
    Q_OBJECT

public:
    /// `sweeps`: the folder of earlier sweeps.
    explicit CompareToolbar(QString sweeps);

    struct State {
        QString startText;
        bool canStart = true;
        bool locked = false; ///< while a sweep is running
        bool replays = true; ///< rather than a sweep
        bool offersPair = false; ///< the headline has a pair, and the page shows something else
        RunSource source = RunSource::Processes;
        QString status; ///< shown in place of the clock
    };
    void setState(const State& state);
    /// `current` is what the ready-made pairs start from; `loss`: the target is a loss.
    void setScenario(const Scenario& current, bool loss);
    /// 0 to 1. It is shown unless the target is a loss.
    void setTargetAccuracy(double accuracy);
    int seeds() const;
    void setSeeds(int seeds);
    bool showsTable() const;
    void setShowsTable(bool shown);
    RaceClock* clock() const { return m_clock; }

signals:
    void startClicked();
    void pairChosen(const ringside::ReadyMadePair& pair);
    void headlinePairWanted();
    void savedRunsWanted();
    /// `name` is that of a built-in sweep, or empty.
    void gridWanted(const QString& name);
    void sweepChosen(const QString& folderOrFigure);
    void sourceChosen(ringside::RunSource source);
    void seedsChanged();
    void tableToggled();
    /// Accuracy (0 to 1) or loss; 0 for none.
    void targetChanged(double target);
    void targetAccuracyChosen(double accuracy);
    /// From 0.
    void firstStepChanged(int step);

private:
    QPushButton* createOptions();
    void fillChoices(QMenu* menu);
    void fillEarlierSweeps(QMenu* menu);

    QString m_sweeps;
    Scenario m_scenario;
    bool m_loss = false;
    QPushButton *m_start, *m_choose, *m_pair, *m_table;
    QComboBox* m_seeds;
    QActionGroup* m_sources;
    QDoubleSpinBox* m_target;
    double m_accuracy = 0;
    RaceClock* m_clock;
    QLabel* m_status;
};

} // namespace ringside
