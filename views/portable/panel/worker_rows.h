// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/contribution_rows.h"
#include "views/portable/panel/wait_rows.h"
#include "views/portable/scene/scene.h"

#include <QCoreApplication>

#include <optional>
#include <utility>
#include <vector>

namespace ringside {

/// In font sizes. The panel's heading and its key each take one text line.
inline constexpr double workerTextLine = 1.7, workerMargin = 0.7;

/// One row per worker, with the time that it has waited and, for eager-SGD, its contributions. The
/// Run tab, the exports and the web pages paint its scene.
class WorkerRows {
    Q_DECLARE_TR_FUNCTIONS(ringside::WorkerPanel)

public:
    /// With the staleness of a stale contribution.
    using RoundMark = std::pair<Contribution, int>;

    /// The rounds that have a column: those up to the current one, live or in a replay, or those
    /// around it.
    enum class Marks : std::uint8_t { Live, Replay, Around };
    struct MarkColumns {
        Step first = 0;
        int count = 0;
        double left = 0, pitch = 0;
    };

    /// The first two outlive it. `round` is the current one, or negative for no marks. The text is
    /// smaller than `fontPixels` if that gives up to eight workers a row each.
    WorkerRows(const WaitRows& waits, const ContributionRows& contributions, Step round,
        Marks marks, const QRectF& area, double fontPixels);

    /// It exceeds the area's height only to show up to eight rows.
    double height() const;
    double bottom() const { return m_area.top() + height(); }
    /// All workers if they fit; otherwise those that differ most, and then the median.
    const std::vector<WorkerWait>& rows() const { return m_rows; }
    /// noRank gives the median. A dead worker has none.
    std::optional<RoundMark> mark(Rank worker, Step round) const;
    QString description() const;
    MarkColumns markColumns() const;
    StageScene scene() const;

private:
    int rowCount() const;
    /// Line -1 has the headings, and the one after the rows has the key.
    QRectF line(int row) const;
    QRectF barsOf(const QRectF& row, const MarkColumns&) const;
    void drawHeadings(StageScene&, const MarkColumns&) const;
    void drawRow(StageScene&, const QRectF& row, const MarkColumns&, const WorkerWait&) const;
    void drawKey(StageScene&, const MarkColumns&) const;

    const WaitRows& m_waits;
    const ContributionRows& m_contributions;
    Step m_round;
    Marks m_marks;
    QRectF m_area;
    double m_em;
    std::vector<WorkerWait> m_rows;
};

} // namespace ringside
