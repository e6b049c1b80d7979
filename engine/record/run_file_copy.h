// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/temporary_path.h"

#include <QTemporaryDir>

#include <chrono>
#include <optional>
#include <string>

namespace ringside {

/// A temporary copy of a run file and its log, which another machine may be writing.
class RunFileCopy {
public:
    /// Throws FileError.
    explicit RunFileCopy(const std::string& source);
    ~RunFileCopy();

    const std::string& path() const { return m_path; }
    /// Whether the source has changed. While its log exists, changes are reported at most once per
    /// second, and so rarely that copying takes at most a tenth of the time.
    bool needsRefresh() const;

private:
    void copyFiles() const;

    std::optional<TemporaryPath> m_cleanup; ///< outlives the folder
    QTemporaryDir m_folder;
    std::string m_source, m_path, m_logVersion;
    std::chrono::steady_clock::time_point m_nextRefresh;
};

} // namespace ringside
