// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/input_guard.h"

#include "engine/base/error.h"
#include "engine/base/text_encoding.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <mutex>
#include <set>
#include <utility>

namespace ringside {

namespace {

struct InputRegistry {
    std::atomic<bool> enabled = false;
    std::mutex mutex;
    /// Paths rather than inodes, because editors replace a file when they save it.
    std::set<std::pair<InputKind, std::string>> files;
};

InputRegistry& inputRegistry() {
    static auto* const registry = new InputRegistry; // background threads may outlive main()
    return *registry;
}

bool isSameFile(const std::string& first, const std::string& second) {
    std::error_code ignored;
    return std::filesystem::equivalent(first, second, ignored);
}

} // namespace

void enableInputGuard() {
    inputRegistry().enabled = true;
}

void protectInput(const std::string& path, InputKind kind) {
    InputRegistry& registry = inputRegistry();
    if (!registry.enabled || path.empty())
        return;
    std::error_code ignored;
    const auto absolute = std::filesystem::absolute(pathOnDisk(path), ignored);
    if (!std::filesystem::is_regular_file(absolute, ignored))
        return;
    const std::lock_guard lock(registry.mutex);
    registry.files.emplace(kind, absolute);
}

void allowDocumentUpdate(const std::string& path) {
    InputRegistry& registry = inputRegistry();
    const std::lock_guard lock(registry.mutex);
    std::erase_if(registry.files, [&](const auto& file) {
        return file.first == InputKind::Document && isSameFile(file.second, path);
    });
}

std::string inputConflict(const std::string& output) {
    constexpr const char* names[]{"input data", "run file", "input file"};
    InputRegistry& registry = inputRegistry();
    if (std::error_code ignored; !registry.enabled || !std::filesystem::exists(output, ignored))
        return {};
    const std::lock_guard lock(registry.mutex);
    const auto found = std::ranges::find_if(
        registry.files, [&](const auto& file) { return isSameFile(file.second, output); });
    if (found == registry.files.end())
        return {};
    return "Writing " + output + " would overwrite the " + names[std::size_t(found->first)] + ' '
        + found->second + "; choose another name.";
}

void requireNotInput(const std::string& output) {
    if (const std::string conflict = inputConflict(output); !conflict.empty())
        throw FileError(conflict);
}

} // namespace ringside
