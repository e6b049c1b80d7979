// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/advice/trials.h"

#include "engine/library/library_entry.h"
#include "engine/scenario/scenario_json.h"
#include "views/session/run_process.h"
#include "views/session/session_files.h"
#include "views/widgets/background.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace ringside {

Trials::Trials(QString coordinator, QString runs, QObject* parent)
    : QObject(parent)
    , m_call(std::move(coordinator))
    , m_runs(std::move(runs)) {
    connect(&m_call, &CoordinatorCall::wrote, this, &Trials::readLine);
    connect(&m_call, &CoordinatorCall::ended, this, &Trials::end);
}

const Trials::Trial* Trials::of(const Scenario& scenario) const {
    const auto found = std::ranges::find(m_trials, scenario, &Trial::scenario);
    return found == m_trials.end() ? nullptr : &*found;
}

Trials::Trial* Trials::find(const Scenario& scenario) {
    return const_cast<Trial*>(of(scenario)); // this one is not const
}

void Trials::start(const Scenario& scenario) {
    if (const Trial* known = of(scenario); known && known->fault.isEmpty())
        return;
    if (!running()) // what failed before has been read by now
        std::erase_if(m_trials, [](const Trial& trial) { return !trial.fault.isEmpty(); });
    std::erase_if(m_trials, [&](const Trial& trial) { return trial.scenario == scenario; });
    m_trials.push_back({scenario});
    emit changed();
    next();
}

void Trials::stop() {
    m_trials.clear();
    m_call.interrupt();
}

void Trials::next() {
    const auto waiting
        = std::ranges::find_if(m_trials, [](const Trial& trial) { return trial.fault.isEmpty(); });
    if (running() || waiting == m_trials.end())
        return;
    m_current = waiting->scenario;
    Scenario scenario = m_current;
    scenario.training.steps.reset(); // whole epochs are compared
    m_file = std::make_unique<QTemporaryFile>(
        QDir::temp().filePath(QStringLiteral("ringside-XXXXXX.json")));
    const QByteArray text = QByteArray::fromStdString(scenarioToText(scenario));
    if (!m_file->open() || m_file->write(text) != text.size() || !m_file->flush())
        return finish({}, m_file->errorString());
    QDir().mkpath(m_runs);
    m_record = freeRecordName(QDir(m_runs), scenario, m_filePrefix);
    m_call.start({QStringLiteral("run"), m_file->fileName(), QStringLiteral("--control"),
                     QStringLiteral("--record"), m_record},
        nicenessFor(scenario));
}

void Trials::readLine(const QString& line) {
    const QJsonObject progress = QJsonDocument::fromJson(line.toUtf8())
                                     .object()
                                     .value(QStringLiteral("progress"))
                                     .toObject();
    const double steps = progress.value(QStringLiteral("steps")).toDouble();
    Trial* trial = find(m_current);
    if (steps <= 0 || !trial)
        return;
    trial->epoch = progress.value(QStringLiteral("epoch")).toInt();
    trial->epochs = progress.value(QStringLiteral("epochs")).toInt();
    trial->progress = progress.value(QStringLiteral("step")).toDouble() / steps;
    emit changed();
}

void Trials::end(int code, const QString& text) {
    if (code != 0)
        return finish({}, text);
    m_reading = true;
    inBackground(
        this, [path = m_record.toStdString()] { return readLibraryEntry(path).measurement; },
        [this](const std::optional<Measurement>& measurement) {
            m_reading = false;
            finish(measurement, measurement ? QString() : tr("The run has no complete epoch."));
        });
}

void Trials::finish(const std::optional<Measurement>& measurement, const QString& fault) {
    if (measurement) {
        std::erase_if(m_trials, [this](const Trial& trial) { return trial.scenario == m_current; });
        emit kept(*measurement);
    } else if (Trial* trial = find(m_current)) {
        trial->fault = fault.isEmpty() ? tr("The run failed.") : fault;
    }
    emit changed();
    next();
}

} // namespace ringside
