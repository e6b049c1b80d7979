// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "views/portable/page/page_request.h"
#include "views/portable/page/page_run.h"

#include <QString>

namespace ringside {

/// The settings in effect during the page's steps: "6 workers · 100 Mbit/s, 100 µs · no
/// stragglers".
QString pageSetup(const PageRun&, const PageRequest&);
/// "measured", "emulated" or "simulated", as in the window's status line.
QString pageKind(const PageRun&);
/// The run's answer, with who has died. A stall or an error in Python code replaces it.
QString pageSentence(const PageRun&, SetupAnswer);
/// The same as markup: the headline, the price and the cause. `name` tells one of several runs.
std::string pageAnswer(const PageRun&, const SetupAnswer&, const QString& name);
/// The scenario as others may have it: what was changed by hand becomes part of the plan, and files
/// are named without the folders of the author's computer.
Scenario pageScenario(const PageRun&);

/// How the run came about, as rows of a list; `kept`: rounds that the page has.
std::string pageFacts(const PageRun&, std::size_t kept);
/// All epochs and all nodes in numbers, as tables.
std::string pageTables(const PageRun&);
/// The player's keys, as rows of a list.
std::string pageKeys();

} // namespace ringside
