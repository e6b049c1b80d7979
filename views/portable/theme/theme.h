// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <QColor>

#include <map>

namespace ringside {

/// Every colour of the window. Three colours of different lightness mean computing, sending and
/// waiting. Vermilion marks stragglers and losses. Architectures have a hue only as chart series.
struct Theme {
    bool dark = false;
    QColor window; ///< ground between panels
    QColor panel; ///< cards and panels
    QColor border;
    QColor text;
    QColor secondary; ///< secondary text, contrast >= 4.5 : 1 on panel
    QColor track; ///< unfilled part of arcs, bars and sliders
    QColor ink; ///< neutral shapes and lines
    QColor culprit; ///< vermilion
    QColor grid; ///< chart grid lines
    QColor computing; ///< also applying an update
    QColor sending; ///< also receiving
    QColor waiting;
    QColor inactive; ///< a node that is dead, frozen, finished or not yet started
    std::map<ArchitectureKind, QColor> ownHues; ///< chosen by the user instead of the set's

    static Theme light();
    static Theme darkTheme();
    /// The architecture's hue; on light grounds pale hues come as their darker twin.
    QColor hue(ArchitectureKind) const;
    /// The fill of a state, the same in every view.
    QColor fill(NodeState) const;
    /// `colour` mixed into the panel's: 0 = panel, 1 = colour. For soft fills.
    QColor soft(const QColor& colour, double amount) const;
    /// The nearest twin of `colour` (darker on light grounds, lighter on dark ones) whose contrast
    /// with the panel is at least `ratio`; 3 suits lines and shapes, 4.5 suits words.
    QColor legible(const QColor& colour, double ratio) const;
};

/// Of the line below the headline.
QColor priceColour(bool isDark);
/// Contrast of two opaque colours, 1 to 21 (WCAG 2.1, relative luminance).
double contrast(const QColor&, const QColor&);
/// White or near black, whichever has more contrast with `fill`.
QColor textOn(const QColor& fill);

} // namespace ringside
