// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

struct archive;

namespace ringside::submissions {

struct ArchiveMember {
    std::string path; ///< UTF-8, with forward slashes; may be absolute or contain ".."
    std::uint64_t size = 0; ///< as declared; 0 if unknown
    bool isFolder = false;
    bool isLink = false;
    bool isEncrypted = false;
};

/// Reads a zip, tar, 7z or rar archive member by member, and writes nothing to disk. Every function
/// throws FileError with only the cause, such as "it is password-protected".
class ArchiveReader {
public:
    static ArchiveReader fromFile(std::string path) { return {std::move(path), true}; }
    static ArchiveReader fromBytes(std::string bytes) { return {std::move(bytes), false}; }
    ArchiveReader(const ArchiveReader&) = delete;
    ArchiveReader& operator=(const ArchiveReader&) = delete;

    /// Also works after read() has failed, if the format allows it.
    std::optional<ArchiveMember> next();
    /// The contents of the member that next() returned.
    std::string read(std::size_t maxBytes);

private:
    struct Release {
        void operator()(archive*) const;
    };

    ArchiveReader(std::string source, bool isPath);
    void open();
    std::optional<ArchiveMember> readHeader();
    [[noreturn]] void fail() const;

    std::string m_source;
    bool m_isPath;
    std::unique_ptr<archive, Release> m_archive;
    ArchiveMember m_member;
    std::size_t m_membersRead = 0;
    bool m_needsReopening = false;
};

/// "it is larger than 4 MiB"
std::string sizeLimitText(std::uint64_t maxBytes);

} // namespace ringside::submissions
