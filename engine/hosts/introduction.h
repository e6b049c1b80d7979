// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace ringside {

inline constexpr int hostsProtocol = 1;

/// What a machine says of itself when it joins.
struct Introduction {
    std::string version; ///< of Ringside
    int protocol = hostsProtocol;
    std::string name;
    int cores = 0; ///< that it may use,
    int allCores = 0; ///< of those that it has
    std::string processor;
    std::string maths; ///< the best build of engine/nn that it has
    std::string library; ///< version of glibc; compared only if the fingerprints cannot be
    std::string eigen; ///< version of Eigen; 3.4 and 5.0 round differently
    std::string arithmetic; ///< see arithmeticFingerprint(); older builds do not report it
};

Introduction introduceThisMachine(const std::string& version);
std::string toJson(const Introduction&);
/// Its words come from outside: they are cut to what a host name may have, and have no signs that
/// are not printed. Throws Error.
Introduction introductionFromJson(std::string_view);

/// Why a machine cannot take part in the coordinator's run; empty: it can.
std::string refusalOf(const Introduction& machine, const Introduction& coordinator);

} // namespace ringside
