// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/order_menu.h"

#include "engine/answer/short_simulation.h"
#include "engine/setup/slowdown.h"
#include "engine/words/catalog_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/session/run_settings.h"

#include <QApplication>
#include <QInputDialog>
#include <QMenu>

#include <vector>

namespace ringside {

namespace {

QString linkName(Link link, int workers) {
    return capital(
        StageText::tr("%1 to %2").arg(longName(link.from, workers), longName(link.to, workers)));
}

/// The first line says what the menu is about, and why nothing can be done, where that is so.
void addHead(QMenu& menu, const QString& name, const OrderMenuState& state) {
    const QString note = state.refusal.isEmpty() && state.startsRun
        ? StageText::tr("a command starts a new run")
        : state.refusal;
    QAction* head = menu.addAction(note.isEmpty() ? name : StageText::tr("%1: %2").arg(name, note));
    head->setEnabled(false);
    menu.addSeparator();
}

/// An entry that is disabled, with the reason, if it cannot act.
QAction* addCommand(
    QMenu& menu, const QString& text, const QString& refusal, const OrderMenuState& state) {
    QAction* action = menu.addAction(state.refusal.isEmpty() && !refusal.isEmpty()
            ? StageText::tr("%1 (%2)").arg(text, refusal)
            : text);
    action->setEnabled(state.refusal.isEmpty() && refusal.isEmpty());
    return action;
}

void addOrders(QMenu& menu, const std::vector<ClusterOrder>& orders, const OrderMenuState& state) {
    const bool simulated = needsSimulation(state.scenario);
    for (const ClusterOrder& order : orders) {
        const QString refusal
            = simulated ? StageText::tr("requires real processes") : order.refusal;
        QObject::connect(addCommand(menu, order.words, refusal, state), &QAction::triggered, &menu,
            [give = state.give, line = order.line] { give(line); });
    }
}

void addLink(QMenu& menu, Link link, const OrderMenuState& state) {
    addHead(menu, linkName(link, state.scenario.cluster.workers), state);
    addOrders(menu, {dropOrder(state.scenario, link)}, state);
}

/// What is drawn has arrived long ago; its like can still be lost, or the round be done again.
void addMessage(QMenu& menu, const Selected& thing, const OrderMenuState& state) {
    const int workers = state.scenario.cluster.workers;
    addHead(menu,
        StageText::tr("Message from %1 to %2, %3")
            .arg(longName(thing.link.from, workers), longName(thing.link.to, workers),
                roundText(thing.round)),
        state);
    const std::vector<ClusterOrder> orders{
        loseLikeOrder(state.scenario, thing.message), dropOrder(state.scenario, thing.link)};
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
    dialog->setDoubleValue(slowdownOf(state.scenario, node).value_or(1));
    QObject::connect(dialog, &QInputDialog::doubleValueSelected, dialog,
        [set = state.setSlowdown, node](double factor) { set(node, factor); });
    dialog->open();
}

void addCustomSlowdown(QMenu& menu, Rank worker, const OrderMenuState& state) {
    const QString refusal = state.slowdownRefusal(worker);
    const QString text = StageText::tr("Custom slowdown …");
    QObject::connect(addCommand(menu, refusal.isEmpty() ? state.withRestart(text, worker) : text,
                         refusal, state),
        &QAction::triggered, &menu, [worker, state] { askFactor(worker, state); });
}

void addNode(QMenu& menu, Rank node, const OrderMenuState& state) {
    const int workers = state.scenario.cluster.workers;
    addHead(menu, capital(longName(node, workers)), state);
    if (node < workers)
        addCustomSlowdown(menu, node, state);
    addOrders(menu, nodeOrders(state.scenario, state.damage, node), state);
    if (state.askWhatIf) {
        menu.addSeparator();
        QAction* ask = menu.addAction(StageText::tr("What if this worker were not slow?"));
        QObject::connect(
            ask, &QAction::triggered, &menu, [ask = state.askWhatIf, node] { ask(node); });
    }
}

} // namespace

QString OrderMenuState::slowdownRefusal(Rank worker) const {
    if (!scenario.cluster.emulate && !needsSimulation(scenario))
        return StageText::tr("requires emulation");
    return damage.killed.contains(worker) ? StageText::tr("process has exited") : QString();
}

QString OrderMenuState::withRestart(const QString& text, Rank worker) const {
    return restartsFor && restartsFor(withSlowdown(scenario, worker, 2))
        ? StageText::tr("%1 (restarts the run)").arg(text)
        : text;
}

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
