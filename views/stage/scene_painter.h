// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

#include <QFont>
#include <QPainter>

#include <map>

namespace ringside {

struct StageStyle {
    Theme theme = Theme::light();
    QFont font; ///< its family
    std::map<Ink, QColor> inks; ///< in place of the theme's

    QFont sized(double pixels, bool bold = false) const;
};

/// Paints shapes on any device. resources/page/scene.js does the same in a browser.
class ScenePainter {
public:
    /// Resolves the colours once, so keep it for as long as the style stays.
    explicit ScenePainter(const StageStyle&);

    /// Draws the shapes that are visible at a moment.
    void paint(QPainter&, const StageScene&, Time = {}) const;
    const StageStyle& style() const { return m_style; }

private:
    QColor color(const SceneShape&) const;
    void paintShape(QPainter&, const SceneShape&, const QRectF&, Time) const;
    void paintBox(QPainter&, const SceneShape&, const QRectF&) const;
    void paintMessage(QPainter&, const SceneShape&, const QRectF&) const;
    /// `free` is what the texts of a run have left of their line.
    void paintText(QPainter&, const SceneShape&, QRectF box, QRectF& free) const;

    StageStyle m_style;
    std::array<QColor, inkNames.size()> m_colors, m_outlines;
};

inline void paintScene(
    QPainter& painter, const StageStyle& style, const StageScene& scene, Time t) {
    ScenePainter(style).paint(painter, scene, t);
}

} // namespace ringside
