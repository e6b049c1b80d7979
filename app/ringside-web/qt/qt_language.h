// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

/// Singular and plural forms by context and source text, separated by "\n".
using Translations = std::map<std::string, std::vector<std::string>>;

/// Sets the default QLocale ("de" or "en") and the texts that tr() returns.
void installLanguage(std::string_view language, Translations translations);
