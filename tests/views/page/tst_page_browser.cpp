// SPDX-License-Identifier: GPL-3.0-or-later
// A page as its readers see it: the same picture as in the window, and nothing that a browser
// minds.
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/words/catalog_words.h"
#include "tests/support/browser.h"
#include "tests/support/numbers.h"
#include "tests/views/session/recorded_run.h"
#include "views/page/page_writer.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/stage/node_card.h"
#include "views/portable/stage/stage_labels.h"
#include "views/stage/stage_view.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

/// The window's stage with a whole run in it.
struct Window {
    explicit Window(const std::string& file)
        : reader(file)
        , rounds(file, reader.scenario()) {
        stage.setScenario(reader.scenario());
        stage.beginRun(reader.scenario());
        std::vector<ChangeEvent> changes;
        for (bool more = true; more;) {
            const RunBatch batch = reader.read();
            stage.addRows(batch);
            annotator.add(batch);
            changes.insert(changes.end(), batch.changes.begin(), batch.changes.end());
            count += batch.rounds.size();
            more = batch.more;
        }
        stage.setChanges(changes);
    }
    /// Shows a round at a share of its length; the time since it began.
    double show(Step step, double share) {
        slice = roundFromFile(rounds, reader.scenario(), step);
        const Time length = slice.round.end - slice.round.begin;
        const Time since{std::int64_t(double(length.ps) * share)};
        stage.setSlice(slice);
        stage.setMoment(slice.round.begin + since, {});
        return since.seconds();
    }

    RunReader reader;
    RoundReader rounds;
    RoundSlice slice;
    StageView stage;
    FrameAnnotator annotator{reader.scenario()};
    std::size_t count = 0;
};

/// The title, the descriptions and the shapes of step %1 at time %2, in layout %3.
const QString shownOnPage = QStringLiteral(
    "(({ runs: [run], stages, shownAt }) => { const round = run.roundAt(%1), t = %2;"
    " const items = shownAt(round.uses, t); run.scenes.stepTexts = round.texts;"
    " return { head: stages[0].title(round, t, false),"
    " said: items.map(item => run.scenes.description(item)),"
    " shapes: items.flatMap(item => run.scenes.shapes(item, %3)) }; })(ringside)");

/// What the GUI paints of a frame, apart from its links.
std::vector<SceneShape> shapesInWindow(const Window& window, const Scenario& scenario,
    const QSizeF& size, const SceneContext& context) {
    const StageLayout layout = layoutStage(scenario, {QPointF(), size}, 1, false, context);
    const StageFrame& frame = window.stage.frame();
    StageScene scene;
    if (layout.scene)
        scene = sceneOf({scenario, window.slice, SliceIndex(window.slice, scenario), context,
                            &window.annotator},
            layout.scene->area, layout.scene->textSize);
    else
        for (const PlacedMark& mark : placeMarks(frame, layout))
            scene.add(markShape(mark, layout, markDetail(frame, layout)));
    for (const NodeFrame& node : frame.nodes) {
        const CardLook look = cardLook(node, layout.cards[std::size_t(node.rank)].style);
        drawCard(scene, layout, look, node.progress.value_or(0));
        drawCardExtras(scene, layout, look);
    }
    drawLabels(
        scene, layout, linksOf(scenario), stageLabels(frame, layout, trafficSentence(scenario)));
    std::erase_if(
        scene.shapes, [&](const SceneShape& shape) { return !shape.lifetime.contains(frame.at); });
    return scene.shapes;
}

