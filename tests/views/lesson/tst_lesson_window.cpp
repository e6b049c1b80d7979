// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons played through by keys alone. There is no coordinator, so simulations stand in for runs.
#include "engine/base/export_file.h"
#include "engine/lesson/grading.h"
#include "engine/lesson/scene.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/lesson/lesson_rows.h"
#include "tests/support/paths.h"
#include "tests/support/spoken.h"
#include "tests/support/waiting.h"
#include "tests/views/lesson/answer_by_keys.h"
#include "views/charts/chart_catalog.h"
#include "views/lesson/answer_book.h"
#include "views/lesson/chart_head.h"
#include "views/lesson/lesson_controls.h"
#include "views/lesson/run_panels.h"
#include "views/widgets/background.h"
#include "views/words/window_language.h"

#include <QApplication>
#include <QLabel>
#include <QMouseEvent>
#include <QPushButton>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <algorithm>
#include <array>

using namespace ringside;

namespace {

QString wordsOf(const QWidget& window) {
    QStringList words;
    for (const QLabel* label : window.findChildren<QLabel*>())
        if (label->isVisibleTo(&window))
            words += label->text();
    return words.join('\n');
}

void clickOn(const LessonWindow& window, const QString& words) {
    for (QPushButton* button : window.findChildren<QPushButton*>())
        if (button->text().replace('\n', ' ') == words)
            return button->click();
    QFAIL(qPrintable(words));
}

/// Bars that stand for what is not known yet.
std::ptrdiff_t questionMarks(const LessonWindow& window) {
    return std::ranges::count_if(window.findChild<AnswerChart*>()->picture().columns,
        [](const AnswerColumn& column) { return !column.known && !column.result; });
}

} // namespace

class LessonWindowTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { loadLanguage(qEnvironmentVariable("RINGSIDE_LANGUAGE", "en")); }
    void everyPanelExists() {
        for (std::size_t i = 5; i < lessonPanels.size();
            ++i) // after the panels that are not charts
            QVERIFY(chartFromId(
                QString::fromUtf8(lessonPanels[i].data(), qsizetype(lessonPanels[i].size()))));
        QCOMPARE(lessonPanels.size(), charts().size() + 5);
    }

    void theWayGoesOnAndBack() {
        LessonPlace place;
        QVERIFY(!place.goBack());
        QVERIFY(place.goOn());
        place.commit(std::string("B"));
        QCOMPARE(place.step(), LessonStep::Run);
        QVERIFY(place.goOn());
        QVERIFY(place.goBack()); // past the run
        QCOMPARE(place.step(), LessonStep::Question);
        for (int i = 0; i < 5; ++i)
            QVERIFY(place.goOn());
        QCOMPARE(place.step(), LessonStep::Transfer);
        QVERIFY(!place.goOn());
    }

    void answersOutliveTheProgram();
    void whatIsHandedInCanBeGraded();
    void noKeyLeadsAstray();
    void aDoubleClickSkipsNoQuestion();
    void anOwnLessonIsLikeAnyOther();
    void keysAloneSuffice_data() {
        addLessonRows({"average-gradients", "three-ways", "bill-a-batch", "solo", "does-it-fit"});
    }
    void keysAloneSuffice();
    void theClockStopsWithTheFirstEpoch();
};

void LessonWindowTest::answersOutliveTheProgram() {
    const QTemporaryDir folder;
    const auto of = [](const char* lesson, const char* act, const GivenAnswer& answer) {
        return HandInEntry{lesson, "5be1", act, answer, {}, {}, {}};
    };
    const auto readAgain = [&folder] { // what another thread has written
        backgroundPool().waitForDone();
        return AnswerBook(folder.path()).content().student;
    };
    AnswerBook book(folder.path());
    book.add(of("race", "question", std::string("B")));
    book.add(of("race", "transfer", std::string("A")));
    QVERIFY(book.isDone("race"));
    book.setStudent("S 1001", "Ada"); // this lesson is the same for every student
    QVERIFY(book.isDone("race") && book.newest("race", "question") == GivenAnswer("B"));
    QCOMPARE(readAgain(), std::string("S 1001"));
    book.setStudent("s1002", "Bob"); // another one at the same computer
    QVERIFY(book.content().entries.empty());
    QCOMPARE(readAgain(), std::string("s1002"));
    book.setStudent("王伟", ""); // these two IDs have the same ASCII file name
    book.add({"one-server", "", "question", GivenAnswer("A"), "", "", ""});
    book.setStudent("李娜", "");
    QVERIFY(book.content().entries.empty());
    book.setStudent("王伟", "");
    QCOMPARE(book.content().entries.size(), std::size_t(1));
    book.setStudent("s1001", "Ada");
    QCOMPARE(book.content().entries.size(), std::size_t(2));
    QCOMPARE(readAgain(), std::string("s1001"));
    QFile damaged(folder.filePath("lessons.answers"));
    QVERIFY(damaged.open(QIODevice::WriteOnly) && damaged.write("{") == 1);
    damaged.close();
    QVERIFY(AnswerBook(folder.path()).content().entries.empty());
    QVERIFY(QFile::exists(folder.filePath("lessons.answers.damaged")));
}

