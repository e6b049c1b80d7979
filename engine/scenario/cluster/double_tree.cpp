// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/double_tree.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace ringside {

namespace {

/// Of the first tree. Odd places are leaves; the lowest bit of a place says how high it stands.
Rank parentOf(Rank place, int workers) {
    if (place == 0)
        return noRank;
    const Rank bit = place & -place;
    const Rank up = (place - bit) | 2 * bit;
    return up < workers ? up : place - bit;
}

std::vector<Rank> childrenOf(Rank place, int workers) {
    std::vector<Rank> children;
    const Rank bit
        = place > 0 ? place & -place : 2 * static_cast<Rank>(std::bit_floor(unsigned(workers)));
    if (place > 0 && bit > 1)
        children.push_back(place - bit / 2);
    for (Rank step = bit / 2; step > 0; step /= 2)
        if (place + step < workers) {
            children.push_back(place + step);
            break;
        }
    return children;
}

/// The second tree is the mirror image of the first, or, for an odd number, shifted by one.
Rank workerInSecond(Rank place, int workers) {
    return workers % 2 == 0 ? workers - 1 - place : (place + 1) % workers;
}

Rank placeInSecond(Rank rank, int workers) {
    return workers % 2 == 0 ? workers - 1 - rank : (rank + workers - 1) % workers;
}

TreePlace placeInRack(int tree, Rank rank, int size, int racks) {
    TreePlace place{rank - 1, {}};
    if (rank % size == 0) {
        place = treePlace(tree, rank / size, racks);
        if (place.parent != noRank)
            place.parent *= size;
        for (Rank& child : place.children)
            child *= size;
    }
    if ((rank + 1) % size != 0)
        place.children.insert(std::ranges::upper_bound(place.children, rank), rank + 1);
    return place;
}

} // namespace

TreePlace treePlace(int tree, Rank rank, int workers, int racks) {
    if (racks > 1)
        return placeInRack(tree, rank, workers / racks, racks);
    const Rank place = tree == 0 ? rank : placeInSecond(rank, workers);
    TreePlace found{parentOf(place, workers), childrenOf(place, workers)};
    if (tree == 0)
        return found;
    if (found.parent != noRank)
        found.parent = workerInSecond(found.parent, workers);
    for (Rank& child : found.children)
        child = workerInSecond(child, workers);
    std::ranges::sort(found.children);
    return found;
}

int treeLevel(int tree, Rank rank, int workers, int racks) {
    const Rank parent = treePlace(tree, rank, workers, racks).parent;
    return parent == noRank ? 0 : 1 + treeLevel(tree, parent, workers, racks);
}

int subtreeSize(int tree, Rank root, int workers, int racks) {
    int size = 1;
    for (const Rank child : treePlace(tree, root, workers, racks).children)
        size += subtreeSize(tree, child, workers, racks);
    return size;
}

int treePartsPerBucket(const Scenario& scenario) {
    return 2 * (piecesOf(gradientBytes(scenario) / 2, treeChunkBytes(scenario)) + 1);
}

int piecesOf(double halfBytes, double pieceBytes) {
    return std::max(1, static_cast<int>(std::ceil(halfBytes / pieceBytes)));
}

} // namespace ringside
