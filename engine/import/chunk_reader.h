// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

struct gzFile_s;

namespace ringside {

/// Streams a text file or pipe, gzipped or not, as ASCII. Other characters become spaces.
class ChunkReader {
public:
    static constexpr std::uintmax_t maxBytes = std::uintmax_t{2} << 30; ///< unpacked

    /// Receives the position in the file after each chunk. It may throw to cancel.
    using Progress = std::function<void(std::int64_t)>;

    /// Reads the first chunk. Throws ImportError, as does next().
    explicit ChunkReader(std::string path, Progress progress = {});

    const std::string& path() const { return m_path; }
    std::string& chunk() { return m_chunk; }
    /// Returns false at the end of the file.
    bool next();

private:
    std::string m_path, m_chunk, m_encoding;
    Progress m_progress;
    std::uintmax_t m_bytesRead = 0;
    std::unique_ptr<gzFile_s, int (*)(gzFile_s*)> m_file;
};

} // namespace ringside
