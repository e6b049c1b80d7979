// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/phrase.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace ringside {

enum class InputKind : std::uint8_t { Data, RunFile, Document };

enum class OutputKind : std::uint8_t {
    Export, ///< any file but a run file, under a name that the user chose
    Managed, ///< any file but a run file, under the program's name for it, such as sweep.csv
    RunFile,
};

/// From now on, this process refuses to overwrite the files passed to protectInput(). Programs call
/// it at startup.
void enableInputGuard();
/// Thread-safe. A file that is both data and a document counts as data.
void protectInput(const std::string& path, InputKind kind = InputKind::Document);
/// Allows saving a new version of a document, such as an opened scenario. Data and run files stay
/// protected.
void allowDocumentUpdate(const std::string& path);
/// Why `output` must not be written, or empty if it may be. No output replaces a protected input, a
/// run file or one of its companion files, or a link to any of these. Only a run file may be named
/// *.ringside, and only a managed file may take the name of one of a sweep's files.
Phrase outputConflict(const std::string& output, OutputKind kind = OutputKind::Export);
/// Throws that message as FileError. Every ExportFile calls it.
void requireSafeOutput(const std::string& output, OutputKind kind = OutputKind::Export);

bool hasRunFileName(const std::string& path);
/// Whether a file that starts with these bytes is a run file, not just any SQLite database.
bool hasRunFileHeader(std::string_view start);

} // namespace ringside
