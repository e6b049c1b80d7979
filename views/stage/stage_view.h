// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/cluster_damage.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/live_state.h"
#include "views/session/selection.h"
#include "views/stage/stage_painter.h"
#include "views/stage/step_simulator.h"
#include "views/widgets/telling_widget.h"

#include <QMetaType>
#include <QPixmap>

#include <memory>
#include <optional>
#include <vector>

namespace ringside {

class LatestCalls;
class LensPlayer;
class PictureSwitch;
class RunNavigator;

/// The animation: the scenario's nodes and links, and either the run as it is now (live plane) or
/// one moment of a recorded round (lens plane). Everything drawn is a function of what was set.
class StageView : public TellingWidget {
    Q_OBJECT
public:
    explicit StageView(QWidget* parent = nullptr);
    ~StageView() override;

    /// Shows what a lens shows; it outlives the view.
    void watch(LensPlayer* player);
    /// The same, and the run that the navigator knows, also live.
    void follow(RunNavigator* navigator);
    void setTheme(const Theme&);
    /// Another scenario: forgets the run on screen and shows the idle picture.
    void setScenario(const Scenario&);
    /// It lasts until another one is set.
    void setContext(const SceneContext&);
    /// From now on it has the buttons Network and Values, and follows PictureChoice.
    void offerPictures();
    /// The one that was set, with the chosen picture.
    const SceneContext& context() const { return m_annotator.context(); }
    /// Before the first run: the topology at rest and what Run will do.
    void showIdle();
    /// Whether it asks for Run while there is nothing to show.
    void setAsking(bool asks) { m_asks = asks; }
    /// Between Run and the first round the prompt says what is going on instead of asking for Run.
    void setStarting(bool starting);
    void setLive(const LiveState&);
    /// The latest states of a run whose current step is not complete; see unfinishedFrame(). It
    /// covers whatever else is set, until it is cleared.
    void setUnfinished(std::optional<StageFrame> frame);
    /// Whether the corner states the slow-motion scale. Off where a playback bar states it; the
    /// title then says that this is a replay.
    void setShowsScale(bool shows) { m_showsScale = shows; }
    /// Where Python code stood when it failed or deadlocked; stays until the lens moves.
    void showStopped(const LatestCalls&);
    /// The round for the lens; shows its beginning until setMoment().
    void setSlice(const RoundSlice&);
    /// Moves the lens; `badge` is the text of the pill ("1 s on screen = 400 us").
    void setMoment(Time, const QString& badge);
    /// Faults and live changes of the run on screen; what they have left broken is marked at the
    /// moment that is shown.
    void setChanges(std::vector<ChangeEvent>);
    /// Where the nodes of the run on screen are, if on several machines.
    void setMachines(const std::vector<MachineRow>&);
    /// Another run is on screen; its rows follow. Eager kinds: what send buffers hold.
    void beginRun(const Scenario&);
    void addRows(const RunBatch&);
    /// Rings the node that somebody is to look at, with this number; noRank = none.
    void pointAt(Rank node, const QString& number);
    Rank pointedAt() const { return m_caption.pointedAt; }
    /// Plain facts of a node at the moment that is shown, one a line.
    QString factsOf(Rank node) const;
    QString factsOf(Link) const;
    /// The whole picture in sentences.
    QString description() const;
    /// Whether each worker has a mark for its contribution to a partial allreduce. Off where a
    /// panel shows them; only skipped ones then have a mark. Exported pictures always have them.
    void setMarksContributions(bool);
    /// Clicks select in it, and what is selected elsewhere is marked here. It outlives the view.
    void setSelection(Selection*);

    const StageFrame& frame() const { return m_frame; }
    int workers() const { return m_scenario.cluster.workers; }
    /// Where a node's card is; empty before the first picture.
    QRectF cardOf(Rank) const;
    /// The node, message or link under a point.
    Selected thingAt(const QPointF&) const;
    /// The centre of a node's card or of a link.
    QPointF placeOf(const Selected&) const;
    Rank selectedNode() const; ///< or whose wait is selected; noRank = none
    QString factsAt(const QPointF&) const override;
    QString wordsAt(const QPointF&) const override;
    /// The same picture on any device (paper, SVG), in `area`. `plain`: for a hall, without the
    /// sentences and numbers around the nodes.
    void paint(QPainter&, const QRectF& area, bool plain = false) const;
    QSize sizeHint() const override { return {748, 500}; }
    QSize minimumSizeHint() const override { return {360, 240}; }

signals:
    void nodeClicked(int rank);
    void linkClicked(ringside::Link link);
    /// The arrow keys have selected a node or a link.
    void focusMoved(const ringside::Selected& thing);
    /// Somebody wants to do something to a node or a link: with the right button, or with the menu
    /// key for what is selected.
    void menuWanted(const ringside::Selected& thing, const QPoint& globalPosition);

protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;
    void mousePressEvent(QMouseEvent*) override;
    void mouseMoveEvent(QMouseEvent*) override;
    void leaveEvent(QEvent*) override;
    void contextMenuEvent(QContextMenuEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    bool event(QEvent*) override;

private:
    enum class Plane { Idle, Live, Lens, Stopped };
    void rebuild();
    Picture chosenPicture() const;
    bool needsNetwork() const;
    void placeSwitch();
    void giveStepTo(StagePainter&) const;
    void updateFrame(Time moment);
    /// Reuses the index of `player`, if there is one.
    void showSlice(const RoundSlicePointer&, const LensPlayer* player);
    void useSettingsAt(Time moment);
    QString writtenAt(const QPointF&) const;
    void selectLink(int direction);
    void clearCaption();
    void setHighlighted(Rank);
    void paintSelected(QPainter&) const;

    Theme m_theme = Theme::light();
    Scenario m_initialScenario;
    std::vector<ChangeEvent> m_settingChanges; ///< by time
    std::size_t m_appliedChanges = 0;
    Scenario m_scenario; ///< with that many of them
    PictureSwitch* m_switch = nullptr;
    StepSimulator m_simulator;
    bool m_starting = false, m_isPreview = false;
    bool m_asks = true;
    bool m_marksContributions = true;
    bool m_showsScale = true;
    std::optional<StageFrame> m_unfinished;
    Plane m_plane = Plane::Idle;
    LiveState m_live;
    RoundSlicePointer m_slice = std::make_shared<const RoundSlice>();
    SliceIndex m_index;
    StageFrame m_frame;
    StageCaption m_caption;
    std::unique_ptr<StagePainter> m_painter;
    QFont m_painterFont;
    bool m_showsNetwork = false, m_hadLostWorkers = false;
    bool m_sceneIsStale = true;
    QPixmap m_ground;
    CardPictures m_cards;
    Selection* m_selection = nullptr;
    FrameAnnotator m_annotator;
};

} // namespace ringside

Q_DECLARE_METATYPE(ringside::Link)
