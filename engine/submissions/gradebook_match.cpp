// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/gradebook_match.h"

#include "engine/base/text_encoding.h"
#include "engine/table/table_cell.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace ringside::submissions {

namespace {

using RowIndices = std::vector<std::size_t>;

/// Spreadsheets drop the leading zeros of student numbers.
std::string idKey(const std::string& id) {
    return isDigits(id) ? id.substr(std::min(id.find_first_not_of('0'), id.size() - 1))
                        : foldedText(id);
}

std::string joinedWords(const std::vector<std::string>& words) {
    std::string text;
    for (const std::string& word : words)
        text += word;
    return text;
}

/// The same for "Doe, Jane" and "Jane Doe".
std::string nameKey(std::string_view name) {
    std::vector<std::string> words = wordsOf(name);
    std::ranges::sort(words);
    return joinedWords(words);
}

bool containsName(const std::string& text, const std::string& name) {
    const std::string joined = joinedWords(wordsOf(text));
    return std::ranges::all_of(
        wordsOf(name), [&](const std::string& word) { return joined.find(word) != joined.npos; });
}

std::string rowLabel(const GradebookRow& row) {
    return row.name.empty() ? row.id : row.name;
}

void addListing(
    const char* title, const std::vector<std::string>& items, std::vector<std::string>& out) {
    std::string text;
    for (const std::string& item : items) // names have commas
        text += (text.empty() ? "" : "; ") + item;
    if (!items.empty())
        out.push_back(title + (" (" + std::to_string(items.size()) + "): ") + text);
}

class RowFinder {
public:
    std::vector<std::string> byNameOnly, otherName, ambiguous;

    explicit RowFinder(const Gradebook& book)
        : m_book(book) {
        for (std::size_t i = 0; i < book.rows.size(); ++i) {
            const GradebookRow& row = book.rows[i];
            m_byId[idKey(row.id)].push_back(i);
            m_byName[nameKey(row.name)].push_back(i);
            for (const std::string& id : row.otherIds) {
                m_byOtherId[idKey(id)].push_back(i);
                if (id.find('@') != id.npos)
                    m_byOtherId[idKey(id.substr(0, id.find('@')))].push_back(i);
            }
            for (const std::string& group : row.groups)
                m_byGroup[joinedWords(wordsOf(group))].push_back(i);
        }
    }

    RowIndices find(const Submission& submission) {
        const Identity& identity = submission.identity;
        if (identity.lms == m_book.lms && !m_book.rows[0].id.empty())
            return findByLmsId(submission);
        // Another system's internal ID could equal a student number by chance.
        const bool hasInternalId = identity.lms == "canvas" || identity.lms == "moodle";
        const std::string name(identity.lms.empty() ? baseName(submission.student) : identity.name);
        std::set<std::size_t> found;
        for (const std::string& key :
            {hasInternalId ? "" : identity.id, identity.email, identity.lms.empty() ? name : ""})
            for (const std::size_t row : lookUp(m_byOtherId, idKey(key)))
                found.insert(row);
        RowIndices rows(found.begin(), found.end());
        const bool usesName = rows.empty();
        if (usesName)
            rows = lookUp(m_byName, nameKey(name));
        if (std::ranges::any_of(
                rows, [&](std::size_t row) { return !isSameStudent(row, rows[0]); })) {
            ambiguous.push_back(submission.student);
            return {};
        }
        if (usesName && !rows.empty())
            byNameOnly.push_back(submission.student);
        return rows;
    }

private:
    using Index = std::map<std::string, RowIndices>;

    static RowIndices lookUp(const Index& index, const std::string& key) {
        const auto found = index.find(key);
        return key.empty() || found == index.end() ? RowIndices() : found->second;
    }

    bool isSameStudent(std::size_t first, std::size_t second) const {
        return first == second
            || (!m_book.rows[first].id.empty() && m_book.rows[first].id == m_book.rows[second].id);
    }

