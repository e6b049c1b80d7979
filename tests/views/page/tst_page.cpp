// SPDX-License-Identifier: GPL-3.0-or-later
// What a page holds, without a browser.
#include "engine/answer/run_answer.h"
#include "engine/catalog/catalog.h"
#include "engine/compare/compared_run.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/adapted.h"
#include "tests/support/tier.h"
#include "tests/support/waiting.h"
#include "tests/views/session/recorded_run.h"
#include "views/page/page_export_form.h"
#include "views/page/page_writer.h"
#include "views/portable/page/page_choice.h"
#include "views/portable/page/page_data.h"
#include "views/portable/page/page_run.h"
#include "views/words/window_language.h"

#include <QCryptographicHash>
#include <QDialog>
#include <QFile>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <set>

using namespace ringside;

namespace {

QByteArray bytesOf(const std::string& text) {
    return QByteArray::fromStdString(text);
}

/// The text of the element that begins with `opening`.
QByteArray block(const QByteArray& page, const QByteArray& opening, const QByteArray& closing) {
    const qsizetype begin = page.indexOf(opening) + opening.size();
    return page.mid(begin, page.indexOf(closing, begin) - begin);
}

QByteArray hashOf(const QByteArray& text) {
    return "'sha256-" + QCryptographicHash::hash(text, QCryptographicHash::Sha256).toBase64() + "'";
}

} // namespace

class TestPage : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;

    std::string recorded(const Scenario& scenario, const char* name) const {
        const QString path = m_folder.filePath(QLatin1String(name));
        if (!QFile::exists(path))
            record(scenario, path);
        return path.toStdString();
    }
    QByteArray pageOf(const PageRequest& request) const { return bytesOf(pageText(request)); }

