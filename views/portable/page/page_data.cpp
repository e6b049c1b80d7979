// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_data.h"

#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/change_words.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/simulated_steps.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/page/page_choice.h"
#include "views/portable/page/page_packing.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ringside {

namespace {

using Json = nlohmann::json;

constexpr double mostPackedBytes = 1.5e6, mostBytes = 10e6;
constexpr std::size_t slowRounds = 10;

/// How much has been kept, packed and not. Pieces are packed by themselves to count them: what one
/// could share with those before it lies out of deflate's sight.
class PageRoom {
public:
    explicit PageRoom(double share)
        : m_share(share) { }
    void add(const std::string& text) {
        m_bytes += double(text.size());
        m_pending += text;
        if (m_pending.size() > 400'000)
            count();
    }
    double used() const {
        return std::max(m_bytes / mostBytes, m_packed / mostPackedBytes) / m_share;
    }

private:
    void count() {
        m_packed += double(packedText(m_pending).size());
        m_pending.clear();
    }
    double m_share, m_bytes = 0, m_packed = 0;
    std::string m_pending;
};

/// Index of the round that goes on at a moment.
std::size_t roundAt(const std::vector<RoundRow>& rounds, Time moment) {
    const auto after = std::partition_point(
        rounds.begin(), rounds.end(), [&](const RoundRow& round) { return round.end <= moment; });
    return std::min(std::size_t(after - rounds.begin()), rounds.size() - 1);
}

std::vector<std::size_t> slowestRounds(const std::vector<RoundRow>& rounds) {
    std::vector<std::size_t> order(rounds.size());
    std::iota(order.begin(), order.end(), 0);
    const auto middle = order.begin() + std::ptrdiff_t(std::min(order.size(), slowRounds));
    std::partial_sort(order.begin(), middle, order.end(), [&](std::size_t a, std::size_t b) {
        return rounds[a].end - rounds[a].begin > rounds[b].end - rounds[b].begin;
    });
    return {order.begin(), middle};
}

std::vector<std::size_t> wantedRounds(const PageRun& run, const PageRequest& request) {
    const std::vector<RoundRow>& rounds = run.store.rounds();
    std::vector<std::size_t> order;
    if (request.rounds) {
        for (std::size_t i = 0; i < rounds.size(); ++i)
            if (rounds[i].step >= request.rounds->first && rounds[i].step <= request.rounds->second)
                order.push_back(i);
        return order;
    }
    RoundChoice choice{rounds.size(), {}, slowestRounds(rounds)};
    for (const PageMoment& moment : request.moments)
        choice.wanted.push_back(std::size_t(std::max<Step>(0, moment.round)));
    for (const ChangeEvent& change : run.store.changes())
        choice.wanted.push_back(roundAt(rounds, change.at));
    order = mostTellingFirst(choice);
    order.resize(std::min(order.size(), request.mostRounds));
    return order;
}

/// The texts of the rounds by their place in the run.
std::map<std::size_t, std::string> keptRounds(PageRounds& encoder,
    const std::vector<std::size_t>& order, double share,
    const std::function<bool(double)>& goesOn) {
    std::map<std::size_t, std::string> kept;
    PageRoom room(share);
    std::size_t counted = 0;
    for (const std::size_t index : order) {
        if (!goesOn(std::max(room.used(), double(kept.size()) / double(order.size()))))
            throw PageStopped();
        if (room.used() >= 1)
            break;
        std::string text = encoder.encode(index);
        if (text.empty())
            continue;
        const std::string& contents = encoder.contents().elements();
        room.add(text + contents.substr(std::exchange(counted, contents.size()))
            + encoder.scenes().takeGrowth());
        kept.emplace(index, std::move(text));
    }
    return kept;
}

/// Test accuracy, or loss where there is none, over cluster time.
Json learningData(const PageRun& run, const PageRounds& rounds) {
    Json points = Json::array();
    for (const EvaluationRow& row : run.store.evaluations())
        points.push_back(Json::array({rounds.units(row.at),
            isRegression(run.scenario()) ? row.testLoss : row.testAccuracy}));
    return points;
}

/// The round in which it happened, when, and the window's words for it.
Json changeData(const PageRun& run, const PageRounds& rounds) {
    Json marks = Json::array();
    for (const ChangeEvent& change : run.store.changes())
        if (const QString words = changeWords(change, run.workers()); !words.isEmpty())
            marks.push_back(
                Json::array({run.store.rounds()[roundAt(run.store.rounds(), change.at)].step,
                    rounds.units(change.at), words.toStdString()}));
    return marks;
}

/// The first round of each epoch but the first, and the end.
Json epochEnds(const PageRun& run) {
    Json ends = Json::array();
    const std::vector<RoundRow>& rounds = run.store.rounds();
    for (const EpochRow& epoch : run.store.epochs()) {
        const auto after = std::partition_point(rounds.begin(), rounds.end(),
            [&](const RoundRow& round) { return round.end <= epoch.end; });
        ends.push_back(after == rounds.end() ? rounds.back().step + 1 : after->step);
    }
    return ends;
}

Json nodeNames(const PageRun& run) {
    Json names = Json::array();
    for (Rank rank = 0; rank < run.nodes(); ++rank)
        names.push_back(shortName(rank, run.workers()).toStdString());
    return names;
}

Json factsOf(const PageRun& run, PageRounds& rounds) {
    return {{"name", architectureName(run.scenario()).toStdString()},
        {"short",
            (run.name.isEmpty() ? capital(architectureShortName(run.scenario())) : run.name)
                .toStdString()},
        {"workers", run.workers()}, {"names", nodeNames(run)}, {"stage", rounds.animation().json()},
        {"handsIn", run.contributions.isEager()}, {"unit", rounds.unit()},
        {"count", run.store.rounds().back().step + 1}, {"ends", epochEnds(run)},
        {"marks", changeData(run, rounds)}, {"length", rounds.units(run.length())},
        {"learning", learningData(run, rounds)}, {"accuracy", !isRegression(run.scenario())},
        {"stopped", run.unfinished.has_value()},
        {"script", !supports(run.scenario(), Capability::Epochs)},
        {"panel", panelData(run, rounds.scenes())},
        {"epochs", run.result ? epochsData(*run.result, run.store) : Json()}};
}

} // namespace

PageData pageData(const PageRun& run, const PageRequest& request, double share,
    const std::function<bool(double)>& goesOn, PageScenes* sharedScenes) {
    PageScenes scenes;
    const std::vector<std::size_t> order = wantedRounds(run, request);
    const Step steps = order.empty() ? 0 : run.store.rounds()[std::ranges::max(order)].step + 1;
    PageRounds encoder(run, sharedScenes ? *sharedScenes : scenes,
        withSimulatedSteps(run.annotator.context(), run.scenario(), run.annotator.values(), steps,
            request.maxOperations));
    const auto kept = keptRounds(encoder, order, share, goesOn);
    PageData data{jsonText(factsOf(run, encoder)), kept.size()};
    data.json.pop_back(); // the closing brace
    data.json += (sharedScenes ? "" : ",\"scenes\":" + scenes.json()) + ",\"contents\":["
        + encoder.contents().elements() + "],\"rounds\":[";
    for (const auto& [index, text] : kept)
        data.json += text + ',';
    if (!kept.empty())
        data.json.pop_back();
    data.json += "]}";
    return data;
}

PageContent::PageContent(const PagePhrases& phrases) {
    Json text;
    for (const auto& [name, phrase] : phrases)
        text[name] = phrase.toStdString();
    m_text = jsonText(text);
}

void PageContent::add(const std::string& run, std::size_t hue) {
    const char* const comma = m_runs.empty() ? "" : ",";
    m_hues += comma + std::to_string(hue);
    m_runs += comma + run;
}

std::string PageContent::json(const std::string& more) const {
    return "{\"text\":" + m_text + ",\"scenes\":" + m_scenes
        + ",\"inks\":" + jsonText(Json(inkNames)) + ",\"hues\":[" + m_hues + "],\"runs\":[" + m_runs
        + ']' + more + '}';
}

} // namespace ringside
