// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/table_note.h"

#include <nlohmann/json_fwd.hpp>

#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// All roles after Label are reasons for leaving a column out; Dropped means by the user's choice.
enum class ColumnRole : std::uint8_t { Input, Label, Dropped, Id, Text, Empty, Constant };

/// The network sees (x - mean) / deviation, and 0 where x is missing.
struct ColumnScaling {
    double mean = 0, deviation = 1;
};

/// One input of the network.
struct TableInput {
    std::size_t column = 0;
    std::string category; ///< if not empty, x is 1 where the cell has this text and 0 elsewhere
    ColumnScaling scaling;
    std::string unit; ///< removed from the cells, such as "kg"
};

/// How a table was read.
struct TableReport {
    std::string checksum; ///< of the file's content
    std::string encoding;
    char separator = 0; ///< reader 1 does not report this, the encoding, the header or the names
    std::int64_t headerLine = 0;
    std::vector<std::string> names; ///< per column
    std::vector<ColumnRole> roles; ///< per column
    std::vector<TableInput> inputs;
    std::vector<std::string> classes; ///< in output order; empty for regression
    ColumnScaling target; ///< regression only
    std::int64_t trainRows = 0, skippedRows = 0, missingCells = 0;
    std::vector<std::int32_t> testLines; ///< in the file, from 1
    std::vector<TableNote> notes;

    std::size_t labelColumn() const;
    int outputs() const { return classes.empty() ? 1 : int(classes.size()); }
};

/// Rows, inputs, label, classes and dropped columns in a few lines, without the notes.
std::vector<std::string> summaryLines(const TableReport& report);

/// Everything but the test lines.
nlohmann::ordered_json reportToJson(const TableReport& report);

} // namespace ringside
