// SPDX-License-Identifier: GPL-3.0-or-later
// The options in the menus of charts: seconds or epochs, samples or steps, and the curves.
#include "views/charts/chart_column.h"
#include "views/charts/run_figures.h"
#include "views/figure/chart_panel.h"
#include "views/portable/words/catalog_words.h"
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
            [this] { return m_choice.clock == LearningClock::Seconds ? 0 : 1; },
            [this](int index) {
                setClock(index == 0 ? LearningClock::Seconds : LearningClock::Epochs);
            });
    if (kind == ChartKind::Throughput)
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
                change(on);
                wanted({ChartKind::EpochTime, ChartKind::Accuracy, ChartKind::Loss});
            });
    };
    TriedCurves* curves = &m_tried.curves();
    const std::vector<TriedCurves::Entry> shown = curves->shown();
    const QStringList names = curveNames(curves->curves()).names;
    QMenu *pins = menu->addMenu(tr("P&in")), *removals = menu->addMenu(tr("&Remove"));
    for (qsizetype index = 0; const TriedCurves::Entry& entry : shown) {
        const int id = entry.id;
        QAction* pin
            = add(pins, names[index], [curves, id](bool on) { curves->setPinned(id, on); });
        pin->setCheckable(true);
        pin->setChecked(entry.isPinned);
        add(removals, names[index++], [curves, id](bool) { curves->remove(id); });
    }
    pins->setEnabled(!shown.empty());
    removals->setEnabled(shown.size() > 1);
    QMenu* additions = menu->addMenu(tr("&Add"));
    additions->setEnabled(!shown.empty());
    for (const ArchitectureGroup& family : architectureGroups())
        for (const ArchitectureKind kind : family.kinds)
            add(additions, architectureName(kind), [curves, kind](bool) {
                curves->add(kind);
            })->setEnabled(curves->canAdd(kind));
    QAction* equation = add(menu, tr("Published equation (arXiv 1909.02061)"),
        [this](bool on) { m_choice.equation = on; });
    equation->setCheckable(true);
    equation->setChecked(m_choice.equation);
}

} // namespace ringside
