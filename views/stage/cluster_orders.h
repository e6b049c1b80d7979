// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/cluster_damage.h"

#include <QJsonObject>

#include <vector>

namespace ringside {

/// One thing that can be done to a running cluster by hand.
struct ClusterOrder {
    QString words; ///< "Freeze"
    QJsonObject line; ///< for the coordinator: {"do":"fault","node":"worker-3",...}
    QString refusal; ///< why it cannot act now; empty = it can
};

/// Freezes a node, or resumes it if it is frozen.
ClusterOrder freezeOrder(const Scenario&, const ClusterDamage&, Rank);
/// Cuts a link in both directions, or reconnects it if it is cut.
ClusterOrder cutOrder(const Scenario&, const ClusterDamage&, Link);
/// What else can be done to a node: kill, restart, spoil a gradient.
std::vector<ClusterOrder> nodeOrders(const Scenario&, const ClusterDamage&, Rank);
/// Drops the next message in the link's direction.
ClusterOrder dropOrder(const Scenario&, Link);
/// Loses one message of the kind and part of this one, which has arrived, in a later round.
ClusterOrder loseLikeOrder(const Scenario&, const MessageEvent&);

} // namespace ringside
