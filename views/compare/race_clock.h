// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QVariantAnimation>
#include <QWidget>

class QComboBox;
class QLabel;
class QSlider;
class QToolButton;

namespace ringside {

/// The cluster time that all lanes show, and its transport. It advances only while visible.
class RaceClock : public QWidget {
    Q_OBJECT

public:
    explicit RaceClock(QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// `stepSeconds` sets the default speed. While `growing`, playback waits at the end.
    void setRange(double endSeconds, double stepSeconds, bool growing);
    void seek(double seconds);
    /// Seeks with a short animation, unless motion is reduced.
    void glideTo(double seconds);
    void setReducedMotion(bool reduced) { m_reducedMotion = reduced; }
    /// Where that animation ends; otherwise seconds().
    double destination() const;
    void setPlaying(bool playing);
    void toggle();
    double seconds() const { return m_seconds; }
    double endSeconds() const { return m_end; }
    bool isPlaying() const { return m_playing; }

signals:
    void moved(double seconds);

protected:
    void showEvent(QShowEvent*) override { setPlaying(m_playing); }
    void hideEvent(QHideEvent*) override { m_timer.stop(); }

private:
    void tick();
    void showSeconds(double seconds);

    QToolButton* m_play;
    QSlider* m_slider;
    QLabel* m_time;
    QComboBox* m_speed;
    QColor m_ink = Theme::light().text;
    QTimer m_timer;
    QElapsedTimer m_sinceTick;
    QVariantAnimation m_glide;
    double m_seconds = 0, m_end = 0, m_stepSeconds = 0;
    bool m_playing = false, m_growing = false, m_reducedMotion = false;
};

} // namespace ringside
