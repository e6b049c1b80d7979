// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/round_reader.h"
#include "engine/scenario/schema/json_text.h"
#include "views/portable/moment/stage_frame.h"
#include "views/portable/page/page_run.h"
#include "views/portable/stage/stage_layout.h"

#include <map>

namespace ringside {

/// Values by number, each kept once, in the order in which they come.
template <typename Value>
class NumberedValues {
public:
    int of(const Value& value) {
        const auto [found, fresh] = m_numbers.try_emplace(value, int(m_values.size()));
        if (fresh)
            m_values.push_back(value);
        return found->second;
    }
    const std::vector<Value>& values() const { return m_values; }

private:
    std::map<Value, int> m_numbers;
    std::vector<Value> m_values;
};

/// Rounds of a run as the page's player reads them (resources/page/run.js). The window's stage is
/// asked at every moment at which something changes, and its answers are written down; texts and
/// looks of cards that come again are named by number.
class PageRounds {
public:
    /// A card at a moment: numbers of action, detail, tag, role, buffer, diagram, damage, note,
    /// badge and footer among the words; its activity; flags: 1 communicates, 2 culprit; its
    /// contribution + 1, or 0; that contribution's staleness.
    using Look = std::array<int, 14>;

    /// `run` must outlive it. Throws FileError.
    explicit PageRounds(const PageRun& run);

    /// One round as JSON; `index` into the store's rounds. Empty: the file does not have it.
    std::string encode(std::size_t index);
    const std::vector<std::string>& words() const { return m_words.values(); }
    /// Wide, middling and narrow; the player takes the one that suits its screen.
    const std::vector<StageLayout>& layouts() const { return m_layouts; }
    /// As JSON. A round names one for each layout.
    const std::vector<std::string>& scenes() const { return m_scenes.values(); }
    const std::vector<Look>& looks() const { return m_looks.values(); }
    /// Those of the run, and those that only the encoded rounds use: around a dead worker, or for
    /// the arrows of a deadlock.
    const std::set<Link>& links() const { return m_links; }
    /// Times are whole numbers of this, in seconds.
    double unit() const { return double(m_unit) * 1e-12; }
    std::int64_t units(Time) const;

private:
    struct Round;
    int word(const QString& text) { return m_words.of(text.toStdString()); }
    Look lookOf(const NodeFrame&);
    nlohmann::json messages(const Round&);
    nlohmann::json states(const Round&) const;
    /// Looks of cards, headings and cut links, wherever they change.
    void addFrames(const Round&, nlohmann::json& row);
    nlohmann::json scenesOf(const Round&);
    nlohmann::json barCursor(const Round&) const;
    nlohmann::json stragglers(const Round&) const;
    std::string contributions(Step) const;

    const PageRun& m_run;
    RoundReader m_reader;
    std::vector<StageLayout> m_layouts;
    NumberedValues<std::string> m_words, m_scenes;
    NumberedValues<Look> m_looks;
    std::set<Link> m_links;
    std::int64_t m_unit = 0; ///< picoseconds; 0 = no round yet
};

} // namespace ringside
