// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// Warnings, then errors from BinaryFile on.
enum class TableIssue : std::uint8_t {
    GuessedEncoding,
    SkippedPreamble,
    GuessedHeader,
    SkippedRagged,
    SkippedHeader,
    SkippedTotal,
    GuessedDecimal,
    MixedDecimals,
    StrayText,
    MixedTypes,
    MixedUnits,
    MergedSpelling,
    SimilarSpelling,
    DroppedId,
    PossibleId,
    DroppedText,
    GuessedLabel,
    GuessedRegression,
    ManyClasses,
    LabelCopy,
    RareClass,
    DominantClass,
    MissingLabels,
    MissingInputs,
    MoreNotes,
    BinaryFile,
    WrongEncoding,
    TextFormat,
    NoRows,
    OneColumn,
    Ragged,
    TooWide,
    TooLarge,
    TooFewRows,
    NoInputs,
    OnlyText,
    OnlyIds,
    OnlyConstants,
    OnlyEmpty,
    OneClass,
    NotClasses,
    TextTarget,
    TooManyCategories,
    Count
};

/// The English message, with placeholders %1 to %4.
const char* messagePattern(TableIssue issue);

struct TableNote {
    TableIssue issue;
    std::vector<Phrase> arguments;

    Phrase message() const { return Phrase::composite(messagePattern(issue), arguments); }
    std::string text() const { return message().english(); }
};

template <typename... Arguments>
TableNote tableNote(TableIssue issue, const Arguments&... arguments) {
    return {issue, {Phrase(arguments)...}};
}

/// Collects warnings. It keeps the first few of each kind and counts the rest.
class TableNotes {
public:
    void add(TableNote note);
    void add(const TableNotes& others);
    std::vector<TableNote> list() const;

private:
    std::vector<TableNote> m_notes;
    std::int64_t m_omitted = 0;
};

/// A table that cannot be used. The message does not name the file.
class TableError : public FileError {
public:
    template <typename... Arguments>
    explicit TableError(TableIssue issue, const Arguments&... arguments)
        : FileError(tableNote(issue, arguments...).message())
        , m_note(tableNote(issue, arguments...)) { }
    const TableNote& note() const { return m_note; }

private:
    TableNote m_note;
};

/// A cell or name for a message: quoted, shortened and without control characters.
std::string quotedCell(std::string_view text);

} // namespace ringside
