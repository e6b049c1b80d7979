// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/export/chart_export_form.h"
#include "views/figure/export_item.h"

class QListWidget;
class QTableView;

namespace ringside {

class FigureTableModel;

/// Exports a chart's numbers, or a run's tables, trace or report folder.
class DataExportForm : public ExportForm {
    Q_OBJECT
public:
    /// `runFile` is empty if there is no finished run. `cli` is the path of ringside-cli.
    DataExportForm(WritingBox& box, std::vector<ExportItem> items,
        const std::vector<ExportableChart>& charts, QString runFile, QString cli);

    void choosePath() override;
    void write(const QString& path) override;

private:
    /// The selected item's name on the command line; empty for an ExportItem.
    QString selectedId() const;
    const ExportItem& selectedItem() const;
    void updatePreview();
    void showTable(const FigureTable& table, const QString& status);

    std::vector<ExportItem> m_items;
    QString m_runFile;
    QString m_cli;
    QListWidget* m_list;
    QTableView* m_table;
    FigureTableModel* m_model;
};

} // namespace ringside
