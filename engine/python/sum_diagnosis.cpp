// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/sum_diagnosis.h"

#include "engine/scenario/object_reader.h"

#include <algorithm>
#include <cmath>
#include <random>

namespace ringside::python {

namespace {

using std::to_string;

template <typename Value>
Gradients gradientsOf(int workers, int length, Value value) {
    Gradients gradients(
        static_cast<std::size_t>(workers), std::vector<float>(static_cast<std::size_t>(length)));
    for (Rank rank = 0; rank < workers; ++rank)
        for (float& element : gradients[static_cast<std::size_t>(rank)])
            element = value(rank);
    return gradients;
}

/// Which ranks are missing or counted too often; empty if the value is no sum of marks.
std::string contributionsText(float marked, int workers) {
    if (!(marked >= 0 && marked < static_cast<float>(1 << 2 * workers))
        || marked != std::floor(marked))
        return {};
    std::string text;
    for (Rank rank = 0; rank < workers; ++rank)
        if (const int count = static_cast<int>(marked) >> 2 * rank & 3; count != 1)
            text += (text.empty() ? "W" : ", W") + to_string(rank)
                + (count == 0        ? "'s contribution is missing"
                        : count == 2 ? "'s contribution is counted twice"
                                     : "'s contribution is counted 3 times");
    return text;
}

} // namespace

Gradients integerGradients(int workers, int length) {
    std::mt19937 random(static_cast<unsigned>(workers));
    return gradientsOf(
        workers, length, [&](Rank) { return static_cast<float>(1 + random() % 99); });
}

Gradients fractionalGradients(int workers, int length) {
    std::mt19937 random(static_cast<unsigned>(workers));
    return gradientsOf(
        workers, length, [&](Rank) { return static_cast<float>(1 + random() % 999) / 997; });
}

Gradients markedGradients(int workers, int length) {
    return gradientsOf(
        workers, length, [](Rank rank) { return static_cast<float>(1 << 2 * rank); });
}

std::optional<WrongElement> firstWrongElement(
    const Gradients& inputs, const Gradients& results, double tolerance) {
    for (std::size_t rank = 0; rank < results.size(); ++rank)
        for (std::size_t i = 0; i < results[rank].size(); ++i) {
            double sum = 0;
            for (const std::vector<float>& input : inputs)
                sum += input[i];
            if (!(std::abs(results[rank][i] - sum) <= tolerance * sum))
                return WrongElement{
                    static_cast<Rank>(rank), i, static_cast<float>(sum), results[rank][i]};
        }
    return std::nullopt;
}

std::string explainWrongSum(const WrongElement& wrong, const Gradients& markedResults) {
    const auto workers = static_cast<int>(markedResults.size());
    const float marked = markedResults[static_cast<std::size_t>(wrong.rank)][wrong.index];
    const int markedSum = ((1 << 2 * workers) - 1) / 3;
    const std::string text = "wrong sum: on W" + to_string(wrong.rank) + ", grad["
        + to_string(wrong.index) + "] is " + numberText(wrong.found) + " instead of "
        + numberText(wrong.expected);
    const auto isMean = [&](float value, float sum) {
        return workers > 1 && std::abs(value * static_cast<float>(workers) - sum) < 1e-5F * sum;
    };
    if (isMean(wrong.found, wrong.expected) && isMean(marked, static_cast<float>(markedSum)))
        return text + ". That is the mean; do not divide by the number of workers";
    const auto length = static_cast<int>(markedResults.front().size());
    if (workers > 1 && markedResults == markedGradients(workers, length))
        return text
            + ". grad is unchanged on all workers. Update arrays in place, with += or [:] =";
    if (marked == static_cast<float>(markedSum))
        return text
            + ". Every worker is counted once, so values are rounded or come from other positions; "
              "check the chunk indices";
    const std::string contributions = contributionsText(marked, workers);
    std::string hint = contributions.empty() ? "" : ": " + contributions;
    const auto complete = std::ranges::find(markedResults, static_cast<float>(markedSum),
        [&](const std::vector<float>& result) { return result[wrong.index]; });
    if (complete != markedResults.end())
        hint += ". W" + to_string(complete - markedResults.begin())
            + " has the correct sum there, so check how it is distributed (the allgather)";
    return text + hint;
}

} // namespace ringside::python
