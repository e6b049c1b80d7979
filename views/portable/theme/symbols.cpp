// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/theme/symbols.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringside {

namespace {

using Polygon = std::vector<QPointF>;

QPointF polarPoint(double radius, double turns) {
    const double angle = 2 * std::numbers::pi * turns;
    return {radius * std::cos(angle), radius * std::sin(angle)};
}

Polygon circlePolygon(double radius) {
    constexpr int corners = 36;
    Polygon points;
    for (int i = 0; i < corners; ++i)
        points.push_back(polarPoint(radius, double(i) / corners));
    return points;
}

Polygon rectanglePolygon(double left, double top, double right, double bottom) {
    return {{left, top}, {right, top}, {right, bottom}, {left, bottom}};
}

Polygon roundedPolygon(double width, double height, double radius) {
    radius = std::min(radius, width / 2);
    Polygon points;
    for (int corner = 0; corner < 4; ++corner) {
        const QPointF centre((corner == 0 || corner == 3 ? 1 : -1) * (width / 2 - radius),
            (corner < 2 ? 1 : -1) * (height / 2 - radius));
        for (int i = 0; i <= 3; ++i)
            points.push_back(centre + polarPoint(radius, (corner + i / 3.0) / 4));
    }
    return points;
}

/// Three quarters of a ring, like the progress of a round worker.
Polygon progressPolygon() {
    constexpr int steps = 18;
    Polygon points;
    for (int i = -steps; i <= steps + 1; ++i)
        points.push_back(i <= 0 ? polarPoint(0.4, 0.5 + 0.75 * i / steps)
                                : polarPoint(0.24, 0.5 - 0.75 * (i - 1) / steps));
    return points;
}

/// Equal arms from the centre: a cross has four, a snowflake six.
Polygon starPolygon(int arms, double length, double thickness, double firstTurn) {
    const double half = thickness / 2, notch = half / std::sin(std::numbers::pi / arms);
    Polygon points;
    for (int arm = 0; arm < arms; ++arm) {
        const double turn = firstTurn + double(arm) / arms;
        const QPointF tip = polarPoint(length, turn), side = polarPoint(half, turn + 0.25);
        points.insert(points.end(), {tip - side, tip + side, polarPoint(notch, turn + 0.5 / arms)});
    }
    return points;
}

void addScaled(Symbol& to, const Symbol& symbol, double scale) {
    for (SymbolShape shape : symbol.shapes) {
        for (Polygon& polygon : shape.polygons)
            for (QPointF& point : polygon)
                point = point * scale;
        to.shapes.push_back(std::move(shape));
    }
}

ActivityStyle styleWithIcon(Ink fill, Ink text, std::vector<Polygon> icon) {
    const Ink ink = fill == Ink::SendingCard ? Ink::Sending
        : fill == Ink::Computing             ? Ink::Secondary
                                             : text;
    return {fill, text, {{{ink, std::move(icon)}}}};
}

constexpr std::array<std::uint32_t, 8> lightWorkers{
    0x7B3FC4, 0x0E978F, 0xE0720F, 0xDB3A88, 0x56991C, 0x8B5A2B, 0x2B3A4A, 0xB08C00};
constexpr std::array<std::uint32_t, 8> darkWorkers{
    0xB184F0, 0x2CC7BD, 0xF79A45, 0xF272B0, 0x86C94A, 0xC4925E, 0xC9D3DF, 0xE8C73A};
constexpr std::array<std::uint32_t, 8> lightSums{
    0xC0D8F1, 0xA5C7EB, 0x87B4E2, 0x68A1D9, 0x4A8ECF, 0x2470B8, 0x175695, 0x0B3A6D};
constexpr std::array<std::uint32_t, 8> darkSums{
    0x294462, 0x2A4D75, 0x2B5788, 0x2B609B, 0x2A6AB0, 0x5A9FE0, 0x93C2F0, 0xD3E7FC};

/// Of a sum or a worker.
QColor paletteColor(Ink ink, const Theme& theme) {
    if (ink >= Ink::FirstWorker)
        return QColor(
            (theme.dark ? darkWorkers
                        : lightWorkers)[std::size_t(ink) - std::size_t(Ink::FirstWorker)]);
    return QColor(
        (theme.dark ? darkSums : lightSums)[std::size_t(ink) - std::size_t(Ink::FirstSum)]);
}

} // namespace

