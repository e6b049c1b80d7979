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
    connect(curves, &QMenu::aboutToShow, this, [this, curves] { fillArchitectures(curves); });
    chart->addMenu(curves);
}

void ChartColumn::fillArchitectures(QMenu* menu) {
    menu->clear();
    const auto choose = [this](const std::optional<std::vector<ArchitectureKind>>& kinds) {
        m_choice.architectures = kinds;
        wanted({ChartKind::EpochTime, ChartKind::Accuracy, ChartKind::Loss});
    };
    const auto add = [&](const QString& text, bool checked, auto then) {
        QAction* action = menu->addAction(text, this, then);
        action->setCheckable(true);
        action->setChecked(checked);
        return action;
    };
    std::vector<ArchitectureKind> every;
    for (const ArchitectureGroup& family : architectureGroups())
        every.insert(every.end(), family.kinds.begin(), family.kinds.end());
    add(tr("&Published equation (arXiv 1909.02061)"), m_choice.equation, [this](bool on) {
        m_choice.equation = on;
        wanted({ChartKind::EpochTime});
    });
    menu->addSeparator();
    const auto& now = m_choice.architectures;
    auto* group = new QActionGroup(menu);
    group->addAction(add(tr("Automatic &choice"), !now, [choose] { choose(std::nullopt); }));
    group->addAction(add(tr("&All architectures"), now && now->empty(),
        [choose] { choose(std::vector<ArchitectureKind>()); }));
    menu->addSeparator();
    const std::vector<ArchitectureKind> shown = !now ? relevantArchitectures(m_session.scenario())
        : now->empty()                               ? every
                                                     : *now;
    for (const ArchitectureKind kind : every) {
        const bool on = std::find(shown.begin(), shown.end(), kind) != shown.end();
        QAction* action = add(architectureName(kind), on, [choose, shown, kind, on] {
            std::vector<ArchitectureKind> kinds = shown;
            on ? void(std::erase(kinds, kind)) : kinds.push_back(kind);
            choose(kinds);
        });
        action->setEnabled(!on || shown.size() > 1); // one curve stays
    }
}

} // namespace ringside
