// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/round_reader.h"
#include "views/portable/page/page_animation.h"

namespace ringside {

/// Rounds of a run as the page's player reads them (resources/page/run.js).
class PageRounds {
public:
    /// The first two must outlive it. Throws FileError.
    PageRounds(const PageRun& run, PageScenes& scenes, const SceneContext& context);

    /// One round as JSON; `index` into the store's rounds. Empty: the file does not have it.
    std::string encode(std::size_t index);
    PageScenes& scenes() { return m_scenes; }
    PageAnimation& animation() { return m_animation; }
    /// What happens within a round. Equal rounds name the same one.
    const NumberedJson& contents() const { return m_contents; }
    /// Times are whole numbers of this, in seconds.
    double unit() const { return double(m_unit) * 1e-12; }
    std::int64_t units(Time) const;

private:
    nlohmann::json content(const RoundSlice&);
    nlohmann::json barCursor(const RoundSlice&) const;

    const PageRun& m_run;
    RoundReader m_reader;
    PageScenes& m_scenes;
    PageAnimation m_animation;
    NumberedJson m_contents;
    std::int64_t m_unit = 0; ///< picoseconds; 0 = no round yet
};

} // namespace ringside
