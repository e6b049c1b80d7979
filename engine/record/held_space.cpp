// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/held_space.h"

#include "engine/base/error.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <utility>

namespace ringside {

namespace {
std::string folderOf(const std::string& path) {
    const std::string folder = std::filesystem::path(path).parent_path().string();
    return folder.empty() ? "." : folder;
}
} // namespace

HeldSpace::HeldSpace(const std::string& path, std::size_t bytes)
    : m_descriptor(open(folderOf(path).c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600)) {
    if (m_descriptor < 0)
        return;
    const int error = posix_fallocate(m_descriptor, 0, static_cast<off_t>(bytes));
    if (error != 0)
        giveUp();
    if (error == ENOSPC || error == EDQUOT)
        throw FileError(phrase("The run file %1 could not be created: the disk is full.", {path}));
}

HeldSpace::~HeldSpace() {
    giveUp();
}

void HeldSpace::giveUp() {
    if (const int descriptor = std::exchange(m_descriptor, -1); descriptor >= 0)
        close(descriptor);
}

} // namespace ringside
