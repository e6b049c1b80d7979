// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playback/playback_bar.h"

#include "engine/words/number_text.h"
#include "views/playback/playback_keys.h"
#include "views/playback/playback_signs.h"
#include "views/playback/run_scrubber.h"
#include "views/widgets/plain_label.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QEvent>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

namespace ringside {

namespace {

/// "1× (1 s shows 3.32 ms)"; `scale` is in cluster seconds per second on screen, or 0.
QString replaySpeedText(double factor, double scale) {
    const QString speed = QStringLiteral("%L1×").arg(factor);
    return scale > 0 ? PlaybackBar::tr("%1 (1 s shows %2)").arg(speed, durationText(scale)) : speed;
}

} // namespace

PlaybackBar::PlaybackBar(RunNavigator* navigator, QWidget* parent)
    : QWidget(parent)
    , m_navigator(navigator)
    , m_player(navigator->player())
    , m_back(makeStepButton(-1, tr("Step back (Left)")))
    , m_pause(new QToolButton(this))
    , m_forward(makeStepButton(1, tr("Step forward (Right)")))
    , m_scrubber(new RunScrubber(navigator, this))
    , m_place(new ElidedLabel("secondary", this))
    , m_speed(new QPushButton(this))
    , m_live(new QPushButton(tr("Live"), this)) {
    m_place->setAccessibleName(tr("Current position"));
    m_place->setSizePolicy(
        QSizePolicy::Ignored, QSizePolicy::Preferred); // its text must not move the slider
    m_live->setObjectName(QStringLiteral("toggle"));
    m_live->setCheckable(true);
    m_live->setFocusPolicy(Qt::TabFocus);
    m_live->setToolTip(tr("Jump to the latest step and follow the run (L)"));
    makeSpeed();
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(5);
    for (QToolButton* button : {m_back, m_pause, m_forward}) {
        button->setObjectName(QStringLiteral("transport"));
        row->addWidget(button);
    }
    row->addWidget(m_scrubber, 5);
    row->addWidget(m_place, 3);
    row->addWidget(m_speed, 9);
    row->addWidget(m_live);

    connect(m_pause, &QToolButton::clicked, m_player, &LensPlayer::togglePlaying);
    connect(m_live, &QPushButton::clicked, this, [this] {
        m_navigator->followLatest();
        refresh();
    });
    connect(m_player, &LensPlayer::momentChanged, this, &PlaybackBar::showPosition);
    connect(m_player, &LensPlayer::sliceChanged, this, &PlaybackBar::refresh);
    connect(m_player, &LensPlayer::playingChanged, this, &PlaybackBar::refresh);
    connect(m_player, &LensPlayer::modeChanged, this, &PlaybackBar::refresh);
    connect(m_player, &LensPlayer::heldChanged, this, &PlaybackBar::refresh);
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

void PlaybackBar::addOptions(QMenu* menu) {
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
}

void PlaybackBar::makeSpeed() {
    auto* menu = new QMenu(this);
    auto* speeds = new QActionGroup(menu);
    const auto choose = [this, speeds](double factor) {
        for (QAction* action : speeds->actions())
            action->setChecked(action->data().toDouble() == factor);
        m_player->setSpeed(factor);
        showPosition();
    };
    for (const double factor : {0.01, 0.05, 0.2, 0.5, 1.0, 2.0, 5.0, 25.0, 100.0}) {
        QAction* action = speeds->addAction(menu->addAction(
            replaySpeedText(factor, 0), this, [choose, factor] { choose(factor); }));
        action->setCheckable(true);
        action->setData(factor);
        action->setChecked(factor == m_player->speed());
    }
    menu->addSeparator();
    addOptions(menu);
    m_speed->setMenu(menu);
    m_speed->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
    m_speed->setAccessibleName(tr("Replay speed"));
    m_speed->setToolTip(tr("Sets the replay speed, from 0.01 to 100 times the default (keys 1 to "
                           "4). Training is not affected."));
    fitSpeed();
    connect(new PlaybackKeys(m_navigator, this), &PlaybackKeys::speedChosen, this, choose);
}

/// The text changes with every frame, and must not move the other controls.
void PlaybackBar::fitSpeed() {
    const QFontMetrics metrics = fontMetrics();
    m_speed->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_speed->setMinimumWidth(4 * metrics.height());
    m_speed->setMaximumWidth(
        metrics.horizontalAdvance(replaySpeedText(0.01, 8.88e-3)) + 2 * metrics.height());
}

void PlaybackBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        fitSpeed();
    QWidget::changeEvent(event);
}

void PlaybackBar::setTheme(const Theme& theme) {
    m_theme = theme;
    refresh();
}

void PlaybackBar::setBrief(bool brief) {
    m_brief = brief;
    for (QWidget* part : QWidgetList{this, m_back, m_pause, m_forward}) // as high as its neighbours
        part->setSizePolicy(part->sizePolicy().horizontalPolicy(),
            brief ? QSizePolicy::Ignored : QSizePolicy::Fixed);
    for (QWidget* part : QWidgetList{m_scrubber, m_speed})
        part->setVisible(!brief);
    showPosition();
    showLive();
}

void PlaybackBar::refresh() {
    const bool rates = m_player->mode() == LensMode::Live, playing = m_player->isPlaying();
    showLive();
    m_scrubber->setTheme(m_theme, m_theme.hue(m_navigator->store().scenario().architecture.kind));
    const std::pair<QToolButton*, PlaybackSign> signs[]{{m_back, PlaybackSign::Back},
        {m_pause, playing ? PlaybackSign::Pause : PlaybackSign::Play},
        {m_forward, PlaybackSign::Forward}};
    for (const auto& [button, sign] : signs) {
        if (button != m_pause)
            button->setEnabled(!rates && m_player->hasSlice());
        button->setIcon(playbackSign(sign, m_theme.text, devicePixelRatioF()));
    }
    m_pause->setAccessibleName(playing ? tr("Pause (Space)") : tr("Resume (Space)"));
    m_pause->setToolTip(m_pause->accessibleName());
    showPosition();
}

void PlaybackBar::showLive() {
    const bool live = (m_player->hasSlice() || m_player->isHeld()) && m_navigator->isLive();
    const LensMode mode = m_player->mode();
    m_pause->setEnabled(m_navigator->canPause());
    m_live->setEnabled(live);
    m_live->setVisible(live && !m_brief);
    m_live->setChecked(
        live && m_player->isPlaying() && (mode == LensMode::Live || mode == LensMode::Follow));
}

void PlaybackBar::showPosition() {
    const bool rates = m_player->mode() == LensMode::Live && !m_player->isHeld();
    m_place->setText(rates ? tr("latest steps") : m_scrubber->place());
    const bool moves = !rates && m_player->hasSlice() && !m_player->isHeld();
    if (!moves || m_player->scale() > 0)
        m_scale = moves ? m_player->scale() : 0;
    const bool isWide = width() >= 40 * fontInfo().pixelSize();
    m_place->setVisible(!m_brief && isWide);
    m_speed->setText(replaySpeedText(m_player->speed(), isWide ? m_scale : 0));
}

} // namespace ringside
