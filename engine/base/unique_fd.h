// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <unistd.h>

#include <utility>

namespace ringside {

/// Owns a file descriptor; -1 is none.
class UniqueFd {
public:
    explicit UniqueFd(int descriptor = -1)
        : m_descriptor(descriptor) { }
    UniqueFd(UniqueFd&& other) noexcept
        : m_descriptor(other.release()) { }
    UniqueFd& operator=(UniqueFd&& other) noexcept {
        const UniqueFd previous(std::exchange(m_descriptor, other.release()));
        return *this;
    }
    ~UniqueFd() {
        if (m_descriptor >= 0)
            close(m_descriptor);
    }

    int get() const { return m_descriptor; }
    int release() { return std::exchange(m_descriptor, -1); }

private:
    int m_descriptor;
};

} // namespace ringside
