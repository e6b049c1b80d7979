// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/scene.h"

#include <QDialog>

class QComboBox;
class QLineEdit;
class QRadioButton;

namespace ringside {

/// Keeps the moment on screen as a step of an own lesson: what to look at, what it means, in which
/// view, and in which file.
class SceneDialog : public QDialog {
    Q_OBJECT
public:
    SceneDialog(Scene scene, const QString& file, QWidget* parent = nullptr);

signals:
    /// The scene is in this file now.
    void kept(const QString& file);
    void failed(const QString& sentence);

private:
    void addViews();
    void chooseFile();
    void keep();

    Scene m_scene;
    QComboBox* m_view;
    QLineEdit *m_words, *m_note, *m_file;
};

class AnswerBook;

/// Asks for name and student id, which sets the numbers of the lessons.
class StudentDialog : public QDialog {
    Q_OBJECT
public:
    explicit StudentDialog(AnswerBook* book, QWidget* parent = nullptr);

private:
    /// Whether the typed ID replaces one that has answers.
    bool replacesId() const;

    AnswerBook* m_book;
    QLineEdit* m_name;
    QLineEdit* m_id;
    QRadioButton *m_correction, *m_otherStudent;
};

} // namespace ringside
