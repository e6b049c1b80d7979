// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/stage/message_marks.h"
#include "views/portable/stage/stage_facts.h"
#include "views/portable/stage/stage_key.h"
#include "views/stage/card_pictures.h"

#include <optional>

namespace ringside {

/// What stands on the stage besides the frame.
struct StageCaption {
    QString badge; ///< at the upper right, where the title leaves room; empty = none
    QString prompt; ///< large words in the middle (before the first run): "Press Run"
    QString promptDetail; ///< what will happen
    bool isReplay = false, isSimulated = false; ///< the title says so
    Rank highlighted = noRank;
    Rank pointedAt = noRank; ///< look here: a ring around the node
    QString pointer; ///< the number on the ring
};

/// Paints the scenes of the stage with their title and key, on any paint device: a widget, a
/// picture, paper. The ground depends on scenario, size and theme alone; the rest on the moment.
class StagePainter {
public:
    /// `plain`: for a hall, without the title and the figures about traffic.
    StagePainter(const Scenario&, const Theme&, const QFont&, const QRectF& area,
        bool plain = false, const SceneContext& = {});

    /// Nodes and links in place of a scene, with only the states in the key.
    void showNetwork(const Scenario&);
    /// The step that the frames belong to. Without one, a scene is drawn at rest.
    void setStep(const Scenario&, const RoundSlice&, const SliceIndex&, const FrameAnnotator&);
    /// Takes further simulated steps, for the next setStep(). The layout must stay the same.
    void setContext(const SceneContext& context) { m_context = context; }
    /// The numbers of the step's scene, for screen readers.
    QString description() const { return m_scene ? m_scene->description : QString(); }
    /// Where the frame's messages are drawn.
    std::vector<PlacedMark> marksOf(const StageFrame&) const;
    /// Leaves out the key of contributions, and their marks apart from the cross for a skipped one.
    void omitContributions();
    /// Leaves the right end of the header free for a button.
    void reserveCorner(double width) { m_cornerWidth = width; }
    void paintGround(QPainter&) const;
    /// `pictures` saves drawing cards that look as before; without it everything is drawn afresh.
    void paintMoment(
        QPainter&, const StageFrame&, const StageCaption&, CardPictures* pictures = nullptr) const;
    const StageLayout& layout() const { return m_layout; }
    /// What lies under a point: a node's rank, or noRank.
    Rank nodeAt(const QPointF&) const;
    /// A link within a finger's breadth of the point (marks of the frame count), or an empty one.
    Link linkAt(const QPointF&, const StageFrame&) const;

    /// The mark under a point as an index into the frame's messages; several that share a mark
    /// count as the first.
    std::optional<std::size_t> messageAt(const QPointF&, const StageFrame&) const;
    /// A ring around the mark of a message (an index into the round's messages), when it is on
    /// its way and has a mark of its own.
    void paintSelected(QPainter&, const StageFrame&, std::size_t message) const;

private:
    QFont sized(double pixels, bool bold = false) const;
    const Theme& theme() const { return m_shapes.style().theme; }
    void paintNetwork(QPainter&, const StageFrame&) const;
    void paintCards(QPainter&, const StageFrame&, Rank highlighted, CardPictures*) const;
    void paintKey(QPainter&, const StageFrame&, bool withTraffic) const;
    void paintHeader(QPainter&, const StageFrame&, const StageCaption&) const;
    void paintIdleHeader(QPainter&, const QRectF&, const StageFrame&, const StageCaption&) const;
    void paintPrompt(QPainter&, const StageCaption&) const;
    void paintPointer(QPainter&, const StageCaption&) const;
    QRectF promptRoom() const;
    QRectF promptDetail(const StageCaption&) const;
    bool hasPromptDetail(const StageCaption&) const;

    SceneContext m_context;
    StageLayout m_layout;
    ScenePainter m_shapes;
    std::shared_ptr<const StageScene> m_scene = m_layout.scene;
    bool m_marksContributions = true, m_keyFollowsStep = true;
    double m_cornerWidth = 0;
    std::vector<Link> m_links;
    TrafficSentence m_traffic;
    StageScene m_ground;
    std::vector<KeyEntry> m_key;
    QStringList m_omittedKey;
};

} // namespace ringside
