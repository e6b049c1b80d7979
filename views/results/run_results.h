// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/results/answer_model.h"
#include "views/results/chart_trigger.h"
#include "views/results/curve_selection.h"
#include "views/results/run_model.h"
#include "views/results/scaling_curves.h"
#include "views/results/tried_file.h"
#include "views/results/tried_log.h"
#include "views/scenario/forecast.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>

namespace ringside {

class Measurements;

/// The results of the Run tab: the totals of the run on screen, the list *Tried*, the curves and
/// the answer. It has no widgets.
class RunResults : public QObject {
    Q_OBJECT
public:
    /// Both outlive it.
    RunResults(RunModel&, const Measurements&);

    const Session& session() const { return m_session; }
    const Measurements& measurements() const { return m_measurements; }

    /// What the setup bar shows, before the session gets its adaptation.
    void setSetup(const ComparedSetup&);
    /// The step of the animation, whose phase the answer is about; none = the newest.
    void setStep(std::optional<Step>);
    std::optional<Step> step() const { return m_step; }
    /// Whether the session's run has the settings of the setup bar, or is still in progress.
    bool showsRun() const;

    /// Of the run on screen; without one, of the setup. What if shows it too.
    const SetupAnswer& answer() const { return m_answers.answer(); }
    /// What answer() answers. Compare plays its pair.
    std::optional<AnswerModel::Question> question() const;
    /// answer() if it is known and about this setup, and otherwise null.
    const SetupAnswer* answerFor(const ComparedSetup&) const;
    bool isAnswerPending() const { return m_answers.isPending() || m_run.areTotalsPartial(); }
    /// Whether the answer is about the setup bar's settings, so that its baseline can be chosen.
    bool offersBaselines() const;
    /// What the answer's calculation is about; none during a fault, and before the run has begun.
    std::optional<ModelInput> modelInput() const;
    /// Of the setup, with the answer's time once that is known.
    std::optional<Forecast> prediction() const;
    PriceModel& price() { return m_answers.price(); }
    const PriceModel& price() const { return m_answers.price(); }
    /// Null until the first rows of a run have been added up.
    const RunTotalsPointer& totals() const { return m_run.totals(); }
    const TriedLog& tried() const { return m_tried; }

    /// Whether the displayed result equals the model by construction.
    bool showsEmulatedResult() const;
    ScalingCurves& scaling() { return m_scaling; }
    CurveRequests curveRequests() const;
    const EpochCurves& curves();
    const CurveSelection& curveSelection() const { return m_selection; }
    bool showsEquation() const { return m_showsEquation; }
    void setCurves(const CurveSelection&, bool showsEquation);

    SavedList savedList() const { return {m_tried.savedRows(), m_selection, m_showsEquation}; }
    /// Its rows go before the present ones, or replace them.
    void restoreList(SavedList, bool replaces = false);

signals:
    /// The answer, the totals, the list or the displayed phase.
    void changed();
    /// Charts with any of these ChartTrigger flags must be drawn again.
    void outdated(int triggers);

private:
    void beginRun();
    void onRows();
    void onSetupChanged();
    void updateTried();
    /// Finds the displayed row and its answer, and tells of them.
    void refresh(int triggers);
    void publish(int triggers);
    /// The file of a run that has ended here follows the headline of its last phase.
    void storeBaseline();

    const RunModel& m_run;
    Session& m_session;
    const Measurements& m_measurements;
    TriedLog m_tried;
    AnswerModel m_answers;
    CurveSelection m_selection;
    bool m_showsEquation = false;
    ScalingCurves m_scaling;
    EpochCurves m_curves;
    std::shared_ptr<const ComparedSetup> m_curvesSetup; ///< of m_curves; null if they are outdated
    std::optional<Step> m_step;
    std::size_t m_epochs = 0, m_phases = 1; ///< at the last rows
    std::shared_ptr<const ComparedSetup> m_storedSetup; ///< in the file of the run on screen
    std::optional<double> m_storedSeconds;
};

} // namespace ringside
