// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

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

/// One entry of the key below the grid of a split model.
struct GridKeyEntry {
    enum class Sign : std::uint8_t { Square, Circle, Slot, DashedSlot, DashedLine };
    Sign sign;
    QString label; ///< inside the sign
    QString text;
};
/// Only what can occur in the scenario, most important first. Empty unless the model is split.
std::vector<GridKeyEntry> gridKey(const Scenario&);

/// What a part of the bar means; the last is the pin.
enum class MemoryLook : std::uint8_t { Own, Weights, Gradient, Most };

/// The most that a worker of that kind holds at any moment, by formula, in units of W.
double mostHeld(const Scenario&, ArchitectureKind);

/// One line of the bar's key.
struct MemoryRow {
    MemoryLook look;
    QString words; ///< "weights of one layer, gathered"
    QString number; ///< "0.11 ×"
};
/// Of a sharded model; else none. Sizes follow from the scenario.
std::vector<MemoryRow> memoryRows(const Scenario&);

} // namespace ringside
