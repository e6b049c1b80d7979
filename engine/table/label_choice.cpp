// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/label_choice.h"

#include "engine/base/text_encoding.h"
#include "engine/table/column_names.h"

#include <algorithm>
#include <span>
#include <tuple>

namespace ringside {

namespace {

using ColumnList = std::vector<const TableColumn*>;

bool isConstantColumn(const TableColumn& column) {
    return column.profile.min == column.profile.max;
}

bool isBinaryColumn(const TableColumn& column) {
    return column.looksLikeClasses() && column.profile.distinct == 2;
}

/// True for all integers from 0 or 1 up to some number.
bool isNumbered(const ColumnProfile& profile) {
    return profile.whole && (profile.min == 0 || profile.min == 1)
        && profile.max - profile.min + 1 == double(profile.distinct);
}

class LabelChooser {
public:
    LabelChooser(const ColumnList& columns, bool hasHeader)
        : m_columns(columns)
        , m_first(*columns.front())
        , m_last(*columns.back())
        , m_hasHeader(hasHeader)
        , m_coordinates(std::ranges::any_of(
              columns, [](const auto* column) { return foldedText(column->name) == "x"; })) { }

    /// Prefers a telling name, then the last column.
    const TableColumn& choose() const;
    /// The most likely label among `columns`, which must not be empty.
    const TableColumn& mostLikely(const ColumnList& columns) const;
    /// A column that may well be the label instead, or null.
    const TableColumn* rivalOf(const TableColumn& label) const;

private:
    std::span<const TableColumn* const> afterFirst() const {
        return std::span(m_columns).subspan(1);
    }
    LabelHint nameHint(const TableColumn& column) const;
    LabelHint broadHint(const TableColumn& column) const;
    LabelHint choiceHint(const TableColumn& column) const;
    bool startsWithLabel() const;
    bool endsWithPixel() const;
    bool endsWithSeries() const;
    bool hasLabelBeforeFeatures() const;
    bool hasClassesOnlyFirst() const;
    const TableColumn* rivalOfLast(const ColumnList& others) const;

