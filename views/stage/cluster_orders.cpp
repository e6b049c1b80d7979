// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/cluster_orders.h"

#include "views/portable/moment/stage_words.h"

namespace ringside {

namespace {

QJsonObject fault(const Scenario& scenario, Rank node, const char* action) {
    return {{QStringLiteral("do"), QStringLiteral("fault")},
        {QStringLiteral("node"), QString::fromStdString(nodeName(node, scenario.cluster.workers))},
        {QStringLiteral("action"), QLatin1String(action)}};
}

QJsonObject linkFault(const Scenario& scenario, Link link, const char* action) {
    QJsonObject line = fault(scenario, link.from, action);
    line.insert(QStringLiteral("peer"),
        QString::fromStdString(nodeName(link.to, scenario.cluster.workers)));
    return line;
}

/// What ends a step that nobody can do without.
QString withItsEnd(const QString& words, const Scenario& scenario) {
    return isSynchronous(scenario.architecture.kind)
        ? StageText::tr("%1 (ends this run)").arg(words)
        : words;
}

/// Of a killed worker the others may go on; see architecture.on_death.
QString killWords(const Scenario& scenario, const ClusterDamage& damage, Rank node) {
    if (damage.killed.contains(node))
        return StageText::tr("Kill");
    const bool worker = node < scenario.cluster.workers;
    const bool goesOn = worker && scenario.architecture.onDeath == OnDeath::Continue;
    if (worker && !goesOn && outlivesWorkers(scenario.architecture.kind))
        return StageText::tr("Kill (ends this run; see More > If a worker dies)");
    return goesOn ? StageText::tr("Kill (the others continue without it)")
                  : StageText::tr("%1 (ends this run)").arg(StageText::tr("Kill"));
}

QString restartRefusal(const Scenario& scenario, Rank node) {
    if (node >= scenario.cluster.workers)
        return StageText::tr("the server's weights would be lost");
    if (!outlivesWorkers(scenario.architecture.kind))
        return StageText::tr("a synchronous run ends when a worker dies");
    if (scenario.architecture.onDeath != OnDeath::Continue)
        return StageText::tr("this run is configured to stop when a worker dies");
    return {};
}

/// A new process gets weights where somebody goes on meanwhile.
QString restartWords(const Scenario& scenario, const ClusterDamage& damage, Rank node) {
    if (!restartRefusal(scenario, node).isEmpty())
        return StageText::tr("Restart");
    return damage.killed.contains(node)
        ? StageText::tr("Restart (with the others' weights)")
        : StageText::tr("Kill and restart (with the others' weights)");
}

} // namespace

ClusterOrder freezeOrder(const Scenario& scenario, const ClusterDamage& damage, Rank node) {
    const QString refusal
        = damage.killed.contains(node) ? StageText::tr("process has exited") : QString();
    if (damage.frozen.contains(node))
        return {StageText::tr("Resume"), fault(scenario, node, "resume"), refusal};
    return {StageText::tr("Freeze"), fault(scenario, node, "freeze"), refusal};
}

ClusterOrder cutOrder(const Scenario& scenario, const ClusterDamage& damage, Link link) {
    if (damage.isCut(link))
        return {StageText::tr("Reconnect"), linkFault(scenario, link, "heal"), {}};
    const bool dead = damage.killed.contains(link.from) || damage.killed.contains(link.to);
    return {StageText::tr("Cut"), linkFault(scenario, link, "cut"),
        dead ? StageText::tr("process has exited") : QString()};
}

std::vector<ClusterOrder> nodeOrders(
    const Scenario& scenario, const ClusterDamage& damage, Rank node) {
    const QString dead
        = damage.killed.contains(node) ? StageText::tr("process has exited") : QString();
    std::vector<ClusterOrder> orders{
        {killWords(scenario, damage, node), fault(scenario, node, "kill"), dead},
        {restartWords(scenario, damage, node), fault(scenario, node, "restart"),
            restartRefusal(scenario, node)}};
    if (node < scenario.cluster.workers)
        orders.push_back({withItsEnd(StageText::tr("Inject NaN gradient"), scenario),
            fault(scenario, node, "nan"), dead});
    return orders;
}

ClusterOrder dropOrder(const Scenario& scenario, Link link) {
    return {withItsEnd(StageText::tr("Drop the next message"), scenario),
        linkFault(scenario, link, "drop"), {}};
}

ClusterOrder loseLikeOrder(const Scenario& scenario, const MessageEvent& message) {
    QJsonObject line = linkFault(scenario, {message.from, message.to}, "drop");
    const std::string_view kind = info(message.kind).id;
    line.insert(
        QStringLiteral("message"), QLatin1String(kind.data(), static_cast<int>(kind.size())));
    line.insert(QStringLiteral("part"), message.part);
    return {withItsEnd(StageText::tr("Drop this message in the next step"), scenario), line, {}};
}

} // namespace ringside