/// Alone with own numbers: an honest guess, then the last question right.
void LessonWindowTest::whatIsHandedInCanBeGraded() {
    const QTemporaryDir folder;
    AnswerBook book(folder.path());
    book.setStudent("s1001", "Ada Example");
    LessonWindow window({"no-such-program", folder.path()}, &book);
    QSignalSpy turned(&window, &LessonWindow::turned);
    window.open(2);
    window.show();
    QVERIFY(turned.wait(hangTimeoutMs));
    QTest::keyClick(&window, Qt::Key_PageDown);
    QTest::keyClick(&window, Qt::Key_A);
    QTest::keyClick(&window, Qt::Key_Return);
    QTRY_COMPARE(window.place().step(), LessonStep::Compare);
    for (int i = 0; i < 9 && window.place().step() != LessonStep::Transfer; ++i)
        QTest::keyClick(&window, Qt::Key_PageDown);
    const Lesson& lesson = window.lesson()->lesson();
    const GivenAnswer right
        = rightAnswer(*lesson.act(Act::Transfer).question, window.lesson()->rehearsal());
    window.findChild<AnswerBox*>()->setAnswer(right);
    QTest::keyClick(&window, Qt::Key_PageDown);
    SimulatedFacts facts;
    const GradeBook grades
        = gradeHandIns({{"s1001.answers", handInText(book.content())}}, {lesson}, facts);
    QCOMPARE(grades.students.at(0).points(), lessonPoints);
    QVERIFY(grades.students.at(0).remarks.empty());
}

/// Whatever was pressed before, Page Down leads to the end.
void LessonWindowTest::aDoubleClickSkipsNoQuestion() {
    const QTemporaryDir folder;
    AnswerBook book(folder.path());
    LessonWindow window({"no-such-program", folder.path()}, &book);
    window.open(2);
    window.show();
    QTRY_VERIFY(window.lesson());
    QTest::keyClick(&window, Qt::Key_PageDown);
    const auto buttons = window.findChildren<QPushButton*>();
    const auto skip
        = std::ranges::find(buttons, LessonWindow::tr("Skip the question"), &QPushButton::text);
    QVERIFY(skip != buttons.end());
    const QSignalSpy clicked(*skip, &QPushButton::clicked);
    QMouseEvent second(QEvent::MouseButtonDblClick, (*skip)->rect().center(), QPointF(),
        Qt::LeftButton, Qt::LeftButton, Qt::NoModifier);
    QCoreApplication::sendEvent(*skip, &second);
    QTest::mouseRelease(*skip, Qt::LeftButton);
    QCOMPARE(clicked.size(), 0);
}

void LessonWindowTest::noKeyLeadsAstray() {
    const QTemporaryDir folder;
    AnswerBook book(folder.path());
    LessonWindow window({"no-such-program", folder.path()}, &book);
    window.open(2);
    window.show();
    QTRY_VERIFY(window.lesson());
    const auto press = [&](Qt::Key key) {
        QTest::keyClick(window.focusWidget() ? window.focusWidget() : &window, key);
        if (!window.isVisible()) // left: everybody comes back
            window.show();
        QTest::qWait(5);
    };
    QRandomGenerator random(7);
    const std::array keys{Qt::Key_PageDown, Qt::Key_PageUp, Qt::Key_Return, Qt::Key_Tab,
        Qt::Key_Space, Qt::Key_Up, Qt::Key_Down, Qt::Key_Left, Qt::Key_Right, Qt::Key_A, Qt::Key_C,
        Qt::Key_1, Qt::Key_F1, Qt::Key_Escape};
    for (int i = 0; i < 400; ++i)
        press(keys[std::size_t(random.bounded(int(keys.size())))]);
    QTRY_VERIFY(window.lesson()); // it may be another one by now
    for (int i = 0; i < 200 && !window.place().transfer(); ++i) {
        const auto& question = window.lesson()->lesson().act(actOf(window.place().step())).question;
        if (question
            && (window.place().step() == LessonStep::Question
                || window.place().step() == LessonStep::Transfer))
            answerByKeys(window, *question);
        press(Qt::Key_PageDown);
    }
    QVERIFY(window.place().transfer());
}

