// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/scaling_page.h"

#include "engine/scenario/architectures.h"
#include "engine/simulated/epoch_time.h"
#include "views/explore/explore_curves.h"
#include "views/figure/chart_panel.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/background_estimates.h"
#include "views/scenario/choice_list.h"
#include "views/widgets/plain_label.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QPushButton>

#include <algorithm>
#include <cmath>

namespace ringside {

ScalingPage::ScalingPage(const std::function<ChartPanel*()>& createChart)
    : m_answer(wrappedLabel({}, "lessonValue", this))
    , m_ownNetwork(new ElidedLabel("plain", this))
    , m_otherNetwork(new QComboBox)
    , m_hint(wrappedLabel({}, "secondary", this)) {
    m_otherNetwork->setAccessibleName(tr("Network to compare with"));
    m_otherNetwork->setToolTip(m_otherNetwork->accessibleName());
    addChoices(m_otherNetwork, clusterNetworkChoices());
    setOtherNetwork(networkNamed("infiniband-100"));
    connect(m_otherNetwork, &QComboBox::activated, this, &ScalingPage::otherNetworkChosen);

    auto* charts = new QHBoxLayout;
    for (ChartPanel*& chart : m_charts) {
        chart = createChart();
        charts->addWidget(chart, 1);
        connect(chart, &ChartPanel::markerClicked, this,
            [this](double x) { emit workersChosen(int(std::lround(std::exp2(x)))); });
    }
    auto* sources = new QPushButton(tr("Sources of the presets"));
    sources->setObjectName(QStringLiteral("link"));
    connect(sources, &QPushButton::clicked, this, &ScalingPage::sourcesWanted);
    auto* footnote = new QHBoxLayout;
    footnote->addWidget(m_hint, 1);
    footnote->addWidget(sources);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(makeTable());
    column->addLayout(charts, 1);
    column->addLayout(footnote);
}

QWidget* ScalingPage::makeTable() {
    auto* panel = new QFrame;
    panel->setObjectName(QStringLiteral("panel"));
    panel->setMinimumWidth(600); // a long value must not widen the window
    auto* grid = new QGridLayout(panel);
    grid->setContentsMargins(14, 10, 14, 10);
    grid->setHorizontalSpacing(12);
    QStringList headings;
    for (const ScalingQuantity quantity : scalingQuantities)
        headings << scalingTitle(quantity);
    headings << tr("Simulated step");
    const int buttonColumn = int(headings.size()) + 1;
    grid->addWidget(m_answer, 0, 0, 1, buttonColumn + 1);
    grid->addWidget(plainLabel(tr("Network"), "secondary", panel), 1, 0);
    m_ownNetwork->setContentsMargins(9, 0, 0, 0);
    grid->addWidget(m_ownNetwork, 2, 0);
    grid->addWidget(m_otherNetwork, 3, 0);
    for (int column = 1; column < buttonColumn; ++column) {
        grid->addWidget(
            plainLabel(headings[column - 1], "secondary", panel), 1, column, Qt::AlignRight);
        grid->setColumnStretch(column, 1);
    }
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const int line = int(i) + 2;
        int column = 1;
        for (QLabel*& value : m_rows[i].values)
            grid->addWidget(value = plainLabel({}, "value", panel), line, column++, Qt::AlignRight);
        grid->addWidget(
            m_rows[i].simulated = plainLabel({}, "plain", panel), line, column, Qt::AlignRight);
        auto* animate = new QPushButton(tr("Animate"));
        animate->setAccessibleName(tr("Animate network %1").arg(i + 1));
        animate->setToolTip(tr("Simulates a few steps and shows them in the Run tab"));
        connect(animate, &QPushButton::clicked, this,
            [this, i] { emit animationWanted(m_curves[i].input.scenario); });
        grid->addWidget(animate, line, buttonColumn);
    }
    return panel;
}

void ScalingPage::setOtherNetwork(const LinkPreset& network) {
    m_otherNetwork->setCurrentIndex(int(&network - clusterNetworks().data()));
}

void ScalingPage::showRow(const Row& row, const ScalingCurve& curve) {
    const EpochEstimate& estimate = curve.selected.estimate;
    const QString prefix
        = estimate.source == EstimateSource::Approximation ? QStringLiteral("≈ ") : QString();
    for (std::size_t i = 0; i < row.values.size(); ++i)
        row.values[i]->setText(prefix + scalingValueText(scalingQuantities[i], estimate));
    m_pending = m_pending || std::ranges::any_of(curve.points, &ScalingPoint::pending);
    // The selected point may take half a minute, which is enough for FSDP on 1,024 workers.
    constexpr double maxTransfersPerStep = 3e7;
    if (transfersPerStep(curve.input.scenario) > maxTransfersPerStep) {
        row.simulated->setText(tr("too many messages"));
    } else if (const auto simulated = BackgroundEstimates::instance().request(curve.input)) {
        row.simulated->setText(simulated->source == EstimateSource::Simulation
                ? durationText(simulated->stepSeconds)
                : tr("failed"));
    } else {
        row.simulated->setText(tr("pending …"));
        m_pending = true;
    }
}

void ScalingPage::showSetup(const Setup& setup) {
    m_curves
        = compareNetworks(setup, clusterNetworks()[std::size_t(m_otherNetwork->currentIndex())]);
    m_pending = false;
    m_answer->setText(comparisonSentence(m_curves));
    m_ownNetwork->setText(m_curves[0].network);
    for (std::size_t i = 0; i < m_rows.size(); ++i)
        showRow(m_rows[i], m_curves[i]);
    for (std::size_t i = 0; i < m_charts.size(); ++i)
        m_charts[i]->setFigure(scalingFigure(scalingQuantities[i], m_curves));
    QStringList hints{tr("The batch size per worker is constant. Click a point to select it.")};
    if (splitsModel(setup.scenario.architecture.kind))
        hints = {splitScalingText(setup.scenario),
            tr("The global batch is constant, and impossible splits are omitted.")};
    if (const auto& table = setup.scenario.cluster.allreduceTable)
        hints << tr("Only the first network uses the table, and only %1 workers were measured.")
                     .arg(table->workers);
    hints << theoryText(std::string(m_curves[0].points.back().estimate.formulaLimit));
    m_hint->setText(hints.join(u' ').trimmed());
}

} // namespace ringside
