// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/learning_view.h"

#include "views/charts/chart_run.h"
#include "views/stage/scene_painter.h"
#include "views/widgets/screen_reader.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

bool isLearningViewKey(const QKeyEvent& event) {
    return event.modifiers() == Qt::NoModifier
        && (event.key() == Qt::Key_Space || event.key() == Qt::Key_Left
            || event.key() == Qt::Key_Right);
}

} // namespace

void paintLearning(QPainter& painter, const QRectF& area, const LearningScene& learning,
    const NamedPicture& picture, const Theme& theme, const QFont& font, Time moment) {
    const QRectF& drawn = learning.scene.area;
    const double scale = std::min(area.width() / drawn.width(), area.height() / drawn.height());
    const auto colourOf = nameColours(theme);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(area.center());
    painter.scale(scale, scale);
    painter.translate(-drawn.center());
    paintScene(painter,
        {.theme = theme,
            .font = font,
            .inks = {{Ink::Baseline, colourOf(picture.colours[0])},
                {Ink::Setup, colourOf(picture.colours[1])}}},
        learning.scene, moment);
    painter.restore();
}

LearningView::LearningView(QWidget* parent)
    : QWidget(parent) {
    constexpr int frameMs = 40;
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Learning"));
    setToolTip(tr("Space or a click pauses, and the arrow keys step"));
    PaintedAccessible::install(this, {.role = QAccessible::Graphic, .description = [this] {
                                          return !m_picture.isEmpty() ? m_picture.title()
                                                  + QStringLiteral(". ") + m_picture.description()
                                                                      : m_emptyText;
                                      }});
    m_timer.setInterval(frameMs);
    m_timer.callOnTimeout(this, [this] {
        const Time passed = Time::fromSeconds(1e-3 * double(m_sinceTick.restart()));
        showMoment(Time{(m_moment + passed).ps % m_scene.end.ps});
    });
}

void LearningView::setPicture(const NamedPicture& picture, const QString& emptyText) {
    if (std::exchange(m_emptyText, emptyText) != emptyText)
        update();
    if (std::exchange(m_picture, picture) == picture)
        return;
    m_sceneSize = size();
    m_scene = picture.isEmpty() ? LearningScene() : learningScene(picture, m_sceneSize);
    setPlaying(!m_isMotionReduced);
    showMoment(m_isPlaying || picture.isEmpty() ? m_scene.start : m_scene.slides.back());
}

void LearningView::setTheme(const Theme& theme) {
    m_theme = theme;
    update();
}

void LearningView::setPlaying(bool playing) {
    m_isPlaying = playing;
    m_sinceTick.start();
    playing && !m_picture.isEmpty() ? m_timer.start() : m_timer.stop();
}

void LearningView::showMoment(Time moment) {
    m_moment = moment;
    update();
    emit moved();
}

void LearningView::step(int direction) {
    const std::vector<Time>& stops = m_scene.stops;
    if (stops.empty())
        return;
    setPlaying(false);
    const auto index = direction > 0
        ? std::ranges::upper_bound(stops, m_moment) - stops.begin()
        : std::ranges::lower_bound(stops, m_moment) - stops.begin() - 1;
    showMoment(stops[std::size_t(index + std::ssize(stops)) % stops.size()]);
}

void LearningView::paint(QPainter& painter, const QRectF& area) const {
    if (m_picture.isEmpty()) {
        painter.setPen(m_theme.secondary);
        return painter.drawText(area, Qt::AlignCenter | Qt::TextWordWrap, m_emptyText);
    }
    if (std::exchange(m_sceneSize, area.size()) != area.size())
        m_scene = learningScene(m_picture, m_sceneSize);
    paintLearning(painter, area, m_scene, m_picture, m_theme, font(), m_moment);
}

void LearningView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paint(painter, rect());
}

void LearningView::mousePressEvent(QMouseEvent* event) {
    if (m_picture.isEmpty())
        return;
    if (std::exchange(m_sceneSize, size()) != size())
        m_scene = learningScene(m_picture, m_sceneSize);
    const QRectF& drawn = m_scene.scene.area;
    const QPointF point = drawn.center()
        + (event->position() - QRectF(rect()).center())
            / std::min(width() / drawn.width(), height() / drawn.height());
    for (const auto& [box, time] : m_scene.links)
        if (box.contains(point)) {
            setPlaying(!m_isMotionReduced);
            return showMoment(time);
        }
    togglePlaying();
}

bool LearningView::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride
        && isLearningViewKey(*static_cast<QKeyEvent*>(event)))
        event->accept(); // the animation of a step has the same keys
    return QWidget::event(event);
}

void LearningView::keyPressEvent(QKeyEvent* event) {
    if (!isLearningViewKey(*event))
        return QWidget::keyPressEvent(event);
    event->key() == Qt::Key_Space ? togglePlaying() : step(event->key() == Qt::Key_Left ? -1 : 1);
}

} // namespace ringside