    /// The ID of a Moodle group can equal that of an unrelated participant.
    RowIndices findByLmsId(const Submission& submission) {
        const Identity& identity = submission.identity;
        RowIndices rows = lookUp(m_byId, idKey(identity.id));
        RowIndices members = lookUp(m_byGroup, joinedWords(wordsOf(identity.name)));
        const std::string name = rows.empty() ? "" : m_book.rows[rows[0]].name;
        if (!members.empty() && nameKey(name) != nameKey(identity.name))
            return members;
        if (!rows.empty() && !identity.name.empty() && !containsName(identity.name, name))
            otherName.push_back(submission.student + " is " + name);
        return rows;
    }

    const Gradebook& m_book;
    Index m_byId, m_byOtherId, m_byName, m_byGroup;
};

} // namespace

GradebookMatch matchGradebook(const Gradebook& book, std::span<const Submission> submissions) {
    GradebookMatch match;
    RowFinder finder(book);
    std::vector<int> claims(book.rows.size());
    for (const Submission& submission : submissions) {
        match.rows.push_back(finder.find(submission));
        for (const std::size_t row : match.rows.back())
            ++claims[row];
    }
    std::vector<std::string> withoutRow, withoutSubmission, sharingRow;
    for (std::size_t i = 0; i < submissions.size(); ++i) {
        if (match.rows[i].empty()
            && std::ranges::count(finder.ambiguous, submissions[i].student) == 0)
            withoutRow.push_back(submissions[i].student);
        if (std::erase_if(match.rows[i], [&](std::size_t row) { return claims[row] > 1; }) > 0)
            sharingRow.push_back(submissions[i].student);
    }
    for (std::size_t row = 0; row < book.rows.size(); ++row)
        if (claims[row] == 0)
            withoutSubmission.push_back(rowLabel(book.rows[row]));
    addListing("submissions without a gradebook row", withoutRow, match.warnings);
    addListing("gradebook rows without a submission", withoutSubmission, match.warnings);
    addListing("not entered, because several students fit", finder.ambiguous, match.warnings);
    addListing("not entered, because they fit the same row", sharingRow, match.warnings);
    addListing("matched by name only", finder.byNameOnly, match.warnings);
    addListing("matched by ID, but named differently", finder.otherName, match.warnings);
    return match;
}

FilledGradebook fillGradebook(const Gradebook& book, const GradebookMatch& match,
    std::span<const std::optional<int>> points, int maxPoints) {
    const double factor = book.maxGrade && maxPoints > 0 ? *book.maxGrade / maxPoints : 1;
    std::map<std::size_t, double> grades;
    std::vector<std::string> ungraded, locked, replaced;
    for (std::size_t i = 0; i < points.size(); ++i) {
        for (const std::size_t index : match.rows.at(i)) {
            const GradebookRow& row = book.rows[index];
            const std::optional<int> earned = maxPoints > 0 ? points[i] : std::nullopt;
            if (!earned || row.isLocked) {
                (earned ? locked : ungraded).push_back(rowLabel(row));
                continue;
            }
            const double grade = grades[index] = std::round(*earned * factor * 100) / 100;
            if (!isMissingNumber(row.grade) && cellNumber(row.grade, book.decimalMark) != grade)
                replaced.push_back(rowLabel(row) + " had " + row.grade);
        }
    }
    std::string summary = "Entered grades in " + std::to_string(grades.size()) + " of "
        + std::to_string(book.rows.size()) + " rows of the column \"" + book.column + '"';
    if (!book.maxGrade)
        summary
            += ", out of " + std::to_string(maxPoints) + " points; the gradebook states no maximum";
    else if (factor != 1)
        summary += ", scaled from " + std::to_string(maxPoints) + " to "
            + cellOfNumber(*book.maxGrade) + " points";
    FilledGradebook filled{gradebookText(book, grades), {summary + '.'}};
    addListing("Left unchanged, because they could not be graded", ungraded, filled.messages);
    addListing("Left unchanged, because they are excused or locked", locked, filled.messages);
    addListing("Replaced earlier grades", replaced, filled.messages);
    return filled;
}

} // namespace ringside::submissions
