// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/arff_converter.h"

#include "engine/base/text_encoding.h"
#include "engine/table/table_note.h"

#include <algorithm>

namespace ringside {

namespace {

void skipArffSpace(std::string_view& text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
}

/// Removes the first line from `text`. Returns nothing for a comment.
std::string_view takeArffLine(std::string_view& text) {
    std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    if (!text.empty())
        text.remove_prefix(text.starts_with("\r\n") ? 2 : 1);
    skipArffSpace(line);
    return line.starts_with('%') ? std::string_view() : line;
}

/// Removes a word or a quoted text from `line`, and the spaces after it.
std::string takeArffToken(std::string_view& line, std::string_view delimiters) {
    std::string token;
    if (line.starts_with('\'') || line.starts_with('"')) {
        std::size_t at = 1;
        for (; at < line.size() && line[at] != line[0]; ++at) {
            at += line[at] == '\\' && at + 1 < line.size();
            token += line[at];
        }
        line.remove_prefix(std::min(at + 1, line.size()));
    } else {
        token = line.substr(0, line.find_first_of(delimiters));
        line.remove_prefix(token.size());
    }
    skipArffSpace(line);
    return token;
}

void appendCsvField(std::string& csv, const std::string& field) {
    const bool quoted = field.find_first_of(",\"") != field.npos;
    csv.append(quoted ? 1 : 0, '"');
    for (const char c : field)
        csv.append(c == '"' ? 2 : 1, c);
    csv.append(quoted ? 1 : 0, '"');
}

void appendArffRow(std::string& csv, std::string_view line) {
    if (line.starts_with('{'))
        throw TableError(TableIssue::TextFormat, "sparse ARFF");
    const std::string_view delimiters = line.find(',') == line.npos ? " \t" : ",";
    while (!line.empty()) {
        const std::string field = takeArffToken(line, delimiters);
        appendCsvField(csv, field == "<null>" ? std::string("?") : field); // KEEL's missing value
        if (line.starts_with('%'))
            break;
        if (!line.empty())
            csv += ',';
        if (line.starts_with(','))
            line.remove_prefix(1);
        skipArffSpace(line);
    }
}

} // namespace

bool isArff(std::string_view text) {
    std::string_view line;
    while (line.empty() && !text.empty())
        line = takeArffLine(text);
    if (!line.starts_with('@'))
        return false;
    const std::string keyword = foldedText(takeArffToken(line, " \t"));
    return keyword == "@relation" || keyword == "@attribute";
}

ConvertedArff arffToCsv(std::string_view text) {
    ConvertedArff result;
    std::string names;
    for (int number = 1; !text.empty(); ++number, result.csv += '\n') {
        std::string_view line = takeArffLine(text);
        if (result.headerLine > 0) {
            appendArffRow(result.csv, line);
            continue;
        }
        const std::string keyword = foldedText(takeArffToken(line, " \t"));
        if (keyword == "@attribute") {
            names.append(names.empty() ? 0 : 1, ',');
            appendCsvField(names, takeArffToken(line, " \t{"));
        } else if (keyword == "@data") {
            result.csv += names;
            result.headerLine = number;
        }
    }
    if (result.headerLine == 0)
        throw TableError(TableIssue::NoRows);
    return result;
}

} // namespace ringside
