// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"
#include "views/race/race_runner.h"

#include <QTimer>
#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QLabel;
class QPushButton;

namespace ringside {

class ChartPanel;
class Measurements;
class RaceClock;
class RaceDetails;
class RaceLane;

/// The "Side by side" page: two to four architectures train on the same scenario and are replayed
/// on one clock, above their wait times and accuracies.
class RaceWindow : public QWidget {
    Q_OBJECT

public:
    RaceWindow(const Measurements& measurements, const QString& coordinator, const QString& runs,
        QWidget* parent = nullptr);

    /// The scenario of the next start. Results on screen stay. A changed architecture takes the
    /// first lane, unless a lane has it already.
    void setScenario(const Scenario& scenario);
    void setTheme(const Theme& theme);
    void setReducedMotion(bool reduced) { m_autoplay = !reduced; }
    void setChosen(const std::vector<ArchitectureKind>& kinds);
    std::vector<ArchitectureKind> chosen() const;
    void setMode(RaceMode mode);
    void start();
    const RaceRunner& runner() const { return m_runner; }

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent*) override { refresh(); }

private:
    void followKind();
    QBoxLayout* makeControls();
    QWidget* makeResults();
    void showLanes();
    Scenario nextScenario() const;
    void resetLanes(std::size_t from);
    void scheduleRefresh();
    void refresh();
    void updateClock();
    void showSummary();
    void showCharts();

    const Measurements& m_measurements;
    RaceRunner m_runner;
    Scenario m_scenario, m_startedScenario;
    Theme m_theme = Theme::light();
    ArchitectureKind m_followedKind = ArchitectureKind::Ring;
    bool m_autoplay = true;
    QTimer m_refresh;
    std::vector<RaceLane*> m_lanes;
    QBoxLayout* m_laneRow;
    QPushButton *m_start, *m_options;
    QCheckBox* m_straggler;
    RaceClock* m_clock;
    RaceDetails* m_details;
    ChartPanel *m_waiting, *m_quality;
    QLabel* m_summary;
};

} // namespace ringside
