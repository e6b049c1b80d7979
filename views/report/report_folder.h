// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/compared_run.h"
#include "engine/explain/residuals.h"
#include "views/charts/chart_catalog.h"
#include "views/portable/moment/run_store.h"
#include "views/report/report_page.h"
#include "views/report/report_writer.h"
#include "views/session/measurements.h"
#include "views/sweep/sweep_results.h"

#include <QFileInfo>
#include <QTemporaryDir>

#include <memory>
#include <optional>
#include <span>

namespace ringside {

/// Takes a report together in a folder beside its place. Of one run all figures are there for
/// papers and slides; of several those that show them together, and a folder a run has the rest to
/// look at.
class ReportFolder {
public:
    explicit ReportFolder(const ReportRequest& request)
        : m_request(request) { }
    QStringList write();

private:
    struct Run {
        std::string file;
        QString name; ///< as in the charts of all runs
        RunStore store;
        ComparedRun results;
        std::optional<RunTally> tally;
        std::optional<Residuals> gap; ///< with a calibration
        QString folder; ///< of its own figures and data within the report; empty = the report's

        const Scenario& scenario() const { return store.scenario(); }
        QString placeOf(const char* path) const { return folder + QLatin1String(path); }
        QString fileName() const { return QFileInfo(QString::fromStdString(file)).fileName(); }
    };

    void requireFreePlace() const;
    void requireGoing() const;
    void readRuns();
    void readRun(Run& run) const;
    void writePages();
    void addAnswers(ReportPage& page) const;
    void addIntroduction(ReportPage& page) const;
    void addRunTable(ReportPage& page) const;
    void addRunPage(const Run& run);
    /// `text` follows the caption.
    void addFigure(ReportPage& page, const QString& name, const Figure& figure,
        bool forPapers = true, const QString& text = {});
    void copyFigure(const QString& from, const QString& to);
    void addCharts(ReportPage& page, const Run& run, std::span<const ChartInfo> kinds);
    void addJointCharts(ReportPage& page);
    void explainRuns();
    void addGap(ReportPage& page, const Run& run);
    void addSweep(ReportPage& page);
    void addStudyFigures(ReportPage& page, const SweepResults& results);
    void writeStudyPage();
    void addData(ReportPage& page, const Run& run) const;
    void addCommands(ReportPage& page) const;
    void save(const ReportPage& page, const QString& folder) const;
    void writeText(const QString& name, const QByteArray& text) const;
    QString path(const QString& name) const;
    /// Of one run all is in one place; of several each has a folder.
    bool single() const { return m_runs.size() == 1; }

    const ReportRequest& m_request;
    std::unique_ptr<QTemporaryDir> m_work;
    std::vector<std::unique_ptr<Run>> m_runs; ///< as they were named
    Measurements m_measurements;
    FolderRedactor m_redactor;
    QStringList m_names; ///< of the figures
};

} // namespace ringside