/// A moment that was kept is something to look at.
void LessonWindowTest::anOwnLessonIsLikeAnyOther() {
    const QTemporaryDir folder;
    AnswerBook book(folder.path());
    LessonWindow window({"no-such-program", folder.path()}, &book);
    Scene scene;
    scene.scenario = scenarioFromJson(builtInScenarios().front().text);
    scene.words = "Look here";
    scene.note = "It means something.";
    const QString file = folder.filePath("own.md");
    writeFile(file.toStdString(), withScene("", scene));
    window.open(file);
    window.show();
    QTRY_VERIFY(window.lesson());
    QVERIFY(wordsOf(window).contains("own.md"));
    QTest::keyClick(&window, Qt::Key_PageDown);
    answerByKeys(window, *window.lesson()->lesson().act(Act::Question).question);
    QTest::keyClick(&window, Qt::Key_PageDown);
    QTRY_COMPARE(window.place().step(), LessonStep::Compare);
    QTRY_VERIFY(wordsOf(window).contains("What explains the result?")); // the page is there
    QVERIFY(!wordsOf(window).contains("It means something."));
    QTest::keyClick(&window, Qt::Key_PageDown);
    QTRY_VERIFY(wordsOf(window).contains("It means something."));
    QCOMPARE(window.place().step(), LessonStep::Compare);
}

