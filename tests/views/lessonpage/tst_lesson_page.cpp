// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons as web pages: how large they are, that a stranger's text stays text, and one that is
// taken by keys alone, handed in and graded.
#include "engine/lesson/grading.h"
#include "engine/lesson/lesson_files.h"
#include "tests/lesson/lesson_rows.h"
#include "tests/support/browser.h"
#include "tests/support/window_texts.h"
#include "views/lessonpage/lesson_page.h"
#include "views/portable/lesson/compared_runs.h"
#include "views/portable/lesson/lesson_parts.h"

#include <QFile>
#include <QLocale>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>

using namespace ringside;

namespace {

bool goesOn(double) {
    return true;
}

Lesson named(std::string_view name) {
    return readBuiltInLesson(*std::ranges::find(builtInLessons(), name, &BuiltInLesson::name));
}

/// The page stores its data as a zlib stream.
nlohmann::json dataOf(const std::string& page) {
    const std::size_t begin = page.find('>', page.find("id=\"ringside-rounds\"")) + 1;
    const QByteArray packed = QByteArray::fromBase64(
        QByteArray::fromStdString(page.substr(begin, page.find('<', begin) - begin)));
    const QByteArray expectedSize = QByteArray::fromHex("00400000");
    return nlohmann::json::parse(qUncompress(expectedSize + packed).toStdString());
}

/// The results of all tries: one row per value of the first control.
using Results = std::vector<std::vector<double>>;

Results resultsOf(const nlohmann::json& tries) {
    const std::size_t rows = tries["controls"][0]["words"].size();
    Results results(rows);
    for (std::size_t i = 0; const nlohmann::json& tried : tries["tries"])
        results[i++ * rows / tries["tries"].size()].push_back(
            tried.is_array() ? tried[1].get<double>() : NAN);
    return results;
}

/// Whether the condition holds for some of the values, but not for all.
bool turns(const auto& values, const auto& condition) {
    return std::ranges::any_of(values, condition) && !std::ranges::all_of(values, condition);
}

/// What the tries must contain to answer a variation's question.
const std::map<std::string, std::function<bool(const Results&)>> answerable{
    {"where-time-goes", // on the slowest link, half the compute time gains less than 10 %
        [](const Results& r) { return r[0][1] < 1.1 * r[0][0]; }},
    {"one-server", // eight workers against four
        [](const Results& r) {
            return turns(r, [](const auto& row) { return 1.5 * row[3] < row[2]; });
        }},
    {"second-server", [](const Results& r) { return r[0].size() >= 4; }},
    {"three-ways", // the ring against peer-to-peer
        [](const Results& r) { return turns(r, [](const auto& row) { return row[2] < row[0]; }); }},
    {"bill-a-batch", // the best batch size is not at an end of the list
        [](const Results& r) {
            const auto best = std::ranges::min_element(r);
            return best != r.begin() && best != r.end() - 1;
        }},
    {"one-slow-worker", // two stragglers within 10 % of each other lie around five healthy workers
        [](const Results& r) {
            const auto slower = std::ranges::upper_bound(r[1], r[0][0]);
            return slower > r[1].begin() + 1 && slower != r[1].end() && *slower < 1.1 * slower[-1];
        }},
    {"watching-quorum", [](const Results& r) { return r.back()[0] < 0.99 * r[r.size() - 2][0]; }},
    {"meet-less-often", // the longest period gains a lot on slow links, and nothing on fast ones
        [](const Results& r) {
            return r.back()[0] < 0.5 * r[0][0] && r.back().back() > 0.9 * r[0].back();
        }},
    {"a-hundredth", // some fractions without error feedback come within a point of all values
        [](const Results& r) {
            return turns(r, [&](const auto& row) { return row[0] >= r.back()[0] - 0.01; });
        }},
};

bool endsWithQuestion(const LessonAct& act) {
    QString last;
    for (const LessonPart& part : act.parts)
        if (part.kind == LessonPart::Kind::Text)
            last = QString::fromStdString(part.text).trimmed();
    return last.endsWith('?');
}

void verifyVariation(const Lesson& lesson, const nlohmann::json& tries) {
    for (const nlohmann::json& control : tries["controls"]) {
        const std::set<std::string> words = control["words"];
        QVERIFY2(
            words.size() > 1 && words.size() == control["words"].size(), control.dump().c_str());
    }
    std::set<std::string> values; // a target that is never reached gives null
    for (const nlohmann::json& tried : tries["tries"])
        if (tried.is_array())
            values.insert(tried[1].dump());
    QVERIFY2(values.size() > 1, "the chart ignores the choice");

    const auto found = answerable.find(lesson.name);
    QCOMPARE(found != answerable.end(), endsWithQuestion(lesson.act(Act::Flip)));
    if (found != answerable.end())
        QVERIFY2(found->second(resultsOf(tries)), tries["tries"].dump().c_str());
}

} // namespace

