// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"
#include "views/race/race_plan.h"

#include <QFrame>

#include <memory>

namespace ringside {

class ArchitectureBox;
class ElidedLabel;
class StageView;

/// One side of the comparison: an architecture list and the animation of its run file.
class RaceLane : public QFrame {
    Q_OBJECT

public:
    explicit RaceLane(int number, QWidget* parent = nullptr);
    ~RaceLane() override;

    void setTheme(const Theme& theme);
    ArchitectureBox* box() const { return m_box; }
    /// Closes the run and shows the scenario at rest.
    void reset(const Scenario& scenario);
    /// Opens the racer's run file as soon as it has a step.
    void setRacer(const Racer& racer);
    /// The racer; until it has finished, with the results read so far.
    Racer results() const;
    /// Cluster seconds that can be replayed, and their mean per step; 0 before the first step.
    double recordedSeconds() const;
    double stepSeconds() const;
    void setTime(double seconds);

signals:
    void grown();

private:
    struct Replay;
    void open();
    void showStatus();

    ArchitectureBox* m_box;
    ElidedLabel* m_status;
    StageView* m_animation;
    Racer m_racer;
    double m_seconds = 0;
    std::unique_ptr<Replay> m_replay;
};

} // namespace ringside
