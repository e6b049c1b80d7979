// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_key.h"

#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/workload.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/presenter.h"
#include "views/portable/moment/script_presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scene.h"

#include <algorithm>
#include <ranges>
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

/// The key has space for so many entries. Further ones appear where its last row has some left.
constexpr std::size_t mainKeyEntries = 5;

/// A picture's own marks are among the main entries, and then yellow, because the title already
/// says who computes and sends.
KeyEntries withStates(KeyEntries own, const QStringList& absent) {
    const auto isAbsent
        = [&](const KeyEntry& entry) { return std::ranges::contains(absent, entry.text); };
    std::erase_if(own, isAbsent);
    own.resize(std::min(own.size(), mainKeyEntries - 1));
    KeyEntries key = stateKey();
    std::erase_if(key, isAbsent);
    KeyEntries further;
    for (const Activity moved : {Activity::Sending, Activity::Computing})
        if (const auto entry = std::ranges::find(key, activityWord(moved), &KeyEntry::text);
            entry != key.end() && own.size() + key.size() > mainKeyEntries) {
            further.push_back(*entry);
            key.erase(entry);
        }
    key.append_range(own);
    key.append_range(further);
    return key;
}

/// Those that the nodes have in the step, for long enough to be seen.
std::set<Activity> activitiesIn(const RoundSlice& slice, const SliceIndex& index) {
    std::set<Activity> activities;
    for (Rank rank = 0; const std::vector<StateEvent>& states : slice.states) {
        forEachState(
            states, {slice.round.begin, slice.round.end}, [&](NodeState state, Lifetime part) {
                if ((part.until - part.from).ps > (slice.round.end - slice.round.begin).ps / 10'000)
                    activities.insert(NodeFrame{
                        .state = state, .steadyState = index.steady.replacementAt(rank, part.from)}
                            .activity());
            });
        ++rank;
    }
    return activities;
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
    return {sumScaleSymbol(workers), StageText::tr("sum of 1 to %1 gradients").arg(workers)};
}

KeyEntry cutLinkEntry() {
    return {crossSymbol(Ink::Straggler), StageText::tr("cut link")};
}

std::vector<KeyEntry> stageKey(
    const Scenario& scenario, CardStyle style, const QStringList& absent) {
    KeyEntries key;
    const auto append
        = [&](const KeyEntries& more) { key.insert(key.end(), more.begin(), more.end()); };
    if (serverCount(scenario) > 0)
        key.push_back(keyEntry(Activity::Receiving));
    if (style == CardStyle::Disc) {
        append(contributionKey(scenario));
        append({{dotSymbol(Ink::Sending), StageText::tr("message")}});
        return withStates(key, absent);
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
    return withStates(key, absent);
}

std::vector<KeyEntry> sceneKey(const StageScene& scene, const QStringList& absent) {
    return withStates(scene.key, absent);
}

std::vector<KeyEntry> stageKey(
    const Scenario& scenario, const StageLayout& layout, const QStringList& absent) {
    return layout.scene
        ? sceneKey(*layout.scene, absent)
        : stageKey(
              scenario, layout.cards.empty() ? CardStyle::Disc : layout.cards[0].style, absent);
}

QStringList absentFromStep(const RoundSlice& slice, const SliceIndex& index,
    const FrameAnnotator& annotator, const StageScene* scene) {
    QStringList absent;
    if (slice.empty())
        return absent;
    const auto hasInk
        = [scene](Ink ink) { return std::ranges::contains(scene->shapes, ink, &SceneShape::ink); };
    const std::set<Activity> activities = activitiesIn(slice, index);
    for (const Activity activity : {Activity::Computing, Activity::Sending, Activity::Waiting})
        if (!activities.contains(activity) && !(scene && hasInk(activityStyle(activity).fill)))
            absent << activityWord(activity);
    for (const KeyEntry& entry : scene ? scene->key : KeyEntries())
        if (!hasInk(entry.symbol.shapes.back().ink))
            absent << entry.text;
    if (slice.messages.empty())
        absent << StageText::tr("one worker's weights") << StageText::tr("complete sum");
    if (std::ranges::none_of(
            slice.messages, [](const MessageEvent& message) { return info(message.kind).control; }))
        absent << StageText::tr("trigger");
    if (!isEager(index.kind))
        return absent;
    const StageFrame last = annotator.annotated(cardsAt(slice, index, slice.round.end), slice);
    for (const Contribution kind :
        {Contribution::Fresh, Contribution::Stale, Contribution::Skipped})
        if (!std::ranges::contains(last.nodes, kind, &NodeFrame::contribution))
            absent << keyEntry(kind).text;
    return absent;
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
    for (const KeyEntry& entry : entries | std::views::take(mainKeyEntries)) {
        const double own
            = keySymbolHeight * entry.symbol.width + gaps + estimatedWidth(entry.text, 11.7);
        rows += used + own > width + lastGap;
        used = (used + own > width + lastGap ? 0 : used) + own;
    }
    return std::min(rows, maxRows);
}

} // namespace ringside
