// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/base/ids.h"

#include <QString>

#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ringside {

/// A moment of the run that the author points at.
struct PageMoment {
    Step round = 0; ///< of the first run
    double milliseconds = 0; ///< of cluster time since the round began
    QString text;
    bool operator==(const PageMoment&) const = default;
};

/// What a page is made of.
struct PageRequest {
    std::vector<std::string> runs; ///< run files; several are shown side by side on one clock
    QString title; ///< empty = the architecture's name
    QString note; ///< plain text; empty = none
    std::vector<PageMoment> moments;
    std::optional<std::pair<Step, Step>> rounds; ///< first and last; none = as many as have room
    std::size_t mostRounds = std::numeric_limits<std::size_t>::max(); ///< of each run
    double maxOperations = 1e10; ///< for training the steps whose numbers a run lacks
    /// Told the share that is done, 0..1; false: PageStopped.
    std::function<bool(double)> goesOn = [](double) { return true; };
};

/// The page was told to stop; nothing of it is left.
class PageStopped : public Error {
public:
    PageStopped()
        : Error("the page export was interrupted") { }
};

} // namespace ringside