class TestLessonPage : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<Browser> m_browser;

    QString text(const char* expression) {
        return m_browser->value(QLatin1String(expression)).toString();
    }
    QString headline() {
        return text("document.querySelector('#words h2').textContent").simplified();
    }
    /// Tab leads there, as for somebody without a mouse.
    bool tabTo(const QString& selector) {
        const QString isThere
            = QStringLiteral("document.activeElement.matches('%1')").arg(selector);
        for (int presses = 0; presses < 60; ++presses) {
            if (m_browser->value(isThere).toBool())
                return true;
            m_browser->press(QStringLiteral("Tab"), 9);
        }
        return false;
    }
    void type(const QString& words) {
        m_browser->call(QStringLiteral("Input.insertText"), {{"text", words}});
    }
    /// To the next page, or to what the page wants to be looked at.
    void goOn() {
        QVERIFY(tabTo(QStringLiteral("#words .first")));
        m_browser->press(QStringLiteral("Enter"), 13);
    }

private slots:
    void init() { QLocale::setDefault(QLocale(QLocale::English)); }
    /// In German, whose words are longer.
    void isSmallAndOffersItsVariation_data() {
        std::set<std::string_view> sample{"gpipe-and-1f1b"}; // its variation asks no question
        for (const auto& [name, condition] : answerable)
            sample.insert(name);
        addLessonRows(sample);
    }
    void isSmallAndOffersItsVariation() {
        QFETCH(int, number);
        const BuiltInLesson& builtIn = builtInLessons()[std::size_t(number)];
        const WindowTexts texts(QStringLiteral("de"));
        QLocale::setDefault(QLocale(QLocale::German));
        const std::string page = lessonPageText(readBuiltInLesson(builtIn, "de"), goesOn);
        // A panel of contributions needs every round of its run, and this lesson has three such
        // runs. No two rounds of eager-SGD have the same table of values.
        const std::size_t limit = builtIn.name == "watching-quorum" ? 950'000
            : builtIn.name == "three-ways"                          ? 750'000
                                                                    : 600'000;
        QVERIFY2(page.size() < limit, qPrintable(QString::number(page.size())));
        QVERIFY(page.find("<html lang=\"de\"") != page.npos);
        const nlohmann::json forClass = dataOf(page).at("lesson").at("variants").at(0);
        verifyVariation(readBuiltInLesson(builtIn), forClass.at("acts").at("Flip").at("tries"));
    }

    void everyPageShowsTheRunOfTheWindow_data() {
        addLessonRows({"one-slow-worker", "three-ways", "does-it-fit"});
    }
    /// The window gets the picture of each page from PreparedLesson::picture().
    void everyPageShowsTheRunOfTheWindow() {
        if (Browser::program().isEmpty())
            QSKIP("needs the program chromium");
        QFETCH(int, number);
        const Lesson lesson = readBuiltInLesson(builtInLessons()[std::size_t(number)]);
        const QString path = m_folder.filePath(QStringLiteral("pages.html"));
        writeLessonPage(lesson, path.toStdString(), goesOn);
        Browser browser;
        QVERIFY(browser.open(path));
        PreparedLesson prepared(lesson, QString(), std::make_shared<SimulatedRecords>());
        const auto shows = [&](int page, const Place& picture) {
            const QString shown
                = QStringLiteral("(ringside.turn(%1), document.getElementById('show')"
                                 ".hidden ? undefined : ringside.lead)")
                      .arg(page);
            return browser
                .value(picture.run.empty() ? shown + " === undefined"
                                           : shown
                            + QStringLiteral(" === (ringside.runNamed('%1') ?? null)")
                                .arg(QString::fromStdString(picture.run)))
                .toBool();
        };
        QVERIFY(shows(0, prepared.picture(Act::Situation)));
        QVERIFY(shows(1, prepared.picture(Act::Situation)));
        QVERIFY(shows(3, prepared.picture(Act::Why)));
        QVERIFY(shows(4, prepared.picture(Act::Flip)));
        QVERIFY(shows(5, prepared.picture(Act::Transfer)));
        QVERIFY(!browser.value("document.querySelector('#words .chart')?.textContent")
                .toString()
                .contains("never")); // of a value that is the answer
        browser.value("ringside.given.Transfer = ringside.mine.acts.Transfer.question.right");
        QVERIFY(shows(5, prepared.picture(Act::Transfer, true)));
        QCOMPARE(browser.value("document.querySelectorAll('#words .chart').length").toInt(),
            ComparedRuns(prepared, Act::Transfer, true).empty() ? 0 : 1);
    }

    void aStrangersWordsStayWords() {
        std::string source(builtInLessons()[3].text); // it has only one variant to simulate
        const std::string hostile = "<img src=x onerror=alert(1)></script>";
        source.insert(source.find('\n'), ' ' + hostile);
        source.insert(source.find("!["), hostile + "\n\n"); // a paragraph before the first picture
        const std::string page = lessonPageText(readLesson(source, "hostile.md"), goesOn);
        QCOMPARE(page.find("<img"), page.npos);
        QCOMPARE(QString::fromStdString(page).count(QStringLiteral("</script>")), 2);
    }

    void valuesThatAreWorthATry() {
        using Values = std::vector<nlohmann::json>;
        QVERIFY((valuesToTry({2, 1, 1}) == Values{1, 2, 3, 4}));
        QVERIFY((valuesToTry({8, 4}) == Values{4, 8, 16}));
        QVERIFY((valuesToTry({0.01, 0.1}) == Values{0.01, 0.02, 0.05, 0.1}));
        QVERIFY((valuesToTry({1e7, 1e10}) == Values{1e7, 1e8, 1e9, 1e10}));
        QVERIFY((valuesToTry({"layers", nullptr, 16}) == Values{16, "layers"}));
    }

    /// What is handed in counts in full, for the numbers of this student.
    void isTakenByKeysAndGraded() {
        if (Browser::program().isEmpty())
            QSKIP("needs the program chromium");
        const Lesson lesson = named("one-server");
        const QString path = m_folder.filePath(QStringLiteral("lesson.html"));
        writeLessonPage(lesson, path.toStdString(), goesOn);
        m_browser = std::make_unique<Browser>();
        QVERIFY(m_browser->open(path));
        QVERIFY(headline().contains(QStringLiteral("25 Mbit/s")));
        QVERIFY(tabTo(QStringLiteral("#student-id")));
        type(QStringLiteral("s1001"));
        m_browser->press(QStringLiteral("Tab"), 9);
        QTRY_VERIFY2(headline().contains(QStringLiteral("22 Mbit/s")), qPrintable(headline()));

        goOn();
        const QString question = headline();
        goOn(); // not without an answer
        QCOMPARE(headline(), question);
        QVERIFY(!m_browser->value(QStringLiteral("ringside.lead === ringside.runNamed('eight')"))
                .toBool());
        QVERIFY(tabTo(QStringLiteral("#words input[type=radio]")));
        m_browser->press(QStringLiteral(" "), 32);
        goOn();
        QVERIFY2(headline().startsWith(QStringLiteral("You predicted ")), qPrintable(headline()));
        QVERIFY(m_browser->value(QStringLiteral("ringside.lead === ringside.runNamed('eight')"))
                .toBool());

        SimulatedFacts facts;
        Rehearsal rehearsal(lesson, studentValues(lesson, "s1001"), facts);
        const LessonQuestion& last = *lesson.act(Act::Transfer).question;
        const double right = std::get<std::vector<double>>(rightAnswer(last, rehearsal)).front();
        for (int pages = 0; pages < 8
            && text("document.querySelector('#words .number')+''") == QStringLiteral("null");
            ++pages)
            goOn();
        QVERIFY(tabTo(QStringLiteral("#words .number input")));
        type(QString::number(right, 'f', 3).replace('.', ',')); // as Germans do
        m_browser->press(QStringLiteral("Enter"), 13);
        QVERIFY(text("document.getElementById('words').textContent")
                .contains(QStringLiteral("Correct.")));

        const std::string handIn = text("ringside.handInText()").toStdString();
        const GradeBook book = gradeHandIns({{"page.answers", handIn}}, {lesson}, facts);
        QCOMPARE(book.students.front().points(), lessonPoints);
        QCOMPARE(book.students.front().student, std::string("s1001"));
        QVERIFY(book.students.front().remarks.empty());
        QCOMPARE(m_browser->complaints(), QStringList());
        QCOMPARE(m_browser->requests().size(), 1); // the file itself
    }

    /// An answer for other numbers leaves the file, and returns with its ID.
    void aLateIdReopensTheQuestion() {
        if (!m_browser)
            QSKIP("needs the program chromium");
        QVERIFY(m_browser->open(m_folder.filePath(QStringLiteral("lesson.html"))));
        const auto enterId = [this](const char* id) {
            QVERIFY(tabTo(QStringLiteral("#student-id")));
            m_browser->value(QStringLiteral("document.activeElement.select()"));
            type(QLatin1String(id));
            m_browser->press(QStringLiteral("Tab"), 9);
        };
        const auto listed
            = [this] { return text("document.querySelector('#contents tbody').innerText"); };
        const auto answer = [this](const char* number) {
            QVERIFY(tabTo(QStringLiteral("#words .number input")));
            type(QLatin1String(number));
            m_browser->press(QStringLiteral("Enter"), 13);
        };
        goOn();
        m_browser->value(QStringLiteral("document.querySelector('#words .option').click()"));
        goOn();
        QCOMPARE(text("[...document.querySelectorAll('#words .key span')].map(key => "
                      "key.className + ': ' + key.textContent).join()"),
            QStringLiteral("known: simulated,own: your answer,result: result"));
        for (int pages = 0; pages < 8 && text("document.querySelector('.number')+''") == "null";
            ++pages)
            goOn();
        answer("1.25");
        QVERIFY2(listed().simplified().endsWith("A 1.25"), qPrintable(listed()));

        enterId("s1001");
        QTRY_VERIFY(listed().simplified().endsWith("A answer again"));
        QVERIFY(!text("ringside.handInText()").contains("transfer"));
        answer("2.5");
        enterId("s1005"); // mistyped
        QTRY_VERIFY(listed().simplified().endsWith("A answer again"));
        enterId("s1001");
        QTRY_VERIFY(listed().simplified().endsWith("A 2.5"));
        const HandIn handIn = readHandIn(text("ringside.handInText()").toStdString());
        QCOMPARE(std::ranges::count(handIn.entries, "transfer", &HandInEntry::act), 1);
        QVERIFY(!text("ringside.handInText()").contains("origin"));
        QCOMPARE(m_browser->complaints(), QStringList());
    }

    /// The page draws students' numbers by a SHA-256 of its own.
    void givesEachStudentTheSameNumbersAsTheWindow() {
        if (!m_browser)
            QSKIP("needs the program chromium");
        const Lesson lesson = named("one-server");
        const std::vector<DrawnValues> all = allValues(lesson);
        for (const char* id : {"s1001", "S 1002 ", "s1003", "Jürgen", "a", ""}) {
            const DrawnValues drawn = *id ? studentValues(lesson, id) : classValues(lesson);
            QCOMPARE(
                m_browser
                    ->value(QStringLiteral("ringside.variantOf('%1')").arg(QString::fromUtf8(id)))
                    .toInt(),
                int(std::ranges::find(all, drawn) - all.begin()));
        }
    }
};

QTEST_MAIN(TestLessonPage)
#include "tst_lesson_page.moc"
