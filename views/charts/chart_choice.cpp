// SPDX-License-Identifier: GPL-3.0-or-later
// Which charts of the column are open, and which of them as tables.
#include "views/charts/chart_column.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/workload.h"
#include "views/figure/chart_panel.h"
#include "views/session/session.h"
#include "views/widgets/enlarge_area.h"

#include <QMenu>
#include <QScrollArea>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <utility>

namespace ringside {

namespace {

constexpr const char* tableSuffix = ":table";

/// Height in proportion to the others when there is room.
int stretchOf(ChartKind kind) {
    if (kind == ChartKind::Accuracy || kind == ChartKind::Loss)
        return 17;
    return kind == ChartKind::Waiting || kind == ChartKind::EpochHistory ? 31 : 52;
}

/// A chart that some runs need. It takes the place of another, so that the column need not scroll.
struct AutomaticChart {
    ChartKind kind, replaces;
    bool (*isNeeded)(const Scenario&);
};

template <Workload workload>
bool isWorkload(const Scenario& scenario) {
    return workloadOf(scenario) == workload;
}

bool appliesTo(ChartKind chart, const Scenario& scenario) {
    if (const std::optional<Capability> needs = chartInfo(chart).needs;
        needs && !supports(scenario, *needs))
        return false;
    const ArchitectureKind kind = executedKind(scenario);
    switch (chart) {
    case ChartKind::Streaks:
    case ChartKind::LongestStreak:
    case ChartKind::Quorums:
    case ChartKind::Drift:
        return isEager(kind);
    case ChartKind::Schedule:
    case ChartKind::MemoryOverTime:
        return splitsModel(kind) || (chart == ChartKind::MemoryOverTime && shardsState(kind));
    case ChartKind::Arrivals:
        return !splitsModel(kind);
    default:
        return true;
    }
}

constexpr std::array<AutomaticChart, 7> automaticCharts{{
    {ChartKind::Schedule, ChartKind::Waiting,
        [](const Scenario& scenario) {
            return splitsModel(scenario.architecture.kind)
                && !supports(scenario, Capability::GpuCosts);
        }},
    {ChartKind::Memory, ChartKind::Waiting,
        [](const Scenario& scenario) { return shardsState(executedKind(scenario)); }},
    {ChartKind::Memory, ChartKind::Accuracy, isWorkload<Workload::Transformer>},
    {ChartKind::Schedule, ChartKind::EpochTime, isWorkload<Workload::Transformer>},
    {ChartKind::Loss, ChartKind::Accuracy, isRegression},
    {ChartKind::StepTimes, ChartKind::EpochTime, isWorkload<Workload::Script>},
    {ChartKind::Bytes, ChartKind::Accuracy, isWorkload<Workload::Script>},
}};

} // namespace

void ChartColumn::makeChooser() {
    for (const ChartInfo& info : charts()) {
        QAction* action = m_chooser->addAction(chartTitle(info.kind), this,
            [this, kind = info.kind](bool open) { choose(kind, open); });
        action->setCheckable(true);
        action->setToolTip(chartSummary(info.kind));
        action->setData(int(info.kind));
    }
    m_chooser->setToolTipsVisible(true);
    connect(m_chooser, &QMenu::aboutToShow, this, [this] {
        for (QAction* action : m_chooser->actions())
            if (action->isCheckable())
                action->setVisible(action->isChecked()
                    || appliesTo(ChartKind(action->data().toInt()), m_session.scenario()));
    });
}

void ChartColumn::choose(ChartKind kind, bool open) {
    if (m_single)
        m_single = kind;
    setOpen(kind, open || m_single);
    reopenReplacedCharts();
    if (EnlargeArea* area = EnlargeArea::around(this))
        area->restore();
    fillColumn();
    if (ChartPanel* opened = panel(kind)) {
        opened->setFocus();
        QTimer::singleShot(
            0, opened, [this, opened] { m_scroll->ensureWidgetVisible(opened, 0, 0); });
    }
}

void ChartColumn::setSingleChart(bool single) {
    m_single = single ? current().value_or(ChartKind::EpochTime) : std::optional<ChartKind>();
    if (EnlargeArea* area = EnlargeArea::around(this))
        area->restore();
    fillColumn();
}

/// They open by themselves for the runs that need them, and are not saved as the user's choice.
void ChartColumn::openAutomaticCharts(bool mayOpen) {
    const bool showsChanges = m_session.store().phases().size() > 1
        && (m_session.state() != SessionState::Idle || m_session.showsScenario());
    if (m_automatic.contains(ChartKind::EpochHistory) && !showsChanges)
        setOpen(ChartKind::EpochHistory, false);
    for (const auto& [kind, replaces, isNeeded] : automaticCharts) {
        const bool needed = isNeeded(m_session.scenario());
        const bool isOpen = m_automatic.contains(kind) && m_automatic.at(kind) == replaces;
        if (!(needed ? mayOpen && !panel(kind) : isOpen))
            continue;
        if (const ChartPanel* other = panel(replaces); other && needed) {
            m_replaced[replaces] = other->isTableShown();
            setOpen(replaces, false);
        }
        if (m_single && needed && kind != ChartKind::Loss)
            m_single = kind;
        m_automatic[kind] = replaces;
        setOpen(kind, needed);
    }
    reopenReplacedCharts();
}

/// After a change, the time per epoch takes the place of the learning curve, which hardly shows it.
void ChartColumn::showEpochHistory() {
    const ChartPanel* accuracy = panel(ChartKind::Accuracy);
    const EnlargeArea* area = EnlargeArea::around(this);
    if (panel(ChartKind::EpochHistory) || !accuracy || m_single == ChartKind::Accuracy
        || (area && area->currentIndex() > 0)
        || !appliesTo(ChartKind::EpochHistory, m_session.scenario()))
        return;
    m_replaced[ChartKind::Accuracy] = accuracy->isTableShown();
    setOpen(ChartKind::Accuracy, false);
    m_automatic[ChartKind::EpochHistory] = ChartKind::Accuracy;
    setOpen(ChartKind::EpochHistory, true);
}

void ChartColumn::reopenReplacedCharts() {
    for (const auto& [kind, table] : std::map(m_replaced)) {
        const auto isInItsPlace = [kind = kind](const auto& pair) { return pair.second == kind; };
        if (std::ranges::none_of(m_automatic, isInItsPlace)) {
            setOpen(kind, true);
            m_panels[kind]->setTableShown(table);
        }
    }
}

void ChartColumn::closePanel(ChartPanel* panel) {
    if (m_epochTimeControl && panel->isAncestorOf(m_epochTimeControl)) {
        m_epochTimeControl->setParent(this);
    }
    panel->hide();
    panel->deleteLater(); // its own menu may have asked for it
}

void ChartColumn::setOpen(ChartKind kind, bool open) {
    const auto found = m_panels.find(kind);
    if (open == (found != m_panels.end()))
        return;
    if (EnlargeArea* area = EnlargeArea::around(this))
        area->restore();
    if (open) {
        m_panels[kind] = makePanel(kind);
        m_replaced.erase(kind);
    } else {
        ChartPanel* panel = found->second;
        m_panels.erase(found);
        m_automatic.erase(kind);
        closePanel(panel);
    }
    fillColumn();
    emit openChartsChanged();
}

void ChartColumn::fillColumn() {
    while (QLayoutItem* item = m_column->takeAt(0))
        delete item;
    if (m_single && !panel(*m_single) && !m_panels.empty())
        m_single = m_panels.begin()->first;
    const auto isShown
        = [this](ChartKind kind) { return panel(kind) && m_single.value_or(kind) == kind; };
    for (const auto& [kind, panel] : m_panels) {
        m_column->addWidget(panel, stretchOf(kind));
        panel->setVisible(isShown(kind));
        m_due.insert(kind);
    }
    for (QAction* action : m_chooser->actions())
        if (action->isCheckable()) // the window adds others
            action->setChecked(isShown(ChartKind(action->data().toInt())));
    fitHeights();
    wanted({});
}

QStringList ChartColumn::openCharts() const {
    std::map<ChartKind, bool> chosen = m_replaced;
    for (const auto& [kind, panel] : m_panels)
        if (!m_automatic.contains(kind))
            chosen[kind] = panel->isTableShown();
    QStringList ids;
    for (const auto& [kind, table] : chosen)
        ids << QLatin1String(chartInfo(kind).id) + QLatin1String(table ? tableSuffix : "");
    return ids;
}

void ChartColumn::setOpenCharts(const QStringList& ids) {
    std::map<ChartKind, bool> wantedCharts; // to whether as a table
    for (QString id : ids) {
        const bool table = id.endsWith(QLatin1String(tableSuffix));
        if (table)
            id.chop(qsizetype(qstrlen(tableSuffix)));
        if (const auto kind = chartFromId(id))
            wantedCharts[*kind] = table;
    }
    if (wantedCharts.empty())
        wantedCharts = {{ChartKind::EpochTime, false}, {ChartKind::Accuracy, false},
            {ChartKind::Waiting, false}};
    m_replaced.clear();
    for (const ChartInfo& info : charts())
        setOpen(info.kind, wantedCharts.count(info.kind) > 0);
    for (const auto& [kind, table] : wantedCharts)
        m_panels[kind]->setTableShown(table);
}

} // namespace ringside
