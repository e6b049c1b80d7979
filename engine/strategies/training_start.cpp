// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/training_start.h"

#include "engine/base/error.h"
#include "engine/strategies/optimizer.h"

#include <array>
#include <fstream>

namespace ringside {

namespace {

// Written and read by two programs of one build on one host: numbers as they lie in memory.
using Header = std::array<std::int64_t, 4>; // step, weights, velocities, extra gradients

void write(std::ostream& out, const std::vector<float>& values) {
    out.write(reinterpret_cast<const char*>(values.data()),
        static_cast<std::streamsize>(values.size() * sizeof(float)));
}

void read(std::istream& in, std::vector<float>& values, std::int64_t count) {
    values.resize(static_cast<std::size_t>(count));
    in.read(reinterpret_cast<char*>(values.data()),
        static_cast<std::streamsize>(values.size() * sizeof(float)));
}

} // namespace

bool isOptimizerStateSize(std::int64_t floats, std::int64_t parameters) {
    return floats == 0 || floats == parameters
        || floats == 2 * parameters + static_cast<std::int64_t>(stepCountFloats);
}

void writeTrainingStart(const TrainingStart& start, const std::filesystem::path& path) {
    const Header header{start.step, static_cast<std::int64_t>(start.weights.size()),
        static_cast<std::int64_t>(start.velocity.size()), start.extraGradients};
    std::ofstream out(path, std::ios::binary);
    out.write(reinterpret_cast<const char*>(header.data()), sizeof header);
    write(out, start.weights);
    write(out, start.velocity);
    if (!out.flush())
        throw Error("the initial weights could not be written to " + path.string());
    std::filesystem::permissions(
        path, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
}

TrainingStart readTrainingStart(const std::filesystem::path& path, std::int64_t parameters) {
    std::ifstream in(path, std::ios::binary);
    Header header{};
    in.read(reinterpret_cast<char*>(header.data()), sizeof header);
    const auto [step, weights, velocities, extraGradients] = header;
    if (!in || step < 0 || extraGradients < 0 || weights != parameters
        || !isOptimizerStateSize(velocities, parameters))
        throw Error("the initial weights in " + path.string() + " do not match this model");
    TrainingStart start;
    start.step = step;
    start.extraGradients = extraGradients;
    read(in, start.weights, weights);
    read(in, start.velocity, velocities);
    if (!in)
        throw Error("the initial weights in " + path.string() + " are truncated");
    return start;
}

} // namespace ringside
