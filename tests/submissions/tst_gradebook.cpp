// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/error.h"
#include "engine/submissions/gradebook_match.h"

#include <QTest>

using namespace ringside;
using namespace ringside::submissions;

namespace {

/// The submissions get 9, 5 and no points of 10.
QString filled(const std::string& text, const std::vector<Submission>& students,
    const std::string& column = {}) {
    const Gradebook book = parseGradebook(text, column, "ring-allreduce");
    std::vector<std::optional<int>> points{9, 5, std::nullopt};
    points.resize(students.size());
    return QString::fromStdString(
        fillGradebook(book, matchGradebook(book, students), points, 10).text);
}

const std::string canvas
    = "Student,ID,SIS User ID,Section,Quiz (7),Ring allreduce (8),Current Score\r\n"
      ",,,,,Manual Posting,\r\n    Points Possible,,,,10.00,25.00,(read only)\r\n"
      "\"Doe, Jane\",1,007,A,EX,J,\r\n\"Roe, Rick\",2,8,A,,R,\r\n\"Roe, Rick\",3,9,A,1,,\r\n";

QString canvasWith(const QString& jane, const QString& rick) {
    return QString::fromStdString(canvas)
        .replace(",J,", ',' + jane + ',')
        .replace(",R,", ',' + rick + ',');
}

} // namespace

class TestGradebook : public QObject {
    Q_OBJECT
private slots:
    void canvasIsScaledAndOtherwiseUnchanged() {
        const std::string text = canvasWith("\"\"", "3").toStdString();
        const std::vector<Submission> students{
            {"j", {"canvas", "1"}}, {"r", {"canvas", "2"}}, {"s", {"canvas", "3"}}};
        QCOMPARE(filled(text, students), canvasWith("22.5", "12.5"));
        for (const char* column : {"quiz", "7", "Quiz (7)"})
            QCOMPARE(
                filled(text, students, column), canvasWith("\"\"", "3").replace("A,,3", "A,5,3"));
        QVERIFY_THROWS_EXCEPTION(ScenarioError, parseGradebook(text, "", "pipeline-1f1b"));
        QVERIFY_THROWS_EXCEPTION(ScenarioError, parseGradebook(text, "Current Score", ""));
    }

    void otherIdentitiesMatchOnlyIfUnique() {
        const std::string text = canvasWith("", "").toStdString();
        QCOMPARE(filled(text, {{"x", {"gradescope", "7"}}, {"Rick Roe"}}), canvasWith("22.5", ""));
        QCOMPARE(filled(text, {{"Jane Doe"}, {"007"}}), canvasWith("", ""));
        const std::vector<Submission> students{{"Jane Doe"}, {"Nobody", {"moodle", "8", "Nobody"}}};
        const std::vector<std::string> warnings{"submissions without a gradebook row (1): Nobody",
            "gradebook rows without a submission (2): Roe, Rick; Roe, Rick",
            "matched by name only (1): Jane Doe"};
        QCOMPARE(matchGradebook(parseGradebook(text, "8", ""), students).warnings, warnings);
    }

    void moodleGroupsAndLanguages() {
        const QString text = "Identifiant,Nom complet,Statut,Groupe,Note,Note maximale,Modifiable\n"
                             "Participant1,A B,x,Team 1,%1,\"15,00\",Oui\nParticipant2,C D,x,Team "
                             "1,%1,\"15,00\",Oui\n"
                             "Participant3,E F,x,Team 2,,\"15,00\",Oui\n";
        QCOMPARE(filled(text.arg("").toStdString(), {{"Team 1", {"moodle", "3", "Team 1"}}}),
            text.arg("\"13,5\""));
        const QString grades = "First name;Last name;Email address;Assignment: Ring (Real);Course "
                               "total (Real)\nA;B;a@x;%1;-\n";
        QCOMPARE(filled(grades.arg("-").toStdString(), {{"A B", {"moodle", "3", "A B"}}}),
            grades.arg(9));
    }

    void spreadsheetsMayShortenRows() {
        QCOMPARE(filled("sep=;\nStudent;ID;Section;Ring (8)\nPoints Possible;;;5\nM\xFCller;1.0;A",
                     {{"m", {"canvas", "1"}}}),
            QString("sep=;\nStudent;ID;Section;Ring (8)\nPoints Possible;;;5\nMüller;1.0;A;4,5"));
        QVERIFY(parseGradebook("Student,ID,R (1)\nM\xFCller,1,", "", "")
                    .text.starts_with("\xEF\xBB\xBF"));
    }

    void theMaximumNeedsNoEnglishLabel() {
        QCOMPARE(parseGradebook("Student,ID,R (1)\nMögliche Punkte,,25\nA,1,", "", "").maxGrade,
            std::optional(25.0));
    }

    void unusableFilesAreRefused() {
        for (const char* text : {"", "PK\3\4", "a,b\n1,2\n", "Student,ID,Section\nA,1,B\n",
                 "Student,ID,R (1)\nDoe, Jane,1,5\n",
                 "Student,ID,R (1)\nPoints Possible,,\"1,000\"\nA,1,\n",
                 "Identifier,Full name,Grade,Scale\nParticipant 1,A,,\"No\nYes\"\n"})
            QVERIFY_THROWS_EXCEPTION(FileError, parseGradebook(text, "", ""));
    }
};

QTEST_GUILESS_MAIN(TestGradebook)
#include "tst_gradebook.moc"