QColor colorOf(Ink ink, const Theme& theme) {
    const auto straggler = [&] { return theme.legible(theme.culprit, 4.5); };
    switch (ink) {
    case Ink::Text:
    case Ink::Setup:
        return theme.text;
    case Ink::Secondary:
    case Ink::Baseline:
    case Ink::OnInactive:
        return theme.secondary;
    case Ink::Panel:
        return theme.panel;
    case Ink::Track:
        return theme.track;
    case Ink::Border:
        return theme.border;
    case Ink::Link:
        return theme.soft(theme.secondary, 0.4);
    case Ink::Computing:
        return theme.computing;
    case Ink::OnComputing:
        return textOn(theme.computing);
    case Ink::Sending:
        return theme.sending;
    case Ink::OnSending:
        return textOn(theme.sending);
    case Ink::Waiting:
        return theme.waiting;
    case Ink::OnWaiting:
        return textOn(theme.waiting);
    case Ink::Inactive:
        return theme.inactive;
    case Ink::Straggler:
        return straggler();
    case Ink::OnStraggler:
        return textOn(straggler());
    case Ink::Stale:
        return theme.soft(theme.secondary, 0.36);
    case Ink::Neutral:
        return QColor(theme.dark ? 0x8593A5 : 0x7C8CA1);
    case Ink::Gradients:
        return theme.hue(memoryHue);
    case Ink::OptimizerState:
        return theme.soft(theme.hue(memoryHue), theme.dark ? 0.64 : 0.55);
    case Ink::Activations:
        return theme.soft(theme.hue(memoryHue), theme.dark ? 0.3 : 0.22);
    case Ink::Forward:
        return QColor(theme.dark ? 0x5E6875 : 0x94A1B2);
    case Ink::SendingCard: // as bright as Computing, so that a change between the two is no flash
        return QColor(theme.dark ? 0x112F52 : 0xD4EAFF);
    case Ink::FirstSum:
    case Ink::CompleteSum:
    case Ink::FirstWorker:
    case Ink::LastWorker:
        break;
    }
    return paletteColor(ink, theme);
}

Ink sumInk(int count, int all) {
    constexpr int first = int(Ink::FirstSum), steps = int(Ink::CompleteSum) - first;
    if (count <= 0)
        return Ink::Panel;
    return count >= all ? Ink::CompleteSum : Ink(first + steps * (count - 1) / (all - 1));
}

Ink workerInk(Rank rank, int workers) {
    constexpr int first = int(Ink::FirstWorker);
    return first + workers - 1 <= int(Ink::LastWorker) ? Ink(first + rank) : Ink::Secondary;
}

Ink textOnSum(Ink shade) {
    return int(shade) > int(Ink::FirstSum) + 4 ? Ink::Panel : Ink::Text;
}

double estimatedWidth(const QString& text, double pixels) {
    double ems = 0;
    for (const QChar character : text) {
        const char16_t code = character.unicode();
        const auto isIn = [code](std::u16string_view set) {
            return set.find(code) != std::u16string_view::npos;
        };
        ems += isIn(u" ijl.,:'")           ? 0.3
            : isIn(u"frtI-/")              ? 0.42
            : isIn(u"csz")                 ? 0.5
            : isIn(u"mwMW%…")              ? 0.96
            : code >= u'A' && code <= u'Z' ? 0.69
            : code <= u'9'                 ? 0.58
                                           : 0.62;
    }
    return ems * pixels;
}

double Symbol::labelSize(double height, double minText) const {
    if (label.isEmpty())
        return 0;
    const double pixels
        = std::max(minText, height * std::min(0.62, 1.15 * width / double(label.size())));
    const bool fits = pixels <= 0.85 * height && estimatedWidth(label, pixels) <= width * height;
    return fits ? std::round(pixels) : 0;
}

