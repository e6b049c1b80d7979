// SPDX-License-Identifier: GPL-3.0-or-later
// What the study's window does: runs, reading, what follows from them.
#include "views/sweep/sweep_window.h"

#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/sweep/study_chance.h"
#include "views/sweep/study_notes.h"
#include "views/sweep/study_runs.h"
#include "views/sweep/sweep_chart_page.h"
#include "views/sweep/sweep_form.h"
#include "views/sweep/sweep_words.h"
#include "views/widgets/background.h"
#include "views/widgets/plain_label.h"

#include <QAction>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct Read {
    SweepResults results;
    QString fault;
};
Read readSweep(const QString& folder, const SweepResults& before) {
    try {
        return {sweepResults(folder, before), {}};
    } catch (const Error& error) {
        return {{}, QString::fromUtf8(error.what())};
    }
}

QString rangeText(const WallTime& time) {
    const QString least = roughText(time.least), most = roughText(time.most);
    return least == most ? SweepWindow::tr("about %1").arg(least)
                         : SweepWindow::tr("%1 to %2").arg(least, most);
}

} // namespace

QString SweepWindow::timeLeftText(int more) const {
    return rangeText(wallTimeHere(
        m_results.runs > 0 ? m_results.roughSeconds(false, more) : m_form->roughSeconds(),
        m_soFar.rough > 0 ? m_soFar : earlierRuns()));
}

/// Those of the study that was opened, as they told it then.
RunsSoFar SweepWindow::earlierRuns() const {
    constexpr double starting = 0.3; // seconds of a run's processes, which its record leaves out
    constexpr int enough = 200;
    RunsSoFar earlier;
    int read = 0;
    for (const auto& [number, row] : m_results.rows) {
        const double wall = QByteArray::fromStdString(m_results.cell(row, "wall_s")).toDouble();
        if (wall > 0 && !m_results.rough.empty()) {
            earlier.seconds += starting + wall;
            earlier.rough += m_results.rough[std::size_t(number - 1) % m_results.rough.size()];
        }
        if (++read == enough)
            break;
    }
    return earlier;
}

void SweepWindow::setBase(const Scenario& scenario) {
    if (isOpen())
        m_nextBase = scenario;
    else
        m_form->setBase(scenario);
}

QString SweepWindow::open(const QString& folderOrFigure) {
    if (m_call.running())
        return tr("A sweep is running. Pause it first.");
    if (isFigureName(folderOrFigure.toStdString()))
        return openFigure(folderOrFigure);
    SweepResults preview;
    try {
        preview = sweepPreview(folderOrFigure);
    } catch (const Error& error) {
        return QString::fromUtf8(error.what());
    }
    m_notes->flush();
    m_sweep = folderOrFigure;
    forgetStudy();
    m_form->setPlan(preview.plan);
    take(preview);
    poll();
    return {};
}

void SweepWindow::startPlan(const SweepPlan& plan) {
    if (m_call.running()) {
        m_said = tr("A sweep is running. Pause it first.");
        return showState();
    }
    beginNew();
    m_form->setPlan(plan);
    start();
}

void SweepWindow::compare(const Scenario& first, const Scenario& second) {
    SweepPlan plan;
    plan.base = first;
    plan.base.name = "two-setups";
    plan.base.notes.clear();
    plan.repeats = 5;
    SweepAxis axis{std::string(setupPath), {}};
    for (const auto& [letter, setup] : {std::pair("A", &first), std::pair("B", &second)}) {
        axis.values.push_back(
            QStringLiteral("%1: %2 × %3")
                .arg(QLatin1String(letter), architectureShortName(setup->architecture.kind),
                    workersText(setup->cluster.workers))
                .toStdString());
        plan.setups[axis.values.back()] = *setup;
    }
    plan.axes = {axis};
    startPlan(plan);
}

/// Shows what the figure was made of; Start runs all of it again.
QString SweepWindow::openFigure(const QString& path) {
    try {
        KeptSweep kept = sweepOfFigure(path.toStdString());
        SweepResults results;
        results.setPlan(kept.plan);
        results.rows = kept.rows;
        results.means = sweepMeans(kept.plan, kept.rows);
        m_notes->flush();
        m_sweep.clear();
        forgetStudy();
        m_figure = std::move(kept);
        m_form->setPlan(results.plan);
        m_said = tr("Loaded from %1. Press \"Rebuild\" to repeat the runs behind this figure.")
                     .arg(QFileInfo(path).fileName());
        take(results);
        const auto withModel = [results] {
            SweepResults complete = results;
            try {
                complete.model = std::make_shared<const SweepModel>(sweepModel(results.plan));
            } catch (const Error& error) {
                qWarning("Cannot plot the predicted curves: %s", error.what());
            }
            return complete;
        };
        inBackground(this, withModel, [this](const SweepResults& complete) {
            if (m_sweep.isEmpty() && m_results.rows == complete.rows)
                take(complete);
        });
    } catch (const Error& error) {
        return QString::fromUtf8(error.what());
    }
    return {};
}