void LessonWindowTest::keysAloneSuffice() {
    QFETCH(int, number);
    const QTemporaryDir folder;
    AnswerBook book(folder.path());
    // By hand, with real processes: RINGSIDE_COORDINATOR=build/release/bin/ringside-cli
    const QString coordinator = qEnvironmentVariable("RINGSIDE_COORDINATOR", "no-such-program");
    LessonWindow window({coordinator, folder.path()}, &book);
    // Pictures by hand: RINGSIDE_PICTURES=folder RINGSIDE_WIDTH=1920 RINGSIDE_DARK=1
    window.setTheme(
        qEnvironmentVariableIsSet("RINGSIDE_DARK") ? Theme::darkTheme() : Theme::light());
    const int width = qEnvironmentVariableIntValue("RINGSIDE_WIDTH");
    window.resize(width > 0 ? width : 1280, width > 0 ? width * 9 / 16 : 720);
    QSignalSpy turned(&window, &LessonWindow::turned);
    window.open(number);
    window.show();
    QVERIFY(turned.wait(hangTimeoutMs));
    const Lesson& lesson = window.lesson()->lesson();
    const QString pictures = qEnvironmentVariable("RINGSIDE_PICTURES");
    const auto keep = [&](const char* page) {
        QTest::qWait(pictures.isEmpty() ? 1 : 1200);
        if (!pictures.isEmpty())
            window.grab().save(
                QStringLiteral("%1/%2-%3.png").arg(pictures, lesson.name.c_str(), page));
    };
    const auto pageDownTo = [&](LessonStep step) { // past all that is to be clicked
        for (int i = 0; i < 5 && window.place().step() != step; ++i)
            QTest::keyClick(&window, Qt::Key_PageDown);
        return window.place().step() == step;
    };
    QVERIFY(wordsOf(window).contains(QString::fromStdString(lesson.title)));
    const auto speaks = [&](Act act, bool answered = false) {
        return spokenDescription(*window.focusWidget())
            .simplified()
            .contains(window.lesson()->paragraphs(act, answered).value(0).simplified());
    };
    QVERIFY(speaks(Act::Situation));
    keep("1-situation");
    QTest::keyClick(&window, Qt::Key_PageDown);
    QVERIFY(speaks(Act::Question));
    QCOMPARE(window.place().step(), LessonStep::Question);
    QTest::keyClick(&window, Qt::Key_PageDown); // not yet: nothing is answered
    QCOMPARE(window.place().step(), LessonStep::Question);
    answerByKeys(window, *lesson.act(Act::Question).question);
    keep("2-question");
    QTest::keyClick(&window, Qt::Key_PageDown);
    if (coordinator != "no-such-program")
        keep("3-run");
    QTRY_COMPARE(window.place().step(), LessonStep::Compare);
    keep("4-compare");
    QVERIFY(window.place().prediction().has_value());
    const AnswerPicture& chart = window.findChild<AnswerChart*>()->picture();
    if (window.findChild<AnswerChart*>()->isVisible()) { // the guess has its own mark and name
        QVERIFY(!chart.remark.contains(':'));
        const auto key = chartKey(chart);
        QCOMPARE(std::ranges::count(key, ValueSource::Answer, &ChartKeyEntry::source), 1);
    }
    const QString heading = LessonWindow::tr("What explains the result?");
    QVERIFY(spokenDescription(*window.focusWidget()).contains(heading));
    QTest::keyClick(&window, Qt::Key_PageDown); // a clue's explanation comes alone
    QVERIFY(!spokenDescription(*window.focusWidget()).contains(heading));
    QVERIFY(pageDownTo(LessonStep::Why));
    keep("5-why");
    QVERIFY(pageDownTo(LessonStep::Flip));
    keep("6-flip");
    Scenario tried = ComparedRuns(*window.lesson(), Act::Flip).scenario();
    QVERIFY(
        tried == window.lesson()->rehearsal().scenario(window.lesson()->picture(Act::Flip).run));
    QTRY_VERIFY(window.panels().scenario() == tried);
    ++tried.seed;
    emit window.findChild<LessonControls*>()->edited(tried);
    QTRY_VERIFY(window.panels().scenario() == tried);
    QCOMPARE(window.panels().panel().toStdString(), window.lesson()->picture(Act::Flip).panel);
    for (QWidget* field : window.findChild<LessonControls*>()->findChildren<QWidget*>())
        if (field->isVisible() && (field->focusPolicy() & Qt::TabFocus) != 0) {
            field->setFocus();
            QTest::keyClick(&window, Qt::Key_Return); // as if the field had passed it on
            QCOMPARE(window.place().step(), LessonStep::Flip);
        }
    QTest::keyClick(&window, Qt::Key_PageUp);
    QCOMPARE(window.place().step(), LessonStep::Why);
    QVERIFY(pageDownTo(LessonStep::Transfer));
    QVERIFY(speaks(Act::Transfer));
    answerByKeys(window, *lesson.act(Act::Transfer).question);
    QVERIFY(questionMarks(window) > 0);
    keep("7-transfer");
    QTest::keyClick(&window, Qt::Key_PageDown);
    QVERIFY(window.place().transfer().has_value());
    QCOMPARE(questionMarks(window), 0);
    QVERIFY(speaks(Act::Transfer, true) && !speaks(Act::Transfer));
    keep("8-answer");
    QTest::keyClick(&window, Qt::Key_Escape);
    QVERIFY(!window.isVisible());
    window.open(number); // the place is kept
    QCOMPARE(window.place().step(), LessonStep::Transfer);
    clickOn(window, LessonWindow::tr("Restart this lesson"));
    QTRY_COMPARE(window.place().step(), LessonStep::Situation);
    QVERIFY(!window.place().prediction() && !window.place().transfer());
}

/// One epoch after the other is trained; the number on the page is that of an epoch.
void LessonWindowTest::theClockStopsWithTheFirstEpoch() {
    const QTemporaryDir folder;
    RunPanels panels({buildPath("tests/fake_coordinator"), folder.path()});
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.notes.clear(); // how the stand-in for the coordinator runs it: as fast as a cluster
    scenario.training.epochs = 3;
    std::vector<double> seconds;
    connect(
        &panels, &RunPanels::progressed, this, [&] { seconds.push_back(panels.epochSeconds()); });
    QSignalSpy finished(&panels, &RunPanels::finished);
    panels.run(scenario, 3, 3);
    QVERIFY(finished.wait(hangTimeoutMs));
    QVERIFY(panels.isEpochOver() && seconds.size() > 3);
    const double last = panels.epochSeconds();
    QVERIFY(last > 1);
    for (std::size_t i = 1; i < seconds.size(); ++i) // epochs of one run differ a little
        QVERIFY2(seconds[i] > 0.95 * seconds[i - 1], qPrintable(QString::number(seconds[i])));
}

QTEST_MAIN(LessonWindowTest)
#include "tst_lesson_window.moc"
