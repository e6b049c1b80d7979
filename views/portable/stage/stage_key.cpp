// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_key.h"

#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/workload.h"
#include "views/portable/moment/presenter.h"
#include "views/portable/moment/script_presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scene.h"

#include <algorithm>
#include <set>

namespace ringside {

namespace {

using KeyEntries = std::vector<KeyEntry>;

KeyEntry plainMessageEntry(const QString& text, const char* label = "") {
    return markEntry(*label == 'w' ? Mark::Square : Mark::Circle, label, text);
}

KeyEntries stackKey(const Scenario& scenario) {
    if (scenario.architecture.compression != Compression::None)
        return {};
    const auto entry = [workers = scenario.cluster.workers](int count, const QString& text) {
        const Ink ink = count == 1 ? Ink::FirstSum : Ink::CompleteSum;
        if (workers > maxCountedSum)
            return swatchEntry(ink, text);
        Symbol counted = boxSymbol(ink, ink, 0.85, QString::number(count));
        counted.labelInk = textOnSum(ink);
        return KeyEntry{counted, text};
    };
    return {entry(1,
                hasLocalSteps(scenario.architecture.kind) ? StageText::tr("one worker's weights")
                                                          : StageText::tr("one gradient")),
        entry(scenario.cluster.workers, StageText::tr("complete sum"))};
}

KeyEntries contributionKey(const Scenario& scenario) {
    if (isEager(scenario.architecture.kind))
        return {keyEntry(Contribution::Fresh), keyEntry(Contribution::Stale),
            keyEntry(Contribution::Skipped)};
    return {};
}

KeyEntries familyKey(const Scenario& scenario, bool hasDiagrams) {
    const ArchitectureKind kind = scenario.architecture.kind;
    KeyEntries key
        = hasDiagrams && presenterOf(scenario).hasStacks() ? stackKey(scenario) : KeyEntries();
    if (isEager(kind))
        key = contributionKey(scenario);
    if (isEager(kind))
        key.push_back({controlMessageSymbol(), StageText::tr("trigger")});
    if (shardsState(kind))
        key.insert(key.end(),
            {plainMessageEntry(StageText::tr("weights"), "w"),
                swatchEntry(Ink::FirstSum, StageText::tr("one gradient"))});
    if (updatesOnArrival(kind))
        key.push_back(plainMessageEntry(StageText::tr("gradient, age in updates"), "3"));
    const bool gossips = familyOf(kind) == Family::Gossip;
    if (hasServers(kind) || gossips)
        key.push_back(plainMessageEntry(StageText::tr("weights"), "w"));
    if (hasDiagrams && (gossips || hasLocalSteps(kind)))
        key.push_back(swatchEntry(Ink::Neutral, StageText::tr("one step")));
    if (followedWorker(scenario) != noRank)
        key.push_back(fadedMessageEntry());
    if (scenario.architecture.compression != Compression::None)
        key.push_back({dotSymbol(Ink::Sending), StageText::tr("compressed gradient")});
    return key;
}

/// Only the operations that the script uses.
KeyEntries scriptKey(const ScriptTrace& script) {
    std::set<CallKind> kinds;
    for (const std::vector<ScriptCall>& body : script.bodies)
        for (const ScriptCall& call : body)
            kinds.insert(call.kind);
    KeyEntries key;
    for (const CallKind kind : kinds)
        if (isCollective(kind))
            key.push_back({roundMessageSymbol(collectiveLabel(kind)),
                QString::fromStdString(std::string(callName(kind)))});
    if (kinds.contains(CallKind::Send))
        key.insert(key.end(),
            {plainMessageEntry(QStringLiteral("send"), "m"),
                {controlMessageSymbol(), StageText::tr("ready to receive")}});
    return key;
}

/// At most five entries. A picture's own marks come first, and then yellow, because the title
/// already says who computes and sends.
KeyEntries withStates(KeyEntries own) {
    constexpr std::size_t maxEntries = 5;
    own.resize(std::min(own.size(), maxEntries - 1));
    KeyEntries key = stateKey();
    if (own.size() + key.size() > maxEntries)
        key.erase(key.begin() + 1);
    if (own.size() + key.size() > maxEntries)
        key.erase(key.begin());
    key.insert(key.end(), own.begin(), own.end());
    return key;
}

} // namespace

std::vector<KeyEntry> stateKey() {
    return {
        keyEntry(Activity::Computing), keyEntry(Activity::Sending), keyEntry(Activity::Waiting)};
}

KeyEntry keyEntry(Activity activity) {
    return {activitySwatch(activity), activityWord(activity)};
}

KeyEntry keyEntry(Contribution contribution) {
    return {contributionSymbol(contribution, contribution == Contribution::Stale ? 1 : 0),
        contribution == Contribution::Fresh ? StageText::tr("fresh gradient")
                                            : contributionWord(contribution)};
}

KeyEntry sumScaleEntry(int workers) {
    return {sumScaleSymbol(workers), StageText::tr("chunk passed 1 to %1 workers").arg(workers)};
}

KeyEntry cutLinkEntry() {
    return {crossSymbol(Ink::Straggler), StageText::tr("cut link")};
}

std::vector<KeyEntry> stageKey(const Scenario& scenario, CardStyle style) {
    KeyEntries key;
    const auto append
        = [&](const KeyEntries& more) { key.insert(key.end(), more.begin(), more.end()); };
    if (serverCount(scenario) > 0)
        key.push_back(keyEntry(Activity::Receiving));
    if (style == CardStyle::Disc) {
        append(contributionKey(scenario));
        append({{dotSymbol(Ink::Sending), StageText::tr("message")}});
        return withStates(key);
    }
    const bool hasDiagrams = style < CardStyle::Words;
    if (splitsModel(executedKind(scenario)) && rackSize(scenario) < scenario.cluster.workers)
        key.push_back({dashedLineSymbol(),
            scenario.cluster.gpusPerNode ? StageText::tr("between nodes")
                                         : StageText::tr("between racks")});
    if (const ScriptTrace* script = scriptOf(scenario))
        append(scriptKey(*script));
    else if (!supports(scenario, Capability::BuiltInMessages))
        append({plainMessageEntry(StageText::tr("message, with its tag"), "m"),
            plainMessageEntry(StageText::tr("chunk of a collective"), "c")});
    else if (!splitsModel(executedKind(scenario))
        && (scenario.cluster.workers > 1 || hasServers(scenario.architecture.kind)))
        append(familyKey(scenario, hasDiagrams));
    return withStates(key);
}

std::vector<KeyEntry> sceneKey(const StageScene& scene) {
    return withStates(scene.key);
}

std::vector<KeyEntry> stageKey(const Scenario& scenario, const StageLayout& layout) {
    return layout.scene
        ? sceneKey(*layout.scene)
        : stageKey(scenario, layout.cards.empty() ? CardStyle::Disc : layout.cards[0].style);
}

Rank followedWorker(const Scenario& scenario) {
    constexpr int maxUnfadedWorkers = 4;
    const ArchitectureKind kind = scenario.architecture.kind;
    return (kind == ArchitectureKind::P2p || kind == ArchitectureKind::P2pSharded)
            && scenario.cluster.workers > maxUnfadedWorkers
            && supports(scenario, Capability::BuiltInMessages)
        ? 0
        : noRank;
}

KeyEntry fadedMessageEntry() {
    return {dotSymbol(Ink::Link), StageText::tr("of other workers")};
}

std::vector<KeyEntry> transientKey(const StageFrame& frame) {
    KeyEntries key;
    for (const Activity activity : {Activity::Dead, Activity::Frozen, Activity::Finished})
        if (std::ranges::count(frame.nodes, activity, &NodeFrame::activity) > 0)
            key.push_back(keyEntry(activity));
    if (!frame.cuts.empty())
        key.push_back(cutLinkEntry());
    return key;
}

int keyRows(const std::vector<KeyEntry>& entries, double width) {
    constexpr double gaps = 17, lastGap = 12;
    constexpr int maxRows = 3;
    int rows = 1;
    double used = 0;
    for (const KeyEntry& entry : entries) {
        const double own
            = keySymbolHeight * entry.symbol.width + gaps + estimatedWidth(entry.text, 11.7);
        rows += used + own > width + lastGap;
        used = (used + own > width + lastGap ? 0 : used) + own;
    }
    return std::min(rows, maxRows);
}

} // namespace ringside