    const ColumnList& m_columns;
    const TableColumn &m_first, &m_last;
    bool m_hasHeader;
    bool m_coordinates;
};

LabelHint LabelChooser::nameHint(const TableColumn& column) const {
    const bool isCoordinate = m_coordinates && foldedText(column.name) == "y";
    return isCoordinate ? LabelHint::None : labelHint(column.name);
}

/// Also counts names that often belong to inputs.
LabelHint LabelChooser::broadHint(const TableColumn& column) const {
    const bool named = (isBinaryColumn(column) && isEventName(column.name))
        || isResultName(column.name, &column == &m_last);
    return std::max(nameHint(column), named ? LabelHint::Weak : LabelHint::None);
}

LabelHint LabelChooser::choiceHint(const TableColumn& column) const {
    const bool usualPosition
        = &column == &m_last || (&column == &m_first && isBinaryColumn(column));
    return usualPosition ? broadHint(column) : nameHint(column);
}

/// The label is first in many UCI sets and in MNIST.
bool LabelChooser::startsWithLabel() const {
    const ColumnProfile& last = m_last.profile;
    if (!m_first.looksLikeClasses() || isConstantColumn(m_last))
        return false;
    if (10 * last.present < 9 * m_first.profile.present)
        return true; // labels are rarely missing
    if (m_last.isText())
        return false;
    const bool cornerPixel
        = m_columns.size() > 4 && last.max > 20 && 10 * last.mostFrequent > 8 * last.sampled;
    const bool onlyText = last.distinct > 10 && m_first.categories.size() > last.distinct
        && std::ranges::count_if(m_columns, &TableColumn::isText) == 1;
    return onlyText
        || ((!m_hasHeader || m_columns.size() > 50) && (cornerPixel || suggestsRegression(m_last)));
}

/// An image's corner is nearly always background. Unlike a rare class, its values are not numbered,
/// unless the whole image is binary.
bool LabelChooser::endsWithPixel() const {
    constexpr std::size_t minPixels = 9;
    const ColumnProfile& last = m_last.profile;
    if (afterFirst().size() < minPixels || std::ranges::any_of(afterFirst(), &TableColumn::isText))
        return false;
    if (isConstantColumn(m_last))
        return m_first.profile.distinct > 2 || m_first.isText() || m_columns.size() > 50;
    const auto withinOne = [](const TableColumn* column) { return column->profile.max <= 1; };
    const bool sparse = last.min == 0 && 10 * last.mostFrequent > 8 * last.sampled;
    return sparse
        && (!isNumbered(last)
            || (m_first.profile.distinct > 2 && std::ranges::all_of(afterFirst(), withinOne)));
}

/// True if most columns, including the last but not the first, have names such as "pixel783".
bool LabelChooser::endsWithSeries() const {
    const auto stem = [](const TableColumn* column) {
        std::string name = column->name;
        std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
        return name;
    };
    const std::string series = stem(&m_last);
    const auto length = std::size_t(std::ranges::count(m_columns, series, stem));
    return series != m_last.name && series != stem(&m_first) && length > 2
        && 2 * length > m_columns.size();
}

bool LabelChooser::hasLabelBeforeFeatures() const {
    const ColumnProfile& first = m_first.profile;
    const bool manyClasses = isNumbered(first) && 3 * first.distinct <= first.sampled;
    if (isConstantColumn(m_first) || !(m_first.looksLikeClasses() || manyClasses)
        || isAttributeName(m_first.name))
        return false;
    return endsWithPixel() || endsWithSeries()
        || (m_columns.size() > 50 && !m_hasHeader && suggestsRegression(m_last));
}

bool LabelChooser::hasClassesOnlyFirst() const {
    return m_first.index == 0 && m_first.looksLikeClasses() && !isAttributeName(m_first.name)
        && std::ranges::none_of(afterFirst(), &TableColumn::looksLikeClasses)
        && m_columns.size() > 4 && (isConstantColumn(m_last) || suggestsRegression(m_last));
}

const TableColumn& LabelChooser::choose() const {
    const TableColumn* label = std::ranges::max(m_columns, {}, [this](const TableColumn* column) {
        return std::tuple(choiceHint(*column), column == &m_last, column->looksLikeClasses(),
            -std::ptrdiff_t(column->index));
    });
    if (choiceHint(*label) == LabelHint::Weak && m_last.looksLikeClasses()
        && !(label == &m_first && label->isText()))
        label = &m_last;
    if (choiceHint(*label) != LabelHint::None)
        return *label;
    const bool first = startsWithLabel() || hasLabelBeforeFeatures() || hasClassesOnlyFirst();
    return first ? m_first : *label;
}

const TableColumn& LabelChooser::mostLikely(const ColumnList& columns) const {
    return *std::ranges::max(columns, {}, [this](const TableColumn* column) {
        return std::tuple(broadHint(*column), column == &m_last, column->looksLikeClasses(),
            -std::ptrdiff_t(column->index));
    });
}

const TableColumn* LabelChooser::rivalOfLast(const ColumnList& others) const {
    const TableColumn& best = mostLikely(others);
    const LabelHint own = broadHint(m_last), other = broadHint(best);
    if (own >= LabelHint::Likely)
        return other >= own ? &best : nullptr;
    if (own == LabelHint::Weak)
        return other > own || (other == own && isBinaryColumn(best) && !m_last.looksLikeClasses())
            ? &best
            : nullptr;
    if (other > LabelHint::None || isAttributeName(m_last.name))
        return &best;
    if (isBinaryColumn(m_last))
        return nullptr;
    if (!m_last.looksLikeClasses()) // regression, although another column may hold the classes
        return m_hasHeader || &best == &m_first ? &best : nullptr;
    const bool onlyText = m_first.isText() && !m_hasHeader
        && std::ranges::none_of(afterFirst(), &TableColumn::isText);
    return others.front() == &m_first && (isBinaryColumn(m_first) || onlyText) ? &m_first : nullptr;
}

const TableColumn* LabelChooser::rivalOf(const TableColumn& label) const {
    ColumnList others = m_columns;
    std::erase_if(others, [&](const TableColumn* column) {
        const bool plausible = column == &m_last || column->looksLikeClasses()
            || broadHint(*column) > LabelHint::None;
        return column == &label || !plausible || isAttributeName(column->name)
            || (column->categories.size() > maxOneHotCategories && column != &m_last);
    });
    if (others.empty())
        return nullptr;
    if (&label == &m_last)
        return rivalOfLast(others);
    const TableColumn& best = mostLikely(others);
    const LabelHint own = nameHint(label), other = broadHint(best);
    if (own >= LabelHint::Likely) {
        const bool namedLast = own == LabelHint::Likely && others.back() == &m_last
            && broadHint(m_last) > LabelHint::None;
        return other >= own ? &best : namedLast ? &m_last : nullptr;
    }
    const bool namedClasses
        = own == LabelHint::Weak && label.looksLikeClasses() && !isBinaryColumn(m_last);
    const bool evident = &label == &m_first && other == LabelHint::None
        && (namedClasses || hasLabelBeforeFeatures());
    return evident ? nullptr : &best;
}

} // namespace

const TableColumn& guessLabel(
    const std::vector<const TableColumn*>& candidates, bool hasHeader, TableNotes& notes) {
    const LabelChooser chooser(candidates, hasHeader);
    const TableColumn& label = chooser.choose();
    if (isConstantColumn(label)) {
        ColumnList others = candidates;
        std::erase(others, &label);
        throw TableError(TableIssue::OneClass, label.title(), chooser.mostLikely(others).title());
    }
    if (const TableColumn* rival = chooser.rivalOf(label))
        notes.add(tableNote(TableIssue::GuessedLabel, label.title(), rival->title()));
    return label;
}

bool suggestsRegression(const TableColumn& label) {
    const ColumnProfile& profile = label.profile;
    if (label.isText() || label.looksLikeClasses())
        return false;
    if (!profile.whole)
        return profile.distinct > std::min<std::size_t>(10, profile.sampled / 5);
    const std::string name = foldedText(label.name);
    const bool named = name.find("label") != name.npos || name.find("class") != name.npos;
    return 2 * profile.distinct > profile.sampled || !(named || isNumbered(profile));
}

} // namespace ringside
