// SPDX-License-Identifier: GPL-3.0-or-later
// No text of a scene overprints another, whatever the font and the language.
#include "engine/answer/simulated_result.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/window_texts.h"
#include "tests/views/session/recorded_run.h"
#include "tests/views/stage/text_recorder.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/page/page_run.h"
#include "views/portable/panel/worker_rows.h"
#include "views/portable/scene/deciding_scene.h"
#include "views/portable/scene/step_bars_scene.h"
#include "views/stage/stage_painter.h"

#include <QFontDatabase>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

/// A setup beside its baseline, as the Run tab has it.
struct ShownSetup {
    explicit ShownSetup(const ComparedSetup& setup) {
        Scenario scenario = setup.scenario;
        scenario.training.steps = updatesOnArrival(scenario.architecture.kind) ? 32 : 4;
        const QTemporaryDir folder;
        record(scenario, folder.filePath("run.ringside"));
        run = readPageRun(
            folder.filePath("run.ringside").toStdString(), [] { return true; }, false);
        RoundReader reader(run.file, scenario);
        slice = run.slice(reader, 1);
        index = SliceIndex(slice, scenario);
        facts = simulatedFacts(setup, false);
    }
    PageRun run;
    RoundSlice slice;
    SliceIndex index;
    AnswerFacts facts;
};

QStringList overprinted(const std::function<void(QPainter&)>& paint) {
    TextRecorder recorder;
    QPainter painter(&recorder);
    paint(painter);
    const std::vector<TextRecorder::Text>& texts = recorder.texts();
    QStringList faults;
    for (auto text = texts.begin(); text != texts.end(); ++text)
        for (auto other = texts.begin(); other != text; ++other)
            if (text->box.adjusted(0.5, 0.5, -0.5, -0.5).intersects(other->box))
                faults << text->words + " | " + other->words;
    return texts.empty() ? QStringList{"no text"} : faults;
}

/// Without messages, which pass over the labels of a schedule.
QStringList faultsOfStage(const ShownSetup& shown, const PageResult& result, const QFont& font) {
    const LensClock clock(shown.slice);
    QStringList faults;
    // At 1280x720 with Details, while presenting, and on a phone.
    for (const auto& [size, pixels] :
        {std::pair{QSizeF(660, 315), 13}, {{770, 450}, 20}, {{380, 470}, 13}}) {
        QFont sized = font;
        sized.setPixelSize(pixels);
        const SceneContext context = result.contextFrom(
            {.baseline = result.answer.baseline.value_or(AnswerSide()).scenario});
        StagePainter stage(
            shown.run.scenario(), Theme::light(), sized, {QPointF(), size}, false, context);
        RoundSlice quiet = shown.slice;
        const bool isSchedule
            = shown.run.scenario().architecture.kind == ArchitectureKind::Pipeline;
        if (isSchedule)
            quiet.messages.clear();
        stage.setStep(shown.run.scenario(), quiet, SliceIndex(quiet, shown.run.scenario()),
            shown.run.annotator);
        for (const double share : {0.1, 0.3, 0.55, 0.8}) {
            StageFrame frame = shown.run.annotator.annotated(
                cardsAt(shown.slice, shown.index, clock.at(share * clock.duration())), shown.slice);
            faults << overprinted([&](QPainter& painter) {
                stage.paintGround(painter);
                stage.paintMoment(painter, frame, {.badge = "1 s = 1.25 ms"});
            });
        }
    }
    return faults;
}

QStringList faultsOfPanel(const ShownSetup& shown, const PageResult& result, const QFont& font) {
    QStringList faults;
    for (const auto& [width, pixels] : {std::pair{490.0, 14.0}, {490, 20}, {370, 14}}) {
        const QRectF area(0, 0, width, 260);
        std::vector<StageScene> scenes;
        if (!result.answer.deciding.isEmpty())
            scenes.push_back(decidingScene(result.answer.deciding, area, pixels, 80));
        if (result.bars)
            scenes.push_back(stepBarsScene(*result.bars, {}, area, pixels).scene);
        if (result.waits)
            scenes.push_back(WorkerRows(*result.waits, shown.run.contributions,
                shown.run.contributions.isEager() ? 2 : -1, WorkerRows::Marks::Replay, area, pixels)
                    .scene());
        for (const StageScene& scene : scenes)
            faults << overprinted(
                [&](QPainter& painter) { paintScene(painter, {.font = font}, scene, {}); });
    }
    return faults;
}

} // namespace

class SceneTextsTest : public QObject {
    Q_OBJECT
private slots:
    void noTwoTextsOverlap_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("settings");
        for (const Architecture& row : catalog()) {
            QTest::addRow("%s", std::string(row.id).c_str())
                << int(row.kind) << QString("workers=8");
            QTest::addRow("%s, slow", std::string(row.id).c_str())
                << int(row.kind)
                << QString(
                       R"(bandwidth=10Mbit/s stragglers=[{"kind":"fixed","worker":3,"factor":4}])");
        }
        QTest::addRow("racks") << int(ArchitectureKind::Ring)
                               << QString("workers=8 cluster.racks=2");
        QTest::addRow("enlarged") << int(ArchitectureKind::Pipeline)
                                  << QString("bandwidth=1Mbit/s");
    }
    void noTwoTextsOverlap() {
        QFETCH(const int, kind);
        QFETCH(const QString, settings);
        Scenario start = scenarioFromJson(builtInScenarios().front().text);
        for (const QString& setting : settings.split(u' '))
            start = withSetting(start, setting.toStdString());
        const ScenarioRequest before = ScenarioRequest(start).withArchitecture(
            kind == int(ArchitectureKind::Ring) ? ArchitectureKind::Ps : ArchitectureKind::Ring);
        const ShownSetup shown(
            afterChoice(ComparedSetup(before), before.withArchitecture(ArchitectureKind(kind))));
        QStringList faults;
        for (const char* language : {"de", "en"}) {
            const WindowTexts texts(language);
            const PageResult result = pageResult(shown.run, makeAnswer(shown.facts));
            QVERIFY(result.waits);
            for (const char* family : {"Noto Sans", "DejaVu Sans"}) {
                if (!QFontDatabase::hasFamily(family))
                    QSKIP("needs the fonts Noto Sans and DejaVu Sans");
                for (const QString& fault : faultsOfStage(shown, result, QFont(family))
                        + faultsOfPanel(shown, result, QFont(family)))
                    faults << QString("%1, %2: %3").arg(family, language, fault);
            }
        }
        faults.removeDuplicates();
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join("; ")));
    }

    void aTextStaysInItsBoxInAWideFont() {
        const QRectF box(0, 0, 200, 30);
        for (const int spacing : {100, 130, 160, 300}) {
            StageScene scene;
            scene.write(box, {"With 8 workers (baseline)", "Baseline"}, 20, {Ink::Text, -1, true});
            scene.write(box, {"W0"}, 20, {.align = -1, .flow = TextStyle::Flow::Continues});
            StageStyle style;
            style.font.setLetterSpacing(QFont::PercentageSpacing, spacing);
            TextRecorder recorder;
            QPainter painter(&recorder);
            paintScene(painter, style, scene, {});
            QVERIFY(!recorder.texts().empty());
            for (double left = 0; const TextRecorder::Text& text : recorder.texts()) {
                QVERIFY(text.box.left() >= left - 0.01 && text.box.right() <= box.right() + 0.5);
                left = text.box.right();
            }
        }
    }
};

QTEST_MAIN(SceneTextsTest)
#include "tst_scene_texts.moc"
