// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/run_facts.h"
#include "views/portable/lesson/lesson_pair.h"
#include "views/portable/page/page_data.h"

#include <QDir>
#include <QTemporaryDir>

#include <map>

namespace ringside {

/// The rounds of a run that a page keeps.
struct ShownRounds {
    std::size_t most = 0;
    Step first = 0; ///< if positive, as many from its start are kept instead of a selection
    bool hidesResults = false; ///< see SceneContext
    auto operator<=>(const ShownRounds&) const = default;
};

/// The runs that a page plays, each once, however many students' numbers lead to it.
class PlayedRuns {
public:
    /// The parts of the address that opens a setup in the playground.
    using SetupLink = std::function<nlohmann::json(const ComparedSetup&)>;

    /// `goesOn` false: PageStopped.
    explicit PlayedRuns(std::function<bool()> goesOn, SetupLink link = {})
        : m_goesOn(std::move(goesOn))
        , m_link(std::move(link)) { }

    /// Its "headline", its "note" and, in the playground, its "link"; null without a pair.
    nlohmann::json pairJson(const std::optional<LessonPair>&) const;

    /// Number of the scenario's run in this file.
    int add(const Scenario& scenario, const std::string& record, ShownRounds rounds);

    struct Try {
        int number = -1;
        RunFacts facts;
        QString fault; ///< why there is no such run; empty: there is
    };
    /// What comes of a scenario that somebody may try; only its first round is kept, unless
    /// the picture needs `manyRounds`.
    const Try& tried(const Scenario& scenario, bool train, bool manyRounds);

    /// Puts all into the page, those that are alike beside each other: so they pack to a third.
    /// Gives the place of each by its number.
    std::vector<std::size_t> addTo(PageContent& page) const;
    /// The scenario of each run as JSON text, by number.
    std::vector<std::string> scenarios() const;
    /// In the order of the page's hues.
    const std::vector<ArchitectureKind>& architectures() const { return m_architectures; }

private:
    std::size_t hueOf(ArchitectureKind);

    struct Run {
        std::size_t hue;
        std::string data;
    };
    std::function<bool()> m_goesOn;
    SetupLink m_link;
    QTemporaryDir m_folder{QDir::temp().filePath("ringside-page-XXXXXX")};
    std::vector<Run> m_runs;
    PageScenes m_scenes; ///< the runs of a lesson have many shapes in common
    std::vector<ArchitectureKind> m_architectures;
    std::map<std::pair<std::string, ShownRounds>, int> m_numbers; ///< by scenario and rounds
    std::map<std::string, Try> m_tries;
};

} // namespace ringside
