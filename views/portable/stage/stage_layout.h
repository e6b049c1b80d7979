// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/cluster/topology.h"
#include "views/portable/moment/scene_context.h"
#include "views/portable/moment/stage_frame.h"

#include <QLineF>
#include <QRectF>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <vector>

namespace ringside {

/// What a node's card has room for: everything; the same in small; a circle with sectors; name and
/// icon; a dot.
enum class CardStyle { Full, Compact, Round, Words, Disc };

/// Where the sentence about traffic stands.
enum class TrafficPlace { Middle, LegendRow };

struct CardPlace {
    QRectF rect;
    CardStyle style = CardStyle::Full;
    double scale = 1;
    QString title = {}; ///< "stage 1: layers 3–4"
};

/// A rack, where workers stand in several.
struct RackPlace {
    QRectF box;
    double head = 0; ///< height of the strip with its name
};

/// What the grid of a split model has besides its cards.
struct GridPlaces {
    struct Group {
        QRectF box;
        QString name; ///< "Replica 0" or "Rack 0"; empty where it has no room
        double indent = 0; ///< of the name, which keeps it clear of the lanes
    };
    struct Label {
        QRectF box; ///< the text is centred in it
        QString text;
    };
    std::vector<Group> groups;
    std::vector<Label> labels; ///< above a dense grid: its replicas and stages
    std::map<Link, QLineF> lanes; ///< where the messages of each link travel
    std::vector<QLineF> connectors; ///< from the cards to the lanes that run past other cards
    bool dense = false; ///< so many workers that their links are not drawn
};

struct StageScene;

/// Places of everything on the stage, in the coordinates of `area`. Cards never overlap and never
/// leave the body.
struct StageLayout {
    QRectF area, header, body, legend;
    QRectF middle; ///< free of cards: traffic sentence, or the words before the first run
    QRectF sumScale; ///< inside a ring, where there is space: the key to the sectors' shades
    int keyRows = 1; ///< in `legend`
    /// Each server's one link, from where the workers' links meet to its card.
    std::vector<QLineF> trunks;
    double scale = 1; ///< of cards
    double markScale = 1; ///< of messages: below 0.6 they are dots without words
    double frameScale = 1; ///< of header and legend
    TrafficPlace traffic = TrafficPlace::Middle;
    Rank followed = noRank; ///< in an all-to-all exchange; the messages of other senders are faded
    bool labelsMessages = false; ///< their labels say something that their look does not
    bool plain = false;
    bool twoWay = false; ///< messages travel both ways between two nodes: one lane for each
    Topology topology = Topology::Ring;
    int workers = 0;
    std::vector<CardPlace> cards; ///< by rank

    int rackSize = 0; ///< workers of a rack
    std::vector<RackPlace> racks; ///< where there are several
    bool sharedLinks = false; ///< between racks: all workers of one use the same
    /// Of a double tree: each worker's disc in either tree, by rank. Messages travel between those.
    std::array<std::vector<QPointF>, 2> trees;
    double discRadius = 0;

    GridPlaces grid;
    /// By worker, where links would otherwise cross cards: they end in front of its card.
    std::vector<QLineF> ports;
    /// The scene at rest, which takes the place of links and groups.
    std::shared_ptr<const StageScene> scene;
    QRectF notes; ///< below a scene: its caption, and the badges of nodes
    double linkScale() const { return std::max(0.5, markScale); }
    double keyScale() const { return std::max(frameScale, 14.0 / 12); }

    bool isGrid() const { return !grid.lanes.empty(); }
    bool fades(const Link& link) const { return followed != noRank && link.from != followed; }
    bool hasTrees() const { return !trees[0].empty(); }
    bool isBetweenRacks(Link link) const {
        return (!racks.empty() || isGrid()) && link.from / rackSize != link.to / rackSize;
    }
    /// Where a worker's contribution to a partial allreduce is marked: at its outer corner.
    QRectF contributionRect(const CardPlace&) const;
    /// Of a message that is drawn as a dash.
    double dotRadius() const;
    /// The radius that a whole gradient has where there is room, whatever the architecture.
    double gradientRadius() const { return 14 * frameScale * std::min(1.0, 16.0 / workers); }
    /// The words and marks that no label may cover. Cards and contributions are not among them.
    std::vector<QRectF> reservedRects() const;
    /// The lane of a link from edge of card to edge of card, or to the start of a server's trunk.
    QLineF path(Link, int tree = eitherTree) const;
};

/// `words`: how much larger than usual texts shall be, as far as cards have room. `plain`: for a
/// hall, there is no header.
StageLayout layoutStage(const Scenario&, const QRectF& area, double words = 1, bool plain = false,
    const SceneContext& = {});
/// The same as nodes and links, also where the scenario has a scene.
StageLayout layoutNetwork(
    const Scenario&, const QRectF& area, double words = 1, bool plain = false);

/// Cards of a split model have a title that names their part.
QSizeF cardSize(CardStyle, double scale, bool titled = false);

/// Workers in rows, with the servers at the end of their trunks. False if cards of this style and
/// the layout's scale have no room.
bool placeStar(StageLayout&, int servers, CardStyle);
/// Between a worker and the start of a server's trunk; an empty line for any other link.
QLineF pathInStar(const StageLayout&, Link);

/// Workers in their racks, and the racks side by side or one above the other. False: so large they
/// have no room.
bool placeInRacks(StageLayout&, const Scenario&, CardStyle);

/// Where what goes to another rack travels, from the edge of one to the edge of the other.
QLineF pathBetweenRacks(const StageLayout&, Link);

/// Where the line from a point in a card to a point outside leaves the card.
QPointF cardEdge(const CardPlace&, const QPointF& from, const QPointF& other);

/// Both trees above, a card for each worker in rows below them.
bool placeTrees(StageLayout&, CardStyle);

/// From disc to disc; an empty line where the tree does not link the two.
QLineF pathInTree(const StageLayout&, Link, int tree);

} // namespace ringside
