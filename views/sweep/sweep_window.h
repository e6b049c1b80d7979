// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_figure.h"
#include "engine/sweep/sweep_time.h"
#include "views/portable/theme/theme.h"
#include "views/sweep/sweep_results.h"
#include "views/widgets/coordinator_call.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

#include <optional>

class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QStackedWidget;

namespace ringside {

class ElidedLabel;
class StudyChance;
class StudyNotes;
class StudyRuns;
class SweepChartPage;
class SweepForm;

/// A study: what is varied, the runs seed by seed, their chart, whether differences are more than
/// chance, and notes. The runs are made by a child
/// process, and each finished one is on the disk: a study that was paused, or whose window crashed,
/// goes on from its folder.
class SweepWindow : public QWidget {
    Q_OBJECT
public:
    /// `coordinator`: the ringside-cli program; `folder`: where sweeps are kept.
    SweepWindow(const QString& coordinator, const QString& folder, QWidget* parent = nullptr);
    ~SweepWindow() override;

    void setTheme(const Theme& theme);
    /// The set-up of the window, which the grid changes. An open sweep keeps its own.
    void setBase(const Scenario& scenario);
    /// Shows a study that was begun earlier, to look at or to go on with; or, from a figure, the
    /// one that it was made of, to run it again. Returns what is wrong.
    QString open(const QString& folderOrFigure);

    /// Runs five seeds of each of two set-ups, to tell what is chance between them.
    void compare(const Scenario& first, const Scenario& second);
    /// Starts a new sweep, unless one is running.
    void startPlan(const SweepPlan& plan);

    SweepForm* form() const { return m_form; }
    const SweepResults& results() const { return m_results; }
    bool running() const { return m_call.running(); }
    QString sweepFolder() const { return m_sweep; }
    /// How far the study under way is; empty = none runs.
    QString progressText() const;
    /// "1 min to 3 min" for all runs that are missing, or that `more` seeds would add.
    QString timeLeftText(int more = 0) const;

public slots:
    /// Begins the study of the form in a new folder, or goes on with the open one.
    void start();
    /// So many seeds more of each set-up.
    void addSeeds(int more);
    /// Ends after the run under way was given up; it is made anew when the study goes on.
    void pause();

signals:
    /// Whether it runs, or how far it is, has changed.
    void stateChanged();
    void rowsChanged();
    void ended(int code);

private:
    QWidget* makeHead();
    QWidget* makeFormPage();
    QWidget* makeResultsPage();
    void addExportButtons();
    void connectParts();
    void beginNew();
    void forgetStudy();
    void chooseStudy();
    void listEarlier();
    QString openFigure(const QString& path);
    void run(const QStringList& arguments);
    void showState();
    void offerSeeds();
    void showSetup();
    void showAnswers();
    void poll();
    void take(const SweepResults& results);
    void callEnded(int code, const QString& text);
    void measurePace();
    RunsSoFar earlierRuns() const;
    void saveNotes(const QString& notes);
    void saveTable();
    void saveReport();
    QString stateText() const;
    bool isOpen() const { return m_results.runs > 0 || !m_sweep.isEmpty(); }

    CoordinatorCall m_call, m_report;
    QString m_folder, m_sweep;
    std::optional<Scenario> m_nextBase; ///< set while a sweep was open
    SweepResults m_results;
    std::optional<KeptSweep> m_figure; ///< from which this study is made again
    bool m_reading = false, m_readAgain = false;
    QString m_said; ///< instead of the usual words about the state
    QTimer m_poll;
    QElapsedTimer m_clock; ///< since the runs under way began
    double m_roughBefore = 0; ///< SweepResults::roughSeconds() of the runs that were there then
    std::size_t m_rowsBefore = 0; ///< as many
    RunsSoFar m_soFar;

    ElidedLabel* m_title;
    ElidedLabel* m_subtitle;
    QLabel* m_state;
    QProgressBar* m_progress;
    QPushButton* m_start;
    QPushButton* m_pause;
    QPushButton* m_more;
    int m_moreSeeds = 0; ///< that it adds
    QPushButton* m_new;
    QAction* m_saveReport = nullptr;
    QStackedWidget* m_pages; ///< the form, or the open sweep
    QComboBox* m_earlier;
    SweepForm* m_form;
    StudyRuns* m_runs;
    QLabel* m_setup;
    SweepChartPage* m_chart;
    StudyChance* m_chance;
    StudyNotes* m_notes;
};

} // namespace ringside
