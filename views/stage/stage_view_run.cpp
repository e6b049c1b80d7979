// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the stage that knows the run on screen.
#include "views/playback/run_navigator.h"
#include "views/stage/stage_accessible.h"
#include "views/stage/stage_view.h"
#include <QTimer>

namespace ringside {

void StageView::watch(LensPlayer* player) {
    connect(player, &LensPlayer::sliceChanged, this,
        [this, player] { showSlice(player->sharedSlice(), player); });
    connect(player, &LensPlayer::momentChanged, this, &StageView::setMoment);
}

void StageView::follow(RunNavigator* navigator) {
    watch(navigator->player());
    const auto showChanges = [this, navigator] {
        if (navigator->isShown())
            setChanges(navigator->store().changes());
    };
    const auto showLive = [this, navigator] {
        if (navigator->isShown() && navigator->player()->mode() == LensMode::Live)
            setLive(liveStateOf(navigator->store().newestRounds(liveRounds),
                navigator->store().accounts(), navigator->store().scenario()));
    };
    // A hop is spoken when the picture has come to rest there.
    auto* rest = new QTimer(this);
    rest->setSingleShot(true);
    rest->setInterval(150);
    connect(navigator, &RunNavigator::stepped, rest, qOverload<>(&QTimer::start));
    connect(navigator->player(), &LensPlayer::momentChanged, rest, [rest, navigator] {
        if (navigator->player()->isPlaying())
            rest->stop();
        else if (rest->isActive())
            rest->start();
    });
    connect(rest, &QTimer::timeout, this, [this] { StageAccessible::speakHop(this); });
    connect(navigator, &RunNavigator::begun, this, [this, navigator] {
        m_isPreview = navigator->isPreview();
        beginRun(navigator->store().scenario());
    });
    connect(navigator, &RunNavigator::replaced, this, [this, showChanges](const Scenario& shown) {
        setScenario(shown);
        showChanges();
    });
    connect(navigator, &RunNavigator::rowsArrived, this, [this, showChanges](const RunBatch& rows) {
        addRows(rows);
        if (!rows.changes.empty())
            showChanges();
    });
    connect(navigator, &RunNavigator::rowsAhead, this, [showChanges](const RunBatch& rows) {
        if (!rows.changes.empty())
            showChanges();
    });
    // Rates are means over several steps, and cutting those out is too slow to do for every poll.
    auto* liveTimer = new QTimer(navigator);
    liveTimer->setSingleShot(true);
    liveTimer->setInterval(250);
    connect(liveTimer, &QTimer::timeout, this, showLive);
    connect(navigator, &RunNavigator::grown, this, [this, liveTimer, showLive] {
        if (m_plane != Plane::Live)
            showLive();
        else if (!liveTimer->isActive())
            liveTimer->start();
    });
    connect(navigator, &RunNavigator::grown, this, [this, navigator] {
        const LensPlayer& player = *navigator->player();
        const bool moves = player.isPlaying() && !player.isHeld() && m_plane == Plane::Lens;
        if (navigator->isShown()
            && (!moves || !navigator->store().machines().empty())) // relabels a paused frame
            setMachines(navigator->store().machines());
    });
    const auto showUnfinished = [this, navigator] {
        const LensPlayer& player = *navigator->player();
        // Data rates are those of complete steps.
        const bool covers
            = player.isHeld() || (navigator->stall() && player.mode() == LensMode::Live);
        setUnfinished(covers && navigator->isShown()
                ? std::optional(unfinishedFrame(navigator->store(), navigator->stall()))
                : std::nullopt);
    };
    connect(navigator, &RunNavigator::grown, this, showUnfinished);
    connect(navigator->player(), &LensPlayer::heldChanged, this, showUnfinished);
    connect(navigator->player(), &LensPlayer::modeChanged, this, showLive);
}

void StageView::setMachines(const std::vector<MachineRow>& machines) {
    m_annotator.setMachines(machines);
    updateFrame(m_frame.at);
    update();
}

void StageView::beginRun(const Scenario& scenario) {
    m_annotator = FrameAnnotator(scenario, context());
}

void StageView::addRows(const RunBatch& batch) {
    m_annotator.add(batch);
    const auto isShown = [this](const ChunkValues& row) { return row.step == m_slice->round.step; };
    if (batch.run || std::ranges::any_of(batch.chunkValues, isShown)) { // the slice came first
        m_sceneIsStale = true;
        update();
    }
    if (!batch.updates.empty() && m_plane == Plane::Lens) { // the ages of its gradients
        updateFrame(m_frame.at);
        update();
    }
}

} // namespace ringside
