// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/message_marks.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

constexpr double messageRadius = 16, controlRadius = 8;
/// A message's radius is this power of its share of the gradient, down to a legible minimum. In a
/// crowd, it is a dash that is so many of those radii long.
constexpr double messageSizeExponent = 1.0 / 3, minMessageSize = 0.3, minLabelledMessageSize = 0.8,
                 dashLength = 3;

void moveAlong(PlacedMark& mark, const QLineF& path, double distance) {
    if (const double length = path.length(); length > 0)
        mark.direction = (path.p2() - path.p1()) / length;
    mark.centre = path.p1() + mark.direction * distance;
}

/// The messages on each server's trunk, inbound (true) and outbound, in the order of delivery.
using TrunkQueues = std::map<std::pair<Rank, bool>, std::vector<std::pair<Time, std::size_t>>>;

TrunkQueues trunkQueues(const StageFrame& frame, const StageLayout& layout) {
    TrunkQueues queues;
    for (const MessageFrame& message : frame.messages)
        if (const auto [from, to] = message.link; message.mark != Mark::Triangle)
            queues[{std::max(from, to), to >= layout.workers}].emplace_back(
                message.delivered, message.index);
    for (auto& [trunk, queue] : queues)
        std::ranges::sort(queue);
    return queues;
}

/// A message crosses its worker's link at full speed, and spends the rest of its time queued on the
/// server's trunk, in the order of delivery.
void placeInStar(PlacedMark& mark, TrunkQueues& queues, const StageLayout& layout) {
    const MessageFrame& message = *mark.message;
    const bool inbound = message.link.to >= layout.workers;
    const Rank server = std::max(message.link.from, message.link.to);
    const QLineF& trunk = layout.trunks[std::size_t(server - layout.workers)];
    const QLineF spoke = layout.path({server, std::min(message.link.from, message.link.to)});
    const auto& queue = queues[{server, inbound}];
    const auto own = std::ranges::equal_range(queue, std::pair(message.delivered, message.index));
    const auto ahead = inbound ? own.begin() - queue.begin() : queue.end() - own.end();
    const double reach = mark.radius + 1, all = trunk.length() + spoke.length();
    const double pitch = std::min(2 * reach, (trunk.length() - reach) / layout.workers);
    const double fromWorker
        = std::min(1.0, (inbound ? message.position : 1 - message.position) / message.unqueued);
    const double fromServer
        = reach + std::max((1 - fromWorker) * (all - reach - mark.radius), double(ahead) * pitch);
    mark.isBehindAnother = own.begin() != queue.begin()
        && fromServer < reach + (double(ahead) + (inbound ? 0.5 : 0.01)) * pitch;
    if (fromServer <= trunk.length())
        moveAlong(mark, {trunk.p2(), trunk.p1()}, fromServer);
    else
        moveAlong(mark, spoke, fromServer - trunk.length());
    if (inbound)
        mark.direction = -mark.direction;
    if (layout.twoWay && fromServer <= trunk.length())
        mark.centre += QPointF(mark.direction.y(), -mark.direction.x()) * (mark.radius + 1);
}

PlacedMark placed(
    const MessageFrame& message, TrunkQueues& queues, const StageLayout& layout, bool crowd) {
    const bool control = message.mark == Mark::Triangle;
    PlacedMark mark;
    mark.message = &message;
    mark.isFaded = layout.fades(message.link);
    if (mark.isFaded) {
        const QLineF path = layout.path(message.link);
        mark.radius = 0.6 * layout.dotRadius();
        moveAlong(mark, path, path.length() * message.position);
        return mark;
    }
    const double wanted = layout.gradientRadius()
        * std::max(std::pow(message.share, messageSizeExponent),
            layout.labelsMessages && !message.isSum ? minLabelledMessageSize : minMessageSize);
    mark.radius = crowd ? layout.dotRadius()
        : control       ? controlRadius * layout.markScale
                        : std::min(wanted, messageRadius * layout.markScale);
    const QLineF path = layout.path(message.link, message.tree);
    if (crowd && !control)
        mark.reach = std::max(0.0, std::min(dashLength * wanted, path.length()) / 2 - mark.radius);
    if (!layout.trunks.empty() && !layout.path(message.link).isNull()) {
        placeInStar(mark, queues, layout);
        return mark;
    }
    const double inset // clear of the cards
        = std::min(mark.radius, path.length() / 3) + mark.reach;
    moveAlong(mark, path, inset + (path.length() - 2 * inset) * message.position);
    return mark;
}

