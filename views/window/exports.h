// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/export/chart_export_form.h"
#include "views/export/export_dialog.h"
#include "views/figure/chart_panel.h"
#include "views/window/workbench.h"

#include <QPointer>

namespace ringside {

class ChartColumn;
class DataExportForm;
class PageExportForm;

/// Opens the export dialog with the current tab's charts and runs; see Workbench::displayed().
class Exports : public FigureExporter {
    Q_OBJECT
public:
    Exports(Workbench& bench, ChartColumn* charts);

    void open(ExportKind kind);
    /// Opens the dialog with `figure` selected.
    void exportFigure(const Figure& figure) override;

private:
    ExportableChart runChart(ChartKind kind, const Figure& figure) const;
    void collectCharts();
    void collectPanels();
    void updateCharts();
    void exportChart(const ExportableChart& chart);
    void showDialog(ExportKind kind);
    void followDisplay();
    /// Why the displayed runs cannot be exported; empty if they can.
    QString whyNoRuns(bool needsFinished) const;
    QString whyUnavailable(ExportKind kind) const;
    ExportForm* createForm(ExportKind kind, WritingBox& box);
    ExportForm* createChartForm(WritingBox& box);
    ExportForm* createPageForm(WritingBox& box);
    void fill(DataExportForm* form) const;
    void fill(PageExportForm* form) const;

    Workbench& m_bench;
    ChartColumn* m_charts;
    std::vector<ExportableChart> m_offered; ///< the first one is preselected
    bool m_hasNewData = false; ///< on the Run tab, since m_offered was collected
    Tab m_tab = Tab::Run;
    std::vector<ExportableChart> m_ofWhatIf; ///< stay on offer after Run has left that tab
    QStringList m_runs, m_finishedFiles; ///< that the forms show
    QString m_answer; ///< the headline and the price that the forms have
    QPointer<ExportDialog> m_dialog;
};

} // namespace ringside
