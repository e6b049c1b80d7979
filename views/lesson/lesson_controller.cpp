// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/lesson_controller.h"

#include "engine/base/error.h"
#include "engine/words/error_text.h"
#include "views/lesson/lesson_summary.h"
#include "views/widgets/background.h"

#include <algorithm>

namespace ringside {

namespace {
constexpr double minRunSeconds = 4, tryRunSeconds = 8; ///< wall time
constexpr int replayTickMs = 200;
} // namespace

LessonController::LessonController(QObject* parent)
    : QObject(parent) {
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, &LessonController::useFallback);
    connect(&m_replayTick, &QTimer::timeout, this, &LessonController::replayProgressed);
}

void LessonController::open(const LessonSource& source, const QString& student) {
    if (source.isNone() || (source == m_source && student == m_student && m_error.isEmpty()))
        return;
    stopRuns();
    m_source = source;
    m_student = student;
    m_lesson.reset();
    discardTries();
    m_error.clear();
    m_place = {};
    emit preparing();
    inBackground(
        this, [source, student] { return prepareLesson(source, student); },
        [this, number = ++m_preparations](const LessonPreparation& result) {
            if (number != m_preparations)
                return;
            m_lesson = result.lesson;
            m_error = result.fault;
            emit prepared();
        });
}

const LessonQuestion& LessonController::question(Act act) const {
    const std::optional<LessonQuestion>& asked = m_lesson->lesson().act(act).question;
    if (!asked)
        throw Error("this part of the lesson has no question");
    return *asked;
}

ArchitectureKind LessonController::architecture() const {
    return m_lesson
        ? m_lesson->rehearsal().scenario(m_lesson->lesson().runs.front().name).architecture.kind
        : ArchitectureKind::Ring;
}

void LessonController::start(const LessonPlace& place) {
    stopRuns();
    m_clues = m_lesson->clues(Act::Why);
    m_runError.clear();
    m_resultSource = ResultSource::Simulated;
    m_alwaysLive = false;
    moveTo(place);
}

void LessonController::moveTo(const LessonPlace& place) {
    if (hasPendingRuns())
        stopRuns();
    const int visit = ++m_visits;
    m_place = place;
    discardTries();
    if (m_place.step() >= LessonStep::Flip) {
        m_compared = std::make_unique<ComparedRuns>(*m_lesson, m_place.act(), m_place.isAnswered());
        m_trySettings = m_compared->scenario();
    }
    if (m_place.step() == LessonStep::Compare || m_place.step() == LessonStep::Why)
        m_pair = lessonPair(*m_lesson, Act::Question);
    else
        m_pair = m_compared && !m_place.runs() ? m_compared->pair() : std::nullopt;
    if (m_place.runs()) {
        const std::vector<std::string> runs = m_lesson->runs(m_place.act());
        m_pending.assign(runs.begin(), runs.end());
        m_runError.clear();
    }
    emit placeChanged();
    if (visit == m_visits && m_place.runs())
        nextRun();
}

bool LessonController::turn(bool (LessonPlace::*direction)()) {
    LessonPlace place = m_place;
    if (!m_lesson || !(place.*direction)())
        return false;
    stopRuns();
    moveTo(place);
    return true;
}

void LessonController::stopRuns() {
    ++m_visits;
    m_pending.clear();
    setState(RunState::Idle);
    emit stopRequested();
}

void LessonController::setState(RunState state) {
    m_state = state;
    m_deadline.stop();
    m_replayTick.stop();
    if (state == RunState::Live && m_timeouts.start > 0)
        m_deadline.start(m_timeouts.start);
    if (state == RunState::Replaying) {
        m_deadline.start(m_timeouts.replay);
        m_replayTick.start(replayTickMs);
        m_replayClock.start();
    }
}

LessonController::Fallback LessonController::fallback() const {
    return m_findFallback ? m_findFallback(m_pending.front()) : Fallback{};
}

void LessonController::nextRun() {
    if (m_pending.empty()) {
        change(&LessonPlace::goOn);
        return;
    }
    const std::string run = m_pending.front();
    if (const Fallback recording = fallback(); recording.replay && !m_alwaysLive) {
        setState(RunState::Replaying);
        emit stopRequested();
        emit replayRequested({{}, run, "stage", "round", "1"}, recording.record);
    } else {
        setState(RunState::Live);
        Rehearsal& rehearsal = m_lesson->rehearsal();
        const auto count = double(m_lesson->runs(m_place.act()).size());
        emit runRequested(rehearsal.scenario(run), rehearsal.facts(run).clusterSeconds(),
            std::max(runSecondsPerAct / count, minRunSeconds));
    }
    emit runStarted(run);
}

