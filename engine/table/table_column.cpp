// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/table_column.h"

#include "engine/base/random.h"

#include <algorithm>
#include <cmath>

namespace ringside {

ColumnProfile profileOf(const std::vector<double>& values) {
    ColumnProfile profile;
    for (const double value : values) {
        if (std::isnan(value))
            continue;
        const bool first = profile.present++ == 0;
        profile.increasing = profile.increasing && (first || value > profile.max);
        profile.whole = profile.whole && value == std::floor(value);
        profile.min = first ? value : std::min(profile.min, value);
        profile.max = first ? value : std::max(profile.max, value);
    }
    // A random offset within each stride avoids aliasing with periodic columns.
    const std::size_t stride = values.size() / 2000 + 1;
    std::uint64_t state = 0;
    std::vector<double> sample;
    for (std::size_t row = 0; row + stride <= values.size(); row += stride)
        if (const double value = values[row + splitmix64(state) % stride]; !std::isnan(value))
            sample.push_back(value);
    std::ranges::sort(sample);
    profile.sampled = sample.size();
    for (auto at = sample.begin(); at != sample.end(); ++profile.distinct) {
        const auto next = std::upper_bound(at, sample.end(), *at);
        profile.mostFrequent = std::max(profile.mostFrequent, std::size_t(next - at));
        at = next;
    }
    return profile;
}

bool TableColumn::isFreeText() const {
    return categories.size() > std::clamp<std::size_t>(profile.present / 2, 4, maxCategories);
}

bool TableColumn::looksLikeClasses() const {
    if (profile.min == profile.max)
        return false;
    return isText()
        ? !isFreeText()
        : profile.whole && profile.distinct <= std::clamp<std::size_t>(profile.sampled / 3, 4, 20);
}

std::string TableColumn::title() const {
    return name.empty() ? std::to_string(index + 1) : quotedCell(name);
}

} // namespace ringside
