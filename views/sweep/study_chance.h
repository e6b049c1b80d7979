// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"
#include "views/sweep/study_answers.h"

#include <QFrame>

#include <array>

class QLabel;
class QPushButton;

namespace ringside {

class IntervalPicture;

/// "More than chance?": of the two chosen set-ups, in plain sentences, with the interval of their
/// difference beside the line of no difference; and more seeds where they would tell.
class StudyChance : public QFrame {
    Q_OBJECT
public:
    explicit StudyChance(QWidget* parent = nullptr);
    void setTheme(const Theme& theme);
    /// `timeText`: "32 s" for some more seeds of all set-ups; empty while runs are under way.
    void setAnswers(const SweepResults& results, const StudyPair& pair,
        const std::function<QString(int)>& timeText);

signals:
    void seedsWanted(int more);

private:
    struct Row {
        QWidget* widget;
        QLabel *question, *verdict, *sentence, *chance;
        IntervalPicture* picture;
        QPushButton* more;
        int seeds = 0;
    };
    Row makeRow();
    void show(Row& row, const StudyAnswer& answer, const std::function<QString(int)>& timeText);

    QLabel* m_pair;
    QLabel* m_hint;
    std::array<Row, 2> m_rows{};
};

} // namespace ringside
