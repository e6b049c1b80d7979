// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_colors.h"

#include "views/portable/theme/fill_outline.h"
#include "views/portable/theme/symbols.h"

namespace ringside {

namespace {

/// The window's colours as variables of the style sheet.
std::string colours(const Theme& theme, const std::vector<ArchitectureKind>& hues) {
    std::string text = theme.dark ? "color-scheme: dark;" : "color-scheme: light;";
    const auto add = [&](const std::string& name, const QColor& colour) {
        text += " --" + name + ": " + colour.name().toStdString() + ';';
    };
    const std::pair<const char*, QColor> shared[]{{"window", theme.window}, {"ink", theme.ink},
        {"culprit", theme.culprit}, {"culprit-ink", theme.legible(theme.culprit, 4.5)},
        {"grid", theme.grid}, {"price", priceColour(theme.dark)},
        {"field-border", theme.legible(theme.border, 3.3)}};
    for (std::size_t ink = 0; ink < inkNames.size(); ++ink)
        add(std::string(inkNames[ink]), colorOf(Ink(ink), theme));
    for (const auto& [name, colour] : shared)
        add(name, colour);
    for (const Ink state : {Ink::Computing, Ink::Sending, Ink::Waiting, Ink::SendingCard}) {
        const QColor outline = fillOutline(colorOf(state, theme), theme);
        text += " --" + std::string(inkNames[std::size_t(state)])
            + "-outline: " + (outline.isValid() ? outline.name().toStdString() : "none") + ';';
    }
    for (std::size_t i = 0; i < hues.size(); ++i)
        add("hue-" + std::to_string(i), theme.hue(hues[i]));
    add("button", theme.legible(theme.hue(hues.front()), 4.5));
    return text;
}

} // namespace

PageValues pageColors(const std::vector<ArchitectureKind>& hues) {
    std::string classes;
    for (std::size_t i = 0; i < hues.size(); ++i)
        classes
            += ".run-" + std::to_string(i) + " { --hue: var(--hue-" + std::to_string(i) + "); }\n";
    return {{"light", colours(Theme::light(), hues)}, {"dark", colours(Theme::darkTheme(), hues)},
        {"hues", classes}};
}

} // namespace ringside
