// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/stage/card_look.h"
#include "views/stage/scene_painter.h"

#include <QPixmap>

#include <array>
#include <map>
#include <vector>

namespace ringside {

/// Cards as drawn last: most of them look the same from one frame to the next, and drawing one
/// costs as much as copying twenty.
class CardPictures {
public:
    void paint(QPainter&, const ScenePainter&, const StageLayout&, CardLook, double progress);
    void clear() { *this = {}; }

private:
    struct Picture {
        CardLook look;
        double progress = 0;
        QPixmap pixmap;
    };
    std::vector<Picture> m_pictures; ///< by rank
    /// Dots have no name, so all that look alike share a picture. The numbers are a dot's size and
    /// its place within a pixel.
    std::map<std::pair<CardLook, std::array<long, 3>>, QPixmap> m_dots;
};

} // namespace ringside
