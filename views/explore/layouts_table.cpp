// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/layouts_table.h"

#include "engine/scenario/workload.h"
#include "views/explore/layout_figures.h"
#include "views/figure/figure_bars.h"
#include "views/runs/result_table.h"

#include <QBoxLayout>
#include <span>

namespace ringside {

namespace {

std::vector<BarPiece> keyPieces(
    const std::vector<LayoutBarPart>& parts, std::span<const BarFill> fills, const Theme& theme) {
    std::vector<BarPiece> pieces;
    pieces.reserve(parts.size());
    for (std::size_t i = 0; i < parts.size(); ++i)
        pieces.push_back({0,
            fills[i] == BarFill::Empty ? QColor()
                                       : barColour(fills[i], theme, theme.hue(layoutHue)),
            parts[i].letter, parts[i].name});
    return pieces;
}

StackedBar scaledBar(
    std::vector<BarPiece> pieces, const std::vector<double>& values, double scale, double mark) {
    for (std::size_t i = 0; i < pieces.size(); ++i)
        pieces[i].length = values[i] / scale;
    return {std::move(pieces), mark / scale};
}

QString markedVerdict(MemoryVerdict verdict, const QString& word) {
    constexpr std::array marks{u'✓', u'!', u'✗'};
    return word.isEmpty() ? word : QChar(marks[std::size_t(verdict)]) + (u' ' + word);
}

} // namespace

LayoutsTable::LayoutsTable(QWidget* parent)
    : QWidget(parent)
    , m_view(new ResultTableView(tr("Layouts")))
    , m_memoryKey(new StackedBarKey)
    , m_timeKey(new StackedBarKey) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(4);
    column->addWidget(m_view, 1);
    column->addWidget(m_memoryKey);
    column->addWidget(m_timeKey);
    connect(m_view, &QTreeWidget::currentItemChanged, this, &LayoutsTable::selectionChanged);
    connect(m_view, &QTreeWidget::itemDoubleClicked, this, &LayoutsTable::activated);
}

void LayoutsTable::setLayouts(
    const LayoutReport& report, const LayoutTable& layouts, const Theme& theme) {
    const bool isTransformer = supports(report.scenario, Capability::GpuCosts);
    const std::vector<BarPiece> memory
        = keyPieces(memoryBarParts(report), layoutMemoryFills, theme);
    const std::vector<BarPiece> time = keyPieces(timeBarParts(report), layoutTimeFills, theme);
    const double limit = report.memoryLimit.value_or(0);
    ResultTable table{{tr("Data × pipeline × tensor"),
                          isTransformer ? tr("Memory per GPU") : tr("Memory per worker"), QString(),
                          QString(), isTransformer ? tr("Estimated step time") : tr("Step time"),
                          QString(), QString(), isTransformer ? tr("MFU") : tr("Schedule")},
        {}};
    for (const LayoutTableRow& row : layouts.rows) {
        const Layout& layout = report.rows[row.index];
        ResultRow& shown = table.rows.emplace_back(ResultRow{{{row.name, row.microbatches}},
            layout.status == LayoutStatus::Fits ? ResultRow::Style::Normal
                                                : ResultRow::Style::Dimmed});
        if (!layout.isPossible())
            continue;
        shown.cells.insert(shown.cells.end(),
            {{.toolTip = row.memoryDetails,
                 .stack = scaledBar(memory, row.memory, layouts.memoryScale, limit)},
                {row.memoryText, row.memoryDetails},
                {.text = markedVerdict(layout.verdict, row.verdict), .emphasized = true},
                {.toolTip = row.timeDetails,
                    .stack = scaledBar(time, row.time, layouts.timeScale, 0)},
                {row.timeText, row.timeDetails}, {layout.tied ? tr("tie") : QString()},
                {isTransformer ? row.mfu : row.microbatches,
                    isTransformer ? tr("Model FLOPs utilization: the fraction of the GPUs' peak "
                                       "that the model uses")
                                  : QString()}});
    }
    m_view->setTheme(theme);
    m_view->setTable(table);
    m_memoryKey->setKey(tr("Memory:"), memory,
        limit <= 0          ? QString()
            : isTransformer ? tr("GPU: %1").arg(gibibyteText(limit))
                            : tr("limit"),
        theme);
    m_timeKey->setKey(tr("Time:"), time, {}, theme);
}

int LayoutsTable::currentRow() const {
    return m_view->currentRow();
}

void LayoutsTable::startAt(int row) {
    m_view->setCurrentRow(row);
    m_view->scrollToTop();
}

} // namespace ringside
