// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/lesson/played_runs.h"

#include "engine/base/error.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "engine/words/error_text.h"

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {
constexpr double shareOfPage = 0.05; ///< that one run may take of what a page of runs may hold
constexpr std::size_t triedRounds = 1, triedContributionRounds = 10;
} // namespace

std::size_t PlayedRuns::hueOf(ArchitectureKind kind) {
    const auto found = std::ranges::find(m_architectures, kind);
    const auto place = std::size_t(found - m_architectures.begin());
    if (found == m_architectures.end())
        m_architectures.push_back(kind);
    return place;
}

nlohmann::json PlayedRuns::pairJson(const std::optional<LessonPair>& pair) const {
    if (!pair)
        return nullptr;
    return {{"headline", unbroken(pair->answer.headline()).toStdString()},
        {"note", unbroken(pair->answer.explanation()).toStdString()},
        {"link", m_link ? m_link(pair->setup) : nlohmann::json()}};
}

int PlayedRuns::add(const Scenario& scenario, const std::string& record, ShownRounds rounds) {
    const auto [place, fresh]
        = m_numbers.try_emplace({scenarioToText(scenario, -1), rounds}, int(m_runs.size()));
    if (!fresh)
        return place->second;
    PageRequest request;
    request.mostRounds = rounds.most;
    request.maxOperations = 2e9;
    if (rounds.first > 0 && rounds.most != std::numeric_limits<std::size_t>::max())
        request.rounds = {0, rounds.first - 1};
    const PageRun run = readPageRun(record, m_goesOn, false,
        {.hidesResults = rounds.hidesResults, .picture = Picture::Automatic});
    if (run.empty())
        throw FileError(
            phrase("Cannot show one of this lesson's runs because that run completed no steps."));
    m_runs.push_back({hueOf(scenario.architecture.kind),
        pageData(
            run, request, shareOfPage, [this](double) { return m_goesOn(); }, &m_scenes)
            .json});
    return place->second;
}

std::vector<std::size_t> PlayedRuns::addTo(PageContent& page) const {
    const auto likeness = [this](std::size_t number) {
        const auto& [hue, data] = m_runs[number];
        return std::pair(hue, std::string_view(data).substr(data.find("\"contents\"")));
    };
    std::vector<std::size_t> order(m_runs.size()), places(m_runs.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, likeness);
    for (std::size_t place = 0; place < order.size(); ++place) {
        places[order[place]] = place;
        page.add(m_runs[order[place]].data, m_runs[order[place]].hue);
    }
    page.setSharedScenes(m_scenes);
    return places;
}

std::vector<std::string> PlayedRuns::scenarios() const {
    std::vector<std::string> texts(m_runs.size());
    for (const auto& [run, number] : m_numbers)
        texts[std::size_t(number)] = run.first;
    return texts;
}

const PlayedRuns::Try& PlayedRuns::tried(const Scenario& scenario, bool train, bool manyRounds) {
    const auto [place, fresh]
        = m_tries.try_emplace((train ? "trained " : "") + scenarioToText(scenario, -1));
    if (!fresh)
        return place->second;
    SimulateOptions options;
    options.train = train;
    options.recordPath
        = m_folder.filePath(QString::number(m_tries.size()) + QStringLiteral(".ringside"))
              .toStdString();
    try {
        place->second.facts = RunFacts(simulate(scenario, options));
        place->second.number = add(
            scenario, options.recordPath, {manyRounds ? triedContributionRounds : triedRounds});
    } catch (const ScenarioError& error) { // these settings do not go together
        place->second.fault = errorText(error.faults().front());
    }
    return place->second;
}

} // namespace ringside
