// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/contributions/contribution_layout.h"
#include "views/portable/moment/contribution_rows.h"
#include "views/portable/theme/theme.h"

#include <QFont>
#include <QPainter>

#include <utility>

namespace ringside {

/// A cell of the matrix.
struct ContributionPlace {
    Rank worker = noRank;
    Step round = 0;
    bool operator==(const ContributionPlace&) const = default;
};

/// Draws the contribution matrix: rows workers, columns rounds; filled = in time, half = late, with
/// its age in rounds, hollow = nothing new, cross = overwritten. Columns too narrow for that become
/// boxes, columns narrower than a pixel shares of the rounds in it: in time at full height, late at
/// half of it.
class ContributionPainter {
public:
    ContributionPainter(const ContributionLayout& layout, const ContributionWindow& window,
        const ContributionRows& rows, const Theme& theme, const QFont& font);

    void paintGround(QPainter& painter) const;
    /// Title at the left; right of it the facts, which replace the key if they are long. `right` =
    /// where the header's room ends.
    void paintHeader(QPainter& painter, const QString& facts, double right) const;
    void paintKey(QPainter& painter) const;
    void paintEmpty(QPainter& painter, const QString& sentence) const;
    /// `current` is the animation's round, whose number is highlighted.
    void paintMatrix(QPainter& painter, std::optional<Step> current) const;
    void paintLedger(QPainter& painter) const;
    /// The band of the round in which the lens is.
    void paintPlayhead(QPainter& painter, Step round) const;
    /// A frame around a cell, and from the round that its oldest gradient was computed for a thread
    /// to it.
    void paintPlace(QPainter& painter, const ContributionPlace& place) const;
    /// Whether columns are wide enough for circles.
    bool showsCircles() const;

private:
    QFont sized(double pixels, bool bold = false) const;
    std::pair<Step, Step> roundsOnScreen() const;
    QRectF circle(Rank worker, Step round) const;
    /// Draws the entries of the key that fit, or only measures them if `painter` is null. Returns
    /// whether all fit.
    struct Occurring {
        bool stale = false, skipped = false, dropped = false, lost = false, full = false,
             dead = false, both = false;
    };
    bool paintLegend(QPainter* painter, const Occurring&, bool brief) const;
    /// The factor by which the worker is slow in the rounds on screen; 0 if it is no straggler.
    double slowdownOf(Rank worker) const;
    /// Whether the row gets text where only every `every`-th row can. Stragglers always do.
    bool isLabelled(Rank worker, int every) const;
    void paintNames(QPainter& painter) const;
    void paintQuorums(QPainter& painter) const;
    /// Bands of the rounds that waited for everybody.
    void paintFullRounds(QPainter& painter) const;
    void paintNeeded(QPainter& painter) const;
    void paintLimits(QPainter& painter) const;
    void paintAxis(QPainter& painter, std::optional<Step> current) const;
    void paintCircles(QPainter& painter) const;
    void paintCircle(QPainter& painter, const QRectF& place, const ContributionCell& cell) const;
    void paintThread(QPainter& painter, const QPointF& from, const QPointF& end, double high) const;
    void paintShares(QPainter& painter) const;
    void paintAbsences(QPainter& painter) const;
    void paintShare(QPainter& painter, Rank worker, const QRectF& box, Step from, Step to) const;

    const ContributionLayout& m_layout;
    const ContributionWindow& m_window;
    const ContributionRows& m_rows;
    const Theme& m_theme;
    QColor m_fresh; ///< of the bars that stand for fresh gradients
    QFont m_font;
    std::vector<Slowdown> m_stragglers;
};

} // namespace ringside
