// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <string_view>
#include <vector>

namespace ringside {

struct ExampleTopic {
    QString title;
    std::vector<std::string_view> scenarios; ///< names of built-in scenarios
};

/// Every built-in scenario belongs to exactly one topic. The last topic is the two papers.
std::vector<ExampleTopic> exampleTopics();

} // namespace ringside
