// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/run_comparison.h"
#include "views/charts/run_figures.h"
#include "views/compare/aligned_rounds.h"
#include "views/figure/export_item.h"
#include "views/portable/theme/theme.h"

#include <QTimer>
#include <QWidget>

#include <array>
#include <memory>

class QComboBox;
class QLabel;
class QPushButton;
class QSpinBox;
class QTreeWidget;

namespace ringside {

class AlignedTimelines;
class ChartPanel;
using RunComparisonPointer = std::shared_ptr<const RunComparison>;

/// Two runs side by side: what differs in their set-ups, results with difference and factor,
/// curves laid over each other, and one round of both on a common axis. Files are read on pool
/// threads; a run that still grows is read again now and then.
class CompareWindow : public QWidget {
    Q_OBJECT
public:
    explicit CompareWindow(QWidget* parent = nullptr);
    ~CompareWindow() override;

    void setTheme(const Theme& theme);
    /// What the two lists offer: the readable runs of the library, newest first. If none is chosen
    /// yet, the newest two are compared.
    void setRuns(const std::vector<LibraryEntry>& runs);
    /// Compares these run files.
    void compare(const QString& first, const QString& second);
    const RunComparisonPointer& comparison() const { return m_comparison; }
    const AlignedTimelines& timelines() const { return *m_timelines; }
    std::array<ChartPanel*, 4> charts() const { return m_charts; }
    /// Snapshots of the table and the timelines for the export dialog.
    std::vector<ExportItem> exportItems() const;

signals:
    /// Both files have been read, or one could not be.
    void compared();
    void exportWanted();
    /// More runs of both set-ups, to know what is chance.
    void seedsWanted(const ringside::Scenario& first, const ringside::Scenario& second);

private:
    QWidget* makeHead();
    QWidget* makeNumbers();
    QWidget* makePictures();
    QWidget* makeRoundRow();
    QWidget* makeAxisRow();
    void addFile(QComboBox* box, const QString& path, const QString& title);
    void choose(QComboBox* box, int index);
    void askForFile(QComboBox* box);
    void read();
    void take(const RunComparisonPointer& comparison, const QString& fault, qint64 milliseconds);
    void showNumbers();
    void drawCharts();
    void readRound();
    void setRounds();

    Theme m_theme = Theme::light();
    RunComparisonPointer m_comparison;
    LearningClock m_clock = LearningClock::Seconds;
    QComboBox* m_first;
    QComboBox* m_second;
    QLabel* m_headline;
    QLabel* m_chance;
    QPushButton* m_seeds;
    QLabel* m_cautions;
    QTreeWidget* m_numbers;
    std::array<ChartPanel*, 4> m_charts{};
    AlignedTimelines* m_timelines;
    QSpinBox* m_round;
    QTimer m_again; ///< for runs that grow
    int m_generation = 0; ///< of reading: answers of earlier ones are dropped
    int m_roundGeneration = 0;
};

} // namespace ringside