void SweepWindow::beginNew() {
    if (m_call.running())
        return;
    m_notes->flush();
    m_sweep.clear();
    forgetStudy();
    if (const auto base = std::exchange(m_nextBase, std::nullopt))
        m_form->setBase(*base);
    take({});
    listEarlier();
}

/// What was said of the one before, and how fast its runs were.
void SweepWindow::forgetStudy() {
    m_said.clear();
    m_figure.reset();
    m_soFar = {};
}

void SweepWindow::start() {
    const auto plan = m_form->plan();
    if (m_call.running() || !plan)
        return;
    const bool resume = !m_sweep.isEmpty();
    if (!resume) {
        m_sweep = QDir(m_folder).filePath(QStringLiteral("sweep-")
            + QDateTime::currentDateTime().toString(QStringLiteral("yyyyMMdd-HHmmss-zzz")));
        if (m_figure)
            take({}); // the figure's numbers make room for the new ones
    }
    QDir().mkpath(m_sweep);
    const QString file = QDir(m_sweep).filePath(QStringLiteral("plan.json"));
    // A child that was killed before its first write has left no plan behind.
    const SweepPlan& wanted = m_figure ? m_figure->plan
        : m_results.runs > 0           ? m_results.plan
                                       : *plan;
    if (const std::string failure
        = failureToWrite(file.toStdString(), sweepText(wanted), Links::Replace);
        !failure.empty()) {
        m_said = QString::fromStdString(failure);
        if (!resume)
            QDir().rmdir(std::exchange(m_sweep, QString()));
        return showState();
    }
    QStringList arguments{QStringLiteral("sweep"), file, QStringLiteral("--out"), m_sweep};
    if (resume)
        arguments << QStringLiteral("--resume");
    run(arguments);
}

void SweepWindow::addSeeds(int more) {
    if (m_sweep.isEmpty() || m_results.runs == 0 || m_call.running())
        return;
    run({QStringLiteral("sweep"), QStringLiteral("--resume"), QStringLiteral("--repeat"),
        QString::number(m_results.plan.repeats + more), QStringLiteral("--out"), m_sweep});
}

void SweepWindow::run(const QStringList& arguments) {
    m_said.clear();
    m_roughBefore = m_results.roughSeconds(true);
    m_rowsBefore = m_results.rows.size();
    m_clock.start();
    m_call.start(arguments);
    m_poll.start();
    showState();
}

void SweepWindow::pause() {
    m_call.interrupt();
}

/// The file is read on another thread: it may be long.
void SweepWindow::poll() {
    m_readAgain = m_reading;
    if (m_reading || m_sweep.isEmpty())
        return;
    m_reading = true;
    inBackground(
        this, [folder = m_sweep, before = m_results] { return readSweep(folder, before); },
        [this, folder = m_sweep](const Read& read) {
            m_reading = false;
            if (folder == m_sweep && read.fault.isEmpty())
                take(read.results);
            if (m_readAgain)
                poll();
        });
}

void SweepWindow::take(const SweepResults& results) {
    const bool same = results.rows.size() == m_results.rows.size()
        && results.columns == m_results.columns && results.runs == m_results.runs;
    const bool completed = results.model != m_results.model; // follows a preview
    m_results = results;
    if (!same || completed || results.rows.empty()) {
        measurePace();
        m_runs->setResults(m_results);
        m_chart->setResults(m_results);
        showSetup();
        showAnswers();
        emit rowsChanged();
    }
    if (!same)
        m_notes->setNotes(results.notes);
    showState();
}

void SweepWindow::measurePace() {
    constexpr double leastSeconds = 1; // less says more about the start than about the runs
    const double seconds = m_clock.isValid() ? double(m_clock.elapsed()) / 1e3 : 0;
    const std::size_t runs = m_results.rows.size() - m_rowsBefore;
    if (m_call.running() && seconds >= leastSeconds && runs > 0)
        m_soFar = {seconds, m_results.roughSeconds(true) - m_roughBefore,
            runs >= placesOf(m_results.plan)};
}

void SweepWindow::showAnswers() {
    const StudyPair pair = m_runs->pair(m_results);
    const QString answer = studySummary(m_results);
    m_chance->setAnswers(m_results, pair, [this](int more) {
        return m_call.running() || m_sweep.isEmpty() ? QString() : timeLeftText(more);
    });
    m_notes->setAnswer(answer);
    m_runs->setMarkers(m_chart->figure());
}

