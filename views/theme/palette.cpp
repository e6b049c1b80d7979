// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/theme/palette.h"

namespace ringside {

QPalette paletteOf(const Theme& theme) {
    QPalette palette(theme.panel, theme.window);
    palette.setColor(QPalette::Window, theme.window);
    palette.setColor(QPalette::WindowText, theme.text);
    palette.setColor(QPalette::Base, theme.panel);
    palette.setColor(QPalette::AlternateBase, theme.soft(theme.track, 0.5));
    palette.setColor(QPalette::Text, theme.text);
    palette.setColor(QPalette::PlaceholderText, theme.secondary);
    palette.setColor(QPalette::Button, theme.panel);
    palette.setColor(QPalette::ButtonText, theme.text);
    palette.setColor(QPalette::BrightText, theme.panel);
    palette.setColor(QPalette::ToolTipBase, theme.panel);
    palette.setColor(QPalette::ToolTipText, theme.text);
    palette.setColor(QPalette::Highlight, theme.legible(QColor(0x0072B2), 4.5));
    palette.setColor(QPalette::HighlightedText, theme.panel);
    palette.setColor(QPalette::Link, theme.legible(QColor(0x0072B2), 4.5));
    palette.setColor(QPalette::LinkVisited, theme.legible(QColor(0x0072B2), 4.5));
    palette.setColor(QPalette::Light, theme.soft(theme.track, 0.6));
    palette.setColor(QPalette::Midlight, theme.track);
    palette.setColor(QPalette::Mid, theme.border);
    palette.setColor(QPalette::Dark, theme.secondary);
    palette.setColor(QPalette::Shadow, theme.border);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        palette.setColor(QPalette::Disabled, role, theme.soft(theme.secondary, 0.65));
    return palette;
}

} // namespace ringside
