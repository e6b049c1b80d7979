// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/events.h"
#include "views/portable/stage/stage_key.h"
#include "views/portable/stage/stage_layout.h"

#include <QStringList>

#include <map>
#include <optional>
#include <vector>

namespace ringside {

/// When a shape is visible, in cluster time: from `from` until just before `until`.
struct Lifetime {
    Time from = {}, until = Time::max();

    bool contains(Time t) const { return from <= t && t < until; }
    Lifetime within(const Lifetime& other) const {
        return {std::max(from, other.from), std::min(until, other.until)};
    }
    bool operator==(const Lifetime&) const = default;
};

struct TextStyle {
    /// Texts of a run share a line. Each takes its real width from the end that it is aligned to,
    /// and one that `Continues` has only what the previous ones have left. A paragraph `Wraps`.
    enum class Flow : std::uint8_t { Starts, Continues, Wraps };

    Ink ink = Ink::Secondary;
    int align = 0; ///< -1 left, 0 centre, 1 right
    bool bold = false;
    Flow flow = Flow::Starts;
};

/// Painters fit a text to its box. They take the first wording that fits in a font of at least
/// this fraction of its size, else the first that fits when condensed that much, else none.
inline constexpr double minTextScale = 0.6, minTextCondensing = 0.8;

struct SceneShape {
    /// resources/page/scene.js uses these numbers.
    enum class Kind : std::uint8_t {
        Box, ///< `size` is the width of the outline that a pale fill gets
        Outline, ///< inside its rectangle
        Line, ///< along its rectangle's diagonal
        FlatLine,
        DashedLine,
        Arc, ///< inside the circle that its rectangle bounds
        Polygon,
        Image, ///< its text has one hexadecimal opacity per pixel of a square
        Text,
        Label, ///< a text on a plate, which is `radius` wider on either side
        Tile, ///< a square message
        Pill ///< a round message
    };

    Kind kind = Kind::Box;
    Ink ink = Ink::Text;
    QRectF rect;
    Lifetime lifetime;
    double size = 0; ///< the line width or the font size in pixels, or an opacity in percent
    std::optional<QRectF> endRect; ///< reached at a constant speed when the lifetime ends
    QString text;
    TextStyle style;
    std::optional<std::size_t> message; ///< index into RoundSlice::messages
    double sizeChange = 0; ///< added at a constant speed until the lifetime ends
    double radius = 0; ///< of its corners
    double strength = 1; ///< below 1, the ink is mixed with the panel's colour
    QPointF heading = {}; ///< a unit vector, for a tip that points where a message goes
    double arcStart = 0, arcLength = 0, arcGrowth = 0; ///< in turns, clockwise from the top
    /// From the rectangle's centre, in units of its height. They are filled by the even-odd rule.
    std::vector<std::vector<QPointF>> polygons;
    QStringList shorterTexts;
    /// Not 0 for a text that differs from step to step. Within a step, it identifies that text.
    std::uint64_t slot = 0;

    bool changes() const { return endRect || sizeChange != 0 || arcGrowth != 0; }

    QRectF rectAt(Time) const;
    double sizeAt(Time) const;
};

/// The picture of one recorded step as shapes with lifetimes. Painters only select and interpolate
/// them, so the GUI, videos and web pages need no knowledge of an architecture.
struct StageScene {
    QRectF area;
    double textSize = minTextPixels;
    std::vector<SceneShape> shapes; ///< in painting order
    QString description; ///< of its numbers, for screen readers

    // These do not depend on the step.
    std::vector<CardPlace> cards; ///< by rank
    std::map<Link, QLineF> lanes; ///< where a link is clicked, or shown as cut
    std::vector<KeyEntry> key; ///< after the three states
    bool framesNodes = false; ///< of several GPUs
    QStringList captions; ///< alternatives, the longest first

    double lineHeight() const { return 1.3 * textSize; }
    bool isNarrow() const { return area.width() < 34 * textSize; }

    /// Ignores a shape that is never visible.
    void add(SceneShape);
    void box(const QRectF&, Ink, Lifetime = {});
    /// Unlike box(), it is kept while it is empty, so that it can grow.
    void roundedBox(const QRectF&, Ink, double radius, double strength = 1);
    /// Grows from its left edge during `growth`, and stays until `until`.
    void growingBox(const QRectF&, Ink, Lifetime growth, Time until = Time::max());
    void outline(const QRectF&, Ink, double width, Lifetime = {});
    void line(const QLineF&, Ink, double width, Lifetime = {});
    /// In the scene's font size. Alternatives that would not fit in a typical font are left out.
    void text(const QRectF&, const QStringList& alternatives, TextStyle = {}, Lifetime = {});
    /// In a font of that many pixels. The painter alone chooses among the alternatives.
    void write(const QRectF&, const QStringList& alternatives, double pixels, TextStyle);
    void symbol(
        const Symbol&, const QPointF& centre, double height, double minText = minTextPixels);
    /// Its opacity goes from `from` to `to`, which are fractions.
    void image(const QRectF&, const QString& pixels, Ink, double from, double to, Lifetime = {});
    /// A mark whose centre travels along `path`. Weights and activations are square, and gradients
    /// are round.
    void message(
        std::size_t index, Mark, const QLineF& path, const QSizeF&, const QString& label, Lifetime);
    /// Gives the shapes that `draw()` adds a lifetime, during which they move by `shift`.
    void during(Lifetime lifetime, const auto& draw, const QPointF& shift = {}) {
        const std::size_t first = shapes.size();
        if (lifetime.from < lifetime.until)
            draw();
        for (std::size_t i = first; i < shapes.size(); ++i) {
            shapes[i].lifetime = lifetime;
            if (shift != QPointF())
                shapes[i].endRect = shapes[i].rect.translated(shift);
        }
    }

private:
    /// 0 if the text does not fit.
    double fittingSize(const QString&, const QSizeF& room) const;
};

SceneShape lineShape(SceneShape::Kind, const QLineF&, Ink, double width, double strength = 1);
/// A font size in whole pixels that is large enough for a projector.
double legibleSize(double pixels);
/// The shapes of `from`, which become those of `to` during their lifetime. Both have the same ones.
std::vector<SceneShape> tweened(std::vector<SceneShape> from, const std::vector<SceneShape>& to);

inline Lifetime transitOf(const MessageEvent& message) {
    return {message.start, message.delivered};
}
/// Calls `visit(state, lifetime)` for each state of a node, clipped to `period`.
template <typename Visit>
void forEachState(const std::vector<StateEvent>& states, const Lifetime& period, Visit visit) {
    auto row = std::ranges::upper_bound(states, period.from, {}, &StateEvent::at);
    for (row -= row == states.begin() ? 0 : 1; row != states.end() && row->at < period.until; ++row)
        if (const Lifetime part
            = period.within({row->at, row + 1 == states.end() ? Time::max() : row[1].at});
            part.from < part.until)
            visit(row->state, part);
}

/// `count` of `parts` equal columns or rows of a rectangle.
QRectF columnsOf(const QRectF&, double parts, double first, double count = 1);
QRectF rowsOf(const QRectF&, double parts, double first, double count = 1);
QRectF centredOn(const QPointF&, const QSizeF&);

KeyEntry swatchEntry(Ink, const QString& text);
KeyEntry markEntry(Mark, const char* label, const QString& text);

} // namespace ringside
