// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/panel_painter.h"
#include "views/charts/worker_waits.h"
#include "views/results/step_bars_model.h"

#include <QFrame>

class QToolButton;

namespace ringside {

class RunNavigator;

/// One row per worker, with the time that it has waited and, for eager-SGD, its contributions.
/// The times follow the training, whereas the contributions follow the animation. Where the
/// workers are alike, it shows one step of the setup and of its baseline instead. The deciding
/// comparison stands above both.
class WorkerPanel : public QFrame {
    Q_OBJECT
public:
    /// Both outlive it.
    WorkerPanel(const RunResults& results, const RunNavigator* navigator);

    void setTheme(const Theme& theme);
    /// It exceeds this height only to show up to eight rows.
    void setHeightLimit(int pixels);
    const WaitRows& waits() const { return m_waits.values(); }
    const ContributionRows& contributions() const { return m_contributions; }
    /// The round of the last column; negative if there are no marks.
    Step lastRound() const;
    WorkerRows workerRows() const;

    bool showsBars() const { return m_bars.isAvailable() && m_bars.isPreferred() != m_isSwitched; }
    /// False if it would show only waits that are practically zero.
    bool hasBarsOrWaits() const { return m_bars.isAvailable() || waits().isNotable(); }
    /// Null while they are simulated.
    const StepBars* bars() const { return m_bars.bars(); }
    /// For a pipeline, whose animation then shows both steps in place of the bars.
    std::optional<BaselineStep> baselineStep() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void clicked();
    void barsChanged();
    void visibilityChanged(bool visible);

protected:
    void mousePressEvent(QMouseEvent* /*event*/) override { emit clicked(); }
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void placeSwitch();
    PanelPainter panelPainter() const;
    void paintBars(QPainter& painter) const;
    QString description() const;

    const RunResults& m_results;
    const RunNavigator* m_navigator;
    WorkerWaits m_waits;
    StepBarsModel m_bars;
    QToolButton* m_switch;
    bool m_prefersBars = false, m_isSwitched = false; ///< by the user, until the default changes
    ContributionRows m_contributions;
    Theme m_theme = Theme::light();
    int m_heightLimit = 0;
};

} // namespace ringside
