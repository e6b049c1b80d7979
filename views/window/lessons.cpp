// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/lessons.h"

#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/lesson/grading.h"
#include "engine/lesson/lesson_runs.h"
#include "engine/trace/setting_changes.h"
#include "engine/words/error_text.h"
#include "views/hall/console_window.h"
#include "views/lesson/hand_in_dialog.h"
#include "views/lesson/lesson_dialogs.h"
#include "views/lesson/lesson_list.h"
#include "views/lesson/lesson_window.h"
#include "views/lesson/run_panels.h"
#include "views/lessonpage/lesson_page.h"
#include "views/widgets/background.h"
#include "views/widgets/save_dialog.h"
#include "views/widgets/screen_room.h"

#include <QDir>
#include <QFileDialog>
#include <QMainWindow>
#include <QMenu>

#include <utility>

namespace ringside {

namespace {

constexpr const char* answerBookTopic = "answer-book";

/// Replaces the outcome of the previous attempt at the same `topic`.
WindowNotice::Message outcomeOf(const char* topic, const QString& text, bool failed = false) {
    return {.text = text, .fault = failed, .topic = QString::fromLatin1(topic)};
}

} // namespace

template <typename Content>
Content& Lessons::showPage(LazyPage<Content>* page) {
    Content& content = page->content();
    m_pages->setCurrentWidget(page);
    m_bench.tabs->select(Tab::Lessons);
    content.show();
    if (content.focusProxy() || !content.isAncestorOf(m_bench.window->focusWidget()))
        content.setFocus();
    return content;
}

Lessons::Lessons(Workbench& bench)
    : QObject(bench.window)
    , m_bench(bench)
    , m_answers(bench.settings.folder())
    , m_pages(new QStackedWidget)
    , m_list(new LazyPage<LessonList>([this] { return makeList(); }))
    , m_lesson(new LazyPage<LessonWindow>([this] { return makeLesson(); }))
    , m_console(new LazyPage<ConsoleWindow>([this] { return makeConsole(); })) {
    m_pages->addWidget(m_list);
    m_pages->addWidget(m_lesson);
    m_pages->addWidget(m_console);
    bench.tabs->setPage(Tab::Lessons, m_pages);
    bench.preloader.addPage(m_list);
    bench.displayProviders[Tab::Lessons] = [this] { return std::vector{displayed()}; };
    bench.figureProviders[Tab::Lessons] = [this] {
        return m_pages->currentWidget() == m_lesson ? m_lesson->content().figures()
                                                    : std::vector<Figure>();
    };
    QMenu* menu = bench.menus.lessons;
    menu->addAction(tr("All &lessons"), this, [this] { showPage(m_list); });
    menu->addAction(tr("Lesson &file..."), this, &Lessons::chooseFile);
    menu->addAction(tr("Boo&kmark this moment in a lesson..."), this, &Lessons::keepScene);
    menu->addSeparator();
    menu->addAction(tr("&Name and student ID..."), this, &Lessons::askForStudent);
    menu->addAction(tr("&Hand in..."), this, &Lessons::handIn);
    connect(&m_answers, &AnswerBook::failed, this, [this](const QString& sentence) {
        if (!m_lesson->isVisible()) // else it is said there
            m_bench.say(outcomeOf(answerBookTopic, sentence, true));
    });
    connect(&m_answers, &AnswerBook::saved, this,
        [this] { m_bench.notice->withdraw(QString::fromLatin1(answerBookTopic)); });
    connect(&m_answers, &AnswerBook::changed, this, [this] {
        const auto& entries = m_answers.content().entries;
        if (!entries.empty() && entries.back().act == "transfer"
            && std::exchange(m_answeringAgain, false))
            m_bench.say({.text = tr("You can now hand in your answers."),
                .action = tr("Hand in..."),
                .run = [this] { handIn(); },
                .topic = QStringLiteral("hand-in")});
    });
}

DisplayedRun Lessons::displayed() const {
    if (m_pages->currentWidget() == m_console)
        return m_console->content().lecture().displayed();
    if (m_pages->currentWidget() == m_lesson && m_lesson->content().panels().isVisibleTo(m_lesson))
        return m_lesson->content().panels().displayed();
    return {};
}

LessonList* Lessons::makeList() {
    auto* list = new LessonList(m_answers);
    m_bench.appearance.dress(list);
    connect(list, &LessonList::startRequested, this, [this, list] { open(list->selected()); });
    connect(
        list, &LessonList::presentRequested, this, [this, list] { openInClass(list->selected()); });
    connect(list, &LessonList::shareRequested, this, [this, list] { share(list->selected()); });
    connect(list, &LessonList::demonstrationRequested, this,
        [this] { openInClass(LessonSource::demonstration()); });
    connect(list, &LessonList::fileRequested, this, &Lessons::chooseFile);
    connect(list, &LessonList::studentRequested, this, &Lessons::askForStudent);
    connect(list, &LessonList::handInRequested, this, &Lessons::handIn);
    return list;
}

LessonWindow* Lessons::makeLesson() {
    auto* lesson = new LessonWindow({m_bench.paths.coordinator, m_bench.paths.runs}, &m_answers);
    m_bench.appearance.dress(lesson);
    connect(lesson, &LessonWindow::closed, this,
        [this, lesson] { showPage(m_list).select(lesson->source()); });
    connect(lesson, &LessonWindow::pairRequested, this, &Lessons::runPair);
    return lesson;
}

ConsoleWindow* Lessons::makeConsole() {
    auto* console = new ConsoleWindow({m_bench.paths.coordinator, m_bench.paths.runs});
    m_bench.appearance.dress(console);
    connect(console, &ConsoleWindow::visibilityChanged, this, [this, console](bool visible) {
        console->setLastRow(m_bench.settings.lastRow());
        emit consoleChanged(visible ? console : nullptr);
    });
    connect(console, &ConsoleWindow::lastRowChosen, this,
        [this](int heights) { m_bench.settings.setLastRow(heights); });
    connect(console, &ConsoleWindow::closed, this,
        [this, console] { showPage(m_list).select(console->lecture().source()); });
    connect(console, &ConsoleWindow::pairRequested, this, [this](const ComparedSetup& setup) {
        emit presentationRequested();
        runPair(setup);
    });
    return console;
}

void Lessons::runPair(const ComparedSetup& setup) {
    m_bench.tabs->select(Tab::Run);
    m_bench.setup.replace(setup, tr("Comparison from a lesson"));
    m_bench.session.start();
}

void Lessons::open(const LessonSource& source) {
    m_lesson->content().open(source);
    showPage(m_lesson);
}

void Lessons::openInClass(const LessonSource& source) {
    ConsoleWindow& console = showPage(m_console);
    console.open(source);
    if (!screenBeside(console)) // the class is looking at this screen
        console.showHall();
}

void Lessons::chooseFile() {
    auto* dialog = new QFileDialog(m_bench.window, tr("Open a lesson"), {}, tr("Lessons (*.md)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this,
        [this](const QString& file) { showPage(m_list).select(file); });
    dialog->open();
}

void Lessons::share(const LessonSource& source) {
    askWhereToSave(m_bench.window, tr("Share a lesson as a web page"), {tr("Web pages (*.html)")},
        {}, [this, source](const QString& path) { writePage(source, path); });
}

void Lessons::writePage(const LessonSource& source, const QString& path) {
    m_bench.say(outcomeOf("lesson-page", tr("Exporting the page. This takes a few seconds.")));
    const auto write = [source, path] {
        try {
            writeLessonPage(source.read(), path.toStdString(), [](double) { return true; });
            return QString();
        } catch (const Error& error) {
            return errorText(error);
        }
    };
    inBackground(this, write, [this, path](const QString& fault) {
        if (fault.isEmpty())
            m_bench.say(outcomeOf(
                "lesson-page", tr("Lesson saved to %1. Open it in any browser.").arg(path)));
        else
            m_bench.say(outcomeOf("lesson-page", tr("Cannot save the page: %1").arg(fault), true));
    });
}

/// The run on screen, at the round where the lens stands.
void Lessons::keepScene() {
    if (!m_bench.player->hasSlice() || m_bench.navigator->isPreview())
        return m_bench.say({tr("No step to bookmark yet. Start a run first.")});
    Scene scene;
    scene.scenario = m_bench.session.store().scenario();
    repeatChanges(scene.scenario, m_bench.session.store().changes());
    scene.round = m_bench.player->slice().round.step + 1;
    const QDir own(QDir::cleanPath(m_bench.paths.runs + QStringLiteral("/..")));
    auto* dialog = new SceneDialog(scene,
        (own.exists() ? own : QDir(documentsFolder())).filePath(QStringLiteral("my-lesson.md")),
        m_bench.window);
    connect(dialog, &SceneDialog::kept, this, [this](const QString& file) {
        m_bench.notice->withdraw(QStringLiteral("bookmark"));
        m_bench.say({tr("Bookmark saved to %1.").arg(file), false, tr("Open"),
            [this, file] { open(file); }});
    });
    connect(dialog, &SceneDialog::failed, this, [this](const QString& sentence) {
        m_bench.say(outcomeOf("bookmark", tr("Cannot save the bookmark: %1").arg(sentence), true));
    });
    dialog->open();
}

StudentDialog* Lessons::askForStudent() {
    auto* dialog = new StudentDialog(&m_answers, m_bench.window);
    dialog->open();
    return dialog;
}

/// All answers since the first lesson, for who teaches. The id is asked for once.
void Lessons::handIn() {
    if (m_answers.student().isEmpty()) {
        connect(askForStudent(), &QDialog::accepted, this, &Lessons::handIn);
        return;
    }
    auto* dialog = new HandInDialog(m_answers, m_bench.window);
    connect(dialog, &QDialog::accepted, this, &Lessons::chooseAnswersFile);
    connect(dialog, &HandInDialog::answerRequested, this, &Lessons::answerAgain);
    connect(dialog, &HandInDialog::studentRequested, this,
        [this] { connect(askForStudent(), &QDialog::finished, this, &Lessons::handIn); });
    dialog->open();
}

void Lessons::answerAgain(const LessonSource& source) {
    m_answeringAgain = true;
    m_lesson->content().resume(source);
    showPage(m_lesson);
}

void Lessons::chooseAnswersFile() {
    const std::string stem = studentFileName(plainStudentId(m_answers.content().student));
    const QString name
        = QDir(documentsFolder()).filePath(QString::fromStdString(stem + ".answers"));
    askWhereToSave(m_bench.window, tr("Hand in"), {tr("Answers (*.answers)")}, name,
        [this](const QString& path) { writeAnswers(path); });
}

void Lessons::writeAnswers(const QString& path) {
    const auto write = [path = path.toStdString(), text = handInText(m_answers.content())] {
        return failureToWrite(path, text);
    };
    inBackground(this, write, [this, path](const Phrase& failure) {
        if (failure.empty())
            m_bench.say(
                outcomeOf("hand-in", tr("Answers saved to %1. Hand in this file.").arg(path)));
        else
            m_bench.say(outcomeOf(
                "hand-in", tr("Cannot save the answers: %1").arg(errorText(failure)), true));
    });
}

} // namespace ringside