private slots:
    void everyRoundIsChosenOnce() {
        for (const std::size_t count : {1, 2, 7, 1000}) {
            const auto order = mostTellingFirst({count, {count / 2}, {count - 1}});
            QCOMPARE(order.size(), count);
            QCOMPARE(std::set<std::size_t>(order.begin(), order.end()).size(), count);
        }
        const auto order = mostTellingFirst({1000, {400}, {700}});
        const std::vector<std::size_t> first(order.begin(), order.begin() + 12);
        QCOMPARE(first,
            (std::vector<std::size_t>{0, 1, 2, 998, 999, 399, 400, 401, 700, 701, 500, 501}));
    }

    void scriptAndStyleAreTheOnesAllowed() {
        PageRequest request;
        request.runs = {recorded(smallScenario(ArchitectureKind::Ring, 4, true), "ring")};
        const QByteArray page = pageOf(request);
        const QByteArray script = block(page, "<script>", "</script>");
        QVERIFY(script.contains("class Clock"));
        QVERIFY(page.contains("script-src " + hashOf(script)));
        QVERIFY(page.contains("style-src " + hashOf(block(page, "<style>", "</style>"))));
        QVERIFY(!QString::fromUtf8(page).contains(QRegularExpression(R"(\{\{[\w-]+\}\})")));
        // What the policy would refuse, and what would be asked for from elsewhere.
        static const QRegularExpression refused(
            QStringLiteral("<[^>]*\\s(style|on[a-z]+|src|href=\"[^#])="));
        QString markup = QString::fromUtf8(page);
        markup.remove(QString::fromUtf8(script));
        QVERIFY2(!refused.match(markup).hasMatch(), qPrintable(refused.match(markup).captured()));
    }

    void aPageIsAScenarioFile() {
        Scenario scenario = smallScenario(ArchitectureKind::Ring, 4, true);
        PageRequest request;
        request.runs = {recorded(scenario, "ring")};
        const std::string path = m_folder.filePath(QStringLiteral("ring.html")).toStdString();
        writePage(request, path);
        QVERIFY(scenarioFromFile(path) == scenario);
    }

    void textsStayTexts() {
        const char* const hostile
            = "</script></style><img src=x onerror=alert(1)>{{script}}<!--\"'&amp;\xe2\x80\xa8";
        Scenario scenario = smallScenario(ArchitectureKind::Ring, 3, false);
        scenario.name = scenario.notes = hostile;
        PageRequest request;
        request.runs = {recorded(scenario, "hostile")};
        request.title = request.note = QString::fromUtf8(hostile);
        request.moments = {{1, 0.5, QString::fromUtf8(hostile)}};
        const std::string path = m_folder.filePath(QStringLiteral("hostile.html")).toStdString();
        writePage(request, path);
        const QByteArray page = pageOf(request);
        QVERIFY(!page.contains("<img"));
        QCOMPARE(page.count("</script>"), 3);
        QCOMPARE(page.count("<!--"), 0);
        QVERIFY(scenarioFromFile(path) == scenario);
    }

    void nothingTellsOfTheComputer() {
        PageRequest request;
        request.runs = {recorded(smallScenario(ArchitectureKind::Ring, 4, true), "ring")};
        const QByteArray page = pageOf(request);
        const RunReader reader(request.runs.front());
        QVERIFY(!page.contains(m_folder.path().toUtf8()));
        for (const std::string& word : {reader.host().system, reader.host().processor})
            QVERIFY(word.empty() || !page.contains(bytesOf(word)));
    }

    void aPageKeepsItsSize() {
        PageRequest request;
        request.runs = {recorded(scenarioFromJson(builtInScenarios().front().text), "first-run")};
        const QByteArray page = pageOf(request);
        QVERIFY2(page.size() < 275'000, qPrintable(QString::number(page.size())));
        const qsizetype player = block(page, "<script>", "</script>").size();
        QVERIFY2(player < 124'000, qPrintable(QString::number(player)));
        const qsizetype still = block(page, "<noscript>", "</noscript>").size();
        QVERIFY2(still > 2000 && still < 55'000, qPrintable(QString::number(still)));
    }

    void theRingIsClosedAroundDeadWorkers() {
        const Scenario scenario = withSettings(scenarioFromJson(builtInScenarios().front().text),
            {"training.epochs=1", "architecture.kind=eager-solo", "architecture.on_death=continue",
                R"(faults=[{"at":{"step":20},"node":"worker-3","action":"kill"}])"});
        PageRun run = readPageRun(recorded(scenario, "death.ringside"), [] { return true; });
        run.result = pageResult(run, runAnswer(readComparedRun(run.file)));
        const auto data
            = nlohmann::json::parse(pageData(run, {}, 1, [](double) { return true; }).json);
        const auto& scenes = data["scenes"];
        const int item = data["panel"]["rows"]["item"], description = scenes["items"][item][1];
        QVERIFY(scenes["words"][description].get<std::string>().contains("W3: dead"));
        const auto isBypass = [](const nlohmann::json& word) {
            return word.get<std::string>().ends_with("in transit from W2 to W0.");
        };
        QVERIFY(std::ranges::any_of(scenes["words"], isBypass));
    }

    void everyKindKeepsItsSize_data() {
        QTest::addColumn<Scenario>("scenario");
        QTest::addColumn<int>("most");
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        scenario.training.epochs = byTier(1, 1, 3);
        for (const Architecture& kind : catalog()) {
            scenario.architecture.kind
                = splitsModel(kind.kind) ? ArchitectureKind::Ring : kind.kind;
            QTest::newRow(kind.id.data())
                << (splitsModel(kind.kind) ? adaptedTo(scenario, kind.kind) : scenario)
                << (splitsModel(kind.kind)                                     ? 300'000
                           : updatesOnArrival(kind.kind) || isEager(kind.kind) ? 240'000
                           : hasChunkValues(scenario) || kind.kind == ArchitectureKind::Tree
                           ? 214'000
                           : 197'000);
        }
        scenario.architecture.kind = ArchitectureKind::Ring;
        scenario.cluster.workers = 24;
        QTest::newRow("24 workers") << scenario << 550'000;
    }
    void everyKindKeepsItsSize() {
        QFETCH(Scenario, scenario);
        QFETCH(int, most);
        PageRequest request;
        request.runs = {recorded(scenario, QTest::currentDataTag())};
        const qsizetype size = pageOf(request).size();
        QVERIFY2(size < most, qPrintable(QString::number(size)));
    }

    void chosenRoundsAlone() {
        PageRequest request;
        request.runs = {recorded(smallScenario(ArchitectureKind::Ring, 4, true), "ring")};
        request.rounds = {2, 4};
        QVERIFY(pageOf(request).contains("3 of 8"));
    }

    void whatIsStoppedLeavesNothing() {
        PageRequest request;
        request.runs = {recorded(smallScenario(ArchitectureKind::Ring, 4, true), "ring")};
        double furthest = 0;
        request.goesOn = [&](double done) {
            furthest = std::max(furthest, done);
            return done < 0.5;
        };
        const QString path = m_folder.filePath(QStringLiteral("stopped.html"));
        QVERIFY_EXCEPTION_THROWN(writePage(request, path.toStdString()), PageStopped);
        QVERIFY(furthest >= 0.5);
        QVERIFY(!QFile::exists(path));
    }

    void theDialogWritesWhatItShows() {
        const QString run = QString::fromStdString(
            recorded(smallScenario(ArchitectureKind::Ring, 4, true), "ring"));
        PageMoment shown{3, 12.5, QStringLiteral("W2 is late")};
        QDialog dialog;
        WritingBox box(&dialog);
        PageExportForm form(box, {run}, [&] { return shown; });
        form.findChild<QLineEdit*>()->setText(QStringLiteral("Who waits?"));
        form.addBookmark();
        shown = {5, 0, QStringLiteral("again")};
        form.addBookmark();
        QCOMPARE(form.request().moments.size(), std::size_t(2));
        QVERIFY(form.request().moments.back() == shown);
        QSignalSpy written(&box, &WritingBox::written);
        const QString path = m_folder.filePath(QStringLiteral("dialog.html"));
        form.write(path);
        QVERIFY(box.isWriting());
        QVERIFY(written.wait(hangTimeoutMs));
        QCOMPARE(written.front().front().toString(), QString());
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray page = file.readAll();
        QVERIFY(page.contains("<h1>Who waits?</h1>"));
        QVERIFY(page.contains("<a href=\"#round=4&amp;t=12.5\">W2 is late</a>"));
    }

    void speaksTheLanguageOfTheWindow() {
        loadLanguage(QStringLiteral("de"));
        PageRequest request;
        request.runs = {recorded(smallScenario(ArchitectureKind::Ring, 4, true), "ring")};
        const QByteArray page = pageOf(request);
        loadLanguage(QStringLiteral("en"));
        QVERIFY(page.contains("<html lang=\"de\">"));
        QVERIFY(page.contains("Zeitachse"));
    }
};

QTEST_MAIN(TestPage)
#include "engine/scenario/partition/chunk_map.h"
#include "tst_page.moc"
