// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/theme/theme.h"

#include "engine/scenario/architectures.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

double linear(double channel) {
    return channel <= 0.04045 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
}

double luminance(const QColor& colour) {
    return 0.2126 * linear(colour.redF()) + 0.7152 * linear(colour.greenF())
        + 0.0722 * linear(colour.blueF());
}

QColor mix(const QColor& from, const QColor& to, double amount) {
    const auto channel = [amount](double a, double b) {
        return static_cast<float>(a + (b - a) * std::clamp(amount, 0.0, 1.0));
    };
    return QColor::fromRgbF(channel(from.redF(), to.redF()), channel(from.greenF(), to.greenF()),
        channel(from.blueF(), to.blueF()));
}

} // namespace

QColor priceColour(bool isDark) {
    return QColor(isDark ? 0x8EC5FFU : 0x0B57A4U);
}

double contrast(const QColor& a, const QColor& b) {
    const double first = luminance(a), second = luminance(b);
    return (std::max(first, second) + 0.05) / (std::min(first, second) + 0.05);
}

QColor textOn(const QColor& fill) {
    const QColor white(Qt::white), black(0x11151A);
    return contrast(white, fill) >= contrast(black, fill) ? white : black;
}

Theme Theme::light() {
    Theme theme;
    theme.window = QColor(0xF4F6F8);
    theme.panel = QColor(0xFFFFFF);
    theme.border = QColor(0xD9DEE5);
    theme.text = QColor(0x1B1F24);
    theme.secondary = QColor(0x5B6470);
    theme.track = QColor(0xE7ECF1);
    theme.ink = QColor(0x33475B);
    theme.culprit = QColor(0xC8400A);
    theme.grid = QColor(0xEDF0F3);
    theme.computing = QColor(0xE6E5E1);
    theme.sending = QColor(0x1F78C4);
    theme.waiting = QColor(0xFFC933);
    theme.inactive = QColor(0xF4F6F8);
    return theme;
}

Theme Theme::darkTheme() {
    Theme theme;
    theme.dark = true;
    theme.window = QColor(0x12161B);
    theme.panel = QColor(0x1B2028);
    theme.border = QColor(0x343C47);
    theme.text = QColor(0xE8ECF1);
    theme.secondary = QColor(0xA3ADBA);
    theme.track = QColor(0x323A45);
    theme.ink = QColor(0x9FB3C8);
    theme.culprit = QColor(0xF0823F);
    theme.grid = QColor(0x262D36);
    theme.computing = QColor(0x444341);
    theme.sending = QColor(0x2A83D2);
    theme.waiting = QColor(0xFFDE6E);
    theme.inactive = QColor(0x232932);
    return theme;
}

QColor Theme::hue(ArchitectureKind kind) const {
    if (const auto own = ownHues.find(kind); own != ownHues.end())
        return legible(own->second, 3.0);
    const std::uint32_t rgb = architecture(kind).style.rgb;
    if (rgb == 0)
        return dark ? QColor(Qt::white) : QColor(Qt::black);
    const QColor colour(rgb);
    // A saturated blue at the minimum contrast looks dull on the bluish dark panel.
    const bool blue = colour.blueF() - colour.redF() > 0.5F && colour.greenF() > colour.redF();
    return legible(colour, dark && blue ? 4.2 : 3.0);
}

QColor Theme::fill(NodeState state) const {
    switch (state) {
    case NodeState::Compute:
    case NodeState::Update:
        return computing;
    case NodeState::Send:
        return sending;
    case NodeState::Wait:
        return waiting;
    case NodeState::Finished:
        break;
    }
    return inactive;
}

QColor Theme::soft(const QColor& colour, double amount) const {
    return mix(panel, colour, amount);
}

QColor Theme::legible(const QColor& colour, double ratio) const {
    const QColor end = dark ? QColor(Qt::white) : QColor(Qt::black);
    for (int percent = 0; percent < 100; percent += 2) {
        const QColor twin = mix(colour, end, percent / 100.0);
        if (contrast(twin, panel) >= ratio)
            return twin;
    }
    return end;
}

} // namespace ringside
