// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/table_column.h"

#include <vector>

namespace ringside {

/// Picks the label among two or more columns in file order, by the rules of reader version
/// `reader`. Adds a note if another column is about as likely. Throws TableError if the label is
/// constant.
const TableColumn& guessLabel(
    const std::vector<const TableColumn*>& candidates, bool hasHeader, TableNotes& notes);

/// Whether a label column holds quantities rather than classes.
bool suggestsRegression(const TableColumn& label);

} // namespace ringside
