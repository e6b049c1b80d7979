// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_animation.h"

#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/python_presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/stage/message_paths.h"
#include "views/portable/stage/node_card.h"
#include "views/portable/stage/stage_ground.h"
#include "views/portable/stage/stage_links.h"

#include <nlohmann/json.hpp>

#include <QRegularExpression>

#include <algorithm>
#include <ranges>
#include <set>

namespace ringside {

namespace {

/// Every moment of the step at which something may change.
std::set<Time> changesIn(const PageRun& run, const RoundSlice& slice) {
    const RoundRow& round = slice.round;
    std::set<Time> times{round.begin, round.end};
    const auto add = [&](Time t) { times.insert(std::clamp(t, round.begin, round.end)); };
    std::ranges::for_each(updateTimes(slice), add);
    for (const MessageEvent& message : slice.messages)
        for (const Time t : {message.start, message.firstBit, message.delivered})
            add(t);
    std::ranges::for_each(slice.states | std::views::join, add, &StateEvent::at);
    std::ranges::for_each(slice.memory | std::views::join, add, &MemoryEvent::at);
    std::ranges::for_each(slice.calls, add, &CallEvent::at);
    std::ranges::for_each(
        run.annotator.updates().between(round.begin, round.end), add, &UpdateEvent::at);
    std::ranges::for_each(run.store.changes(), add, &ChangeEvent::at);
    for (Rank worker = 0; worker < run.workers() && !run.annotator.buffers().empty(); ++worker)
        if (const auto* taken = run.annotator.buffers().takenBy(round.step, worker))
            for (const Time t : {taken->snapshot, taken->delivered})
                add(t);
    return times;
}

/// A percentage grows while the page plays, so the player fills it in.
void countPercentages(NodeFrame& node) {
    static const QRegularExpression percentage(QStringLiteral("\\d+ %"));
    for (QString* text : {&node.detail, &node.note})
        if (text->contains(u'%'))
            text->replace(percentage, QChar(percentCounter) + QStringLiteral(" %"));
}

/// As the Run tab shows it, or else with a sentence that says that the code has stopped.
StageFrame stoppedFrame(const PageRun& run) {
    StageFrame frame = stoppedCodeFrame(run.scenario(), run.store.latestCalls());
    frame.sentence = frame.waits.empty()
        ? StageText::tr("the code has failed")
        : StageText::tr("deadlock: each arrow means \"waits for\"");
    if (frame.waits.empty() && run.store.end().value_or(EndRow()).topic == Topic::CodeDeadlock)
        frame.sentence = StageText::tr("deadlock: these waits never end");
    return frame;
}

/// The items that one part of the picture shows, one after the other.
template <typename State>
struct SceneTrack {
    std::vector<SceneUse> uses;
    std::optional<State> state;

