// SPDX-License-Identifier: GPL-3.0-or-later
// The options in the menus of charts: seconds or epochs, samples or steps, and the curves.
#include "engine/words/catalog_words.h"
#include "views/charts/chart_column.h"
#include "views/charts/run_figures.h"
#include "views/figure/chart_panel.h"
#include "views/scenario/architecture_box.h"
#include "views/session/session.h"

#include <QActionGroup>
#include <QMenu>

#include <algorithm>

namespace ringside {

void ChartColumn::addOptionMenus(ChartKind kind, ChartPanel* chart) {
    const auto addChoice = [chart](const QString& title, const QStringList& texts, auto current,
                               auto choose) {
        auto* menu = new QMenu(title, chart);
        auto* group = new QActionGroup(menu);
        for (int index = 0; index < texts.size(); ++index)
            group
                ->addAction(menu->addAction(texts[index], menu, [choose, index] { choose(index); }))
                ->setCheckable(true);
        connect(menu, &QMenu::aboutToShow, menu,
            [group, current] { group->actions().at(current())->setChecked(true); });
        chart->addMenu(menu);
    };
    if (kind == ChartKind::Accuracy || kind == ChartKind::Loss)
        addChoice(
            tr("Plot against"), {tr("seconds"), tr("epochs")},
            [this] { return choice().clock == LearningClock::Seconds ? 0 : 1; },
            [this](int index) {
                setClock(index == 0 ? LearningClock::Seconds : LearningClock::Epochs);
            });
    if (kind == ChartKind::Throughput && !showsTransformer())
        addChoice(
            tr("Unit"), {tr("samples/s"), tr("steps/s")},
            [this] { return m_choice.throughput == ThroughputUnit::Samples ? 0 : 1; },
            [this](int index) {
                m_choice.throughput = index == 0 ? ThroughputUnit::Samples : ThroughputUnit::Rounds;
                wanted({ChartKind::Throughput});
            });
    if (kind != ChartKind::EpochTime)
        return;
    if (m_epochTimeOptions)
        chart->addMenu(m_epochTimeOptions);
    auto* curves = new QMenu(tr("Curves"), chart);
    connect(curves, &QMenu::aboutToShow, this, [this, curves] { fillCurves(curves); });
    chart->addMenu(curves);
}

void ChartColumn::fillCurves(QMenu* menu) {
    menu->clear();
    qDeleteAll(menu->findChildren<QMenu*>(QString(), Qt::FindDirectChildrenOnly));
    const auto add = [this](QMenu* parent, QString text, auto change) {
        return parent->addAction(
            text.replace(u'&', QStringLiteral("&&")), this, [this, change](bool on) {
                CurveSelection selection = m_results.curveSelection();
                change(selection, on);
                m_results.setCurves(selection, m_results.showsEquation());
            });
    };
    const ComparedSetup& setup = *m_results.tried().shownSetup();
    const ScenarioRequest request = setupOfCurves(setup.request);
    const Scenario own = request.adapted().scenario;
    const std::vector<EpochCurves::Line>& lines = m_results.curves().lines;
    QMenu *pins = menu->addMenu(tr("P&in")), *removals = menu->addMenu(tr("&Remove"));
    for (const EpochCurves::Line& line : lines) {
        if (line.isFaint)
            continue;
        const Scenario curve = line.setup;
        QAction* pin = add(pins, line.name,
            [curve](CurveSelection& selection, bool on) { selection.setPinned(curve, on); });
        pin->setCheckable(true);
        pin->setChecked(m_results.curveSelection().isPinned(curve));
        const bool isCompared = line.contains(own, m_results.measurements())
            || (setup.baseline
                && line.contains(setup.baseline->scenario, m_results.measurements()));
        add(removals, line.name, [curve](CurveSelection& selection, bool) {
            selection.remove(curve);
        })->setEnabled(!isCompared);
    }
    QMenu* additions = menu->addMenu(tr("&Add"));
    for (QMenu* list : {pins, removals, additions})
        list->setEnabled(!lines.empty());
    Scenario oneServer = request.scenario();
    oneServer.architecture.servers = 1;
    for (const ArchitectureGroup& family : architectureGroups())
        for (const ArchitectureKind kind : family.kinds) {
            const Adaptation rival = request.withValues(oneServer, {}).under(kind).adapted();
            const auto isShown = [&](const EpochCurves::Line& line) {
                return line.contains(rival.scenario, m_results.measurements());
            };
            add(additions, architectureName(kind),
                [curve = rival.scenario](
                    CurveSelection& selection, bool) { selection.setPinned(curve, true); })
                ->setEnabled(isFairRival(own, rival) && std::ranges::none_of(lines, isShown));
        }
    QAction* equation = menu->addAction(tr("Published equation (arXiv 1909.02061)"), this,
        [this](bool on) { m_results.setCurves(m_results.curveSelection(), on); });
    equation->setCheckable(true);
    equation->setChecked(m_results.showsEquation());
}

} // namespace ringside
