// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/report/report_writer.h"

#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/input_guard.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/run_name.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/whole_epoch.h"
#include "views/report/report_folder.h"
#include "views/report/report_page.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <cmath>

namespace ringside {

/// A word of a shell, quoted where it must be.
QString shellWord(const std::string& text) {
    QString word = QString::fromStdString(text);
    static const QString plain = QStringLiteral("/._-+=:,");
    const bool safe = !word.isEmpty() && std::all_of(word.begin(), word.end(), [](QChar c) {
        return (c.unicode() < 128 && c.isLetterOrNumber()) || plain.contains(c);
    });
    return safe ? word
                : QLatin1Char('\'') + word.replace(QLatin1Char('\''), QStringLiteral("'\\''"))
            + QLatin1Char('\'');
}

QString ReportFolder::Run::title() const {
    return QString::fromStdString(algorithmName(scenario()))
        + QStringLiteral(", %1 workers, seed %2")
              .arg(scenario().cluster.workers)
              .arg(scenario().seed);
}

void ReportFolder::requireFreePlace() const {
    const QFileInfo place(QString::fromStdString(m_request.folder));
    if (place.exists() && !(place.isDir() && QDir(place.filePath()).isEmpty()))
        throw FileError(m_request.folder
            + " already exists. A report needs a new folder; choose another name.");
    requireSafeOutput(m_request.folder);
}

void ReportFolder::requireGoing() const {
    if (m_request.keepGoing && !m_request.keepGoing())
        throw ReportStopped("the report was interrupted");
}

void ReportFolder::readRun(Run& run) const {
    RunReader reader(run.file);
    run.store.begin(reader.scenario());
    run.store.setHead(reader.scenario(), reader.host());
    run.tally.emplace(reader.scenario());
    readBatches(reader, [&](const RunBatch& batch) {
        requireGoing();
        run.store.append(batch);
        run.tally->add(batch);
    });
}

void ReportFolder::readRuns() {
    for (const std::string& file : m_request.runs) {
        Run& run = *m_runs.emplace_back(std::make_unique<Run>());
        run.file = file;
        readRun(run);
        m_redactor.addPathsIn(scenarioToText(run.scenario()));
        const Architecture& kind = architecture(run.scenario().architecture.kind);
        run.folder = m_request.runs.size() == 1
            ? QString()
            : QStringLiteral("runs/%1-%2-%3-workers/")
                  .arg(m_runs.size(), 2, 10, QLatin1Char('0'))
                  .arg(QString::fromUtf8(kind.id.data(), qsizetype(kind.id.size())))
                  .arg(run.scenario().cluster.workers);
        if (auto measurement = measurementOf(run.scenario(), run.store.run(), run.store.end(),
                run.store.epochs(), run.store.evaluations(), run.store.changes())) {
            measurement->path = file;
            m_measurements.add(*measurement);
        }
    }
    m_measurements.markAsSelection();
}

void ReportFolder::save(const ReportPage& page, const QString& folder) const {
    writeText(folder + QLatin1String(ReportPage::markdownName), page.markdown());
    writeText(folder + QLatin1String(ReportPage::htmlName), page.html());
}

/// A row a run, with what people ask for first.
void ReportFolder::addRunTable(ReportPage& page) const {
    const auto number = [](double value, int digits) {
        return std::isfinite(value) ? QString::number(value, 'f', digits) : QStringLiteral("–");
    };
    QList<QList<ReportCell>> rows{
        {{QStringLiteral("run")}, {QStringLiteral("file")}, {QStringLiteral("seconds per epoch")},
            {QStringLiteral("test accuracy")}, {QStringLiteral("weights")}}};
    for (const auto& run : m_runs) {
        double seconds = run->store.epochs().empty() ? NAN : 0;
        for (const EpochRow& epoch : run->store.epochs())
            seconds += (epoch.end - epoch.begin).seconds() / double(run->store.epochs().size());
        if (run->store.run())
            seconds *= wholeEpochFactor(run->scenario(), run->store.run()->samples);
        const auto& tests = run->store.evaluations();
        const std::string weights = run->store.end() ? run->store.end()->weightsSha256 : "";
        rows << QList<ReportCell>{{run->title(), run->folder}, {run->fileName()},
            {number(seconds, 4)}, {number(tests.empty() ? NAN : tests.back().testAccuracy, 4)},
            {QString::fromStdString(weights).left(12)}};
    }
    page.heading(QStringLiteral("Runs"));
    page.table(rows);
}

void ReportFolder::addIntroduction(ReportPage& page) const {
    const RunStore& first = m_runs.front()->store;
    const HostRow& host = first.host();
    QString text
        = QStringLiteral("Written by Ringside %1. The %2run was recorded by Ringside %3 on %4. "
                         "CPU: %5, %6 cores, using %7 kernels")
              .arg(QString::fromStdString(m_request.version),
                  single() ? QString() : QStringLiteral("first "),
                  QString::fromStdString(host.version), QString::fromStdString(host.system),
                  QString::fromStdString(host.processor), QString::number(host.cores),
                  QString::fromStdString(host.mathsVariant));
    if (first.run())
        text += QStringLiteral(". The run began at %1. Compute time per batch: %2 s (%3)")
                    .arg(QString::fromStdString(first.run()->startedAt),
                        QString::number(first.run()->calibratedComputeS, 'g', 4),
                        QString::fromStdString(first.run()->calibrationSource));
    page.paragraph(text + QStringLiteral(". Seed %1.").arg(first.scenario().seed));
}

void ReportFolder::addCommands(ReportPage& page) const {
    QStringList lines;
    QString records;
    const auto baseName = [](const std::string& path) {
        return shellWord(
            QFileInfo(QDir::cleanPath(QString::fromStdString(path))).fileName().toStdString());
    };
    for (std::size_t place = 0; place < m_runs.size(); ++place) {
        const QString record = QStringLiteral("run-%1.ringside").arg(place + 1);
        lines << QStringLiteral("ringside-cli run %1data/scenario.json --record %2")
                     .arg(m_runs[place]->folder, record);
        records += QLatin1Char(' ') + record;
    }
    lines << QStringLiteral("ringside-cli report") + records;
    if (!m_request.calibration.empty())
        lines.back() += QStringLiteral(" --calibration ") + baseName(m_request.calibration);
    if (!m_request.sweep.empty())
        lines.back() += QStringLiteral(" --sweep ") + baseName(m_request.sweep);
    lines.back() += QStringLiteral(" --to again");
    page.heading(QStringLiteral("Reproduce"));
    page.commands(lines);
}

/// Among several runs each has a page of its own, beside its figures and data.
void ReportFolder::addRunPage(const Run& run) {
    ReportPage page(run.title(), m_redactor);
    page.paragraph(run.fileName());
    addCharts(page, run, charts().subspan(1)); // the first one shows all runs
    addGap(page, run);
    addData(page, run);
    save(page, run.folder);
}

void ReportFolder::writePages() {
    const Run& first = *m_runs.front();
    const std::string& name = first.scenario().name;
    ReportPage page(QStringLiteral("Report: %1")
                        .arg(name.empty() ? QStringLiteral("a run") : QString::fromStdString(name)),
        m_redactor);
    addIntroduction(page);
    if (!single())
        addRunTable(page);
    page.heading(QStringLiteral("Figures"));
    page.paragraph(QStringLiteral("Each figure comes as SVG and PDF for papers, as PNG for slides, "
                                  "and with its data as CSV."));
    if (single()) {
        addCharts(page, first, charts());
        addGap(page, first);
        addData(page, first);
    } else {
        addJointCharts(page);
        addComparison(page);
    }
    addSweep(page);
    addCommands(page);
    save(page, {});
    for (const auto& run : m_runs)
        if (!single())
            addRunPage(*run);
}

QStringList ReportFolder::write() {
    requireFreePlace();
    const QFileInfo place(QString::fromStdString(m_request.folder));
    QDir parent = place.absoluteDir();
    if (!parent.mkpath(QStringLiteral(".")))
        throw FileError("The folder " + parent.path().toStdString() + " cannot be created.");
    m_work = std::make_unique<QTemporaryDir>(
        parent.filePath(place.fileName() + QStringLiteral(".part-XXXXXX")));
    if (!m_work->isValid())
        throw FileError(
            m_request.folder + " cannot be written: " + m_work->errorString().toStdString() + '.');
    try {
        if (m_request.runs.empty()) {
            writeStudyPage();
        } else {
            readRuns();
            explainRuns();
            writePages();
        }
    } catch (const FileError& error) { // the folder beside is gone when this is read
        throw FileError(QString::fromUtf8(error.what())
                            .replace(m_work->path(), place.filePath())
                            .toStdString());
    }
    parent.rmdir(place.fileName()); // an empty one may stand there
    QFile::setPermissions(m_work->path(), QFile::permissions(parent.path()));
    if (!parent.rename(QFileInfo(m_work->path()).fileName(), place.fileName()))
        throw FileError(m_request.folder + " cannot be written.");
    m_work->setAutoRemove(false);
    return m_names;
}

QStringList writeReport(const ReportRequest& request) {
    return ReportFolder(request).write();
}

} // namespace ringside
