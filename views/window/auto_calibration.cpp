// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/auto_calibration.h"

#include "engine/prediction/calibration_cache.h"
#include "engine/scenario/schema/scenario_json.h"

#include <QMainWindow>

namespace ringside {

AutoCalibration::AutoCalibration(Workbench& bench)
    : QObject(bench.window)
    , m_bench(bench)
    , m_call(bench.paths.coordinator) {
    m_debounce.setSingleShot(true);
    m_debounce.setInterval(800);
    connect(&m_debounce, &QTimer::timeout, this, [this] {
        if (m_bench.session.state() == SessionState::Idle)
            ensure();
    });
    connect(&bench.session, &Session::scenarioChanged, &m_debounce, qOverload<>(&QTimer::start));
    connect(&bench.session, &Session::stateChanged, this, [this] {
        if (m_bench.session.state() == SessionState::Starting)
            ensure();
    });
    connect(
        &m_call, &CoordinatorCall::ended, this, &AutoCalibration::onEnded, Qt::QueuedConnection);
}

bool AutoCalibration::ensure() {
    if (!m_current.empty())
        return true;
    const Scenario& scenario = m_bench.session.scenario();
    if (scenario.cluster.emulate || !m_bench.session.machines().list().empty()
        || m_failed.contains(computeKey(scenario)) || !validate(scenario).empty()
        || !needsCalibration(scenario))
        return false;
    const QByteArray text = QByteArray::fromStdString(scenarioToText(scenario));
    const bool written = m_scenarioFile.open() && m_scenarioFile.resize(0)
        && m_scenarioFile.write(text) == text.size();
    m_scenarioFile.close();
    if (!written)
        return false;
    m_current = computeKey(scenario);
    m_bench.session.holdStart(true);
    emit busy(tr("Calibrating this computer to predict epoch times …"));
    m_call.start({QStringLiteral("calibrate"), m_scenarioFile.fileName()});
    return true;
}

void AutoCalibration::onEnded(int code, const QString& text) {
    const Scenario& scenario = m_bench.session.scenario();
    const std::string key = std::exchange(m_current, {});
    if (code != 0 || (key == computeKey(scenario) && needsCalibration(scenario))) {
        m_failed.insert(key);
        m_bench.say({tr("No prediction is available because the calibration failed: %1")
                         .arg(code != 0 ? text
                                        : tr("Cannot write %1.")
                                              .arg(QString::fromStdString(
                                                  calibrationCachePath(scenario))))});
    }
    m_bench.measurements.reloadHostProfiles();
    emit busy({});
    if (ensure()) // the scenario was edited meanwhile
        return;
    m_bench.session.holdStart(false);
    emit finished();
}

} // namespace ringside
