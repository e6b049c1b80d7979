// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/learning_scene.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

namespace ringside {

/// Draws a moment of the scene as large as it fits, in the middle of `area`.
void paintLearning(QPainter&, const QRectF& area, const LearningScene&, const NamedPicture&,
    const Theme&, const QFont&, Time);

/// Plays a learning picture in a loop. Space or a click pauses it, and the arrow keys step.
class LearningView : public QWidget {
    Q_OBJECT
public:
    explicit LearningView(QWidget* parent = nullptr);

    /// Another picture starts from its beginning. Without one, the view shows `emptyText`.
    void setPicture(const NamedPicture&, const QString& emptyText = {});
    const NamedPicture& picture() const { return m_picture; }
    void setTheme(const Theme&);
    /// A picture then rests on its most telling moment until it is played.
    void setReducedMotion(bool reduced) { m_isMotionReduced = reduced; }
    void togglePlaying() { setPlaying(!m_isPlaying); }
    /// Pauses one update further on, or back.
    void step(int direction);
    void paint(QPainter&, const QRectF& area) const;
    QSize minimumSizeHint() const override { return {300, 200}; }

signals:
    void moved();

protected:
    bool event(QEvent*) override;
    void paintEvent(QPaintEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    void mousePressEvent(QMouseEvent*) override;
    void showEvent(QShowEvent*) override { setPlaying(m_isPlaying); }
    void hideEvent(QHideEvent*) override { m_timer.stop(); }

private:
    void setPlaying(bool playing);
    void showMoment(Time);

    NamedPicture m_picture;
    QString m_emptyText;
    mutable LearningScene m_scene;
    mutable QSizeF m_sceneSize; ///< for which it was laid out
    Theme m_theme = Theme::light();
    Time m_moment;
    bool m_isPlaying = false, m_isMotionReduced = false;
    QTimer m_timer;
    QElapsedTimer m_sinceTick;
};

} // namespace ringside