const ActivityStyle& activityStyle(Activity activity) {
    using enum Ink;
    static const std::array<ActivityStyle, activityCount> styles{
        styleWithIcon(Computing, Text, {progressPolygon()}), styleWithIcon(SendingCard, Text, {}),
        styleWithIcon(Waiting, OnWaiting,
            {rectanglePolygon(-0.33, -0.4, -0.08, 0.4), rectanglePolygon(0.08, -0.4, 0.33, 0.4)}),
        styleWithIcon(Inactive, OnInactive, {roundedPolygon(0.6, 0.6, 0.08)}),
        styleWithIcon(Inactive, OnInactive, {starPolygon(6, 0.48, 0.13, 0.25)}),
        styleWithIcon(Inactive, OnInactive, {starPolygon(4, 0.5, 0.2, 0.125)}),
        styleWithIcon(Inactive, OnInactive, {}),
        styleWithIcon(SendingCard, Text, {circlePolygon(0.3)})};
    return styles[std::size_t(activity)];
}

Symbol activitySwatch(Activity activity) {
    const ActivityStyle& style = activityStyle(activity);
    Symbol swatch{{{Ink::Neutral, {circlePolygon(0.5)}}, {style.fill, {circlePolygon(0.45)}}}};
    addScaled(swatch, style.icon, 0.62);
    return swatch;
}

Symbol contributionSymbol(Contribution contribution, int staleness) {
    const QString label = staleness <= 0 ? QString()
        : staleness > 99                 ? QStringLiteral("+")
                                         : QString::number(staleness);
    switch (contribution) {
    case Contribution::Fresh:
        return {{{sumInk(5, 8), {circlePolygon(label.isEmpty() ? 0.25 : 0.5)}}}, 1, label};
    case Contribution::Stale:
        return {{{Ink::Secondary, {circlePolygon(0.48)}}}, 1, label, Ink::Panel};
    case Contribution::Skipped:
        return {{{Ink::Straggler, {starPolygon(4, 0.42, 0.15, 0.125)}}}};
    case Contribution::Pending:
        break;
    }
    return {{{Ink::Link, {circlePolygon(0.25), circlePolygon(0.19)}}}};
}

Symbol sumScaleSymbol(int all) {
    constexpr double pitch = 1.5;
    const int cells = std::min(all, int(lightSums.size()));
    Symbol scale{{}, cells * pitch};
    for (int cell = 0; cell < cells; ++cell) {
        const double left = cell * pitch - scale.width / 2;
        scale.shapes.push_back({sumInk(cell + 1, cells),
            {rectanglePolygon(left + 0.05, -0.5, left + pitch - 0.05, 0.5)}});
    }
    return scale;
}

Symbol roundMessageSymbol(const QString& label) {
    return {{{Ink::Panel, {circlePolygon(0.56)}}, // separates overlapping messages
                {Ink::Sending, {circlePolygon(0.5)}}},
        1, label, Ink::OnSending};
}

Symbol squareMessageSymbol(const QString& label) {
    return {{{Ink::Panel, {roundedPolygon(1.06, 1.06, 0.25)}},
                {Ink::Sending, {roundedPolygon(0.96, 0.96, 0.2)}}},
        1, label, Ink::OnSending};
}

Symbol controlMessageSymbol() {
    return {{{Ink::Sending, {{{0, -0.5}, {0.55, 0.45}, {-0.55, 0.45}}}}}, 1.1};
}

Symbol dotSymbol(Ink ink) {
    return {{{ink, {circlePolygon(0.27)}}}, 0.6};
}

Symbol crossSymbol(Ink ink) {
    return {{{ink, {starPolygon(4, 0.5, 0.2, 0.125)}}}};
}

Symbol boxSymbol(Ink fill, Ink border, double width, const QString& label) {
    return {{{border, {roundedPolygon(width, 1, 0.2)}},
                {fill, {roundedPolygon(width - 0.14, 0.86, 0.14)}}},
        width, label};
}

Symbol dashedLineSymbol() {
    Symbol line{{{Ink::Secondary, {}}}, 1.4};
    for (const double left : {-0.7, -0.17, 0.36})
        line.shapes.front().polygons.push_back(rectanglePolygon(left, -0.06, left + 0.34, 0.06));
    return line;
}

} // namespace ringside
