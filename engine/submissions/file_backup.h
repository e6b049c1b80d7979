// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <sys/types.h>
#include <vector>

namespace ringside::submissions {

/// Copies of files that submitted code could change. They are kept in a temporary file that has no
/// name, because a download can be larger than the memory.
class FileBackup {
public:
    /// Skips files that cannot be opened. Throws FileError if the copies cannot be stored.
    explicit FileBackup(const std::vector<std::string>& paths);
    FileBackup(const FileBackup&) = delete;
    FileBackup& operator=(const FileBackup&) = delete;

    /// Restores each file that changed or vanished, and returns a message about it.
    std::vector<std::string> restore() const;

private:
    struct Descriptor {
        explicit Descriptor(int descriptor)
            : value(descriptor) { }
        ~Descriptor();
        Descriptor(const Descriptor&) = delete;
        Descriptor& operator=(const Descriptor&) = delete;
        int value;
    };
    struct Copy {
        std::string path; ///< without links
        mode_t mode = 0;
        std::int64_t offset = 0, size = 0;
    };

    bool isUnchanged(const Copy&) const;
    void writeBack(const Copy&) const;

    Descriptor m_store;
    std::vector<Copy> m_copies;
};

} // namespace ringside::submissions
