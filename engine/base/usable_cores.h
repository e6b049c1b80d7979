// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <optional>

namespace ringside {

/// Cores that this process can keep busy: its CPU affinity, limited by its cgroup's CPU quota
/// (rounded up). At least 1.
int usableCores();
/// False in the browser, where the engine has one thread.
bool canStartThreads();

/// The tightest CPU quota, in cores, of the cgroup `group` below `mount` and of its ancestors.
/// Reads cpu.max (cgroup v2) or cpu.cfs_quota_us (v1); nullopt if there is no quota.
std::optional<double> cgroupCpuQuota(
    const std::filesystem::path& mount, std::filesystem::path group);

} // namespace ringside
