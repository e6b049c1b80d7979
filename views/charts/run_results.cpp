// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/run_results.h"

#include "engine/answer/simulated_result.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "engine/words/number_text.h"
#include "views/charts/chart_catalog.h"
#include "views/charts/live_epoch.h"
#include "views/scenario/background_estimates.h"
#include "views/session/measurements.h"
#include "views/session/session.h"
#include "views/session/short_simulation.h"

#include <QCoreApplication>

#include <utility>

namespace ringside {

namespace {

constexpr int allTriggers = ~0;

QString phaseBaselineName(const Phase& before, const Phase& after) {
    QStringList parts;
    if (before.disruptions != after.disruptions)
        parts << QCoreApplication::translate("Tried", "with %1")
                     .arg(workersText(before.scenario.cluster.workers
                         - static_cast<int>(before.disruptions.size())));
    if (before.scenario != after.scenario)
        parts << baselineName(before.scenario, after.scenario);
    return parts.isEmpty() ? QCoreApplication::translate("Tried", "before the stall")
                           : parts.join(QStringLiteral(", "));
}

QString shapedRunNote(const RunRow& run) {
    const QString busy = QCoreApplication::translate(
        "ModelTest", "The computer was busy: close other programs and measure again.");
    return (run.hostBusy ? busy + u' ' : QString())
        + QCoreApplication::translate("ModelTest",
            "Real TCP, slowed down %1× and scaled back. The time includes start-up, and transfers "
            "count as waiting.")
              .arg(run.shapingSlowdown);
}

/// A phase with a fault is compared with the one before it.
AnswerModel::Question questionOfFault(const TriedRow& row, const TriedRow* before) {
    AnswerModel::Question question{
        .facts = {.scenario = row.phase.scenario, .own = {row.seconds}}, .hasPrice = false};
    if (before) {
        question.facts.baseline = Baseline{.request = before->setup->request,
            .scenario = before->phase.scenario,
            .name = phaseBaselineName(before->phase, row.phase)};
        question.facts.other = {before->shownSeconds()};
    }
    return question;
}

} // namespace

RunResults::RunResults(const RunModel& run, const Measurements& measurements)
    : m_run(run)
    , m_session(run.session())
    , m_measurements(measurements) {
    const Session& session = m_session;
    connect(&run, &RunModel::totalsChanged, this, &RunResults::updateTried);
    connect(&m_answers, &AnswerModel::changed, this, [this] { publish(OnAnswer); });
    connect(&m_scaling, &ScalingChart::changed, this, [this] { emit outdated(OnScaling); });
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
    const bool isKnown = answer().own.value || !answer().own.fits;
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
    if (const double value = answer().own.value.value_or(0);
        known && value > 0 && simulationInput(scenario))
        known->epochSeconds = supports(scenario, Capability::GpuCosts)
            ? known->epochSeconds * comparedValue(scenario, known->stepSeconds) / value
            : value;
    return known ? std::optional(asReported(*known)) : std::nullopt;
}

Figure RunResults::waiting() const {
    const RunStore& store = m_session.store();
    return waitingFigure(store, showsRun() ? totals().get() : nullptr, store.phaseOf(m_step));
}

bool RunResults::showsEmulatedResult() const {
    const RunStore& store = m_session.store();
    if (const TriedRow* saved = store.empty() ? tried().displayed() : nullptr)
        return saved->kind == RunKind::Emulated && !saved->phase.isDisrupted()
            && supports(saved->phase.scenario, Capability::BuiltInMessages);
    return showsRun() && store.run() && store.run()->kind == RunKind::Emulated
        && supports(store.scenario(), Capability::BuiltInMessages)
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
    if (const RunTotalsPointer& totals = m_run.totals())
        m_tried.update(m_session.recordPath(), m_session.store(), *totals, m_measurements);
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
    emit outdated(triggers);
    emit changed();
}

/// A measured time is compared only with a measured one.
std::optional<AnswerModel::Question> RunResults::question() const {
    const RunStore& store = m_session.store();
    const TriedRow* row = m_tried.displayed();
    if (!row && (store.empty() || !showsRun()))
        return AnswerModel::questionOf(m_tried.latestSetup());
    const std::size_t index = store.phaseOf(m_step);
    const Phase& phase = row ? row->phase : store.phases()[index];
    if (phase.isDisrupted())
        return row ? std::optional(questionOfFault(*row, m_tried.phaseBefore(*row))) : std::nullopt;
    const ComparedSetup& setup = *m_tried.shownSetup();
    const std::optional<Scenario>& illustrated = m_tried.illustrated();
    AnswerModel::Question asked{{illustrated.value_or(phase.scenario), setup.baseline, setup.note}};
    if (row)
        asked.facts.own = {row->seconds};
    if (illustrated)
        asked.facts.note += u' ' + smallerStepText(*illustrated, store.scenario());
    else if (row && !store.empty() && totals() && index < totals()->phases.size())
        asked.facts.verdict = totals()->phases[index].verdict;
    if (const std::optional<RunRow>& run = store.run(); run && run->hasShapedLinks())
        asked.facts.note += u' ' + shapedRunNote(*run);
    const bool isMeasured = row ? row->kind == RunKind::Measured : !hasStatedTimes(phase.scenario);
    if (!isMeasured)
        asked.ownInput = simulationInput(asked.facts.scenario);
    if (setup.baseline && !isMeasured)
        asked.baselineInput = simulationInput(setup.baseline->scenario);
    if (setup.baseline && !asked.baselineInput)
        asked.facts.other
            = {m_tried.secondsOf(setup.baseline->scenario, isMeasured, m_measurements)};
    if (offersBaselines())
        asked.setup = setup;
    return asked;
}

} // namespace ringside
