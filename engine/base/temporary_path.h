// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <memory>
#include <string>

namespace ringside {

/// While it exists, a terminating signal removes this file or folder. Its owner removes it in every
/// other case. Thread-safe.
class TemporaryPath {
public:
    explicit TemporaryPath(const std::string& path);
    ~TemporaryPath();
    TemporaryPath(const TemporaryPath&) = delete;
    TemporaryPath& operator=(const TemporaryPath&) = delete;

private:
    std::unique_ptr<const std::string> m_path;
    std::atomic<const char*>* m_slot = nullptr;
};

/// From now on, SIGINT, SIGTERM and SIGHUP remove every TemporaryPath and print `message` on
/// standard error before they end the process. Ignored signals stay ignored, and code that blocks
/// the signals handles them itself. `message` must be a literal.
void cleanUpOnTermination(const char* message);

} // namespace ringside
