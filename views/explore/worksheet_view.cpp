// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/worksheet_view.h"

#include "engine/advice/layout.h"
#include "engine/prediction/transformer_worksheet.h"
#include "engine/words/verdict_words.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/screen_reader.h"

#include <QGridLayout>
#include <QLabel>

#include <array>

namespace ringside {

namespace {

/// Quantity, textbook formula, textbook value, Ringside's value and reason.
constexpr std::array worksheetStretches{5, 6, 0, 0, 8};

} // namespace

WorksheetView::WorksheetView(QWidget* parent)
    : QScrollArea(parent)
    , m_grid(new QGridLayout) {
    PaintedAccessible::install(this, {QAccessible::Document});
    auto* sheet = new QWidget;
    auto* column = new QVBoxLayout(sheet);
    column->setContentsMargins(2, 4, 6, 0);
    column->addLayout(m_grid);
    column->addStretch();
    m_grid->setHorizontalSpacing(12);
    m_grid->setVerticalSpacing(3);
    for (int index = 0; const int stretch : worksheetStretches)
        m_grid->setColumnStretch(index++, stretch);
    setWidget(sheet);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    setAccessibleName(tr("Calculation for the selected layout"));
}

void WorksheetView::setRow(int row, const QStringList& texts) {
    for (std::size_t column = 0; column < worksheetStretches.size(); ++column) {
        const std::size_t index
            = static_cast<std::size_t>(row) * worksheetStretches.size() + column;
        if (index == m_cells.size()) {
            const bool isValue = worksheetStretches[column] == 0;
            const char* look = row == 0 || column + 1 == worksheetStretches.size() ? "secondary"
                : isValue                                                          ? "value"
                                                                                   : "plain";
            QLabel* cell = m_cells.emplace_back(
                isValue ? plainLabel({}, look, widget()) : wrappedLabel({}, look, widget()));
            cell->setAlignment(Qt::AlignTop | (isValue ? Qt::AlignRight : Qt::AlignLeft));
            m_grid->addWidget(cell, row, static_cast<int>(column));
        }
        m_cells[index]->setText(texts.value(static_cast<qsizetype>(column)));
        m_cells[index]->setHidden(texts.isEmpty());
    }
}

void WorksheetView::showLayout(const Layout& layout) {
    setRow(0,
        {tr("Quantity"), tr("Textbook formula"), tr("Textbook"), tr("Ringside"), tr("Difference")});
    int row = 1;
    QStringList spoken;
    for (const WorksheetRow& line :
        transformerWorksheet(layout.setup.scenario, layout.stepSeconds, engineLanguage())) {
        QStringList texts;
        for (const std::string* text :
            {&line.quantity, &line.formula, &line.textbookText, &line.estimateText, &line.reason})
            texts << QString::fromStdString(*text);
        setRow(row++, texts);
        spoken << tr("%1: textbook %2 = %3, Ringside %4. %5")
                      .arg(texts[0], texts[1], texts[2], texts[3], texts[4]);
    }
    for (; static_cast<std::size_t>(row) * worksheetStretches.size() < m_cells.size(); ++row)
        setRow(row, {});
    setAccessibleDescription(spoken.join(u'\n'));
}

} // namespace ringside
