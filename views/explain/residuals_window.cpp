// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explain/residuals_window.h"

#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/words/catalog_words.h"
#include "engine/words/error_text.h"
#include "views/explain/calibration_list.h"
#include "views/explain/residual_figure.h"
#include "views/figure/chart_panel.h"
#include "views/session/measurements.h"
#include "views/widgets/background.h"
#include "views/widgets/plain_texts.h"

#include <QComboBox>
#include <QDateTime>
#include <QDir>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QTemporaryFile>

#include <map>

namespace ringside {

namespace {

constexpr int mostRuns = 200;

struct ReadScenario {
    std::optional<Scenario> scenario;
    /// Where the constants come from that a run brings along; empty = it needs a calibration.
    QString source;
    QString fault;
    bool isReplaceable = true; ///< by another calibration
};

/// Throws Error.
ReadScenario readRunFile(const std::string& path) {
    const Scenario scenario = RunReader(path).scenario();
    if (kindOfProcesses(scenario) != RunKind::Measured)
        return {scenario, ResidualsWindow::tr("stated in the scenario"), {}, false};
    const Calibration stored = storedCalibration(path);
    if (stored.hasMachines())
        return {
            scenario, ResidualsWindow::tr("measured on the machines before the run"), {}, false};
    return {
        scenario, stored.measured ? ResidualsWindow::tr("calibration before the run") : QString()};
}

ReadScenario readScenario(const std::string& path) {
    try {
        return readRunFile(path);
    } catch (const Error& error) {
        return {std::nullopt, {}, errorText(error)};
    }
}

/// What the thread in the background found.
struct Explained {
    std::optional<Residuals> found;
    QString fault;
};

/// The wanted run, and with it those that the fit is made on; the latter may fail.
Explained explainRuns(const std::string& run, const std::vector<std::string>& others,
    const std::string& calibrationFile) {
    try {
        const auto explainOne = [&](const std::string& path) {
            const ReadScenario read = readRunFile(path);
            return residualsOf(path,
                read.isReplaceable && !calibrationFile.empty()
                    ? calibrationFromFile(calibrationFile, *read.scenario)
                    : Calibration{});
        };
        std::vector<Residuals> all{explainOne(run)};
        if (all.front().isOneComputer)
            return {all.front(), {}};
        for (const std::string& other : others)
            try {
                all.push_back(explainOne(other));
            } catch (const Error&) {
                continue; // a run that cannot be explained is none to fit on
            }
        fitCompute(all);
        return {all.front(), {}};
    } catch (const Error& error) {
        return {std::nullopt, errorText(error)};
    }
}

QString runText(const Measurement& run) {
    const QDateTime time
        = QDateTime::fromString(QString::fromStdString(run.startedAt), Qt::ISODate);
    return QStringLiteral("%1, %2, %3")
        .arg(architectureName(run.architecture),
            ResidualsWindow::tr("%n worker(s)", nullptr, run.workers),
            QLocale().toString(time.toLocalTime(), QLocale::ShortFormat));
}

} // namespace

ResidualsWindow::ResidualsWindow(const Measurements& measurements, const QString& coordinator,
    const QString& calibrations, QWidget* parent)
    : QWidget(parent)
    , m_measurements(measurements)
    , m_folder(calibrations)
    , m_call(coordinator)
    , m_runs(new QComboBox)
    , m_calibrations(new QComboBox)
    , m_calibrate(new QPushButton(tr("Calibrate this host")))
    , m_chart(new ChartPanel)
    , m_text(new MarkupView)
    , m_next(new QPushButton) {
    setObjectName(QStringLiteral("residuals"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(10, 6, 10, 8);
    column->setSpacing(12);
    column->addWidget(makeHead());
    auto* row = new QHBoxLayout;
    row->setSpacing(12);
    auto* words = new QVBoxLayout;
    words->addWidget(m_text, 1);
    words->addWidget(m_next);
    row->addWidget(m_chart, 3);
    row->addLayout(words, 1);
    column->addLayout(row, 1);
    m_next->setText(nextText());
    m_text->setMinimumWidth(280);
    m_text->setObjectName(QStringLiteral("panel"));
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->document()->setDocumentMargin(12);
    m_text->setAccessibleName(tr("Explanation"));
    connect(m_runs, &QComboBox::activated, this, &ResidualsWindow::readRun);
    connect(m_calibrations, &QComboBox::activated, this, &ResidualsWindow::begin);
    connect(m_calibrate, &QPushButton::clicked, this, &ResidualsWindow::calibrate);
    connect(m_next, &QPushButton::clicked, this, &ResidualsWindow::goOn);
    connect(&m_call, &CoordinatorCall::ended, this, &ResidualsWindow::calibrated);
}

ResidualsWindow::~ResidualsWindow() = default;

QWidget* ResidualsWindow::makeHead() {
    auto* head = new QWidget;
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    const std::pair<QString, QComboBox*> boxes[]
        = {{tr("R&un"), m_runs}, {tr("Cal&ibration"), m_calibrations}};
    for (const auto& [text, box] : boxes) {
        auto* label = new QLabel(text);
        label->setBuddy(box);
        box->setAccessibleName(QString(text).remove(QLatin1Char('&')));
        connect(box, &QComboBox::currentTextChanged, box, &QWidget::setToolTip);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(24);
        row->addWidget(label);
        row->addWidget(box, 1);
    }
    m_calibrate->setToolTip(tr("Measures the compute time per batch and the message transfer time "
                               "on this machine. Takes a few seconds."));
    row->addWidget(m_calibrate);
    return head;
}

void ResidualsWindow::setTheme(const Theme& theme) {
    m_chart->setTheme(theme);
}

QString ResidualsWindow::text() const {
    return m_text->toPlainText();
}

QString ResidualsWindow::runPath() const {
    return m_runs->currentData().toString();
}

void ResidualsWindow::explain(const QString& path) {
    fillRuns(path);
    readRun();
}

void ResidualsWindow::fillRuns(const QString& path) {
    m_runs->clear();
    const auto& all = m_measurements.all();
    for (auto run = all.rbegin(); run != all.rend() && m_runs->count() < mostRuns; ++run)
        if (!run->path.empty())
            m_runs->addItem(runText(*run), QString::fromStdString(run->path));
    const int place = m_runs->findData(path);
    if (place < 0 && !path.isEmpty())
        m_runs->insertItem(0, QDir(path).dirName(), path);
    m_runs->setCurrentIndex(m_runs->count() ? std::max(0, place) : -1);
}

void ResidualsWindow::readRun() {
    const int generation = ++m_generation;
    m_scenario.reset();
    fillCalibrations();
    if (runPath().isEmpty())
        return present(std::nullopt,
            tr("There is no run yet. Start one to compare its epoch time with the prediction."));
    m_text->setPlainText(tr("Reading the run …"));
    inBackground(
        this, [path = runPath().toStdString()] { return readScenario(path); },
        [this, generation](const ReadScenario& read) {
            if (generation != m_generation)
                return;
            if (!read.scenario)
                return present(std::nullopt, read.fault);
            m_scenario = read.scenario;
            m_source = read.source;
            m_isReplaceable = read.isReplaceable;
            fillCalibrations();
            begin();
        });
}

void ResidualsWindow::fillCalibrations() {
    m_calibrations->clear();
    const bool isOpen = m_scenario && m_isReplaceable;
    m_calibrations->setEnabled(isOpen);
    m_calibrate->setEnabled(isOpen && !m_call.running());
    if (m_scenario && !m_source.isEmpty())
        m_calibrations->addItem(m_source);
    if (isOpen)
        for (const CalibrationChoice& choice :
            calibrationsFor(*m_scenario, runPath(), m_measurements, m_folder))
            m_calibrations->addItem(choice.text, choice.path);
}

/// Runs of the same set-up and architecture, one of each other number of workers.
std::vector<std::string> ResidualsWindow::runsToFit() const {
    constexpr std::size_t most = 8;
    std::map<int, std::string> byWorkers;
    const std::string key = setupKey(*m_scenario);
    for (const Measurement& run : m_measurements.all())
        if (run.architecture == m_scenario->architecture.kind && run.setupKey == key
            && run.workers != m_scenario->cluster.workers && !run.path.empty())
            byWorkers[run.workers] = run.path;
    std::vector<std::string> paths;
    for (const auto& [workers, path] : byWorkers)
        if (paths.size() < most)
            paths.push_back(path);
    return paths;
}

void ResidualsWindow::begin() {
    const int generation = ++m_generation;
    if (!m_scenario)
        return;
    m_text->setPlainText(tr("Reading the run …"));
    inBackground(
        this,
        [run = runPath().toStdString(), others = runsToFit(),
            calibration = m_calibrations->currentData().toString().toStdString()] {
            return explainRuns(run, others, calibration);
        },
        [this, generation](const Explained& explained) {
            if (generation == m_generation)
                present(explained.found, explained.fault);
        });
}

void ResidualsWindow::present(const std::optional<Residuals>& found, const QString& fault) {
    m_shown = found;
    Figure empty;
    empty.title = tr("Predicted vs. measured");
    empty.emptyText = tr("No comparison");
    m_chart->setFigure(found ? residualFigure(*found) : empty);
    m_text->setHtml(
        found ? residualText(*found) : QStringLiteral("<p>%1</p>").arg(fault.toHtmlEscaped()));
    m_next->setText(nextText());
    m_next->setHidden(found && found->isOneComputer); // which gets no advice
    emit explained();
}

/// What somebody can do about what the page says.
ResidualsWindow::Next ResidualsWindow::nextStep() const {
    if (m_runs->count() == 0)
        return Next::Run;
    return !m_shown && m_calibrate->isEnabled() ? Next::Calibrate : Next::Advice;
}

QString ResidualsWindow::nextText() const {
    switch (nextStep()) {
    case Next::Run:
        return tr("Run the scenario");
    case Next::Calibrate:
        return tr("Calibrate prediction");
    case Next::Advice:
        break;
    }
    return tr("What would help most?");
}

void ResidualsWindow::goOn() {
    switch (nextStep()) {
    case Next::Run:
        return emit runWanted();
    case Next::Calibrate:
        return calibrate();
    case Next::Advice:
        return emit adviceWanted(m_scenario);
    }
}

void ResidualsWindow::calibrate() {
    if (!m_scenario || m_call.running())
        return;
    QDir().mkpath(m_folder);
    m_scenarioFile = std::make_unique<QTemporaryFile>(
        QDir::temp().filePath(QStringLiteral("ringside-XXXXXX.json")));
    const QByteArray text = QByteArray::fromStdString(scenarioToText(*m_scenario));
    if (!m_scenarioFile->open() || m_scenarioFile->write(text) != text.size()
        || !m_scenarioFile->flush())
        return present(std::nullopt, m_scenarioFile->errorString());
    m_newCalibration = calibrationFileName(*m_scenario, m_folder);
    m_calibrate->setEnabled(false);
    m_calibrate->setText(tr("Calibrating …"));
    m_call.start({QStringLiteral("calibrate"), m_scenarioFile->fileName(), QStringLiteral("--out"),
        m_newCalibration});
}

void ResidualsWindow::calibrated(int code, const QString& text) {
    m_calibrate->setText(tr("Calibrate this host"));
    fillCalibrations();
    if (code != 0)
        return present(std::nullopt, text);
    if (m_scenario)
        emit hostCalibrated(*m_scenario);
    m_calibrations->setCurrentIndex(std::max(0, m_calibrations->findData(m_newCalibration)));
    begin();
}

} // namespace ringside
