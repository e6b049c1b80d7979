// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/majority_class.h"

#include "engine/scenario/quantity_text.h"

#include <algorithm>
#include <cmath>

namespace ringside {

std::string majorityClassWarning(const LoadedTable& table, double testAccuracy) {
    const auto &train = table.train->labels, &test = table.test->labels;
    if (test.empty())
        return {};
    std::vector<std::size_t> counts(table.report.classes.size());
    for (const auto* labels : {&train, &test})
        for (const auto label : *labels)
            ++counts.at(std::size_t(label));
    const auto largest = std::ranges::max_element(counts);
    const auto label = largest - counts.begin();
    const double baseline = double(std::ranges::count(test, label)) / double(test.size());
    if (testAccuracy > baseline + std::sqrt(baseline * (1 - baseline) / double(test.size())) + 1e-6)
        return {};
    const double percent = 100 * double(*largest) / double(train.size() + test.size());
    return "the model is not clearly better than always predicting "
        + quotedCell(table.report.classes[std::size_t(label)]) + ". That class has "
        + std::to_string(std::min(99L, std::lround(percent)))
        + " % of the rows and gives a test accuracy of " + fixedText(baseline, 4) + '.';
}

} // namespace ringside
