// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/run_file_copy.h"

#include "engine/base/error.h"
#include "engine/record/log_ownership.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace ringside {

namespace {

/// Changes whenever the writer restarts the log. Empty if there is no log.
std::string logHeaderOf(const std::string& path) {
    constexpr std::size_t headerBytes = 32;
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path + "-wal", ignored))
        return {};
    std::string header(headerBytes, '\0');
    std::ifstream(path + "-wal", std::ios::binary).read(header.data(), headerBytes);
    return header;
}

/// Empty if there is no log.
std::string logVersionOf(const std::string& path) {
    std::error_code error;
    const auto modified = std::filesystem::last_write_time(path + "-wal", error);
    const auto bytes = std::filesystem::file_size(path + "-wal", error);
    return error
        ? ""
        : std::to_string(modified.time_since_epoch().count()) + ' ' + std::to_string(bytes);
}

[[noreturn]] void failCopy(const std::string& path, const Phrase& reason) {
    throw FileError(phrase("%1 can be read only from a temporary copy, but %2.", {path, reason}));
}

} // namespace

RunFileCopy::RunFileCopy(const std::string& source) {
    using Clock = std::chrono::steady_clock;
    constexpr int maxAttempts = 5;
    if (!m_folder.isValid())
        failCopy(source,
            phrase("no temporary folder could be created: %1",
                {m_folder.errorString().toStdString()}));
    m_cleanup.emplace(m_folder.path().toStdString());
    std::error_code error;
    m_source = std::filesystem::canonical(source, error);
    if (error)
        failCopy(source, phrase("copying failed: %1", {error.message()}));
    m_path = m_folder.filePath(QStringLiteral("run")).toStdString();
    const auto begin = Clock::now();
    // Until the log restarts, it holds every page that a checkpoint changes during the copy.
    for (int attempt = 1;; ++attempt) {
        const std::string header = logHeaderOf(m_source);
        m_logVersion = logVersionOf(m_source);
        copyFiles();
        if (header == logHeaderOf(m_source))
            break;
        if (attempt == maxAttempts)
            failCopy(source,
                phrase("it changes too fast; open it on the machine that writes it, or after the "
                       "run"));
    }
    m_nextRefresh
        = begin + std::max<Clock::duration>(std::chrono::seconds(1), 10 * (Clock::now() - begin));
    claimLog(m_path); // TMPDIR may be on the network too
}

RunFileCopy::~RunFileCopy() {
    releaseLogClaim(m_path);
}

void RunFileCopy::copyFiles() const {
    using std::filesystem::perms;
    for (const char* suffix : {"", "-wal", "-journal"}) {
        std::error_code error;
        std::filesystem::remove(m_path + suffix, error);
        std::filesystem::copy_file(m_source + suffix, m_path + suffix, error);
        if (error && error != std::errc::no_such_file_or_directory)
            failCopy(m_source, phrase("copying failed: %1", {error.message()}));
        std::filesystem::permissions(
            m_path + suffix, perms::owner_read | perms::owner_write, error);
    }
}

bool RunFileCopy::needsRefresh() const {
    const std::string version = logVersionOf(m_source);
    return version != m_logVersion
        && (version.empty() || std::chrono::steady_clock::now() >= m_nextRefresh);
}

} // namespace ringside
