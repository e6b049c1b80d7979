// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playback/playback_bar.h"

#include "views/playback/playback_keys.h"
#include "views/playback/playback_signs.h"
#include "views/playback/run_scrubber.h"
#include "views/widgets/plain_label.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QComboBox>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

namespace ringside {

PlaybackBar::PlaybackBar(RunNavigator* navigator, QWidget* parent)
    : QWidget(parent)
    , m_navigator(navigator)
    , m_player(navigator->player())
    , m_back(makeStepButton(-1, tr("Step back (Left)")))
    , m_pause(new QToolButton(this))
    , m_forward(makeStepButton(1, tr("Step forward (Right)")))
    , m_scrubber(new RunScrubber(navigator, this))
    , m_place(new ElidedLabel("secondary", this))
    , m_speed(new QComboBox(this))
    , m_live(new QPushButton(tr("Live"), this)) {
    setObjectName(QStringLiteral("bottomBar"));
    setAttribute(Qt::WA_StyledBackground);
    m_place->setAccessibleName(tr("Current position"));
    m_place->setSizePolicy(
        QSizePolicy::Ignored, QSizePolicy::Preferred); // its text must not move the slider
    m_live->setObjectName(QStringLiteral("toggle"));
    m_live->setCheckable(true);
    m_live->setFocusPolicy(Qt::TabFocus);
    m_live->setToolTip(tr("Jump to the latest step and follow the run (L)"));
    makeSpeed();
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 2, 8, 0);
    row->setSpacing(5);
    for (QToolButton* button : {m_back, m_pause, m_forward}) {
        button->setObjectName(QStringLiteral("transport"));
        row->addWidget(button);
    }
    row->addWidget(m_scrubber, 2);
    row->addWidget(m_place, 1);
    row->addWidget(m_speed);
    row->addWidget(m_live);
    row->addWidget(makeOptions());

    connect(m_pause, &QToolButton::clicked, m_player, &LensPlayer::togglePlaying);
    connect(m_live, &QPushButton::clicked, this, [this] {
        m_navigator->followLatest();
        refresh();
    });
    connect(m_player, &LensPlayer::momentChanged, this, &PlaybackBar::showPosition);
    connect(m_player, &LensPlayer::sliceChanged, this, &PlaybackBar::refresh);
    connect(m_player, &LensPlayer::playingChanged, this, &PlaybackBar::refresh);
    connect(m_player, &LensPlayer::modeChanged, this, &PlaybackBar::refresh);
    connect(navigator, &RunNavigator::replaced, this, &PlaybackBar::refresh);
    connect(navigator, &RunNavigator::grown, this, &PlaybackBar::showPosition);
    connect(navigator, &RunNavigator::grown, this, &PlaybackBar::showLive);
    connect(navigator, &RunNavigator::refused, m_place, &QLabel::setText);
    refresh();
}

QToolButton* PlaybackBar::makeStepButton(int direction, const QString& name) {
    auto* button = new QToolButton(this);
    button->setAutoRepeat(true);
    button->setToolTip(name);
    button->setAccessibleName(name);
    connect(button, &QToolButton::clicked, this,
        [this, direction] { m_navigator->step(m_stride, direction); });
    return button;
}

QToolButton* PlaybackBar::makeOptions() {
    auto* menu = new QMenu(this);
    const auto addMode = [this, menu](const QString& text, LensMode on, LensMode off) {
        QAction* action = menu->addAction(
            text, this, [this, on, off](bool checked) { m_player->setMode(checked ? on : off); });
        action->setCheckable(true);
        connect(m_player, &LensPlayer::modeChanged, action,
            [action, on](LensMode mode) { action->setChecked(mode == on); });
    };
    addMode(tr("Repeat the current step"), LensMode::Freeze, LensMode::Replay);
    addMode(tr("Show data rates instead of messages"), LensMode::Live, LensMode::Follow);
    QMenu* strides = menu->addMenu(tr("Back and forward buttons move"));
    auto* group = new QActionGroup(strides);
    const std::pair<Stride, QString> choices[]{{Stride::Stop, tr("by hop")},
        {Stride::MiniBatch, tr("by mini-batch")}, {Stride::Round, tr("by step")},
        {Stride::WholeEpoch, tr("by epoch")}};
    for (const auto& [stride, text] : choices) {
        QAction* action = group->addAction(
            strides->addAction(text, this, [this, stride = stride] { m_stride = stride; }));
        action->setCheckable(true);
        action->setChecked(stride == m_stride);
    }
    auto* button = new QToolButton(this);
    button->setObjectName(QStringLiteral("quiet"));
    button->setText(QStringLiteral("⋯"));
    button->setAccessibleName(tr("Replay options"));
    button->setToolTip(button->accessibleName());
    button->setPopupMode(QToolButton::InstantPopup);
    button->setMenu(menu);
    return button;
}

void PlaybackBar::makeSpeed() {
    for (const double factor : {0.01, 0.05, 0.2, 0.5, 1.0, 2.0, 5.0, 25.0, 100.0})
        m_speed->addItem(QStringLiteral("%L1×").arg(factor), factor);
    const auto choose
        = [this](double factor) { m_speed->setCurrentIndex(m_speed->findData(factor)); };
    choose(1);
    m_speed->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
    m_speed->setAccessibleName(tr("Replay speed"));
    m_speed->setToolTip(tr("Sets the replay speed, from 0.01 to 100 times the default (keys 1 to "
                           "4). Training is not affected."));
    connect(m_speed, &QComboBox::currentIndexChanged, this,
        [this] { m_player->setSpeed(m_speed->currentData().toDouble()); });
    connect(new PlaybackKeys(m_navigator, this), &PlaybackKeys::speedChosen, this, choose);
}

void PlaybackBar::setTheme(const Theme& theme) {
    m_theme = theme;
    refresh();
}

void PlaybackBar::refresh() {
    const bool rates = m_player->mode() == LensMode::Live, playing = m_player->isPlaying();
    showLive();
    m_speed->setEnabled(!rates);
    m_scrubber->setTheme(m_theme, m_theme.hue(m_navigator->store().scenario().architecture.kind));
    const std::pair<QToolButton*, PlaybackSign> signs[]{{m_back, PlaybackSign::Back},
        {m_pause, playing ? PlaybackSign::Pause : PlaybackSign::Play},
        {m_forward, PlaybackSign::Forward}};
    for (const auto& [button, sign] : signs) {
        button->setEnabled(!rates && m_player->hasSlice());
        button->setIcon(playbackSign(sign, m_theme.text, devicePixelRatioF()));
    }
    m_pause->setToolTip(playing ? tr("Pause the replay (Space)") : tr("Start the replay (Space)"));
    m_pause->setAccessibleName(m_pause->toolTip());
    showPosition();
}

void PlaybackBar::showLive() {
    const bool live = m_player->hasSlice() && m_navigator->isLive();
    const LensMode mode = m_player->mode();
    m_live->setEnabled(live);
    m_live->setChecked(
        live && (mode == LensMode::Live || (m_player->isPlaying() && mode == LensMode::Follow)));
}

void PlaybackBar::showPosition() {
    m_place->setText(m_player->mode() == LensMode::Live ? tr("latest steps") : m_scrubber->place());
}

} // namespace ringside
