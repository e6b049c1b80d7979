// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"

#include <QString>

namespace ringside {

/// A phrase in the user's language, with labels for identifiers and with localized numbers.
QString errorText(const Phrase& message);
/// A sentence after the setting's label: "File or folder: must name the CSV file." `showsPath` adds
/// the field's path, for a user who has to find it in a file.
QString errorText(const Fault& error, bool showsPath = false);
/// One line per error of a ScenarioError. Other libraries' exceptions stay in English.
QString errorText(const std::exception& error, bool showsPaths = false);

} // namespace ringside