void SweepWindow::callEnded(int code, const QString& text) {
    m_poll.stop();
    constexpr int interrupted = 130; // by Pause
    m_said = code == 0 || code == interrupted ? QString() : text;
    if (code == 0 && m_figure) {
        try {
            const auto rows = sweepRows(m_sweep.toStdString(), m_figure->plan);
            const Repetition again = comparedWithFigure(*m_figure, rows);
            m_said = again.sameNumbers == again.runs
                ? tr("Rebuilt: all %n run(s) reproduced the original results and weights.", nullptr,
                    again.runs)
                : tr("Not reproduced exactly: %2 of %1 runs ended with the original weights, and "
                     "%3 of those also gave the original results.")
                      .arg(again.runs)
                      .arg(again.sameWeights)
                      .arg(again.sameNumbers);
        } catch (const Error& error) {
            m_said = QString::fromUtf8(error.what());
        }
    }
    poll();
    showAnswers();
    showState();
    emit ended(code);
}

QString SweepWindow::stateText() const {
    if (m_results.runs == 0)
        return m_call.running() ? tr("Starting …") : m_said;
    const QString done = tr("%1 of %2 runs").arg(m_results.rows.size()).arg(m_results.runs);
    if (m_call.running())
        return QStringLiteral("%1 · %2").arg(done, tr("%1 left").arg(timeLeftText()));
    if (!m_said.isEmpty())
        return m_said;
    return m_results.complete()
        ? done
        : QStringLiteral("%1 · %2").arg(done, tr("paused; finished runs are saved"));
}

void SweepWindow::showState() {
    const bool open = isOpen(), busy = m_call.running();
    const bool rebuild = m_figure && m_sweep.isEmpty();
    const QWidget* focused = window()->focusWidget();
    m_pages->setCurrentIndex(open ? 1 : 0);
    m_start->setText(rebuild ? tr("Re&build this figure") : open ? tr("Res&ume") : tr("&Start"));
    m_start->setEnabled(!busy && m_form->plan() && (rebuild || !(open && m_results.complete())));
    m_start->setVisible(!busy && (rebuild || !m_results.complete()));
    m_pause->setVisible(busy);
    m_more->setVisible(open && !busy && m_results.complete() && !rebuild);
    if (!m_more->isHidden())
        offerSeeds();
    m_new->setVisible(open && !busy);
    if (isAncestorOf(focused) && !focused->isVisible())
        for (QPushButton* successor : {m_more, m_pause, m_start})
            if (successor->isVisible())
                successor->setFocus();
    m_saveReport->setEnabled(open && !busy && !m_results.rows.empty() && !m_sweep.isEmpty());
    m_progress->setVisible(open);
    m_progress->setRange(0, int(std::max<std::size_t>(1, m_results.runs)));
    m_progress->setValue(int(m_results.rows.size()));
    m_state->setText(open ? stateText()
            : m_said.isEmpty() && m_form->plan()
            ? tr("%n run(s), taking %1", nullptr, int(m_form->runs())).arg(timeLeftText())
            : m_said);
    emit stateChanged();
}

/// As many as every set-up of the list needs, not only the two that are compared.
void SweepWindow::offerSeeds() {
    constexpr int usual = 5;
    const int wanted = seedsForAll(m_results);
    m_moreSeeds = wanted > 0 ? wanted : usual;
    m_more->setText(tr("Run %n &more seed(s)", nullptr, m_moreSeeds));
    const QString why = wanted > 0
        ? tr("Some comparisons are inconclusive and need about %n more seed(s).", nullptr, wanted)
        : tr("All comparisons are conclusive. More seeds narrow the confidence intervals.");
    m_more->setToolTip(why + u' ' + tr("The extra runs take %1.").arg(timeLeftText(m_moreSeeds)));
}

QString SweepWindow::progressText() const {
    return m_call.running() ? tr("Sweep running: %1 of %2 runs finished.")
                                  .arg(m_results.rows.size())
                                  .arg(m_results.runs)
                            : QString();
}

void SweepWindow::saveNotes(const QString& notes) {
    if (m_sweep.isEmpty())
        return;
    m_results.notes = notes;
    const QString file = QDir(m_sweep).filePath(QLatin1String(notesName));
    if (const std::string fault
        = failureToWrite(file.toStdString(), notes.toStdString(), Links::Replace);
        !fault.empty()) {
        m_said = QString::fromStdString(fault);
        showState();
    }
}

} // namespace ringside
