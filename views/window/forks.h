// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/window/workbench.h"

namespace ringside {

class KeptRuns;

/// Training on from a round of the run on screen with something changed.
class Forks : public QObject {
    Q_OBJECT
public:
    Forks(Workbench& bench, KeptRuns* runs);

    /// Asks what to change, and trains on from the round where the lens stands.
    QAction* action() const { return m_action; }
    /// What cannot act on the run under way can act on one that goes on from it.
    void offer(const Scenario& scenario);
    /// Whether a round of the run on screen can be done again as it was.
    bool canRepeat() const;
    /// Does the round of this message again, which is lost there.
    void repeatWithout(const MessageEvent& message);

signals:
    void compareWanted(const QString& parent, const QString& fork);

private:
    void ask();
    void start(const QStringList& arguments, const Scenario& scenario);
    void trainOn();
    void offerComparison();

    Workbench& m_bench;
    KeptRuns* m_runs;
    QAction* m_action;
    /// The run under way is being stopped so that another one goes on from there as this says.
    std::optional<Scenario> m_wanted;
};

} // namespace ringside
