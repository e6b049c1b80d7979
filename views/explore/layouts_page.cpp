// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/layouts_page.h"

#include "engine/scenario/settings.h"
#include "views/explore/quantity_slider.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/fault_text.h"
#include "views/portable/words/number_text.h"
#include "views/runs/result_table.h"
#include "views/widgets/plain_label.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QCoreApplication>
#include <QPushButton>

#include <algorithm>

namespace ringside {

namespace {

QString layoutLabel(const ParallelGrid& grid) {
    return QStringLiteral("%1 × %2 × %3").arg(grid.replicas).arg(grid.stages).arg(grid.tensorRanks);
}

QString layoutRemark(const Layout& layout, const Scenario& scenario) {
    const ParallelGrid& grid = layout.grid;
    switch (layout.status) {
    case LayoutStatus::Fits:
        return {};
    case LayoutStatus::OverLimit:
        return LayoutsPage::tr("over the limit");
    case LayoutStatus::UnevenBatch:
        return LayoutsPage::tr("impossible: %1 replicas do not divide the global batch")
            .arg(grid.replicas);
    case LayoutStatus::TooFewLayers:
        return LayoutsPage::tr("impossible: needs %1 layers, but the model has %2")
            .arg(grid.stages * grid.layersPerBlock())
            .arg(scenario.model.layers.size() - 1);
    case LayoutStatus::OddLayers:
        return LayoutsPage::tr("impossible: tensor parallelism needs an even number of layers");
    case LayoutStatus::NarrowLayer:
        return LayoutsPage::tr("impossible: a hidden layer has fewer than %1 units")
            .arg(grid.tensorRanks);
    case LayoutStatus::Invalid:
        break;
    }
    return faultText(layout.error);
}

QString settingLabels(const std::vector<std::string>& paths) {
    QStringList labels;
    for (const std::string& path : paths)
        labels << QCoreApplication::translate("ScenarioField", setting(path)->label);
    return labels.join(QStringLiteral(", "));
}

QString droppedSettingsText(const std::vector<Layout>& layouts) {
    const DroppedSettings dropped = droppedSettingsOf(layouts);
    QStringList sentences;
    if (!dropped.byAll.empty())
        sentences
            << LayoutsPage::tr("Ignored by all layouts: %1.").arg(settingLabels(dropped.byAll));
    if (!dropped.bySplitLayouts.empty())
        sentences << LayoutsPage::tr("Ignored by layouts that split the model: %1.")
                         .arg(settingLabels(dropped.bySplitLayouts));
    return sentences.join(u' ');
}

ResultRow layoutRow(const Layout& layout, const Scenario& scenario, double slowest) {
    const ParallelGrid& grid = layout.grid;
    const QString remark = layoutRemark(layout, scenario);
    const auto style
        = layout.status == LayoutStatus::Fits ? ResultRow::Style::Normal : ResultRow::Style::Dimmed;
    if (!layout.isPossible())
        return {{{layoutLabel(grid) + QStringLiteral(" – ") + remark}}, style};
    QString schedule = grid.stages > 1 ? scheduleName(grid.schedule) : QStringLiteral("–");
    if (grid.virtualStages > 1)
        schedule += QStringLiteral(", v = %1").arg(grid.virtualStages);
    ResultCell step{durationText(layout.stepSeconds)};
    if (!layout.simulated)
        step = {QStringLiteral("≈ ") + step.text,
            LayoutsPage::tr("Estimated by formula: too large to simulate")};
    return {{{layoutLabel(grid)}, {schedule}, {QString::number(grid.microbatches)}, step,
                {.bar = layout.stepSeconds / slowest}, {shareText(layout.idleFraction)},
                {bytesText(layout.peakBytes)}, {remark}},
        style};
}

QString layoutsSentence(const LayoutRanking& result) {
    const Scenario& scenario = result.setup.scenario;
    if (scenario.cluster.gradientBytes)
        return LayoutsPage::tr(
            "Layouts need the model's layers, but this scenario has only a gradient size.");
    if (result.layouts.empty())
        return result.errors.empty() ? QString() : faultText(result.errors.front());
    const Layout& best = result.layouts.front();
    const QString subject
        = LayoutsPage::tr("%1, global batch %2: ")
              .arg(workersText(scenario.cluster.workers), countText(globalBatch(scenario)));
    if (best.status != LayoutStatus::Fits)
        return subject + LayoutsPage::tr("no layout fits.");
    return subject
        + LayoutsPage::tr("%1 is fastest, with %2 per step and %3 per worker.")
              .arg(layoutLabel(best.grid), durationText(best.stepSeconds),
                  bytesText(best.peakBytes));
}

} // namespace

LayoutsPage::LayoutsPage(QWidget* parent)
    : QWidget(parent)
    , m_answer(wrappedLabel({}, "lessonValue", this))
    , m_dropped(wrappedLabel({}, "secondary", this))
    , m_limited(new QCheckBox(tr("Limit the memory")))
    , m_limit(new QuantitySlider(
          tr("Memory per worker"), Unit::Bytes, 1e4, 1e9, QuantitySlider::Scale::Logarithmic))
    , m_table(new ResultTableView(tr("Layouts")))
    , m_animate(new QPushButton(tr("Animate"))) {
    m_limit->setLimits(1, 1e15);
    m_limit->setValue(1e6);
    m_animate->setToolTip(tr("Simulates a few steps and shows them in the Run tab"));

    auto* controls = new QHBoxLayout;
    controls->setSpacing(16);
    controls->addWidget(m_limited);
    controls->addWidget(m_limit, 1);
    controls->addStretch(1);
    controls->addWidget(m_animate);
    auto* panel = new QFrame;
    panel->setObjectName(QStringLiteral("panel"));
    auto* inside = new QVBoxLayout(panel);
    inside->setContentsMargins(14, 10, 14, 10);
    inside->addWidget(m_answer);
    inside->addWidget(m_dropped);
    m_dropped->hide();
    inside->addLayout(controls);
    inside->addWidget(m_table, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(panel, 1);
    column->addWidget(wrappedLabel(
        tr("All layouts train on the same global batch. Each uses its fastest schedule and "
           "micro-batch "
           "count that fit. Memory covers weights, gradients, optimizer state and activations."),
        "secondary", this));

    connect(m_limited, &QCheckBox::clicked, this, &LayoutsPage::search);
    connect(m_limit, &QuantitySlider::moved, this, [this] {
        m_limited->setChecked(true);
        search();
    });
    connect(&m_search, &LatestJob::changed, this, &LayoutsPage::showResult);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &LayoutsPage::showSelection);
    connect(m_table, &QTreeWidget::itemDoubleClicked, m_animate, &QPushButton::click);
    connect(m_animate, &QPushButton::clicked, this, [this] {
        if (const Layout* layout = selected())
            emit animationWanted(layout->setup);
    });
}

void LayoutsPage::showSetup(const Setup& setup) {
    m_setup = setup;
    search();
}

void LayoutsPage::setTheme(const Theme& theme) {
    m_table->setTheme(theme);
}

const Layout* LayoutsPage::selected() const {
    const std::vector<Layout>& layouts = m_ranking.layouts;
    const auto row = static_cast<std::size_t>(m_table->currentRow());
    return !pending() && row < layouts.size() && layouts[row].isPossible() ? &layouts[row]
                                                                           : nullptr;
}

QString LayoutsPage::selectionText() const {
    if (pending())
        return tr("Simulating the layouts …");
    const Layout* layout = selected();
    return layout
        ? tr("The buttons on the right use the selected layout, %1.").arg(layoutLabel(layout->grid))
        : tr("No layout is selected, so the buttons on the right use the sliders' scenario.");
}

void LayoutsPage::search() {
    if (!m_setup)
        return;
    const LayoutRanking wanted{
        *m_setup, m_limited->isChecked() ? std::optional(m_limit->value()) : std::nullopt};
    const auto rank = [this, wanted](const LatestJob::Control& job) {
        LayoutRanking ranking = wanted;
        try {
            ranking.layouts = rankLayouts(wanted.setup, wanted.memoryLimit, job.keepGoing);
        } catch (const ScenarioError& error) {
            ranking.errors = error.faults();
        } catch (const Error& error) {
            ranking.errors = {{"", error.what()}};
        }
        job.post([this, ranking] { m_ranking = ranking; });
    };
    constexpr int pauseMs = 120;
    if (m_ranking.setup.scenario == wanted.setup.scenario
        && m_ranking.setup.measuredSeconds == wanted.setup.measuredSeconds
        && m_ranking.memoryLimit == wanted.memoryLimit)
        m_search.cancel();
    else
        m_search.start(rank, pauseMs);
    showSelection();
}

void LayoutsPage::showResult() {
    const LayoutRanking& result = m_ranking;
    m_answer->setText(layoutsSentence(result));
    m_dropped->setText(droppedSettingsText(result.layouts));
    m_dropped->setHidden(m_dropped->text().isEmpty());
    double slowest = 0;
    for (const Layout& layout : result.layouts)
        slowest = std::max(slowest, layout.stepSeconds);
    ResultTable table{{tr("Data × pipeline × tensor"), tr("Schedule"), tr("Micro-batches"),
                          tr("Step time"), QString(), tr("Idle"), tr("Peak memory"), QString()},
        {}};
    for (const Layout& layout : result.layouts)
        table.rows.push_back(layoutRow(layout, result.setup.scenario, slowest));
    m_table->setTable(table);
    m_table->setCurrentRow(0);
    showSelection();
}

void LayoutsPage::showSelection() {
    m_animate->setEnabled(selected() != nullptr);
    emit changed();
}

} // namespace ringside
