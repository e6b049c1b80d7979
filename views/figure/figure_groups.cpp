// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_groups.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

constexpr qsizetype maxMatrixRows = 64, maxBarRows = 256, groupCount = 32;

struct FigureGroupText {
    Q_DECLARE_TR_FUNCTIONS(FigureGroups)
};

struct RowGroup {
    qsizetype first = 0, end = 0;
    qsizetype size() const { return end - first; }
};

std::vector<RowGroup> groupsOf(qsizetype rows, qsizetype workers, const QList<double>& apart) {
    const qsizetype size = (workers + groupCount - 1) / groupCount;
    const auto isApart
        = [&](qsizetype row) { return apart.size() <= groupCount && apart.contains(double(row)); };
    std::vector<RowGroup> groups;
    for (qsizetype row = 0; row < rows; ++row) {
        if (row >= workers || row % size == 0 || isApart(row) || isApart(row - 1))
            groups.push_back({row, row});
        ++groups.back().end;
    }
    return groups;
}

QStringList groupNames(const QStringList& names, const std::vector<RowGroup>& groups) {
    QStringList result;
    for (const RowGroup& group : groups)
        result << (group.size() == 1
                ? names[group.first]
                : QStringLiteral("%1–%2").arg(names[group.first], names[group.end - 1]));
    return result;
}

QList<double> groupMeans(const QList<double>& values, const std::vector<RowGroup>& groups) {
    QList<double> means;
    for (const RowGroup& group : groups)
        if (group.end <= values.size())
            means << std::reduce(values.begin() + group.first, values.begin() + group.end)
                    / double(group.size());
    return means;
}

/// A text stays only where it is true of the whole group.
QStringList commonTexts(const QStringList& texts, const std::vector<RowGroup>& groups) {
    QStringList result;
    for (const RowGroup& group : groups)
        if (group.end <= texts.size())
            result << (texts.mid(group.first, group.size()).count(texts[group.first])
                        == group.size()
                    ? texts[group.first]
                    : QString());
    return result;
}

void groupMatrix(FigureMatrix& matrix, qsizetype workers) {
    const qsizetype size = matrix.rows.size();
    const std::vector<RowGroup> groups = groupsOf(size, workers, {});
    QList<double> values;
    for (const RowGroup& rows : groups)
        for (const RowGroup& columns : groups) {
            double sum = 0;
            for (qsizetype row = rows.first; row < rows.end; ++row)
                for (qsizetype column = columns.first; column < columns.end; ++column)
                    if (const double value = matrix.values[row * size + column];
                        std::isfinite(value))
                        sum += value;
            values << sum / double(rows.size());
        }
    matrix.values = values;
    matrix.rows = groupNames(matrix.rows, groups);
    matrix.columns = groupNames(matrix.columns, groups);
}

void groupBars(FigureBars& bars, qsizetype workers) {
    const std::vector<RowGroup> groups = groupsOf(bars.rows.size(), workers, bars.stragglers);
    for (FigureBarPart& part : bars.parts) {
        part.values = groupMeans(part.values, groups);
        part.labels = commonTexts(part.labels, groups);
        part.shortLabels = commonTexts(part.shortLabels, groups);
    }
    QList<double> stragglers;
    for (std::size_t i = 0; i < groups.size(); ++i)
        if (groups[i].size() == 1 && bars.stragglers.contains(double(groups[i].first)))
            stragglers << double(i);
    bars.stragglers = stragglers;
    bars.marks = groupMeans(bars.marks, groups);
    bars.starts = groupMeans(bars.starts, groups);
    bars.endTexts = commonTexts(bars.endTexts, groups);
    bars.endPatterns = commonTexts(bars.endPatterns, groups);
    bars.notes.clear();
    bars.rows = groupNames(bars.rows, groups);
}

} // namespace

void groupManyRows(Figure& figure, int workers) {
    const FigureMatrix& matrix = figure.matrix;
    if (workers > maxMatrixRows && matrix.rows.size() >= workers
        && matrix.columns.size() == matrix.rows.size()) {
        groupMatrix(figure.matrix, workers);
        figure.legend.push_back(
            {FigureGroupText::tr("a cell is the mean over its rows of the sum over its columns")});
    } else if (workers > maxBarRows && figure.bars.rows.size() >= workers
        && figure.bars.spans.empty()) {
        groupBars(figure.bars, workers);
        figure.legend.push_back({FigureGroupText::tr("a bar is the mean over its workers")});
    }
}

} // namespace ringside
