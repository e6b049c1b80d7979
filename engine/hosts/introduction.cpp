// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/introduction.h"

#include "engine/base/error.h"
#include "engine/hosts/arithmetic.h"
#include "engine/hosts/maths_build.h"
#include "engine/nn/mlp.h"
#include "engine/results/host.h"

#include "engine/base/usable_cores.h"
#include "engine/scenario/schema/json_text.h"
#include <gnu/libc-version.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <thread>

namespace ringside {

namespace {

constexpr int mostCores = 4096; // that anybody believes

std::string machineName() {
    std::array<char, 256> name{};
    gethostname(name.data(), name.size() - 1);
    return name.data();
}

std::string harmless(std::string words) {
    constexpr std::size_t longest = 63; // of a host name, RFC 1123
    for (char& letter : words)
        if (letter < ' ' || letter > '~')
            letter = '?';
    return words.substr(0, longest);
}

/// Why the C libraries of the two may give different results; empty if they agree.
std::string arithmeticDifference(const Introduction& machine, const Introduction& coordinator) {
    // In a baseline run, a better processor starts its nodes without fused multiply-add. The
    // fingerprint that it took with that instruction does not describe those nodes.
    const bool switchesVariants = coordinator.maths == "baseline" && machine.maths != "baseline";
    if (!switchesVariants) {
        if (machine.arithmetic == coordinator.arithmetic)
            return {};
        return "the mathematical functions of " + machine.name + " (glibc " + machine.library
            + ") round differently from the coordinator's (glibc " + coordinator.library
            + "), so results would not be bit-identical";
    }
    if (machine.library == coordinator.library)
        return {};
    return machine.name + " has glibc " + machine.library + ", but the coordinator has "
        + coordinator.library
        + ", so results may not be bit-identical. To compare their arithmetic instead, join with "
          "GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX2,-FMA,-AVX512F";
}

} // namespace

Introduction introduceThisMachine(const std::string& version) {
    return {version, hostsProtocol, machineName(), usableCores(),
        static_cast<int>(std::thread::hardware_concurrency()), thisHost(version).processor,
        std::string(nn::mathsVariant()), gnu_get_libc_version(), RINGSIDE_EIGEN_VERSION,
        arithmeticFingerprint(), std::string(engineSourceHash())};
}

std::string toJson(const Introduction& machine) {
    return jsonText(nlohmann::json{{"version", machine.version}, {"protocol", machine.protocol},
        {"name", machine.name}, {"cores", machine.cores}, {"all_cores", machine.allCores},
        {"processor", machine.processor}, {"maths", machine.maths}, {"library", machine.library},
        {"eigen", machine.eigen}, {"arithmetic", machine.arithmetic},
        {"revision", machine.revision}});
}

Introduction introductionFromJson(std::string_view text) {
    try {
        const nlohmann::json object = parsedJson(text);
        // Optional, so that refusalOf() can name a machine whose version differs.
        const auto word = [&](const char* field) { return harmless(object.value(field, "")); };
        return {harmless(object.at("version")), object.at("protocol"), harmless(object.at("name")),
            std::clamp(object.value("cores", 1), 1, mostCores), object.value("all_cores", 1),
            word("processor"), word("maths"), word("library"), word("eigen"), word("arithmetic"),
            word("revision")};
    } catch (const nlohmann::json::exception&) {
        throw Error("received a malformed handshake from a machine");
    }
}

std::string refusalOf(const Introduction& machine, const Introduction& coordinator) {
    if (machine.version != coordinator.version)
        return machine.name + " has Ringside " + machine.version + ", but the coordinator has "
            + coordinator.version + ": install the same version on both";
    if (machine.protocol != coordinator.protocol || machine.revision != coordinator.revision)
        return machine.name + " has another revision of Ringside " + machine.version
            + " than the coordinator, so their messages or results may differ: install the same "
              "package on both";
    const std::string guestCpu(cpuArchitectureOf(machine.maths));
    const std::string ownCpu(cpuArchitectureOf(coordinator.maths));
    if (guestCpu != ownCpu)
        return machine.name + " has the CPU architecture " + guestCpu + ", but the coordinator has "
            + ownCpu + ". They round differently and cannot share a run";
    if (!hasMathsBuild(machine.maths, coordinator.maths))
        return "the processor of " + machine.name + " supports instruction sets up to "
            + machine.maths + ", but the run uses " + coordinator.maths
            + ". All machines must use the same one: start the run with --maths " + machine.maths;
    if (std::string difference = arithmeticDifference(machine, coordinator); !difference.empty())
        return difference;
    if (machine.eigen != coordinator.eigen)
        return machine.name + " has a Ringside built with Eigen " + machine.eigen
            + ", but the coordinator's uses " + coordinator.eigen
            + ", so results may not be bit-identical";
    return {};
}

} // namespace ringside
