// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons on the command line.
#include "tests/support/paths.h"
#include "tests/support/tier.h"
#include "tests/system/command_line.h"

#include <QDir>
#include <QFile>
#include <QTest>

using namespace ringside;

class TestCliLessons : public QObject {
    Q_OBJECT
private slots:
    void processesGiveTheSameNumbers_data() {
        QTest::addColumn<QString>("lesson");
        QTest::newRow("solo") << "solo";
        if (isFullTier())
            QTest::newRow("one-slow-worker") << "one-slow-worker";
    }
    void processesGiveTheSameNumbers() {
        QFETCH(QString, lesson);
        const CallResult result
            = m_commands.call({"lesson", "check", lesson, "--seeds", "1", "--processes"});
        QVERIFY2(result.code == 0, result.out + result.error);
        QVERIFY2(result.out.contains("all as simulated"), result.out);
        QVERIFY(m_commands.runtimeFolders().isEmpty());
    }

    void warnsOfAChartThatDoesNotApply() {
        for (const QByteArray chart : {"waiting", "quorums"}) {
            QFile original(sourcePath("resources/lessons/solo.md")), own(m_commands.path("own.md"));
            QVERIFY(original.open(QIODevice::ReadOnly) && own.open(QIODevice::WriteOnly));
            own.write(
                original.readAll().replace("(ring/timeline)", QByteArray("(ring/" + chart + ')')));
            own.close();
            const CallResult result
                = m_commands.call({"lesson", "check", own.fileName(), "--seeds", "1"});
            QVERIFY2(result.code == 0, result.error);
            QCOMPARE(result.error.contains("does not apply to run \"ring\""), chart == "quorums");
        }
    }

    void allLessonsPassWithProcesses() {
        if (!isFullTier())
            QSKIP(fullTierOnly);
        const auto process = m_commands.start(words("lesson check --seeds 1 --processes"));
        const CallResult result = ended(*process, 3'600'000);
        QVERIFY2(result.code == 0, result.out + result.error);
    }

    /// Also where their names become the same in the name of a file.
    void eachStudentGetsATextOfHisOwn() {
        QStringList arguments{"lesson", "grade", "--to", m_commands.path("texts")};
        for (const char* student : {"Müller", "Möller"}) {
            arguments << m_commands.path(QString("%1.answers").arg(arguments.size()));
            QFile file(arguments.last());
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write("{\"ringside-answers\": 1, \"student\": \"" + QByteArray(student)
                + "\", \"answers\": [{\"lesson\": \"one-server\", \"act\": \"run\", \"run\": "
                  "\"a\"}]}");
        }
        const CallResult result = m_commands.call(arguments);
        QVERIFY2(result.code == 0, result.error);
        QCOMPARE(QDir(m_commands.path("texts")).entryList(QDir::Files).size(), 2);
    }

private:
    CommandLine m_commands;
};

QTEST_GUILESS_MAIN(TestCliLessons)
#include "tst_cli_lessons.moc"
