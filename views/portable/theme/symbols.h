// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QPointF>
#include <QString>

#include <array>
#include <string_view>
#include <vector>

namespace ringside {

/// A colour by its role. The GUI resolves it with colorOf(), and web pages by its name.
enum class Ink : std::uint8_t {
    Text,
    Secondary,
    Panel,
    Link,
    Computing,
    OnComputing,
    Sending,
    OnSending,
    Waiting,
    OnWaiting,
    Inactive,
    OnInactive,
    Straggler,
    OnStraggler,
    Stale,
    Neutral, ///< progress, and what a node owns
    Forward, ///< a stronger shade of Computing, for the forward passes of a schedule
    SendingCard, ///< a tint of Sending, so that messages are the strongest marks
    Gradients, ///< three parts of memory, in memoryHue; the weights are Text
    OptimizerState,
    Activations,
    FirstSum, ///< the shades of a sum; see sumInk()
    CompleteSum = FirstSum + 7,
    Track,
    Border,
    Setup, ///< painters may replace these two by the colours of the curves
    Baseline,
    FirstWorker, ///< see workerInk()
    LastWorker = FirstWorker + 7
};
inline constexpr std::array<std::string_view, 41> inkNames{"text", "secondary", "panel", "link",
    "computing", "on-computing", "sending", "on-sending", "waiting", "on-waiting", "inactive",
    "on-inactive", "straggler", "on-straggler", "stale", "neutral", "forward", "sending-card",
    "gradients", "optimizer-state", "activations", "sum-0", "sum-1", "sum-2", "sum-3", "sum-4",
    "sum-5", "sum-6", "sum-7", "track", "border", "setup", "baseline", "worker-0", "worker-1",
    "worker-2", "worker-3", "worker-4", "worker-5", "worker-6", "worker-7"};

/// Memory has the hue of this architecture on every screen.
inline constexpr ArchitectureKind memoryHue = ArchitectureKind::Sharded;

QColor colorOf(Ink, const Theme&);
/// The shade of a sum of `count` out of `all` gradients. Only a complete sum has the strongest.
Ink sumInk(int count, int all);
Ink textOnSum(Ink shade);
/// Up to eight workers have a colour each.
Ink workerInk(Rank, int workers);
/// A chunk shows its count where a complete sum has at most this many gradients.
inline constexpr int maxCountedSum = 4;

/// Polygons that are filled together by the even-odd rule.
struct SymbolShape {
    Ink ink = Ink::Text;
    std::vector<std::vector<QPointF>> polygons;
};

/// A small picture as data, so that Qt and the web player draw the same thing. It is centred on the
/// origin and one unit high.
struct Symbol {
    std::vector<SymbolShape> shapes;
    double width = 1;
    QString label; ///< in the centre
    Ink labelInk = Ink::Text;

    /// In whole pixels, for a symbol of that height; 0 if the label does not fit.
    double labelSize(double height, double minText) const;
};

/// The animation leaves out text that would be smaller.
inline constexpr double minTextPixels = 14;
/// The width of a line of text, without a font. It errs on the wide side.
double estimatedWidth(const QString& text, double pixels);

/// What a node is doing, as the animation shows it.
/// Only a server is Receiving: its link is busy with gradients.
enum class Activity : std::uint8_t {
    Computing,
    Sending,
    Waiting,
    Finished,
    Frozen,
    Dead,
    Idle,
    Receiving
};
inline constexpr int activityCount = 8;

struct ActivityStyle {
    Ink fill, text;
    Symbol icon;
};
const ActivityStyle& activityStyle(Activity);
/// A miniature node for keys.
Symbol activitySwatch(Activity);

/// What a worker added to one partial allreduce.
enum class Contribution : std::uint8_t { Pending, Fresh, Stale, Skipped };
inline constexpr int contributionCount = 4;
/// A small pale dot if fresh, a dark disc with `staleness` if stale, and a cross if skipped.
Symbol contributionSymbol(Contribution, int staleness = 0);

/// The shades of the sums of 1 to `all` gradients, side by side.
Symbol sumScaleSymbol(int all);
/// Messages are round, except for weights and activations.
Symbol roundMessageSymbol(const QString& label);
Symbol squareMessageSymbol(const QString& label);
/// The tip that points where a message goes, in radii of the message: how far it reaches from the
/// centre, and its half width there.
inline constexpr double tipLength = 2.1, tipWidth = 1.1;
Symbol controlMessageSymbol();
/// A message among so many that there is no room for its contents.
Symbol dotSymbol(Ink);
Symbol crossSymbol(Ink);
/// A rounded rectangle with a border, for keys.
Symbol boxSymbol(Ink fill, Ink border, double width = 1, const QString& label = {});
Symbol dashedLineSymbol();

} // namespace ringside