/// Links of a mesh cross and run in both directions, so their marks slide around each other.
void separate(std::vector<PlacedMark>& marks) {
    constexpr int passes = 12;
    for (int pass = 0; pass < passes; ++pass)
        for (auto a = marks.begin(); a != marks.end(); ++a)
            for (auto b = std::next(a); b != marks.end(); ++b) {
                QPointF apart = b->centre - a->centre;
                if (std::abs(apart.x()) + std::abs(apart.y()) < 0.01)
                    apart = {0.01, 0};
                const double clearance = std::max(std::abs(apart.x()) / (a->radius + b->radius + 2),
                    std::abs(apart.y()) / (a->radius + b->radius + 2));
                if (clearance >= 1)
                    continue;
                const QPointF push = apart * (1 / clearance - 1) / 2;
                a->centre -= push;
                b->centre += push;
            }
}

bool marksEvade(const StageLayout& layout) {
    return layout.topology == Topology::Mesh && layout.ports.empty() && layout.followed == noRank;
}

QString markLabel(const MessageFrame& message, bool isLabelled) {
    if (message.isSum || message.number)
        return message.number ? QString::number(*message.number) : QString();
    return isLabelled                  ? message.label
        : message.mark == Mark::Square ? QStringLiteral("w")
                                       : QString();
}

} // namespace

MarkDetail markDetail(std::size_t inTransit, const StageLayout& layout) {
    constexpr std::size_t maxLabelled = 24, maxTips = 64;
    const bool hasSpace = layout.markScale >= 0.5 && !layout.cards.empty()
        && layout.cards.front().style != CardStyle::Disc;
    return inTransit > maxTips                 ? MarkDetail::DashesWithoutTips
        : inTransit > maxLabelled || !hasSpace ? MarkDetail::Dashes
                                               : MarkDetail::Labelled;
}

MarkDetail markDetail(const StageFrame& frame, const StageLayout& layout) {
    return markDetail(std::size_t(std::ranges::count_if(frame.messages,
                          [&](const MessageFrame& one) { return !layout.fades(one.link); })),
        layout);
}

bool marksInteract(const StageLayout& layout) {
    return !layout.trunks.empty() || marksEvade(layout);
}

std::vector<PlacedMark> placeMarks(
    const StageFrame& frame, const StageLayout& layout, MarkDetail detail) {
    std::vector<PlacedMark> marks;
    marks.reserve(frame.messages.size());
    TrunkQueues queues = layout.trunks.empty() ? TrunkQueues() : trunkQueues(frame, layout);
    for (const MessageFrame& message : frame.messages)
        marks.push_back(placed(message, queues, layout, detail != MarkDetail::Labelled));
    if (detail == MarkDetail::Labelled && marksEvade(layout))
        separate(marks);
    return marks;
}

SceneShape markShape(const PlacedMark& mark, const StageLayout& layout, MarkDetail detail) {
    const MessageFrame& message = *mark.message;
    const bool isControl = message.mark == Mark::Triangle;
    SceneShape shape{.ink = mark.isFaded ? Ink::Link : Ink::Sending, .rect = mark.box()};
    if (mark.isFaded || (detail != MarkDetail::Labelled && mark.reach <= 0)) {
        shape.radius = mark.radius;
    } else if (detail != MarkDetail::Labelled) {
        const QPointF ahead = mark.direction * mark.reach;
        shape = lineShape(SceneShape::Kind::Line, {mark.centre - ahead, mark.centre + ahead},
            Ink::Sending, 2 * mark.radius);
    } else if (isControl) {
        shape.kind = SceneShape::Kind::Polygon;
        shape.polygons = controlMessageSymbol().shapes.front().polygons;
    } else {
        const bool isSquare = message.mark == Mark::Square && !message.isSum && !message.number;
        const Symbol labelled{.label = markLabel(message, layout.labelsMessages)};
        shape.kind = isSquare ? SceneShape::Kind::Tile : SceneShape::Kind::Pill;
        shape.size = labelled.labelSize(2 * mark.radius, minTextPixels);
        shape.text = shape.size > 0 ? labelled.label : QString();
        shape.style = {Ink::OnSending, 0, true};
    }
    if (!mark.isFaded && !mark.isBehindAnother && !isControl
        && detail != MarkDetail::DashesWithoutTips)
        shape.heading = mark.direction;
    return shape;
}

} // namespace ringside
