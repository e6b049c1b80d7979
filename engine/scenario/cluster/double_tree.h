// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/scenario/scenario.h"

#include <vector>

namespace ringside {

/// Two binary trees over the same workers. Who passes on in one is a leaf in the other (with an odd
/// number of workers, but for one or two), so that the work is spread evenly. Source: NCCL's tree
/// code; the idea: Sanders, Speck and Traeff, Parallel Computing 35, 2009.
struct TreePlace {
    Rank parent = noRank; ///< noRank: it is the root
    std::vector<Rank> children; ///< in rank order: two at most, and one in the same rack
};
/// A worker's position in tree 0 or 1. With several racks the trees connect the first worker of
/// each rack, and the others form a chain below it, as NCCL's do within a node.
TreePlace treePlace(int tree, Rank rank, int workers, int racks = 1);
/// The hops from a worker to the root.
int treeLevel(int tree, Rank rank, int workers, int racks = 1);
/// Workers whose gradients pass there on their way up, the own one included.
int subtreeSize(int tree, Rank root, int workers, int racks = 1);

/// Equal pieces into which half a gradient of that size is cut.
int piecesOf(double halfBytes, double pieceBytes);
/// The message parts that each bucket has for its pieces: bucket k starts at k times this.
int treePartsPerBucket(const Scenario&);

} // namespace ringside
