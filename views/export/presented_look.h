// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/panel_painter.h"
#include "views/export/presented_result.h"
#include "views/portable/moment/round_slice.h"
#include "views/portable/scene/learning_scene.h"
#include "views/portable/theme/theme.h"

#include <QFont>
#include <QRectF>

#include <memory>
#include <optional>
#include <vector>

class QPainter;

namespace ringside {

/// The presented Run or Compare tab around its animation. It is made on the GUI thread, which
/// charts need, and paints on any thread.
class PresentedLook {
public:
    /// It has the shape of `pixels`, and the size of size().
    PresentedLook(std::shared_ptr<const PresentedResult> result, const QSize& pixels, bool dark,
        bool isSideBySide, double pictureShare);

    QSizeF size() const { return m_size; }
    const QFont& font() const { return m_font; }
    /// For the animation, or for those of several runs.
    QRectF stageRect() const { return m_step.stage; }
    /// For the picture of a pipeline.
    Reason reason() const { return m_result->answer.mainReason(); }
    const std::optional<BaselineStep>& baselineStep() const { return m_baselineStep; }
    /// Whether its panel has the marks that the workers would otherwise have.
    bool showsContributions() const;
    /// Whether the result has more to show than fits beside the animation.
    bool hasResultSlide() const { return m_result->hasPanel || !m_result->charts.empty(); }

    /// What replaces the animation; null unless the result shows the learning. It may have no
    /// shapes.
    const LearningScene* learning() const {
        return m_result->showsLearning ? &m_learning : nullptr;
    }
    /// The whole frame, at a moment of that scene.
    void paintLearning(QPainter&, Time moment) const;

    /// Everything but the animation, at a moment of a step.
    void paint(QPainter&, const RoundSlice&, Time moment) const;
    /// The answer with its panel and charts, and no animation.
    void paintResult(QPainter&, const RoundSlice&) const;

private:
    struct Chart {
        QRectF rect;
        QByteArray picture; ///< a QPicture cannot play on two threads
    };
    struct Places {
        QRectF stage, panel;
        QFont font; ///< of the panel
        bool omitsBars = false;
        std::vector<Chart> charts;
    };

    PanelPainter panelPainter(const Places&) const;
    WorkerRows rowsOfPanel(const Places&, Step round, bool isReplay) const;
    double panelHeight(const Places&) const;
    /// Side by side.
    void recordCharts(Places&, const QRectF& room) const;
    void paintAround(QPainter&, const Places&, const RoundSlice&, std::optional<Time> moment) const;
    void paintPanel(QPainter&, const Places&, const RoundSlice&, std::optional<Time> moment) const;
    /// Returns its height. Without a painter, it only measures.
    double paintAnswer(QPainter*) const;

    std::shared_ptr<const PresentedResult> m_result;
    QSizeF m_size;
    Theme m_theme;
    QFont m_font;
    QString m_setup; ///< in place of the setup bar
    std::optional<BaselineStep> m_baselineStep;
    Places m_step, m_last;
    LearningScene m_learning{.slides = {Time()}};
};

} // namespace ringside
