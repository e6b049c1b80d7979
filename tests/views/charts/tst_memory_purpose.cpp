// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/memory_purpose_figure.h"
#include "views/portable/moment/run_store.h"

#include <QTest>

#include <set>

using namespace ringside;

class TestMemoryPurpose : public QObject {
    Q_OBJECT
private slots:
    void isEmptyWithoutARun() {
        const Figure figure = memoryPurposeFigure(RunStore());
        QVERIFY(figure.isEmpty());
        QVERIFY(!figure.emptyText.isEmpty());
    }

    void stacksFourPurposesPerNode() {
        Scenario scenario;
        scenario.architecture.kind = ArchitectureKind::Ps;
        scenario.cluster.workers = 1;
        scenario.model.layers = {99, 10}; // 4 kB
        scenario.training = {.batch = 250, .optimizer = Optimizer::Adam};
        RunStore store;
        store.begin(scenario);
        const Figure figure = memoryPurposeFigure(store);
        QCOMPARE(figure.x.title, "kB");
        QList<QList<double>> values;
        std::set<BarFill> fills;
        for (const FigureBarPart& part : figure.bars.parts) {
            values << part.values;
            fills.insert(part.fill);
        }
        QCOMPARE(values, (QList<QList<double>>{{4, 4}, {4, 4}, {0, 8}, {99, 0}}));
        QCOMPARE(fills.size(), 4U);
    }
};

QTEST_MAIN(TestMemoryPurpose)
#include "tst_memory_purpose.moc"
