// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/prepared_lesson.h"

#include <QDialog>

namespace ringside {

class AnswerBook;

/// Lists what the hand-in file will contain. Accepting it means "save".
class HandInDialog : public QDialog {
    Q_OBJECT
public:
    explicit HandInDialog(const AnswerBook& book, QWidget* parent = nullptr);

signals:
    /// The dialog has closed, for the first lesson whose last question is open again.
    void answerRequested(const ringside::LessonSource& source);
    /// The dialog has closed, for a change of name or ID.
    void studentRequested();
};

} // namespace ringside
