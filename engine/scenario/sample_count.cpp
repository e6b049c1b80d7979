// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/sample_count.h"

#include <map>
#include <mutex>

namespace ringside {

namespace {

struct Heard {
    std::mutex mutex;
    std::map<std::string, std::int64_t> samples; ///< by path
};

Heard& heard() {
    static Heard all;
    return all;
}

} // namespace

std::optional<std::int64_t> heardSampleCount(const Scenario& scenario) {
    if (const auto known = knownSampleCount(scenario))
        return known;
    const std::lock_guard lock(heard().mutex);
    const auto found = heard().samples.find(scenario.data.path);
    return found == heard().samples.end() ? std::nullopt : std::optional(found->second);
}

std::int64_t assumedSampleCount(const Scenario& scenario) {
    constexpr std::int64_t samplesOfMnist = 60'000;
    return heardSampleCount(scenario).value_or(samplesOfMnist);
}

void rememberSampleCount(const DataSettings& data, std::int64_t samples) {
    if (data.path.empty() || data.samples || samples <= 0)
        return;
    const std::lock_guard lock(heard().mutex);
    heard().samples[data.path] = samples;
}

} // namespace ringside