bool isAlike(const SceneShape& shape, Time at, const QJsonValue& drawn) {
    const QJsonValue rect = drawn[u"rect"];
    const QRectF place(
        rect[0].toDouble(), rect[1].toDouble(), rect[2].toDouble(), rect[3].toDouble());
    // Key frames approximate a message's path, and a trigger is far shorter than the page's times
    // are meant for.
    const bool isTrigger = shape.kind == SceneShape::Kind::Polygon && shape.ink == Ink::Sending;
    const double tolerance = isTrigger ? 10 : shape.ink == Ink::Sending ? 5 : 1;
    return drawn[u"kind"].toInt() == int(shape.kind)
        && drawn[u"ink"].toString().toStdString() == inkNames[std::size_t(shape.ink)]
        && drawn[u"text"].toString().section(u'\n', 0, 0) == shape.text
        && std::abs(drawn[u"arc"][1].toDouble() - shape.arcLength) < 0.002
        && std::abs(place.width() - shape.rectAt(at).width()) < 1
        && QLineF(place.center(), shape.rectAt(at).center()).length() < tolerance;
}

} // namespace

class TestPageBrowser : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<Browser> m_browser;

    QString path(const QString& name) const { return m_folder.filePath(name); }
    /// Records the scenario and opens its page.
    QString open(const Scenario& scenario, const QString& name, PageRequest request = {}) {
        const QString run = path(name + QStringLiteral(".ringside"));
        record(scenario, run);
        request.runs = {run.toStdString()};
        writePage(request, path(name + QStringLiteral(".html")).toStdString());
        return m_browser->open(path(name + QStringLiteral(".html"))) ? run : QString();
    }
    void focusPlayer() {
        m_browser->value(QStringLiteral("document.getElementById('lanes').focus()"));
    }
    QString now() { return m_browser->value(QStringLiteral("location.hash")).toString(); }
    /// The page shows a moment at the same second of its replay as the GUI.
    void compareClock(const RoundSlice& slice, int round, double t) {
        const LensClock clock(slice);
        const QString call = "ringside.clockOf(ringside.runs[0].roundAt(%1)).screenAt(%2)";
        const double onPage = m_browser->value(call.arg(round).arg(t, 0, 'g', 17)).toDouble();
        const double expected = clock.screenAt(slice.round.begin + Time::fromSeconds(t));
        QVERIFY2(std::abs(onPage - expected) < 0.005 * clock.duration(),
            qPrintable(QString("%1 instead of %2").arg(onPage).arg(expected)));
    }

    void compareScenes(const Window& window, const Scenario& scenario, int round, double t) {
        const StageFrame& frame = window.stage.frame();
        // A page has three widths of its first picture, and then of the other one.
        SceneContext context = withSimulatedSteps(
            {.picture = Picture::Automatic}, scenario, window.annotator.values(), round + 1);
        for (const int version : {0, 2, 3, 5}) {
            if (version == 3 && !hasBothPictures(scenario, context))
                break;
            if (version == 3)
                context.picture
                    = showsValues(scenario, context) ? Picture::Network : Picture::Values;
            context.omitsImages
                = !m_browser
                       ->value(QString("ringside.runs[0].roundAt(%1).texts.some(word => "
                                       "ringside.runs[0].scenes.word(word).length === 196)")
                               .arg(round))
                       .toBool();
            const QSizeF size = version % 3 == 0 ? QSizeF(960, 440) : QSizeF(380, 470);
            const QJsonValue shown
                = m_browser->value(shownOnPage.arg(round).arg(t, 0, 'g', 17).arg(version));
            QCOMPARE(shown[u"head"].toString(), titleOf(frame));
            for (const NodeFrame& node : frame.nodes) {
                const QString said = shortName(node.rank, scenario.cluster.workers) + ": "
                    + nodeInWords(node) + '.';
                QVERIFY2(shown[u"said"].toArray().contains(said), qPrintable(said));
            }
            QJsonArray drawn = shown[u"shapes"].toArray();
            for (const SceneShape& shape : shapesInWindow(window, scenario, size, context)) {
                const auto found = std::find_if(drawn.begin(), drawn.end(),
                    [&](const QJsonValue& one) { return isAlike(shape, frame.at, one); });
                QVERIFY2(found != drawn.end(),
                    qPrintable(QString("round %1: kind %2, \"%3\" at %4, %5")
                            .arg(round)
                            .arg(int(shape.kind))
                            .arg(shape.text)
                            .arg(shape.rect.center().x())
                            .arg(shape.rect.center().y())));
                drawn.erase(found);
                ++m_compared;
            }
            for (const auto& link : drawn)
                QCOMPARE(link.toObject()[u"kind"].toInt(), int(SceneShape::Kind::FlatLine));
        }
    }
    std::size_t m_compared = 0;

