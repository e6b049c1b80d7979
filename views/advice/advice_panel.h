// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/advice.h"
#include "views/portable/theme/theme.h"
#include "views/scenario/forecast.h"

#include <QFrame>

#include <vector>

class QLabel;
class QVBoxLayout;

namespace ringside {

class ChoiceButton;
class EpochParts;
class Measurements;
class RemedyRow;
class RunQueue;

/// One quantity, the epoch time or the time to an accuracy: its current value in large figures, and
/// below it one row per change, shortest first. Last comes the answer to a common question.
class AdvicePanel : public QFrame {
    Q_OBJECT
public:
    AdvicePanel(
        const Measurements& measurements, const RunQueue& trials, QWidget* parent = nullptr);

    /// `forecast`: where the epoch of today goes. `growing`: times to an accuracy may still come.
    void setAdvice(const Advice& advice, const std::optional<Forecast>& forecast, bool growing);
    void setTheme(const Theme& theme);
    /// Trials and kept runs are others.
    void refresh();
    /// Creates a few hidden rows in advance. False when there are enough for typical advice.
    bool preloadStep();
    const std::vector<RemedyRow*>& rows() const { return m_rows; }
    /// As it is ranked here: by epoch time, unless the user chose the time to an accuracy.
    const Advice& advice() const { return m_advice; }

signals:
    void rankingChosen();
    void tryWanted(const ringside::Scenario& scenario);
    void compareWanted(const ringside::Scenario& scenario);
    void openWanted(const QString& record);

private:
    QWidget* makeHead();
    QWidget* makeTitle();
    QWidget* makeVerdict();
    RemedyRow* rowAt(std::size_t index);
    void choose(Ranking ranking);
    QString howText() const;
    void showQuantity();
    std::vector<const Advised*> visibleRows() const;

    const Measurements& m_measurements;
    const RunQueue& m_trials;
    Theme m_theme = Theme::light();
    Advice m_advice;
    std::optional<Forecast> m_forecast;
    bool m_all = false; ///< also the architectures that are behind others
    Ranking m_wanted = Ranking::EpochTime;
    bool m_growing = false;
    QLabel *m_epochName, *m_epoch, *m_partsName;
    EpochParts* m_parts;
    ChoiceButton* m_epochChoice;
    ChoiceButton* m_goalChoice;
    ChoiceButton* m_more;
    QLabel* m_how;
    QLabel* m_quantity; ///< the heading of the rows' times
    QVBoxLayout* m_list;
    std::vector<RemedyRow*> m_rows; ///< those beyond the list's end are hidden
    QFrame* m_verdict;
    QLabel* m_question;
    QLabel* m_answer;
};

} // namespace ringside
