// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/run_answer.h"
#include "engine/prediction/epoch_estimate.h"
#include "views/results/price_model.h"

#include <optional>

namespace ringside {

/// The answer for one setup and its baseline, as their simulations and the price come in.
class AnswerModel : public QObject {
    Q_OBJECT
public:
    using Question = AnswerQuestion;

    /// For a setup that has not run; none if it cannot run, or if only a run can tell its time.
    static std::optional<Question> questionOf(const ComparedSetup&);

    AnswerModel();

    /// Only what differs from the previous question is computed again.
    void ask(std::optional<Question>);
    /// Without a question, it has no headline.
    const SetupAnswer& answer() const { return m_answer; }
    /// The simulated times of the setup and of its baseline, once they are known.
    std::vector<std::pair<Scenario, double>> simulatedTimes() const;
    /// Whether a simulation has not finished.
    bool isPending() const { return m_job.busy(); }
    PriceModel& price() { return m_price; }
    const PriceModel& price() const { return m_price; }

signals:
    /// A result has come in. ask() does not emit it.
    void changed();

private:
    void simulate();
    void updatePrice();
    void compose();

    std::optional<Question> m_question;
    AnswerInputs m_inputs;
    SimulatedAnswer m_found;
    SetupAnswer m_answer;
    std::optional<PricePair<Scenario>> m_priced;
    PricePair<bool> m_fixedRates{};
    std::optional<ComparedSetup> m_offeredFor;
    std::optional<WinOffer> m_rateOffer;
    PriceModel m_price;
    LatestJob m_job{1};
};

} // namespace ringside
