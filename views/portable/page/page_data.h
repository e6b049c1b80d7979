// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/page/page_request.h"
#include "views/portable/page/page_rounds.h"
#include "views/portable/page/page_text.h"

namespace ringside {

/// What the player needs of one run.
struct PageData {
    std::string json;
    std::size_t rounds = 0; ///< that were kept
};

/// Keeps as many rounds as have room in `share` of a page: all of most runs, else the most telling
/// ones. Those that `request` names come first. `goesOn` is told the share that is done. The
/// shapes go into `sharedScenes` if that is given, and else into the run's data.
PageData pageData(const PageRun&, const PageRequest& request, double share,
    const std::function<bool(double)>& goesOn, PageScenes* sharedScenes = nullptr);

/// The page's block of data, from which its scripts make everything that moves: phrases, runs, and
/// what else a kind of page needs.
class PageContent {
public:
    explicit PageContent(const PagePhrases&);
    /// `hue`: as in PageForm.
    void add(const std::string& run, std::size_t hue);
    void setSharedScenes(const PageScenes& scenes) { m_scenes = scenes.json(); }
    /// `more`: further members of the JSON object, each after a comma.
    std::string json(const std::string& more = {}) const;

private:
    std::string m_text, m_hues, m_runs, m_scenes = "null";
};

} // namespace ringside
