// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// Included before every source, because Emscripten's libc++ has std::from_chars only for integers.
#include <charconv>

#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 200000
#include <cerrno>
#include <cstdlib>
#include <string>

namespace std {

inline from_chars_result from_chars(const char* first, const char* last, double& value) {
    // strtod would also take leading space, a plus sign and hexadecimal numbers.
    string text(first, last);
    text.erase(min(text.size(), text.find_first_of("xX \t\n\r\f\v")));
    char* end = nullptr;
    errno = 0;
    const double parsed = strtod(text.c_str(), &end);
    if (end == text.c_str() || text.front() == '+')
        return {first, errc::invalid_argument};
    if (errno == ERANGE)
        return {first + (end - text.c_str()), errc::result_out_of_range};
    value = parsed;
    return {first + (end - text.c_str()), errc()};
}

} // namespace std
#endif
