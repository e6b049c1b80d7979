// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/export/chart_export_form.h"
#include "views/figure/export_item.h"
#include "views/session/displayed_run.h"

class QComboBox;
class QListWidget;
class QTableView;

namespace ringside {

class FigureTableModel;

/// Exports a chart's numbers, or a run's tables, trace or report folder.
class DataExportForm : public ExportForm {
    Q_OBJECT
public:
    /// `whyNoRuns` is empty if `runs` are all finished. `cli` is the path of ringside-cli.
    DataExportForm(WritingBox& box, std::vector<ExportItem> items,
        const std::vector<ExportableChart>& charts, const std::vector<DisplayedRun>& runs,
        QString whyNoRuns, QString cli);

    /// Updates the charts with these titles and adds the others. The selection stays.
    void updateCharts(const std::vector<ExportableChart>& charts);

    void choosePath() override;
    void write(const QString& path) override;

private:
    /// The selected item's name on the command line; empty for an ExportItem.
    QString selectedId() const;
    const ExportItem& selectedItem() const;
    QString selectedRunFile() const;
    void updatePreview();
    void showTable(const FigureTable& table, const QString& status);

    std::vector<ExportItem> m_items;
    QString m_whyNoRuns;
    QString m_cli;
    QComboBox* m_run; ///< the names and files of the runs; hidden for a single one
    QListWidget* m_list;
    QTableView* m_table;
    FigureTableModel* m_model;
};

} // namespace ringside
