// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/category_set.h"

#include "engine/base/text_encoding.h"
#include "engine/table/table_cell.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

using SpellingCounts = std::map<std::string, std::size_t>;

std::string spellingKey(const std::string& text) {
    std::string key = foldedText(text);
    if (key.size() > 1 && key.ends_with('.'))
        key.pop_back();
    return key;
}

/// Case can carry meaning in short codes ("a", "Aa") and in the middle of a word ("hId").
bool isPlainWord(const std::string& text) {
    const auto hump = [](char a, char b) { return a >= 'a' && a <= 'z' && b >= 'A' && b <= 'Z'; };
    return (text.size() > 2 || foldedText(text) == "no")
        && std::ranges::adjacent_find(text, hump) == text.end();
}

/// Maps each variant spelling to the most frequent one.
std::map<std::string, std::string> mergedSpellings(
    const SpellingCounts& counts, const std::string& column, TableNotes& notes) {
    std::map<std::string, std::pair<std::size_t, std::string>> usual;
    for (const auto& [text, count] : counts) {
        auto& best = usual[spellingKey(text)];
        best = std::max(best, {count, text});
    }
    std::map<std::string, std::string> merged;
    for (const auto& [text, count] : counts) {
        const auto& [usualCount, usualText] = usual[spellingKey(text)];
        if (text == usualText)
            continue;
        const bool same = 10 * count <= usualCount || (isPlainWord(text) && isPlainWord(usualText));
        notes.add(tableNote(same ? TableIssue::MergedSpelling : TableIssue::SimilarSpelling, column,
            quotedCell(text), quotedCell(usualText)));
        if (same)
            merged[text] = usualText;
    }
    return merged;
}

} // namespace

double CategorySet::add(std::string_view cell) {
    if (m_counts.size() > maxCategories)
        return NAN;
    const auto [entry, added] = m_indices.try_emplace(cell, m_counts.size());
    if (added)
        m_counts.push_back(0);
    ++m_counts[entry->second];
    return double(entry->second);
}

void CategorySet::finish(TableColumn& column, bool exact) const {
    std::vector<std::string> texts(m_counts.size());
    for (const auto& [cell, index] : m_indices)
        texts[index] = cellText(cell);
    if (texts.size() > maxCategories) {
        column.categories = std::move(texts);
        return;
    }
    SpellingCounts counts;
    for (std::size_t i = 0; i < texts.size(); ++i)
        if (exact ? !texts[i].empty() : !isMissingCell(texts[i]))
            counts[texts[i]] += m_counts[i];
    if (!exact && 2 * counts.size() <= column.values.size()) {
        const auto merged = mergedSpellings(counts, column.title(), column.notes);
        for (std::string& text : texts)
            if (const auto found = merged.find(text); found != merged.end()) {
                counts.erase(text);
                text = found->second;
            }
    }
    for (const auto& entry : counts)
        column.categories.push_back(entry.first);
    std::vector<double> indices(texts.size(), NAN);
    for (std::size_t i = 0; i < texts.size(); ++i)
        if (counts.contains(texts[i]))
            indices[i] = double(
                std::ranges::lower_bound(column.categories, texts[i]) - column.categories.begin());
    for (double& value : column.values)
        value = indices[std::size_t(value)];
}

} // namespace ringside
