// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace ringside {

/// A hash, as 16 hexadecimal digits, of what the C library's mathematical functions return for
/// fixed inputs. It covers the functions on which weights and cluster times depend. glibc selects
/// variants of them when a program starts, so the hash also depends on whether this process may use
/// fused multiply-add (see maths_build.h). It is a sample: equal hashes are evidence, not proof.
std::string arithmeticFingerprint();

} // namespace ringside
