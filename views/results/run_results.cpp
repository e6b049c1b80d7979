// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/results/run_results.h"

#include "engine/answer/run_baseline.h"
#include "engine/answer/short_simulation.h"
#include "engine/answer/simulated_result.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "views/results/shown_phase.h"
#include "views/scenario/background_estimates.h"
#include "views/session/measurements.h"
#include "views/session/session.h"

#include <utility>

namespace ringside {

namespace {

constexpr int allTriggers = ~0;

} // namespace

RunResults::RunResults(RunModel& run, const Measurements& measurements)
    : m_run(run)
    , m_session(run.session())
    , m_measurements(measurements) {
    const Session& session = m_session;
    connect(&run, &RunModel::totalsChanged, this, &RunResults::updateTried);
    connect(&m_answers, &AnswerModel::changed, this, [this] { publish(OnAnswer); });
    connect(&m_scaling, &ScalingCurves::changed, this, [this] { emit outdated(OnScaling); });
    connect(&session, &Session::runLeaves, this, &RunResults::updateTried);
    connect(&session, &Session::runReplaced, this, &RunResults::beginRun);
    connect(&session, &Session::scenarioChanged, this, &RunResults::onSetupChanged);
    connect(&session, &Session::stateChanged, this, [this] { refresh(0); });
    connect(&session, &Session::batchArrived, this, &RunResults::onRows);
    connect(&session, &Session::rowsAhead, this, &RunResults::onRows);
    connect(&measurements, &Measurements::changed, this, &RunResults::onSetupChanged);
    connect(&BackgroundEstimates::instance(), &BackgroundEstimates::changed, this, [this] {
        m_tried.updatePredictions();
        emit outdated(OnEpochTime);
    });
}

void RunResults::setSetup(const ComparedSetup& setup) {
    m_tried.setSetup(setup);
    m_session.setSetup(std::make_shared<const ComparedSetup>(setup));
    refresh(OnEpochTime);
}

void RunResults::setStep(std::optional<Step> step) {
    const RunStore& store = m_session.store();
    const std::optional<Step> before = std::exchange(m_step, step);
    if (before == step)
        return;
    emit outdated(OnStep);
    if (store.phaseOf(before) != store.phaseOf(step) || !before || !step)
        refresh(OnPhase);
}

bool RunResults::showsRun() const {
    return m_session.state() != SessionState::Idle || m_session.showsScenario();
}

const SetupAnswer* RunResults::answerFor(const ComparedSetup& setup) const {
    const bool isKnown = answer().own.hasResult || !answer().own.fits;
    return isKnown && offersBaselines() && m_tried.latestSetup() == setup ? &answer() : nullptr;
}

bool RunResults::offersBaselines() const {
    const TriedRow* row = m_tried.displayed();
    return !(row && row->phase.isDisrupted()) && *m_tried.shownSetup() == m_tried.latestSetup();
}

std::optional<ModelInput> RunResults::modelInput() const {
    const RunStore& store = m_session.store();
    const std::optional<Scenario>& illustrated = m_tried.illustrated();
    return illustrated
        ? simulationInput(*illustrated)
        : modelInputOfPhase(store, store.phases()[store.phaseOf(m_step)], m_measurements);
}

std::optional<Forecast> RunResults::prediction() const {
    const Scenario& scenario = m_session.scenario();
    if (!supports(scenario, Capability::Prediction) || !heardSampleCount(scenario)
        || !runErrors(scenario).empty())
        return std::nullopt;
    std::optional<Forecast> known = forecast(
        modelled(scenario, m_measurements), scenario.architecture.kind, scenario.cluster.workers);
    if (const AnswerSide& own = answer().own;
        known && own.isReproduced && simulationInput(scenario))
        known->epochSeconds = own.stepSeconds
            ? known->epochSeconds * *own.stepSeconds / known->stepSeconds
            : own.epochSeconds.value_or(known->epochSeconds);
    return known ? std::optional(asReported(*known)) : std::nullopt;
}

bool RunResults::showsEmulatedResult() const {
    const RunStore& store = m_session.store();
    if (const TriedRow* saved = store.empty() ? tried().displayed() : nullptr)
        return saved->kind == RunKind::Emulated && !saved->phase.isDisrupted()
            && supports(saved->phase.scenario, Capability::BuiltInMessages);
    return showsRun() && store.run() && store.run()->kind == RunKind::Emulated
        && answer().own.isReproduced && supports(store.scenario(), Capability::BuiltInMessages)
        && !store.phases()[store.phaseOf(step())].isDisrupted();
}

CurveRequests RunResults::curveRequests() const {
    return m_selection.curvesFor(*m_tried.shownSetup(), m_measurements);
}

const EpochCurves& RunResults::curves() {
    if (std::exchange(m_curvesSetup, m_tried.shownSetup()) != m_tried.shownSetup()) {
        const std::optional<Baseline>& baseline = m_curvesSetup->baseline;
        m_curves = curvesOfRequests(
            curveRequests(), m_measurements, baseline ? baseline->scenario.cluster.workers : 0);
    }
    return m_curves;
}

void RunResults::setCurves(const CurveSelection& selection, bool showsEquation) {
    m_selection = selection;
    m_showsEquation = showsEquation;
    onSetupChanged();
}

void RunResults::restoreList(SavedList list, bool replaces) {
    if (replaces)
        m_tried.clear();
    if (!list.rows.empty())
        m_tried.restore(std::move(list.rows));
    updateTried();
    setCurves(list.curves, list.showsEquation);
}

void RunResults::beginRun() {
    m_epochs = 0;
    m_phases = 1;
    m_step.reset();
    m_storedSetup.reset();
    const std::optional<Scenario>& asked = m_session.unreduced();
    m_tried.endRun(asked && !smallerStepText(*asked, m_session.store().scenario()).isEmpty()
            ? asked
            : std::nullopt);
    onSetupChanged();
}

void RunResults::onRows() {
    emit outdated(OnRows);
    const RunStore& store = m_session.store();
    if (std::exchange(m_phases, store.phases().size()) != store.phases().size())
        refresh(OnPhase);
    if (std::exchange(m_epochs, store.epochs().size()) != store.epochs().size()
        || store.epochs().empty() || store.end())
        emit outdated(OnEpochTime);
}

void RunResults::onSetupChanged() {
    m_curvesSetup.reset();
    refresh(allTriggers);
}

void RunResults::updateTried() {
    if (const RunTotalsPointer& totals = m_run.totals()) {
        if (m_tried.illustrated() && !totals->phases.back().verdict.isReproduced)
            m_tried.endRun(); // it stands only for itself
        m_tried.update(m_session.recordPath(), m_session.store(), *totals, m_measurements,
            m_session.showsOpenedRun());
    }
    refresh(OnTotals | OnEpochTime);
}

void RunResults::refresh(int triggers) {
    const RunStore& store = m_session.store();
    if (store.empty())
        m_tried.displayChosen();
    else
        m_tried.display(store, showsRun() ? std::optional(store.phaseOf(m_step)) : std::nullopt,
            m_measurements);
    m_answers.ask(question());
    publish(triggers);
}

void RunResults::publish(int triggers) {
    bool hasNewRow = false;
    for (const auto& [scenario, seconds] : m_answers.simulatedTimes())
        hasNewRow |= m_tried.setSimulatedTime(scenario, seconds);
    if (hasNewRow)
        updateTried();
    storeBaseline();
    emit outdated(triggers);
    emit changed();
}

void RunResults::storeBaseline() {
    const RunStore& store = m_session.store();
    if (!m_session.canStoreBaseline() || !store.run() || store.rounds().empty())
        return;
    const auto setup = m_tried.setupOfPhase(
        store, store.phases().indexAt(store.rounds().back().begin), m_measurements);
    const bool isStored = m_storedSetup && (setup == m_storedSetup || *setup == *m_storedSetup);
    if (isStored && (m_storedSeconds || !setup->baseline))
        return;
    std::optional<double> seconds;
    if (const std::optional<Baseline>& baseline = setup->baseline) {
        const bool isMeasured = store.run()->kind == RunKind::Measured;
        if (isMeasured || !simulationInput(baseline->scenario))
            seconds = m_tried.secondsOf(baseline->scenario, isMeasured, m_measurements);
        for (const auto& [scenario, simulated] : m_answers.simulatedTimes())
            if (!isMeasured && haveSameSettings(scenario, baseline->scenario))
                seconds = simulated;
    }
    if (isStored && !seconds)
        return;
    m_storedSetup = setup;
    m_storedSeconds = seconds;
    // The extras of a larger cluster do not apply to its illustration.
    const auto first
        = m_tried.illustrated() ? nullptr : m_tried.setupOfPhase(store, 0, m_measurements);
    m_session.storeBaseline([setup, first, seconds, isReduced = m_session.unreduced().has_value()] {
        return StoredComparison{baselineToStore(*setup, seconds, isReduced),
            first ? std::optional(extrasOf(*first)) : std::nullopt};
    });
}

std::optional<AnswerModel::Question> RunResults::question() const {
    const RunStore& store = m_session.store();
    const TriedRow* row = m_tried.displayed();
    if (!row && (store.empty() || !showsRun()))
        return AnswerModel::questionOf(m_tried.latestSetup());
    if (m_session.showsOpenedRun() && !totals())
        return std::nullopt; // its own time is not known yet
    const std::size_t index = store.phaseOf(m_step);
    PhaseResult own{row ? row->phase : store.phases()[index], row ? row->seconds : std::nullopt};
    if (own.phase.isDisrupted()) {
        if (!row)
            return std::nullopt;
        const TriedRow* before = m_tried.phaseBefore(*row);
        return questionOfFault(own,
            before ? std::optional(PhaseResult{before->phase, before->shownSeconds()})
                   : std::nullopt);
    }
    own.isMeasured = row ? row->kind == RunKind::Measured : !hasStatedTimes(own.phase.scenario);
    own.run = store.run() ? &*store.run() : nullptr;
    if (const std::optional<Scenario>& illustrated = m_tried.illustrated()) {
        own.phase.scenario = *illustrated;
        own.illustration = &store.scenario();
    }
    own.isOpened = m_session.showsOpenedRun();
    own.isWholeRun
        = store.phases().size() == 1 && store.end() && store.end()->outcome == Outcome::Finished;
    if (const std::optional<StoredBaseline>& stored = m_session.storedComparison().baseline;
        stored && own.isOpened)
        own.storedBaseline = &*stored;
    if ((row || own.isOpened) && !store.empty() && totals() && index < totals()->phases.size())
        own.verdict = totals()->phases[index].verdict;
    const ComparedSetup& setup = *m_tried.shownSetup();
    AnswerModel::Question asked = questionOfPhase(own, setup);
    if (setup.baseline && !asked.baselineInput && !asked.facts.other.value
        && (!own.verdict || own.verdict->isReproduced))
        asked.facts.other
            = {m_tried.secondsOf(setup.baseline->scenario, own.isMeasured, m_measurements)};
    asked.dataChecksums = {store.dataChecksum()};
    if (offersBaselines())
        asked.setup = setup;
    return asked;
}

} // namespace ringside
