// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/learning_picture.h"
#include "engine/answer/setup_answer.h"
#include "views/portable/scene/scene.h"

#include <QCoreApplication>

namespace ringside {

struct LearningSceneText {
    Q_DECLARE_TR_FUNCTIONS(LearningScene)
};

/// The gradients of four workers in a ring's first step.
struct CollectivesPicture {
    ChunkValues values;
    std::string play; ///< one of collectiveIds, or "all"; if empty, the results stay hidden
    bool operator==(const CollectivesPicture&) const = default;
};

/// A learning picture with the names and colours of its pair.
struct NamedPicture {
    std::shared_ptr<const LearningPicture> picture; ///< null if there is none
    QString baseline;
    PricePair<SetupColour> colours;
    std::optional<CollectivesPicture> collectives; ///< in place of that

    bool isEmpty() const { return !picture && !collectives; }
    bool operator==(const NamedPicture& other) const {
        return picture == other.picture && baseline == other.baseline
            && collectives == other.collectives;
    }
    QString title() const;
    /// What it shows, for screen readers.
    QString description() const;
};
NamedPicture pictureOfAnswer(const SetupAnswer&);
/// For two runs without an answer.
NamedPicture namedPicture(std::shared_ptr<const LearningPicture>);

/// Its times are those of the playback. Painters scale its area uniformly.
struct LearningScene {
    StageScene scene;
    std::vector<Time> stops; ///< one per update that it shows
    std::vector<Time> slides; ///< the moments that tell the story; the last one stands alone
    std::vector<std::pair<QRectF, Time>> links; ///< a click there plays from that time
    Time start; ///< where playback begins
    Time end; ///< then it repeats from its first stop
};
/// The area has about the proportions of `size`, which must not be empty.
LearningScene learningScene(const NamedPicture&, const QSizeF& size, bool hasTitle = true);

// What learningScene() chooses from, each in a file of its name. They draw below the title.
void drawRecognitionScene(LearningScene&, const NamedPicture&, const QRectF& room);
void drawOvershootScene(LearningScene&, const NamedPicture&, const QRectF& room);
void drawCollectivesScene(LearningScene&, const CollectivesPicture&, const QRectF& room);
QString collectivesDescription(const CollectivesPicture&);

inline constexpr int maxRecognitionClasses = 12;
/// The class's typical image, or else a filled square.
QString classImage(const LearningPicture&, std::size_t label);
/// "Ring (baseline)", and shorter alternatives.
QStringList baselineLabels(const NamedPicture&);

} // namespace ringside
