// SPDX-License-Identifier: GPL-3.0-or-later
// The playground's build generates this constant.
extern "C" const char* const ringsideVersion = "test";
