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
    /// `cli` is the path of ringside-cli. Call setContents() next.
    DataExportForm(WritingBox& box, QString cli);

    /// `whyNoRuns` is empty if `runs` are all finished. The selection stays, even if it is missing.
    void setContents(std::vector<ExportItem> items, const std::vector<ExportableChart>& charts,
        const std::vector<DisplayedRun>& runs, const QString& whyNoRuns);

    void choosePath() override;
    void write(const QString& path) override;

private:
    /// The selected item's name on the command line; empty for an ExportItem.
    QString selectedId() const;
    const ExportItem& selectedItem() const;
    QString selectedRunFile() const;
    void setItems(std::vector<ExportItem> items);
    void updatePreview();
    void showTable(const FigureTable& table, const QString& status);

    std::vector<ExportItem> m_items;
    QString m_whyNoRuns;
    QString m_chosenRun; ///< its name, which outlasts a restart
    QString m_cli;
    QComboBox* m_run; ///< the names and files of the runs; hidden for a single one
    QListWidget* m_list;
    QTableView* m_table;
    FigureTableModel* m_model;
};

} // namespace ringside
