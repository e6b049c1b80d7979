// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/portable/moment/stage_frame.h"

#include <QString>

#include <array>
#include <cstdint>
#include <vector>

namespace ringside {

/// How fast links are, where workers stand in several racks.
struct RackWords {
    QString inside, between, note;
    double flatRing = 0; ///< predicted seconds of the same exchange around one ring
};
RackWords rackWords(const Scenario&);
/// "Rack %1", or "Node %1" for multi-GPU nodes.
QString rackNamePattern(const Scenario&);
/// Of the bar of a hierarchical exchange: its three phases, itself, and the flat ring under it.
std::array<QString, 5> phaseWords(const Scenario&);
/// Above the two trees of a double tree.
std::array<QString, 2> treeHeadings();

QString trayHeading();
QString memoryHeading();
QString waitedCaption();

/// Above the card of a straggler, or of the worker that arrived last; otherwise empty.
QString badgeText(const NodeFrame&);
/// Below a card: its role in this round, its machine, or that it has rejoined.
QString footerText(const NodeFrame&);

/// The most that a worker of that kind holds at any moment, by formula, in units of W.
double mostHeld(const Scenario&, ArchitectureKind);

/// The memory of a worker of a sharded model beside that of an unsharded one, in units of W.
struct MemoryComparison {
    double unsharded = 0, peak = 0;
    QString unshardedText, peakText; ///< "unsharded: 370 kB"
};
/// Zeros unless the model is sharded.
MemoryComparison memoryComparison(const Scenario&);

} // namespace ringside
