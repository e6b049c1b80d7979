// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/decision.h"

#include "engine/python/rank_process.h"
#include "engine/scenario/schema/json_text.h"

#include <vector>

namespace ringside::python {

namespace {

constexpr int maxTries = 3;

template <typename Work>
auto withRetries(const Work& work) {
    for (int tries = 1;; ++tries) {
        try {
            return work();
        } catch (const MachineFailure& failure) {
            if (tries == maxTries)
                throw Undecided(std::string(failure.what()) + ". This happened "
                    + std::to_string(maxTries) + " times");
        }
    }
}

std::vector<std::string> plansIn(const std::string& text) {
    const auto list = parsedJsonIfAny(text);
    if (!list.is_array() || list.empty() || list.size() > 2)
        throw Undecided("the notebook's cells could not be run");
    std::vector<std::string> plans;
    for (const nlohmann::json& plan : list)
        plans.push_back(jsonText(plan));
    return plans;
}

} // namespace

void decide(const Program& program, const std::function<std::string()>& tryNotebook,
    const std::function<Attempt(const Program&)>& attempt) {
    Program planned = program;
    Attempt last;
    for (const std::string& plan : program.isNotebook() && tryNotebook
            ? plansIn(withRetries(tryNotebook))
            : std::vector<std::string>(1)) {
        planned.notebookPlan = plan;
        last = withRetries([&] { return attempt(planned); });
        if (!last.hasFailed)
            return;
    }
    if (!last.doubt.empty())
        throw Undecided(last.doubt + ", and the tests fail without it");
}

} // namespace ringside::python
