// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/curves_page.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/sample_count.h"
#include "views/charts/run_figures.h"
#include "views/explore/curve_choice.h"
#include "views/figure/chart_panel.h"
#include "views/portable/words/number_text.h"
#include "views/widgets/plain_label.h"

#include <QGridLayout>
#include <algorithm>

namespace ringside {

CurvesPage::CurvesPage(const std::function<ChartPanel*()>& createChart)
    : m_choice(new CurveChoice)
    , m_summary(wrappedLabel({}, "plain", this)) {
    m_grid = new ChartGrid([this, createChart] {
        ChartPanel* chart = createChart();
        connect(chart, &ChartPanel::curveHovered, this, &CurvesPage::highlight);
        connect(
            chart, &ChartPanel::curveClicked, this, [this](std::optional<ArchitectureKind> kind) {
                m_pinned = kind == m_pinned ? std::nullopt : kind;
                highlight(kind);
            });
        return chart;
    });
    connect(m_grid, &ChartGrid::arranged, this, &CurvesPage::selectionChanged);
    connect(m_choice, &CurveChoice::chosen, this, &CurvesPage::selectionChanged);
    connect(m_choice, &CurveChoice::hovered, this, &CurvesPage::highlight);
    auto* cells = new QGridLayout(this);
    cells->setContentsMargins({});
    cells->addWidget(m_grid, 0, 0);
    cells->addWidget(m_summary, 1, 0);
    cells->addWidget(m_choice, 0, 1, 2, 1);
    cells->setRowStretch(0, 1);
    cells->setColumnStretch(0, 1);
}

void CurvesPage::selectDefaults(const Scenario& scenario) {
    m_hovered.reset();
    m_pinned.reset();
    const std::vector<ArchitectureKind> kinds = relevantArchitectures(scenario);
    m_choice->setUsual(kinds);
    m_choice->setShown(kinds);
}

void CurvesPage::addArchitecture(ArchitectureKind kind) {
    auto shown = m_choice->shown();
    shown.push_back(kind);
    m_choice->setShown(shown);
}

void CurvesPage::setTheme(const Theme& theme) {
    m_choice->setTheme(theme);
}

void CurvesPage::highlight(std::optional<ArchitectureKind> hovered) {
    const auto before = m_hovered ? m_hovered : m_pinned;
    m_hovered = hovered;
    if ((m_hovered ? m_hovered : m_pinned) != before)
        emit selectionChanged();
}

void CurvesPage::showSummary(
    const Scenario& scenario, double computeSeconds, const std::optional<HostProfile>& host) {
    QStringList lines{bestSentence(scenario, computeSeconds, host),
        crossoverSentence(scenario, fastestBySize(scenario, computeSeconds))};
    const std::int64_t maxWorkers = assumedSampleCount(scenario) / scenario.training.batch
        / scenario.training.accumulationSteps;
    if (maxWorkers < exploreWorkers().back())
        lines << tr("Above %1 workers the global batch exceeds the data set. Increase its size to "
                    "extend the curves.")
                     .arg(countText(maxWorkers));
    if (scenario.cluster.gpusPerNode || scenario.cluster.racks > 1)
        lines << tr("Points are omitted where the architecture or worker count does not fit the "
                    "nodes or racks.");
    if (std::ranges::any_of(m_choice->shown(), splitsModel))
        lines << tr("Pipeline and tensor parallelism: %1 Impossible splits are omitted.")
                     .arg(splitScalingText(scenario));
    if (scenario.cluster.allreduceTable)
        lines << tr("Architectures without a ring allreduce use the network settings, not the "
                    "measured times.");
    lines.removeAll(QString());
    m_summary->setText(lines.join(u'\n'));
}

void CurvesPage::draw(const Scenario& scenario, const std::vector<ExploreCurve>& curves,
    const SimulatedEpochs& simulated, const Measurements& measurements) {
    constexpr std::array quantities{ExploreQuantity::EpochTime, ExploreQuantity::Throughput,
        ExploreQuantity::Traffic, ExploreQuantity::Parts};
    ExploreLook look{m_choice->shown(), m_hovered ? m_hovered : m_pinned};
    if (look.highlighted && !look.shows(*look.highlighted))
        look.highlighted.reset();
    for (std::size_t i = 0; i < quantities.size(); ++i)
        if (ChartPanel* chart = m_grid->charts()[i]; chart && !chart->isHidden())
            chart->setFigure(
                exploreFigure(quantities[i], scenario, curves, simulated, measurements, look));
}

} // namespace ringside
