// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/library/library_entry.h"
#include "views/compare/comparison_table.h"
#include "views/compare/headline_pair.h"
#include "views/compare/ready_made.h"
#include "views/session/displayed_run.h"
#include "views/sweep/sweep_runner.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QStackedWidget;

namespace ringside {

class CompareToolbar;
class Headline;
class PriceChart;
class ReplayView;
class SweepForm;
class SweepView;
class VariantBar;

struct SessionPaths;

/// The Compare tab. Two to four variants are replayed on one clock; more variants, several seeds or
/// a grid of settings make a sweep. The variants are the headline's pair until the user chooses
/// others.
class ComparePage : public QWidget {
    Q_OBJECT

public:
    /// `sweeps`: where sweep folders are kept.
    ComparePage(const Measurements& measurements, const SessionPaths& paths, const QString& sweeps);
    ~ComparePage() override;

    /// A sweep keeps its scenario, and so do runs in progress while the page is hidden.
    void setCurrent(const ScenarioRequest& current);
    /// While the page shows this pair and is visible, it simulates the runs that are missing.
    void setHeadlinePair(std::optional<HeadlinePair> pair);
    /// Nothing starts during a measurement, which needs the cores for itself.
    void setMeasuring(bool measuring);
    void setLibrary(const std::vector<LibraryEntry>& runs);
    /// Larger animations, without the timelines and the second chart.
    void setPresenting(bool presenting);
    void setTheme(const Theme& theme);
    void setReducedMotion(bool reduced);

    /// Follows the headline again.
    void showHeadlinePair();
    void showPair(const ReadyMadePair& pair);
    /// Missing files are filled in with the newest saved runs.
    void showSavedRuns(QStringList files = {});
    /// Adds the second of a pair if the first is the baseline already; otherwise replaces all.
    void addVariants(const std::vector<Variant>& added);
    /// The same for scenarios that keep their own settings.
    void showScenarios(const std::vector<Scenario>& scenarios);
    /// Compares exactly these scenarios, and starts what has no results yet. Emulated ones are
    /// simulated, which gives the same times sooner.
    void runScenarios(const std::vector<Scenario>& scenarios);
    /// Leaves a sweep for the variants.
    void showVariants();
    /// The form of a sweep over settings; by default for the current scenario.
    void showGrid(const std::optional<SweepPlan>& plan = {});
    void openSweep(const QString& folderOrFigure);
    /// What the main button does: start, resume, stop or pause.
    void toggleRunning();
    /// Moves the replay to the next (+1) or previous (-1) stop.
    void present(int direction);

    Comparison& comparison() { return m_comparison; }
    const SetupAnswer& answer() const { return m_answers.answer(); }
    SweepRunner& sweep() { return m_sweep; }
    /// 0 to 1; 0 for none. Sweeps that train are timed to it, too.
    void setTargetAccuracy(double accuracy);
    RunSet results() const { return runSetOf(m_comparison, m_target); }
    std::vector<ExportItem> exportItems() const;
    /// The charts for export.
    std::vector<Figure> figures() const;
    /// The lanes; none for a sweep.
    std::vector<DisplayedRun> displayed() const;
    /// The variants, or a sample of the sweep's configurations.
    std::vector<Scenario> shownScenarios() const;
    /// Whether a change of the current scenario changes any of them.
    bool followsCurrent() const;
    /// Whether the replay or the table shows the headline's pair, or will once there is one.
    bool followsHeadline() const { return m_follower.isFollowing() && !isSweep(); }

signals:
    void refreshed();
    /// A ready-made pair needs a straggler in the current scenario.
    void stragglerWanted();
    void targetAccuracyChosen(double accuracy);
    void baselineChosen(const ringside::BaselineChoice& choice);
    void offerAccepted(const ringside::WinOffer& offer);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent*) override;
    void hideEvent(QHideEvent*) override { m_comparison.cancelPreview(); }

private:
    void connectToolbar();
    void connectHeadline();
    void replay(const ReadyMadePair& pair, bool followsHeadline);
    void previewPair();
    /// Closes the open sweep. Does nothing while that is running.
    void change(const std::function<void(Comparison::Settings&)>& edit);
    bool isSweep() const;
    std::optional<SweepPlan> plan() const;
    void start();
    void refresh();
    void showControls();
    void showBody();
    QString nextStepText(const RunSet& results) const;
    void showSummary(const RunSet& results);
    void askQuestion();
    void showAnswer();

    Comparison m_comparison;
    SweepRunner m_sweep;
    AnswerModel m_answers;
    PairFollower m_follower;
    std::optional<ComparedSetup> m_answered; ///< if the headline offers its baselines
    ScenarioRequest m_current;
    ScenarioRequest m_addedTo; ///< the setup at the last showPair()
    QStringList m_savedFiles; ///< newest first
    Theme m_theme = Theme::light();
    bool m_autoplay = true, m_grid = false, m_isMeasuring = false;
    double m_target = 0;
    std::optional<RunSource> m_usersSource; ///< while runScenarios() has chosen another
    QString m_message; ///< shown until the next change
    QTimer m_refresh;
    CompareToolbar* m_toolbar;
    VariantBar* m_variants;
    Headline* m_headline;
    QStackedWidget* m_body;
    PriceChart* m_priceChart;
    ReplayView* m_replay;
    ResultTableView* m_table;
    SweepForm* m_form = nullptr; ///< created on first use, like the next
    SweepView* m_sweepView = nullptr;
    QLabel *m_summary, *m_warnings;
};

} // namespace ringside
