// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>

class QJsonObject;

namespace ringside {

/// The name under which the window checks a copy of the code.
inline constexpr const char* checkedFileName = "checked_copy.py";

/// The result of `ringside-cli check`, for the panel.
struct CodeVerdict {
    enum class Kind : std::uint8_t { Pending, Unknown, Wrong, Flawed, Correct };

    PythonCode code; ///< that it is about
    Kind kind = Kind::Pending;
    QString headline;
    QString detail; ///< the failure, or the reasons for missing points
};

CodeVerdict pendingCheck(const PythonCode&);
/// The check itself could not run.
CodeVerdict failedCheck(const PythonCode&, const QString& reason);
/// From the output of `check --json` for a copy named checkedFileName.
CodeVerdict verdictOf(const PythonCode&, const QJsonObject& report);

} // namespace ringside
