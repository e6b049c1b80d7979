// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"

#include <QTimer>
#include <QUndoStack>

#include <deque>
#include <optional>

namespace ringside {

class Session;
class WindowSettings;
struct Choice;

/// An edited scenario with a name that fits it: an example's, or one that came from here, speaks of
/// what it was before. Names that somebody has chosen stay.
Scenario namedAnew(const Scenario& before, Scenario after);

/// The set-up as something that people edit: each edit can be taken back, and the last one is there
/// at the next start. It keeps the user's request; the session gets its adaptation.
class SetupEdits : public QObject {
    Q_OBJECT
public:
    /// Both outlive it.
    SetupEdits(Session& session, WindowSettings& settings);

    const ScenarioRequest& request() const { return m_request; }
    /// The request as adapted. While a run stops for a restart, the session does not have it yet.
    const Scenario& scenario() const { return m_adapted; }

    /// Takes over what differs from the session's scenario. A run in progress takes changes of live
    /// settings; any other change ends in refused().
    void edit(const Scenario& edited);
    /// The same for the setup bar, which shows `shown`. A run restarts unless it can take the
    /// change while it runs.
    void choose(const Scenario& shown, const Scenario& edited);
    void chooseNetwork(const Choice& network);
    /// Returns to the settings of an earlier run or phase, as a choice in the setup bar would.
    void returnTo(const Scenario& settings);
    /// Whether the run in progress can continue with this scenario.
    bool appliesLive(const Scenario& scenario) const;
    /// Starts from this scenario, exactly as it is. `text` names the step for Undo. A run restarts.
    void replace(const Scenario& scenario, const QString& text = {});
    /// The same for a built-in scenario, whose epochs are then counted in samples.
    void loadExample(const Scenario& example, const QString& text = {});
    /// Returns to the scenario as it was loaded, and from there to the default.
    void reset();

    QUndoStack& undoStack() { return m_undo; }
    /// The set-up as it was left the last time; the first example where that is of no use any more.
    void restore();
    /// Starts from a request without an Undo step.
    void begin(const ScenarioRequest& request);
    /// Writes at once what is else written a little later.
    void keep();

signals:
    /// Before the session gets the adaptation; changed() follows.
    void requestChanged(const ringside::ScenarioRequest& request);
    void changed();
    /// The settings file cannot be written; said once.
    void unkept(const QString& sentence);
    /// The run in progress cannot take this edit, and nothing has changed.
    void refused(const ringside::Scenario& edited);
    /// A control has changed the settings of a run that had ended by itself.
    void newRunWanted();

private:
    /// Where a change comes from. Undo and Redo treat a run as the change itself does.
    enum class Source { Bar, SettingsPanel, OtherScenario };

    bool needsNewRun(const Scenario& scenario, Source source) const;
    void push(const ScenarioRequest& request, Source source, const QString& text = {});
    void apply(const ScenarioRequest& request, Source source = Source::OtherScenario);
    void rememberRequest();
    void adoptLiveChanges();
    void onScenarioChanged();

    Session& m_session;
    WindowSettings& m_settings;
    ScenarioRequest m_request;
    Scenario m_adapted;
    std::optional<Scenario> m_reduced; ///< m_adapted as the session has shortened it to simulate it
    std::deque<ScenarioRequest> m_runRequests; ///< of the latest runs and phases, newest first
    QUndoStack m_undo;
    QTimer m_keep; ///< gathers edits
    bool m_saidUnkept = false;
};

} // namespace ringside
