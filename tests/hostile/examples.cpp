// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/hostile/examples.h"

#include "engine/hosts/introduction.h"
#include "engine/hosts/node_exit.h"
#include "engine/hosts/passage.h"
#include "engine/lesson/hand_in.h"
#include "engine/process/control_message.h"
#include "engine/process/telemetry_format.h"
#include "engine/process/wire_format.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/lesson/small_lesson.h"
#include "tests/record/sample_rows.h"

#include <unistd.h>

namespace ringside {

namespace {

std::string textOf(std::span<const std::byte> bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

std::string frame() {
    std::vector<std::byte> bytes(frameHeaderBytes + 2 * sizeof(float));
    encodeHeader({.from = 1,
                     .to = 2,
                     .step = 3,
                     .valueCount = 2,
                     .segmentBytes = {8},
                     .messageBytes = {8},
                     .queued = {4},
                     .start = {5}},
        std::span<std::byte, frameHeaderBytes>(bytes.data(), frameHeaderBytes));
    return textOf(bytes);
}

std::string telemetry() {
    MessageEvent message = sampleMessage(1);
    message.from = 0;
    message.to = 2;
    const SnapshotSlice slice{.node = 1, .step = 9, .at = {90}, .weights = {1, -2}};
    const TelemetryBatch batch{.node = 1,
        .rows = {{{}, 0, message}, {{}, 0, sampleStep(1)}, {{}, 0, slice}},
        .account = sampleAccount(1)};
    std::vector<std::byte> bytes;
    encodeTelemetry(batch, bytes);
    return textOf(bytes);
}

std::vector<std::string> letters() {
    const MachineWord machine{1, std::vector<NodeBound>(3), std::vector<NodeProgress>(3)};
    const BoundWord others{.taken = 1, .limit = {2}, .bounds = std::vector<NodeBound>(3)};
    const Introduction lab{
        "0.1.0", hostsProtocol, "lab1", 4, 8, "a processor", "x86-64-v3", "2.36"};
    return {'h' + toJson(lab), 'x' + toJson(ChildExit{.rank = 1}),
        'f' + encodePassage({{2, {3}}, 1, 0, 0}).to_string(), 'w' + textOf(encodeWord(machine)),
        'w' + textOf(encodeWord(others))};
}

std::string answers() {
    const std::string hash(64, 'a');
    return handInText({"s1001", "A student", "0.1.0",
        {{"one-server", hash, "question", std::vector{0.25}, "hub", "two", "2024-05-06T07:08:09Z"},
            {"one-server", hash, "transfer", std::string("b"), "", "", ""}}});
}

std::string runFile() {
    const auto path = std::filesystem::temp_directory_path()
        / ("example-" + std::to_string(getpid()) + ".ringside");
    writeSampleRun(path.string(), 8);
    const std::string bytes = bytesOf(path.string());
    std::filesystem::remove(path);
    return bytes;
}

} // namespace

std::vector<std::string> examplesFor(std::string_view intake) {
    if (intake == "scenario")
        return {std::string(builtInScenarios().front().text), scenarioToText(Scenario{})};
    if (intake == "setting")
        return {"cluster.workers=8", "cluster.bandwidth_bits_per_s=10 Gbit/s",
            "cluster.latency_s=250us", "cluster.gradient_bytes=25MB", "cluster.loss=1%",
            "model.layers=196-32-10", "cluster.emulate=False", "architecture.kind=fsdp",
            "training.lr=.9", "cluster.stragglers=[{\"kind\":\"random\",\"delay_s\":0.1}]",
            R"(faults=[{"at":{"step":3},"node":"worker-1","action":"kill"}])"};
    if (intake == "lesson")
        return {smallLesson};
    if (intake == "answers")
        return {answers()};
    if (intake == "idx")
        return {{"\0\0\x08\2\0\0\0\2\0\0\0\3abcdef", 18}};
    if (intake == "table")
        return {"Trees\n,site,mass,label\n0,north,\"1,411\",oak\n1,south,696,elm\n2,\"a\nb\",?,"
                "Oak\n3,north,(12),elm\n4,NA,5%,oak\n5,south,$3,elm\nTotal,,9,\n",
            "sep=;\n0;1;2\n1,5;1.234,5;0\n2;3;1\n2;4;0\n7;1 000;1\n3;-4;1\n",
            "x y\n\"1\" 1 2.5\n\"2\" 2 3.1\n\"3\" 4 1e-60\n\"4\" 7 9\n\"5\" 1 8\n"};
    if (intake == "frame")
        return {frame()};
    if (intake == "telemetry")
        return {telemetry()};
    if (intake == "control")
        return {toJson(NodeMessage{HelloMessage{}}), toJson(NodeMessage{FinalMessage{}}),
            toJson(CoordinatorMessage{StartMessage{.join = Departure{}}})};
    if (intake == "letter")
        return letters();
    if (intake == "run-file")
        return {runFile()};
    return {};
}

} // namespace ringside
