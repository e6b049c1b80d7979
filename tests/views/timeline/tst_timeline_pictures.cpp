// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/word_meter.h"
#include "tests/views/timeline/timeline_bench.h"

#include <QBuffer>
#include <QPainter>
#include <QSvgGenerator>

#include <algorithm>

using namespace ringside;

namespace {

Scenario builtIn(std::string_view name) {
    return scenarioFromJson(
        std::ranges::find(builtInScenarios(), name, &BuiltInScenario::name)->text);
}

QStringList paintedTexts(const TimelineView& view) {
    WordMeter meter(view.size());
    QPainter painter(&meter);
    view.paint(painter, view.rect());
    painter.end();
    QStringList texts;
    for (const MeasuredWords& words : meter.words())
        texts << words.text;
    return texts;
}

} // namespace

class TestTimelinePictures : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QFont font(QStringLiteral("Noto Sans"));
        font.setPixelSize(13);
        QApplication::setFont(font);
    }

    void exportsAsVectors() {
        const Scenario scenario = smallScenario(ArchitectureKind::Ring, 4, true);
        TimelineBench bench(scenario);
        bench.add(simulated(scenario));
        QBuffer buffer;
        QSvgGenerator svg;
        svg.setOutputDevice(&buffer);
        svg.setResolution(96);
        QPainter painter(&svg);
        bench.view.paint(painter, QRectF(0, 0, 660, 260));
        painter.end();
        QVERIFY(buffer.data().contains("Timeline"));
        QVERIFY(!buffer.data().contains("<image"));
    }

    void aShardedStepIsLabelled() {
        const Scenario scenario = adapt(builtIn("first-run"), ArchitectureKind::Sharded).scenario;
        TimelineBench bench(withSetting(scenario, "training.steps=4"));
        bench.add(simulated(bench.store.scenario()));
        const QStringList texts = paintedTexts(bench.view);
        for (const char* label : {"forward", "backward", "AG", "RS", "AG allgather"})
            QVERIFY2(texts.contains(label), label);
    }

    /// 64 lanes of two pixels, whose workers compute nearly all the time.
    void overlapIsVisibleOnThinLanes() {
        const Scenario scenario = builtIn("llama-3-8b");
        TimelineBench bench(scenario, {780, 200});
        bench.add(simulated(scenario));
        QVERIFY(paintedTexts(bench.view).join(' ').contains("overlapped sending (1 worker in"));
        const QImage plot = bench.view.grab(bench.view.layoutOfLanes().plot.toRect()).toImage();
        int sending = 0;
        for (int y = 0; y < plot.height(); ++y)
            for (int x = 0; x < plot.width(); ++x)
                sending += plot.pixelColor(x, y) == Theme::light().fill(NodeState::Send);
        QVERIFY2(sending > plot.width() * plot.height() / 20, qPrintable(QString::number(sending)));
    }

    /// While the lens still loops the first round, the next two come beside it; later ones do not
    /// move the lanes.
    void theFirstRoundsFillThePicture() {
        const Scenario scenario = smallScenario(ArchitectureKind::Ring, 4, true, 8);
        const RunBatch all = simulated(scenario);
        TimelineBench bench(scenario);
        RunBatch part = all;
        part.rounds.resize(1);
        bench.add(part);
        QCOMPARE(bench.view.range().to, all.rounds[0].end.seconds());
        for (std::size_t i = 1; i < all.rounds.size(); ++i) {
            RunBatch next;
            next.rounds = {all.rounds[i]};
            bench.add(next);
        }
        QCOMPARE(bench.player.slice().round.step, Step(0));
        QCOMPARE(bench.view.range().from, all.rounds[0].begin.seconds());
        QCOMPARE(bench.view.range().to, all.rounds[2].end.seconds());
    }
};

QTEST_MAIN(TestTimelinePictures)
#include "tst_timeline_pictures.moc"