void LessonController::runLive() {
    m_alwaysLive = true;
    if (isReplaying())
        nextRun();
}

double LessonController::replayedSeconds() const {
    const RunFacts& facts = m_lesson->rehearsal().facts(m_pending.front());
    const double fraction = double(m_replayClock.elapsed()) / m_timeouts.replay;
    return std::min(fraction * facts.clusterSeconds(), facts.fact("epoch_s").value);
}

void LessonController::onRunProgressed() {
    if (m_state == RunState::Live && m_timeouts.stall > 0)
        m_deadline.start(m_timeouts.stall);
}

void LessonController::onRunFinished(const QString& record, const QString& reason) {
    if (m_state == RunState::Live && record.isEmpty()) {
        m_runError = reason;
        useFallback();
    } else if (m_state == RunState::Live) {
        collectResult(record, ResultSource::Live);
    } else if (m_state == RunState::Trying && m_compared) {
        setState(RunState::Idle);
        if (!record.isEmpty())
            collectTry(record);
        else if (!reason.isEmpty())
            emit tryRunFailed(reason);
    }
}

void LessonController::useFallback() {
    emit stopRequested();
    collectResult(fallback().record, ResultSource::Recorded);
}

/// The lesson keeps the result even if the user moves on while it is being read.
void LessonController::collectResult(const QString& record, ResultSource source) {
    setState(RunState::Idle);
    inBackground(
        this, [record] { return record.isEmpty() ? nullptr : factsOfRecord(record); },
        [this, record, source, run = m_pending.front(), lesson = m_lesson, visit = m_visits](
            const std::shared_ptr<RunFacts>& facts) {
            if (lesson != m_lesson)
                return;
            if (facts)
                m_lesson->replace(run, record, *facts);
            m_resultSource = facts ? source : ResultSource::Simulated;
            if (visit != m_visits)
                return;
            m_pending.pop_front();
            nextRun();
        });
}

void LessonController::discardTries() {
    ++*m_tries;
    m_compared.reset();
    m_pair.reset();
    m_isSimulating = false;
    m_tryError.clear();
}

const LessonPair* LessonController::pair() const {
    return m_pair && !m_isSimulating && m_tryError.isEmpty() ? &*m_pair : nullptr;
}

void LessonController::simulateTry(const Scenario& scenario, bool writeRecord) {
    if (!m_compared)
        return;
    if (m_state == RunState::Trying)
        stopRuns();
    m_trySettings = scenario;
    const int number = ++*m_tries;
    m_isSimulating = true;
    m_tryError.clear();
    emit tryStarted();
    if (writeRecord && !m_tryFolder)
        m_tryFolder = std::make_shared<QTemporaryDir>();
    const QString record = writeRecord
        ? m_tryFolder->filePath(QStringLiteral("%1.ringside").arg(number))
        : QString();
    inBackground(
        this,
        [scenario, record, folder = m_tryFolder, train = m_compared->trains(), number,
            latest = m_tries, lesson = m_lesson, start = m_compared->pair(),
            controls = m_compared->controls()] {
            if (number != *latest)
                return Try();
            Try result = simulatedTry(scenario, train, record);
            if (start && result.fault.isEmpty())
                result.pair
                    = triedPair(*start, controls, scenario, result.facts, lesson->simulatedFacts());
            return result;
        },
        [this, scenario, record, number](const Try& result) {
            if (number != *m_tries)
                return;
            m_isSimulating = false;
            m_tryError = result.fault;
            if (!m_tryError.isEmpty()) {
                emit trySimulationFailed();
                return;
            }
            m_compared->add(scenario, result.facts, false);
            m_pair = result.pair;
            m_tryClusterSeconds = result.facts.clusterSeconds();
            emit tryFinished(record);
        });
}

void LessonController::runTry() {
    if (!m_compared || hasPendingRuns())
        return;
    if (const std::vector<Fault> errors = validate(m_trySettings); !errors.empty()) {
        m_tryError = errorText(errors.front());
        emit trySimulationFailed();
        return;
    }
    setState(RunState::Trying);
    m_runningTry = m_trySettings;
    emit runRequested(m_runningTry, m_tryClusterSeconds, tryRunSeconds);
}

void LessonController::collectTry(const QString& record) {
    inBackground(
        this, [record] { return factsOfRecord(record); },
        [this, scenario = m_runningTry, visit = m_visits](const std::shared_ptr<RunFacts>& facts) {
            if (!facts || visit != m_visits)
                return;
            m_compared->add(scenario, *facts, true);
            emit tryFinished({});
        });
}

} // namespace ringside
