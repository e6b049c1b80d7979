// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/results/setup_preview.h"
#include "views/window/workbench.h"

class QBoxLayout;
class QScrollArea;
class QSplitter;

namespace ringside {

class ChartColumn;
class EnlargeArea;
class LearningView;
class PlaybackBar;
class SourcePanel;
class StageView;
class StatusStrip;
class TimelineView;
class WorkerPanel;

/// The Run tab: the headline above the animation, the worker panel and the charts. *Details*
/// adds the timeline and the playback bar below the animation.
class RunPage : public QWidget {
    Q_OBJECT
public:
    explicit RunPage(Workbench& bench);

    StageView* animation() const { return m_animation; }
    TimelineView* timeline() const { return m_timeline; }
    /// A small page scrolls instead of enlarging the window.
    QSize minimumSizeHint() const override;
    bool showsDetails() const;
    void setShowsDetails(bool shown);
    /// Whether the price's picture and curves replace the animation and the worker panel.
    bool showsLearning() const { return m_showsLearning; }
    void setShowsLearning(bool shown);
    /// In large type, without the Python source, and at first without *Details*.
    void setPresenting(bool presenting);
    ChartColumn* charts() const { return m_charts; }
    SourcePanel* source() const { return m_source; }
    StatusStrip* status() const { return m_status; }
    /// The *Details* button, which the window places in the setup bar. The transport buttons join
    /// it while the playback bar is hidden.
    QWidget* controls() const { return m_controls; }
    /// Before the *Details* button.
    void addControl(QWidget* control);
    /// From now on, it plays simulated steps of a setup that has not run.
    void enablePreview();
    /// Adds the commands that hide panels and reset their sizes.
    void addCommands(QMenu* menu);

protected:
    void resizeEvent(QResizeEvent*) override { fitRows(); }
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void arrange();
    void connectViews();
    void makeDetailsButton();
    void placePlayback();
    void showPanels();
    void showPair();
    bool hasLearningPrice() const;
    void togglePrice();
    void followPrice();
    void fitRows();
    void applySplits();
    void saveSplits();

    Workbench& m_bench;
    std::optional<SetupPreview> m_preview;
    StageView* m_animation;
    TimelineView* m_timeline;
    LearningView* m_learning;
    ChartColumn* m_charts;
    SourcePanel* m_source;
    WorkerPanel* m_workers;
    PlaybackBar* m_playback;
    StatusStrip* m_status;
    QSplitter *m_columns, *m_rows, *m_side;
    QScrollArea* m_rowsScroll;
    QWidget* m_learningPanel = nullptr;
    EnlargeArea* m_area;
    QWidget* m_controls = new QWidget(this);
    QBoxLayout *m_controlRow = nullptr, *m_pictureColumn = nullptr;
    QAction* m_detailsAction = nullptr;
    bool m_presenting = false, m_showsLearning = false;
    bool m_isOutOfMemory = false; ///< then nothing shows training
    bool m_hasWorkerPanel = true;
    bool m_hadDetails = true; ///< before the presentation
    double m_pictureShare = 0.56; ///< see pictureShare()
};

} // namespace ringside
