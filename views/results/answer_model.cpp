// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/results/answer_model.h"

#include "engine/answer/short_simulation.h"
#include "engine/answer/simulated_result.h"
#include "engine/setup/adjusted_setup.h"
#include "views/scenario/background_estimates.h"

#include <utility>

namespace ringside {

std::optional<AnswerModel::Question> AnswerModel::questionOf(const ComparedSetup& setup) {
    if (!runErrors(setup.scenario).empty())
        return std::nullopt;
    Question question{
        {setup.scenario, setup.baseline, setup.note}, simulationInput(setup.scenario)};
    if (!question.ownInput && !exceedsData(setup.scenario))
        return std::nullopt;
    if (setup.baseline)
        question.baselineInput = simulationInput(setup.baseline->scenario);
    question.facts.isRateFixed = setup.request.isRateFixed();
    question.setup = setup;
    return question;
}

AnswerModel::AnswerModel() {
    const auto publish = [this] {
        updatePrice();
        compose();
        emit changed();
    };
    connect(&m_job, &LatestJob::changed, this, publish);
    connect(&m_price, &PriceModel::changed, this, publish);
}

void AnswerModel::ask(std::optional<Question> question) {
    m_question = std::move(question);
    AnswerInputs inputs = m_question ? m_question->inputs() : AnswerInputs();
    inputs.needsVerdict = true; // so that a run's first verdict restarts nothing
    if (inputs != m_inputs) {
        if (inputs.own != m_inputs.own || inputs.baseline != m_inputs.baseline)
            m_found = {inputs.own == m_inputs.own ? m_found.own : SetupResult(),
                inputs.baseline == m_inputs.baseline ? m_found.other : SetupResult()};
        m_found.hint = {};
        m_inputs = std::move(inputs);
        simulate();
    }
    updatePrice();
    compose();
}

void AnswerModel::simulate() {
    if (!m_inputs.own && !m_inputs.baseline)
        return m_job.cancel();
    m_job.start([this, inputs = m_inputs, estimates = &BackgroundEstimates::instance()](
                    const LatestJob::Control& job) {
        const AnswerEstimator estimate = [&](const ModelInput& input) {
            return estimates->estimator(job.keepGoing)({input}, answerEffort).front();
        };
        simulateAnswer(inputs, estimate, job.keepGoing, [&](const SimulatedAnswer& found) {
            job.post([this, found] {
                if (found.ownStep || !m_found.ownStep) // a known cause stays meanwhile
                    m_found = found;
            });
        });
    });
}

void AnswerModel::updatePrice() {
    std::optional<PricePair<Scenario>> pair;
    PricePair<bool> isFixed{};
    if (m_question && m_question->hasPrice && m_question->facts.baseline) {
        pair = {m_question->facts.baseline->scenario, m_question->facts.scenario};
        isFixed = fixedRates(m_question->facts);
    }
    m_price.setDataChecksums(m_question ? m_question->dataChecksums : std::vector<std::string>());
    if (m_price.state() != PriceModel::State::Trained)
        m_offeredFor.reset();
    if (pair == m_priced && isFixed == m_fixedRates)
        return;
    m_priced = pair;
    m_fixedRates = isFixed;
    m_offeredFor.reset();
    pair ? m_price.setPair((*pair)[0], (*pair)[1], isFixed) : m_price.clear();
}

void AnswerModel::compose() {
    if (!m_question) {
        m_answer = {};
        return;
    }
    SimulatedAnswer found = m_found;
    found.own.isPending = m_inputs.own && !found.own.value && m_job.busy();
    found.other.isPending = m_inputs.baseline && !found.other.value && m_job.busy();
    Question question{.facts = m_question->facts,
        .keepsOwnTime = m_question->keepsOwnTime,
        .baselineTime = m_question->baselineTime};
    if (!found.ownStep && m_inputs.own && m_job.busy()) // the breakdown is about to give the cause
        question.facts.verdict.reset();
    m_answer = answerOfQuestion(question, found);
    if (!m_answer.own.hasResult && m_answer.own.fits)
        return;
    m_answer.price = m_price.line();
    if (!m_question->setup || m_price.state() != PriceModel::State::Trained)
        return;
    if (std::exchange(m_offeredFor, m_question->setup) != m_question->setup)
        m_rateOffer = rateOffer(*m_question->setup, m_price.runs());
    m_answer.price.rateOffer = m_rateOffer;
}

std::vector<std::pair<Scenario, double>> AnswerModel::simulatedTimes() const {
    std::vector<std::pair<Scenario, double>> times;
    for (const auto& [input, result] :
        {std::pair(m_inputs.own, m_found.own), std::pair(m_inputs.baseline, m_found.other)})
        if (input && result.value && !result.isApproximate)
            times.emplace_back(input->scenario, *result.value);
    return times;
}

} // namespace ringside
