// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/hall/console_window.h"
#include "views/lesson/answer_book.h"
#include "views/widgets/lazy_page.h"
#include "views/window/workbench.h"

namespace ringside {

class LessonList;
class LessonWindow;
class StudentDialog;
struct LessonSource;

/// The Lessons tab and menu. The tab shows the list, a lesson or the presenter console.
class Lessons : public QObject {
    Q_OBJECT
public:
    explicit Lessons(Workbench& bench);

    /// What the user has answered.
    const AnswerBook& answers() const { return m_answers; }
    /// For somebody alone.
    void open(const LessonSource& source);
    /// In front of a class.
    void openInClass(const LessonSource& source);
    /// As a web page for students without this program; asks where to write it.
    void share(const LessonSource& source);

signals:
    /// Null when the presenter console is hidden.
    void consoleChanged(ringside::ConsoleWindow* visible);
    void presentationRequested();

private:
    LessonList* makeList();
    LessonWindow* makeLesson();
    ConsoleWindow* makeConsole();
    template <typename Content>
    Content& showPage(LazyPage<Content>* page);
    DisplayedRun displayed() const;
    void runPair(const ComparedSetup& setup);
    void chooseFile();
    void keepScene();
    StudentDialog* askForStudent();
    void handIn();
    void answerAgain(const LessonSource& source);
    void chooseAnswersFile();
    void writePage(const LessonSource& source, const QString& path);
    void writeAnswers(const QString& path);

    Workbench& m_bench;
    AnswerBook m_answers;
    bool m_answeringAgain = false; ///< Hand in continues after the next answer to a last question
    QStackedWidget* m_pages;
    LazyPage<LessonList>* m_list;
    LazyPage<LessonWindow>* m_lesson;
    LazyPage<ConsoleWindow>* m_console;
};

} // namespace ringside
