// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_captions.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/cluster/uplink_sharers.h"
#include "engine/scenario/workload.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"

#include <QLocale>

#include <algorithm>

namespace ringside {

namespace {
/// The most workers of a rack that use its shared uplink together.
int maxUplinkSharers(const Scenario& scenario) {
    const int size = rackSize(scenario);
    if (!splitsModel(executedKind(scenario)) || !supports(scenario, Capability::BuiltInMessages))
        return uplinkSenders(scenario);
    const UplinkSharers sharers = uplinkSharers(gridOf(scenario), size);
    return std::max({1, sharers.tensorRings, sharers.replicaRings, sharers.stageMessages});
}

} // namespace

RackWords rackWords(const Scenario& scenario) {
    const BetweenRacks& link = scenario.cluster.betweenRacks;
    if (!usesUplinks(scenario) || !scenario.cluster.emulate)
        return {};
    const int sharers = maxUplinkSharers(scenario);
    const bool divided = link.shared && sharers > 1;
    const bool nodes = scenario.cluster.gpusPerNode.has_value();
    const QString inside = nodes ? StageText::tr("%1 in node") : StageText::tr("%1 in rack");
    const QString sharing = nodes ? StageText::tr("%1 workers share a node's link: %2 each")
                                  : StageText::tr("%1 workers share a rack's link: %2 each");
    const QString oneLink
        = nodes ? StageText::tr("one link per node") : StageText::tr("one link per rack");
    return {inside.arg(rateText(scenario.cluster.bandwidthBitsPerS)),
        rateText(link.bandwidthBitsPerS),
        divided ? sharing.arg(sharers).arg(
                      rateText(link.bandwidthBitsPerS / sharers).replace(u' ', QChar(QChar::Nbsp)))
            : link.shared ? oneLink
                          : StageText::tr("one link per worker")};
}

std::array<QString, 2> treeHeadings(const Scenario& scenario) {
    if (scenario.architecture.overlap != Overlap::None)
        return {StageText::tr("First half of each bucket"),
            StageText::tr("Second half of each bucket")};
    return {
        StageText::tr("First half of the gradient"), StageText::tr("Second half of the gradient")};
}

QString badgeText(const NodeFrame& node) {
    return !node.culprit || node.frozen ? QString() : node.tag.isEmpty() ? node.damage : node.tag;
}

QString footerText(const NodeFrame& node) {
    QStringList parts;
    const bool shownElsewhere = node.dead || node.frozen || badgeText(node) == node.damage;
    for (const QString& part :
        {node.machine, node.link, shownElsewhere ? QString() : node.damage, node.role})
        if (!part.isEmpty())
            parts << part;
    return parts.join(QStringLiteral(", "));
}

} // namespace ringside
