// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/lesson_pair.h"

#include <QFrame>

class QPushButton;

namespace ringside {

class Headline;

/// The headline of a lesson's pair, and the button that opens it on the Run tab.
class PairBar : public QFrame {
    Q_OBJECT
public:
    explicit PairBar(QWidget* parent = nullptr);

    /// The presenter console has the same button.
    static QPushButton* makeOpenButton();

    /// Without a pair, the bar is hidden.
    void setPair(const LessonPair* pair);
    /// Replaces the result, which belongs to earlier settings, until the next setPair().
    void setPending();

signals:
    void openRequested(const ringside::ComparedSetup& setup);

private:
    Headline* m_headline;
    QPushButton* m_open;
    ComparedSetup m_setup;
};

} // namespace ringside
