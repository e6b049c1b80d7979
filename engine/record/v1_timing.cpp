// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/v1_timing.h"

#include "engine/record/checked_row.h"
#include "engine/record/run_file.h"
#include "engine/record/schema.h"
#include "engine/scenario/schema/json_text.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

// The thresholds at which version 1 marked a run as oversubscribed.
constexpr double maxLateFraction = 0.05, maxSlippedFraction = 0.01, secondsPerSlip = 0.02;
/// Keeps the sums over all nodes of a damaged file from overflowing.
constexpr std::int64_t maxV1Count = std::int64_t{1} << 40;

/// Early version 2 files have the same columns.
bool hasV1Timing(const Database& database) {
    return Statement(database,
        "SELECT 1 FROM pragma_user_version, pragma_table_info('run') "
        "WHERE user_version <= 2 AND name = 'time_dilation'")
        .next();
}

void readV1Dilation(const Database& database, const std::string& path, V1Timing& timing) {
    Statement run(
        database, "SELECT seq, time_dilation, dilation_stamped FROM run ORDER BY seq DESC");
    if (run.next()) {
        CheckedRow row(run, path, "run");
        timing.dilation = row.real("time_dilation");
        timing.oversubscribed = row.flag("dilation_stamped");
    }
    Statement scenario(database, "SELECT seq, json FROM scenario");
    if (!scenario.next())
        return;
    const auto json
        = parsedJsonIfAny(CheckedRow(scenario, path, "scenario").text("json", longestScenario));
    const nlohmann::json::json_pointer field("/cluster/time_dilation");
    if (json.contains(field) && json[field].is_number())
        timing.requestedDilation = json[field].get<double>();
}

V1NodeTiming readV1Node(CheckedRow& row) {
    V1NodeTiming node;
    node.overrunSteps = row.integer("overrun_steps", 0, maxV1Count);
    node.lateMessages = row.integer("late_messages", 0, maxV1Count);
    node.slips = row.integer("slips", 0, maxV1Count);
    const auto buckets = parsedJsonIfAny(row.text("lateness", longestText));
    if (!buckets.is_array() || buckets.size() > node.lateness.size()
        || !std::ranges::all_of(buckets, &nlohmann::json::is_number_unsigned))
        row.fail("lateness", "is not a histogram");
    for (std::size_t i = 0; i < buckets.size(); ++i)
        node.lateness[i] = buckets[i].get<double>();
    return node;
}

void readV1Nodes(const Database& database, const std::string& path, V1Timing& timing) {
    Statement nodes(database,
        "SELECT rank, overrun_steps, late_messages, slips, lateness, "
        "gradients, messages_received, finish_ps FROM node");
    double gradients = 0, messages = 0;
    while (nodes.next()) {
        CheckedRow row(nodes, path, "node");
        const V1NodeTiming node = readV1Node(row);
        timing.nodes[static_cast<int>(row.number())] = node;
        gradients += double(row.count("gradients"));
        messages += double(row.count("messages_received"));
        const double wall = row.time("finish_ps").seconds() * timing.dilation;
        if (wall > 0 && double(node.slips) * secondsPerSlip > maxSlippedFraction * wall)
            timing.oversubscribed = true;
    }
    const V1NodeTiming total = timing.total();
    if (double(total.overrunSteps) > maxLateFraction * gradients
        || double(total.lateMessages) > maxLateFraction * messages)
        timing.oversubscribed = true;
}

} // namespace

double V1NodeTiming::latenessQuantile(double fraction) const {
    const double wanted = fraction * std::accumulate(lateness.begin(), lateness.end(), 0.0);
    double below = 0;
    for (std::size_t bucket = 0; bucket < lateness.size(); ++bucket) {
        const double count = lateness[bucket];
        if (count > 0 && below + count >= wanted) {
            const double high = std::ldexp(2e-6, static_cast<int>(bucket));
            const double low = bucket == 0 ? 0 : high / 2;
            return low + (high - low) * (wanted - below) / count;
        }
        below += count;
    }
    return 0;
}

V1NodeTiming V1Timing::node(int rank) const {
    const auto found = nodes.find(rank);
    return found == nodes.end() ? V1NodeTiming{} : found->second;
}

V1NodeTiming V1Timing::total() const {
    V1NodeTiming sum;
    for (const auto& [rank, timing] : nodes) {
        sum.overrunSteps += timing.overrunSteps;
        sum.lateMessages += timing.lateMessages;
        sum.slips += timing.slips;
        for (std::size_t i = 0; i < sum.lateness.size(); ++i)
            sum.lateness[i] += timing.lateness[i];
    }
    return sum;
}

V1Timing readV1Timing(const std::string& path) {
    RunFile file(path);
    try {
        V1Timing timing;
        if (hasV1Timing(file.database())) {
            readV1Dilation(file.database(), path, timing);
            readV1Nodes(file.database(), path, timing);
        }
        return timing;
    } catch (const DatabaseError& error) {
        throw readFailure(path, error);
    }
}

std::vector<bool> readV1LateFlags(const std::string& path) {
    constexpr std::size_t rowsPerRead = 100'000;
    RunFile file(path);
    try {
        std::vector<bool> flags;
        if (!hasV1Timing(file.database()))
            return flags;
        Statement messages(file.database(), "SELECT seq, late FROM message ORDER BY seq");
        for (std::int64_t previous = 0; messages.next();) {
            CheckedRow row(messages, path, "message");
            if (row.number() <= previous)
                row.fail("seq", "does not increase");
            previous = row.number();
            flags.push_back(row.flag("late"));
            if (flags.size() % rowsPerRead == 0)
                file.allowSeconds(readingSeconds);
        }
        return flags;
    } catch (const DatabaseError& error) {
        throw readFailure(path, error);
    }
}

} // namespace ringside
