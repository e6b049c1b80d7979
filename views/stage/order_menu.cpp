// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/order_menu.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/words/catalog_words.h"

#include <QApplication>
#include <QInputDialog>
#include <QMenu>

#include <algorithm>

namespace ringside {

namespace {

QString linkName(Link link, int workers) {
    return capital(
        StageText::tr("%1 to %2").arg(longName(link.from, workers), longName(link.to, workers)));
}

/// The first line says what the menu is about, and why nothing can be done, where that is so.
void addHead(QMenu& menu, const QString& name, const OrderMenuState& state) {
    QAction* head = menu.addAction(
        state.refusal.isEmpty() ? name : StageText::tr("%1: %2").arg(name, state.refusal));
    head->setEnabled(false);
    menu.addSeparator();
}

void addOrders(QMenu& menu, const std::vector<ClusterOrder>& orders, const OrderMenuState& state) {
    for (const ClusterOrder& order : orders) {
        const bool can = state.refusal.isEmpty() && order.refusal.isEmpty();
        const QString words = state.refusal.isEmpty() && !order.refusal.isEmpty()
            ? StageText::tr("%1 (%2)").arg(order.words, order.refusal)
            : order.words;
        QAction* action = menu.addAction(words);
        action->setEnabled(can);
        QObject::connect(action, &QAction::triggered, &menu,
            [give = state.give, line = order.line] { give(line); });
    }
}

bool isSpeed(const ClusterOrder& order) {
    return order.line.value(QStringLiteral("action")) == QLatin1String("slow");
}

void addLink(QMenu& menu, Link link, const OrderMenuState& state) {
    addHead(menu, linkName(link, state.scenario.cluster.workers), state);
    addOrders(menu, linkOrders(state.scenario, state.damage, link), state);
}

/// What is drawn has arrived long ago; its like can still be lost, or the round be done again.
void addMessage(QMenu& menu, const Selected& thing, const OrderMenuState& state) {
    const int workers = state.scenario.cluster.workers;
    addHead(menu,
        StageText::tr("Message from %1 to %2, %3")
            .arg(longName(thing.link.from, workers), longName(thing.link.to, workers),
                roundText(thing.round)),
        state);
    std::vector<ClusterOrder> orders = linkOrders(state.scenario, state.damage, thing.link);
    std::ranges::rotate(orders, orders.end() - 1); // to lose it comes first
    orders.insert(orders.begin(), loseLikeOrder(state.scenario, thing.message));
    if (state.repeatWithout)
        QObject::connect(
            menu.addAction(
                StageText::tr("Rerun %1 without this message").arg(roundText(thing.round))),
            &QAction::triggered, &menu,
            [repeat = state.repeatWithout, message = thing.message] { repeat(message); });
    addOrders(menu, orders, state);
}

/// Asks without holding the window up: rows keep coming.
void askFactor(Rank node, const OrderMenuState& state) {
    auto* dialog = new QInputDialog(QApplication::activeWindow());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(capital(longName(node, state.scenario.cluster.workers)));
    dialog->setInputMode(QInputDialog::DoubleInput);
    dialog->setLabelText(StageText::tr("Compute slowdown factor"));
    dialog->setDoubleDecimals(2);
    dialog->setDoubleRange(0.01, 1000); // what a scenario may say
    dialog->setDoubleValue(std::max(1.0, state.damage.factorOf(node)));
    QObject::connect(dialog, &QInputDialog::doubleValueSelected, dialog,
        [give = state.give, scenario = state.scenario, node](
            double factor) { give(slowOrder(scenario, node, factor)); });
    dialog->open();
}

void addNode(QMenu& menu, Rank node, const OrderMenuState& state) {
    const int workers = state.scenario.cluster.workers;
    addHead(menu, capital(longName(node, workers)), state);
    std::vector<ClusterOrder> speeds = nodeOrders(state.scenario, state.damage, node);
    const auto rest = std::ranges::stable_partition(speeds, isSpeed);
    const std::vector<ClusterOrder> others(rest.begin(), rest.end());
    speeds.erase(rest.begin(), rest.end());
    addOrders(menu, speeds, state);
    QAction* another = menu.addAction(StageText::tr("Custom slowdown …"));
    another->setEnabled(state.refusal.isEmpty()
        && std::ranges::any_of(
            speeds, [](const ClusterOrder& order) { return order.refusal.isEmpty(); }));
    QObject::connect(
        another, &QAction::triggered, &menu, [node, state] { askFactor(node, state); });
    addOrders(menu, others, state);
    if (state.askWhatIf) {
        menu.addSeparator();
        QAction* ask = menu.addAction(StageText::tr("What if this worker were not slow?"));
        QObject::connect(
            ask, &QAction::triggered, &menu, [ask = state.askWhatIf, node] { ask(node); });
    }
    std::vector<Link> links;
    for (const Link& link : linksOf(state.scenario))
        if (link.from == node || link.to == node)
            links.push_back(link);
    if (links.empty())
        return;
    menu.addSeparator();
    QMenu* all = menu.addMenu(StageText::tr("Links"));
    for (const Link& link : links)
        addOrders(*all->addMenu(linkName(link, workers)),
            linkOrders(state.scenario, state.damage, link), state);
}

} // namespace

bool fillOrderMenu(QMenu& menu, const Selected& thing, const OrderMenuState& state) {
    switch (thing.what) {
    case Selected::What::Node:
    case Selected::What::Wait:
        addNode(menu, thing.node, state);
        return true;
    case Selected::What::Message:
        addMessage(menu, thing, state);
        return true;
    case Selected::What::Link:
        addLink(menu, thing.link, state);
        return true;
    case Selected::What::Nothing:
    case Selected::What::Round:
        break;
    }
    return false;
}

} // namespace ringside
