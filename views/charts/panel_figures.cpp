// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/panel_figures.h"

#include "views/charts/figure_subjects.h"
#include "views/contributions/contribution_painter.h"
#include "views/contributions/contribution_words.h"
#include "views/figure/figure_picture.h"
#include "views/portable/moment/run_store.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct PanelFigureText {
    Q_DECLARE_TR_FUNCTIONS(PanelFigures)
};

class ContributionPlot : public FigurePicture {
public:
    ContributionPlot(ContributionRows rows, StepRange rounds)
        : m_rows(std::move(rows))
        , m_rounds(rounds) { }

    void paint(QPainter& painter, const QRectF& area, const Theme& theme, const QFont& font,
        const QStringList&) const override {
        const ContributionLayout layout
            = layoutContributionFigure(area, m_rows.workers(), keyLines());
        // Slightly wider, so that rounding adds no column.
        const ContributionWindow window{double(m_rounds.first),
            layout.plot.width() / double(m_rounds.last - m_rounds.first + 1) * (1 + 1e-9)};
        const ContributionPainter paints(layout, window, m_rows, theme, font);
        paints.paintMatrix(painter, std::nullopt);
        paints.paintKey(painter);
    }
    double preferredHeight() const override {
        constexpr double barsAndAxis = 40, maxRows = 260;
        return barsAndAxis + std::min(19.0 * m_rows.workers(), maxRows)
            + keyLines() * ContributionLayout::keyLineHeight;
    }
    FigureTable table(const QStringList&) const override {
        constexpr std::array words{"skipped", "fresh", "stale"}; // by ContributionCell::What
        FigureTable table{{"round", "worker", "contribution", "gradients", "staleness"}, {}};
        for (Step round = m_rounds.first; round <= m_rounds.last; ++round)
            for (Rank worker = 0; worker < m_rows.workers(); ++worker)
                if (const ContributionCell& cell = m_rows.cell(worker, round);
                    !m_rows.isDead(worker, round))
                    table.rows.push_back({qlonglong(round + 1), shortName(worker, m_rows.workers()),
                        QLatin1String(words[std::size_t(cell.what)]), cell.gradients, cell.age});
        return table;
    }

    QString result(const QStringList&) const override {
        return contributionResult(m_rows, m_rounds.first, m_rounds.last);
    }

private:
    int keyLines() const {
        return m_rows.hasOverwritten() || m_rows.hasLost() || m_rows.hasFull()
                || !m_rows.absences().empty()
            ? 2
            : 1;
    }

    ContributionRows m_rows;
    StepRange m_rounds;
};

} // namespace

StepRange stepsEndingAt(Step step, Step count, StepRange limits) {
    const Step first = std::max(limits.first, std::min(step, limits.last) - count + 1);
    return {first, std::min(limits.last, first + count - 1)};
}

void markAsPanel(Figure& figure, StepRange steps) {
    figure.source[QStringLiteral("steps")]
        = QStringLiteral("%1..%2").arg(steps.first + 1).arg(steps.last + 1);
    addStepsToSubtitle(figure, steps);
    figure.emptyText.clear();
}

Figure contributionFigure(const ChartData& data, const ContributionRows& rows, StepRange rounds) {
    Figure figure{.title = PanelFigureText::tr("Contributions"),
        .emptyText = rows.isEager() ? PanelFigureText::tr("These steps are not available.")
                                    : PanelFigureText::tr("This chart needs an eager-SGD run.")};
    if (!rows.isEager() || rounds.first < 0 || rounds.first > rounds.last
        || rounds.last >= rows.rounds())
        return figure;
    figure.legend = {{.word = PanelFigureText::tr("the bars count the workers that were ready")}};
    figure.picture = std::make_shared<ContributionPlot>(rows, rounds);
    describeRun(figure, data, contributionChartId, rounds);
    markAsPanel(figure, rounds);
    figure.subtitle
        = PanelFigureText::tr("rounds %L1 to %L2").arg(rounds.first + 1).arg(rounds.last + 1);
    return figure;
}

} // namespace ringside