private slots:
    void initTestCase() {
        if (Browser::program().isEmpty())
            QSKIP("needs the program chromium");
        m_browser = std::make_unique<Browser>();
    }

    void showsWhatTheWindowShows_data() {
        QTest::addColumn<Scenario>("scenario");
        for (const Architecture& kind : catalog())
            QTest::newRow(kind.id.data()) << smallScenario(kind.kind, 4, true, 6);
        QTest::newRow("crowd") << smallScenario(ArchitectureKind::Ring, 14, false, 3);
        Scenario broken = smallScenario(ArchitectureKind::Ring, 4, false, 8);
        broken.faults = {{.step = 1, .node = "worker-1", .action = FaultAction::Slow, .factor = 3},
            {.step = 3, .node = "worker-2", .action = FaultAction::Freeze},
            {.clusterS = 0.2, .node = "worker-2", .action = FaultAction::Resume}};
        QTest::newRow("faults") << broken;
        Scenario cut = smallScenario(ArchitectureKind::Ring, 4, false, 8);
        cut.faults = {
            {.clusterS = 0.03, .node = "worker-0", .action = FaultAction::Cut, .peer = "worker-1"},
            {.clusterS = 0.09,
                .node = "worker-0",
                .action = FaultAction::Heal,
                .peer = "worker-1"}};
        QTest::newRow("cut") << cut;
    }
    void showsWhatTheWindowShows() {
        QFETCH(Scenario, scenario);
        const QString run = open(scenario, QLatin1String(QTest::currentDataTag()));
        QVERIFY(!run.isEmpty());
        Window window(run.toStdString());
        QVERIFY(window.count >= 3);
        m_compared = 0;
        int instant = 0;
        for (const Step round : {Step(0), Step(1), Step(window.count) - 1})
            for (const double share : {0.1, 0.62, 0.75, 0.88, 0.97}) {
                if (!isSampled(instant++, 2))
                    continue;
                const double t = window.show(round, share);
                compareClock(window.slice, int(round), t);
                compareScenes(window, scenario, int(round), t);
                if (QTest::currentTestFailed())
                    return;
            }
        QVERIFY(m_compared > 0);
        QCOMPARE(m_browser->complaints(), QStringList());
        QCOMPARE(m_browser->requests().size(), 1); // the file itself
    }

    void goesByKeys() {
        const Scenario scenario = smallScenario(ArchitectureKind::Ring, 4, true);
        QVERIFY(!open(scenario, QStringLiteral("keys")).isEmpty());
        focusPlayer();
        m_browser->press(QStringLiteral("Home"), 36);
        QCOMPARE(now(), QStringLiteral("#round=1&t=0"));
        m_browser->press(QStringLiteral("ArrowRight"), 39);
        QVERIFY(now().startsWith(QStringLiteral("#round=1&t=")) && !now().endsWith("t=0"));
        const QString firstStop = now();
        m_browser->press(QStringLiteral("ArrowRight"), 39);
        const QString secondStop = now();
        m_browser->press(QStringLiteral("ArrowLeft"), 37);
        QCOMPARE(now(), firstStop);
        m_browser->press(QStringLiteral("PageDown"), 34);
        QTRY_COMPARE(now(), secondStop);
        constexpr int shift = 8;
        m_browser->press(QStringLiteral("ArrowRight"), 39, shift);
        QCOMPARE(now(), QStringLiteral("#round=2&t=0"));
        m_browser->press(QStringLiteral("End"), 35);
        QVERIFY(now().startsWith(QStringLiteral("#round=8&t=")));
        QCOMPARE(m_browser->complaints(), QStringList());
    }

    /// From begin to end by one key: every step says something new, and all rounds come by.
    void tellsTheRunToThoseWhoListen() {
        QVERIFY(!open(smallScenario(ArchitectureKind::Ring, 3, true, 3), QStringLiteral("told"))
                .isEmpty());
        focusPlayer();
        m_browser->press(QStringLiteral("Home"), 36);
        QStringList story;
        for (QString before; before != now() && story.size() < 200;) {
            before = now();
            const QString said
                = m_browser->value(QStringLiteral("document.getElementById('said').textContent"))
                      .toString();
            QVERIFY2(story.isEmpty() || said != story.last(), qPrintable(said));
            story << said;
            m_browser->press(QStringLiteral("ArrowRight"), 39);
        }
        const QString all = story.join(QLatin1Char('\n'));
        for (const char* words : {"Step 1", "Step 3", "W1: computing", "in transit from W0 to W1"})
            QVERIFY2(all.contains(QLatin1String(words)), qPrintable(all));
    }

    void linksLeadToMoments() {
        PageRequest request;
        request.title = QStringLiteral("Who is late?");
        request.moments = {{2, 12.5, QStringLiteral("here")}, {4, 0, QStringLiteral("and here")}};
        QVERIFY(!open(
            smallScenario(ArchitectureKind::Ring, 4, true), QStringLiteral("moments"), request)
                .isEmpty());
        focusPlayer();
        m_browser->press(QStringLiteral("m"), 77);
        QCOMPARE(now(), QStringLiteral("#round=3&t=12.5"));
        m_browser->value(QStringLiteral("document.querySelectorAll('#moments a')[1].click()"));
        QTRY_COMPARE(m_browser->value(QStringLiteral("ringside.moment.index")).toInt(), 4);
        QCOMPARE(
            m_browser->value(QStringLiteral("document.querySelector('h1').textContent")).toString(),
            request.title);
    }

    void aStrangersRunRunsNothing() {
        const QString hostile = QStringLiteral("</script><script>ran = 1</script>"
                                               "<img src=x onerror=\"ran = 1\">{{script}}");
        Scenario scenario = smallScenario(ArchitectureKind::Ring, 3, false);
        scenario.name = scenario.notes = hostile.toStdString();
        PageRequest request;
        request.title = request.note = hostile;
        request.moments = {{1, 0, hostile}};
        const QString name = QStringLiteral("hostile");
        QVERIFY(!open(scenario, name, request).isEmpty());
        QCOMPARE(
            m_browser->value(QStringLiteral("typeof ran")).toString(), QStringLiteral("undefined"));
        QCOMPARE(
            m_browser->value(QStringLiteral("document.querySelector('h1').textContent")).toString(),
            hostile);
        QCOMPARE(m_browser->complaints(), QStringList());
        QCOMPARE(m_browser->requests().size(), 1);
        QVERIFY(scenarioFromFile(path(name + QStringLiteral(".html")).toStdString()) == scenario);
    }

    void fitsEveryScreen_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("desktop") << QSize(1280, 800);
        QTest::newRow("frame of a course") << QSize(800, 600);
        QTest::newRow("phone") << QSize(390, 844);
    }
    void fitsEveryScreen() {
        QFETCH(QSize, size);
        m_browser->resize(size);
        const QString name = QStringLiteral("size%1").arg(size.width());
        QVERIFY(!open(smallScenario(ArchitectureKind::EagerMajority, 4, true), name).isEmpty());
        QVERIFY(
            m_browser->value(QStringLiteral("document.documentElement.scrollWidth <= innerWidth"))
                .toBool());
        QCOMPARE(m_browser->complaints(), QStringList());
    }
};

QTEST_MAIN(TestPageBrowser)
#include "tst_page_browser.moc"
#include "views/portable/moment/simulated_steps.h"
