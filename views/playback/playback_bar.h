// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/playback/run_navigator.h"
#include "views/portable/theme/theme.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;
class QToolButton;

namespace ringside {

class RunScrubber;

/// The transport bar: step, play or pause, position, speed and Live. It controls the animation and
/// never the training. Keys: see PlaybackKeys.
class PlaybackBar : public QWidget {
    Q_OBJECT
public:
    explicit PlaybackBar(RunNavigator* navigator, QWidget* parent = nullptr);
    void setTheme(const Theme& theme);

private:
    QToolButton* makeStepButton(int direction, const QString& name);
    QToolButton* makeOptions();
    void makeSpeed();
    void refresh();
    void showLive();
    void showPosition();

    RunNavigator* m_navigator;
    LensPlayer* m_player;
    Theme m_theme = Theme::light();
    Stride m_stride = Stride::Stop;
    QToolButton* m_back;
    QToolButton* m_pause;
    QToolButton* m_forward;
    RunScrubber* m_scrubber;
    QLabel* m_place;
    QComboBox* m_speed;
    QPushButton* m_live;
};

} // namespace ringside