    /// Calls `item()` only if the state is a new one.
    void show(State now, Lifetime from, std::optional<Lifetime> motion, const auto& item) {
        if (state == now && m_motion == motion)
            return;
        if (!uses.empty())
            uses.back().shown.until = from.from;
        if (!uses.empty() && !m_motion)
            uses.back().motion = uses.back().shown;
        uses.push_back({item(state.emplace(std::move(now))), from, motion.value_or(from)});
        m_motion = motion;
    }

private:
    std::optional<Lifetime> m_motion;
};

nlohmann::json pageRect(const QRectF& rect) {
    return {std::round(rect.x()), std::round(rect.y()), std::round(rect.width()),
        std::round(rect.height())};
}

} // namespace

PageAnimation::PageAnimation(const PageRun& run, PageScenes& scenes, const SceneContext& context)
    : m_run(run)
    , m_scenes(scenes)
    , m_context(context)
    , m_links(run.links.begin(), run.links.end()) {
    std::vector pictures{Picture::Values, Picture::Network};
    if (!showsValues(run.scenario(), context))
        std::ranges::reverse(pictures);
    pictures.resize(hasBothPictures(run.scenario(), context) ? 2 : 1);
    for (const Picture picture : pictures) {
        m_context.picture = picture;
        for (const QSizeF& size : {QSizeF(960, 440), QSizeF(640, 460), QSizeF(380, 470)})
            for (const CardPlace& card : m_layouts
                     .emplace_back(
                         layoutStage(run.scenario(), QRectF(QPointF(), size), 1, false, m_context))
                     .cards)
                m_richestStyle = std::min(m_richestStyle, card.style);
    }
    m_context.picture = Picture::Values;
    if (!showsMemory(run.scenario(), run.annotator.context()))
        m_traffic = trafficSentence(run.scenario());
}

std::vector<StageScene> PageAnimation::drawn(const auto& draw) const {
    std::vector<StageScene> scenes(m_layouts.size());
    for (std::size_t i = 0; i < scenes.size(); ++i)
        draw(scenes[i], m_layouts[i]);
    return scenes;
}

StageFrame PageAnimation::frameOf(const RoundSlice& slice, const SliceIndex& index, Time t) const {
    const std::optional<EndRow>& end = m_run.store.end();
    const bool hasStopped = end && t >= end->cluster && m_run.unfinished
        && m_run.unfinished->round.step == slice.round.step;
    return hasStopped ? stoppedFrame(m_run)
                      : m_run.annotator.annotated(cardsAt(slice, index, t), slice);
}

std::optional<Lifetime> PageAnimation::computation(
    const RoundSlice& slice, Rank rank, Time t) const {
    const std::vector<StateEvent>& states = slice.states[std::size_t(rank)];
    const StateEvent* state = stateAt(states, t);
    if (!state || state->state != NodeState::Compute)
        return std::nullopt;
    if (state != &states.back())
        return Lifetime{state->at, state[1].at};
    return Lifetime{state->at,
        state->at + Time::fromSeconds(m_run.annotator.computes().secondsAt(rank, state->at))};
}

int PageAnimation::cardGroup(const CardLook& look) {
    const auto [found, isNew] = m_cardGroups.try_emplace(look);
    if (isNew)
        found->second = m_scenes.group(drawn([&](StageScene& scene, const StageLayout& layout) {
            StageScene end;
            drawCard(scene, layout, look, 0);
            if (look.growth > 0)
                drawCard(end, layout, look, 1);
            scene.shapes = tweened(std::move(scene.shapes), end.shapes);
            drawCardExtras(scene, layout, look);
        }));
    return found->second;
}

int PageAnimation::labelsItem(const StageLabels& labels) {
    QStringList cuts;
    for (const auto [from, to] : labels.cuts)
        cuts << cutText(shortName(from, m_run.workers()), shortName(to, m_run.workers()));
    return m_scenes.item(m_scenes.group(drawn([&](StageScene& scene, const StageLayout& layout) {
        drawLabels(scene, layout, m_links, labels);
    })),
        cuts.join(u' '));
}

std::vector<int> PageAnimation::keyItems(const std::vector<KeyEntry>& entries) {
    constexpr double height = 17;
    std::vector<int> items;
    for (const auto& [symbol, text] : entries) {
        StageScene scene;
        scene.symbol(symbol, QPointF(symbol.width, 1) * height / 2, height, 0);
        items.push_back(m_scenes.item(m_scenes.group(std::vector{scene}), text));
    }
    return items;
}

/// First each message's link, which has its description, and then the marks of a network.
std::vector<SceneUse> PageAnimation::messageUses(
    const RoundSlice& slice, const SliceIndex& index, Lifetime period) {
    constexpr int maxDescribedNodes = 12;
    const bool describes = index.nodes() <= maxDescribedNodes;
    std::vector<MessageFrame> messages;
    std::vector<SceneUse> uses;
    for (const std::size_t i : index.outgoing | std::views::join) { // this order compresses well
        const MessageEvent& event = slice.messages[i];
        MessageFrame& message = messages.emplace_back(messageFrameOf(i, slice, index));
        if (!message.number)
            message.number = m_run.annotator.updates().ageOf(event);
        const auto link = drawn([&](StageScene& scene, const StageLayout& layout) {
            if (!info(event.kind).control && !layout.scene)
                drawBusyLinks(scene, layout, {{message.link, message.tree, 1}}, m_links.size());
        });
        if (!describes && link.front().shapes.empty() && link.back().shapes.empty())
            continue;
        const QString description = !describes
            ? QString()
            : transitText(message.label, shortName(event.from, index.workers),
                  shortName(event.to, index.workers));
        uses.push_back({m_scenes.item(m_scenes.group(link), description), transitOf(event)});
    }
    uses.append_range(m_scenes.uses(drawn([&](StageScene& scene, const StageLayout& layout) {
        if (!layout.scene)
            scene = messagePaths(slice, messages, layout);
    }),
        period));
    return uses;
}

AnimatedStep PageAnimation::record(const RoundSlice& slice, const SliceIndex& index, Time until) {
    constexpr int stepsWithImages = 6; // they take more space than all else of a step
    const Lifetime period{slice.round.begin, until};
    m_context.omitsImages = m_recorded++ >= stepsWithImages;
    const auto scenes = drawn([&](StageScene& scene, const StageLayout& layout) {
        if (layout.scene)
            scene = sceneOf({m_run.scenario(), slice, index, m_context, &m_run.annotator},
                layout.scene->area, layout.scene->textSize);
    });
    AnimatedStep step{messageUses(slice, index, period)};
    step.uses.append_range(m_scenes.uses(scenes, period));
    if (const QString& numbers = scenes.front().description; !numbers.isEmpty())
        step.uses.push_back({m_scenes.item(m_scenes.group(drawn([](auto&, auto&) { })),
                                 m_scenes.inSlot(1, numbers)),
            period});
    std::vector<SceneTrack<std::pair<CardLook, QString>>> cards(std::size_t(index.nodes()));
    SceneTrack<StageLabels> labels;
    std::map<QString, KeyEntry> transient;
    StageFrame frame;
    for (const Time t : changesIn(m_run, slice)) {
        if (const auto since = frame.waitingSince;
            since && t - *since > step.longestWait.until - step.longestWait.from)
            step.longestWait = {*since, t};
        frame = frameOf(slice, index, t);
        for (NodeFrame& node : frame.nodes) {
            const std::optional<Lifetime> motion = computation(slice, node.rank, t);
            if (motion)
                countPercentages(node);
            cards[std::size_t(node.rank)].show({cardLook(node, m_richestStyle), nodeInWords(node)},
                {t, until}, motion, [&](const auto& card) {
                    return m_scenes.item(cardGroup(card.first),
                        QStringLiteral("%1: %2.").arg(
                            shortName(node.rank, index.workers), card.second));
                });
        }
        StageLabels now = stageLabels(frame, m_layouts.front(), m_traffic);
        now.figure = frame.waitingSince ? QChar(durationCounter) : now.figure;
        labels.show(now, {t, until},
            frame.waitingSince.transform([&](Time since) { return Lifetime{since, until}; }),
            [this](const StageLabels& shown) { return labelsItem(shown); });
        if (const QString& title = frame.nodes.front().idle ? frame.headline : frame.sentence;
            step.titles.empty() || step.titles.back().second != title)
            step.titles.emplace_back(t, title);
        for (const KeyEntry& entry : transientKey(frame))
            transient.emplace(entry.text, entry);
    }
    for (const auto& card : cards | std::views::reverse) // screen readers get the uses backwards
        step.uses.append_range(card.uses);
    step.uses.append_range(labels.uses);
    for (std::size_t i = 0; i < m_layouts.size(); ++i) {
        std::vector<KeyEntry> key = stageKey(m_run.scenario(), m_layouts[i],
            absentFromStep(
                slice, index, m_run.annotator, m_layouts[i].scene ? &scenes[i] : nullptr));
        key.append_range(transient | std::views::values);
        step.keys.push_back(keyItems(key));
    }
    if (frame.at >= m_lastFrame.at)
        m_lastFrame = frame;
    return step;
}

nlohmann::json PageAnimation::json() {
    nlohmann::json layouts;
    for (const StageLayout& layout : m_layouts) {
        nlohmann::json cards = nlohmann::json::array();
        for (const CardPlace& card : layout.cards)
            cards.push_back(pageRect(card.rect));
        const bool inKey = layout.traffic == TrafficPlace::LegendRow && !m_traffic.number.isEmpty();
        layouts.push_back({{"body", pageRect(layout.body)}, {"cards", cards},
            {"isScene", layout.scene != nullptr},
            {"traffic", inKey ? trafficText(m_traffic).toStdString() : ""}});
    }
    const auto ground = drawn([this](StageScene& scene, const StageLayout& layout) {
        drawGround(scene, m_run.scenario(), layout, m_links);
    });
    nlohmann::json finished = nlohmann::json::array();
    for (const NodeFrame& node : m_lastFrame.nodes)
        if (!node.dead)
            finished.push_back(
                m_scenes.item(cardGroup({node.rank, node.server, Activity::Finished})));
    return {{"layouts", layouts}, {"ground", m_scenes.item(m_scenes.group(ground))},
        {"finished", finished}, {"finishedKey", keyItems({keyEntry(Activity::Finished)})},
        {"stateKey", keyItems(stateKey())}};
}

} // namespace ringside
