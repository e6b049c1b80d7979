// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/race/race_runner.h"

#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/adaptation.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/equal_work.h"
#include "engine/scenario/scenario_json.h"
#include "views/portable/moment/change_words.h"
#include "views/scenario/scenario_name.h"
#include "views/widgets/background.h"

#include <QDateTime>
#include <QDir>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {
constexpr int killAfterMs = 5000;
Racer withResult(Racer racer, const QString& processError) {
    try {
        RunResult result = resultFromRecord(racer.record.toStdString());
        if (result.end.outcome != Outcome::Finished)
            racer.reason = endSentence(
                result.end, result.changes, result.notes, result.scenario.cluster.workers);
        racer.samples = runMetrics(result).samples;
        racer.epochs = std::move(result.epochs);
        racer.evaluations = std::move(result.evaluations);
        racer.seconds = result.end.cluster.seconds();
        racer.eager = std::move(result.eager);
        racer.accounts = std::move(result.accounts);
        racer.startedAt = result.run.startedAt;
        racer.weightsSha256 = result.end.weightsSha256;
        racer.progress = 1;
    } catch (const Error& error) {
        racer.reason = processError.isEmpty() ? QString::fromUtf8(error.what()) : processError;
    }
    racer.state = racer.reason.isEmpty() ? RacerState::Done : RacerState::Failed;
    return racer;
}

} // namespace

RaceRunner::RaceRunner(QString coordinator, QString runs, QObject* parent)
    : QObject(parent)
    , m_coordinator(std::move(coordinator))
    , m_runs(std::move(runs)) { }

bool RaceRunner::running() const {
    return std::ranges::count(m_racers, RacerState::Running, &Racer::state) > 0;
}

void RaceRunner::start(
    const Scenario& scenario, const std::vector<ArchitectureKind>& kinds, RaceMode mode) {
    if (running())
        return;
    ++m_generation;
    m_mode = isTimingStudy(scenario) ? RaceMode::Simulated : mode;
    m_scratch = std::make_unique<QTemporaryDir>(QDir::temp().filePath("ringside-compare-XXXXXX"));
    m_racers.clear();
    for (const ArchitectureKind kind : kinds) {
        if (m_racers.size() == mostRacers)
            break;
        Racer racer;
        racer.kind = kind;
        Scenario unplanned = scenario;
        clearPlans(unplanned); // faults and changes belong to one run alone
        const Adaptation adapted = adapt(unplanned, kind, {.scope = AdaptationScope::Comparison});
        if (adapted.errors.empty() && globalBatch(adapted.scenario) == globalBatch(scenario)) {
            racer.scenario = namedAsVariant(scenario, withEqualSamples(adapted.scenario));
        } else {
            racer.scenario = scenario;
            racer.state = RacerState::Failed;
            racer.reason = adapted.errors.empty() ? tr("would train on different batches")
                                                  : tr("does not support this scenario");
        }
        m_racers.push_back(std::move(racer));
    }
    next();
}

void RaceRunner::stop() {
    if (!running())
        return;
    for (Racer& racer : m_racers)
        if (racer.state == RacerState::Waiting || racer.state == RacerState::Running) {
            racer.state = RacerState::Failed;
            racer.reason = tr("stopped");
        }
    for (RunProcess* process : findChildren<RunProcess*>())
        process->stop(killAfterMs);
    ++m_generation;
    next();
}

void RaceRunner::next() {
    for (std::size_t index = 0; index < m_racers.size(); ++index)
        if (m_racers[index].state == RacerState::Waiting
            && (!running() || canRunConcurrently(m_racers[index].scenario, m_racers.size())))
            launch(index);
    emit changed();
    if (!running())
        emit finished();
}

void RaceRunner::launch(std::size_t index) {
    Racer& racer = m_racers[index];
    const QString file = m_scratch->filePath(QStringLiteral("%1.json").arg(index));
    racer.reason = QString::fromStdString(
        failureToWrite(file.toStdString(), scenarioToText(racer.scenario)));
    racer.state = racer.reason.isEmpty() ? RacerState::Running : RacerState::Failed;
    if (racer.state == RacerState::Failed)
        return;
    const bool simulated = m_mode == RaceMode::Simulated;
    const QString folder = simulated ? m_scratch->path() : m_runs;
    QDir().mkpath(folder);
    racer.record = QDir(folder).filePath(
        QStringLiteral("race-%1-%2-%3.ringside")
            .arg(QDateTime::currentDateTimeUtc().toString(QStringLiteral("yyyyMMdd-hhmmss-zzz")),
                QString::number(index + 1), QString::fromUtf8(wordOf(racer.kind).data())));
    auto* process = new RunProcess(m_coordinator, {}, this);
    const int generation = m_generation;
    connect(process, &RunProcess::said, this, [=, this](const QJsonObject& line) {
        if (generation == m_generation)
            readProgress(index, line);
    });
    connect(process, &RunProcess::ended, this, [=, this](const QString& said) {
        process->deleteLater();
        if (generation == m_generation)
            readResult(index, said);
        if (!simulated)
            emit runSaved();
    });
    QStringList arguments{QLatin1String(simulated ? "simulate" : "run"), file,
        QStringLiteral("--record"), racer.record};
    if (!isTimingStudy(racer.scenario))
        arguments << QLatin1String(simulated ? "--train" : "--control");
    process->start(arguments, simulated ? 0 : nicenessFor(racer.scenario));
}

void RaceRunner::readProgress(std::size_t index, const QJsonObject& line) {
    const QJsonObject progress = line.value(QStringLiteral("progress")).toObject();
    const double steps = progress.value(QStringLiteral("steps")).toDouble();
    if (steps <= 0)
        return;
    m_racers[index].progress = progress.value(QStringLiteral("step")).toDouble() / steps;
    emit changed();
}

void RaceRunner::readResult(std::size_t index, const QString& said) {
    inBackground(
        this, [racer = m_racers[index], said] { return withResult(racer, said); },
        [this, index, generation = m_generation](Racer racer) {
            if (generation != m_generation)
                return;
            m_racers[index] = std::move(racer);
            next();
        });
}

} // namespace ringside
