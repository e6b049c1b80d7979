// SPDX-License-Identifier: GPL-3.0-or-later
// "changes": settings that are planned to change while a run goes on.
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"

#include <nlohmann/json.hpp>

#include <QTest>

using namespace ringside;

namespace {

QStringList faultsOf(const std::string& changes) {
    QStringList faults;
    try {
        withSetting({}, "changes=" + changes);
    } catch (const ScenarioError& error) {
        for (const Fault& fault : error.faults())
            faults << QString::fromStdString(fault.path + ": " + fault.sentence);
    }
    return faults;
}

} // namespace

class PlannedChanges : public QObject {
    Q_OBJECT
private slots:
    void areReadAndWritten() {
        const Scenario scenario = withSetting({},
            R"(changes=[{"at":{"cluster_s":4},"path":"cluster.stragglers","value":[{"kind":"fixed","worker":1}]},
                        {"at":{"cluster_s":1.5},"path":"cluster.bandwidth_bits_per_s","value":5e7}])");
        QCOMPARE(scenario.changes.size(), std::size_t{2});
        QCOMPARE(scenario.changes[0].clusterS, 4.0);
        QCOMPARE(scenario.changes[1].path, std::string("cluster.bandwidth_bits_per_s"));
        QVERIFY(orderOfChanges(scenario) == (std::vector<std::size_t>{1, 0}));
        const auto json = scenarioToJson(scenario);
        QCOMPARE(json["changes"][1]["value"].get<double>(), 5e7);
        QCOMPARE(json["changes"][0]["value"][0]["worker"].get<int>(), 1);
        QVERIFY(scenarioFromJson(scenarioToText(scenario)) == scenario);
        const Scenario other = withSetting(scenario, "changes[1].value=7e7");
        QVERIFY(!(other == scenario));
    }
    void whatIsWrongIsNamed_data() {
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("fault");
        const auto row = [](const char* name, const char* change, const char* fault) {
            QTest::newRow(name) << QString::fromUtf8(change) << QString::fromUtf8(fault);
        };
        row("no field of a running run",
            R"("at":{"cluster_s":4},"path":"training.batch","value":5)",
            "changes[0].path: training.batch cannot change during a run; only "
            "architecture.quorum, ");
        row("out of range", R"("at":{"cluster_s":4},"path":"cluster.loss","value":2)",
            "changes[0].value: must be from 0 to 0.5, got 2");
        row("wrong type", R"("at":{"cluster_s":4},"path":"cluster.latency_s","value":"long")",
            "changes[0].value: must be a number");
        row("in a list",
            R"("at":{"cluster_s":4},"path":"cluster.stragglers","value":[{"kind":"fixed","worker":9}])",
            "changes[0].value[0].worker: must name one of the workers 0 to 3, got 9");
        row("no value", R"("at":{"cluster_s":4},"path":"cluster.loss")",
            "changes[0].value: is required");
        row("a step", R"("at":{"step":4},"path":"cluster.loss","value":0)",
            "changes[0].at: must be {\"cluster_s\": seconds}");
        row("too late", R"("at":{"cluster_s":-1},"path":"cluster.loss","value":0)",
            "changes[0].at.cluster_s: must be from 0 to");
        row("unknown", R"("at":{"cluster_s":1},"path":"cluster.loss","value":0,"until":3)",
            "changes[0].until: ");
    }
    void whatIsWrongIsNamed() {
        QFETCH(QString, change);
        QFETCH(QString, fault);
        const QStringList faults = faultsOf("[{" + change.toStdString() + "}]");
        QCOMPARE(faults.size(), 1);
        QVERIFY2(faults[0].startsWith(fault), qPrintable(faults[0]));
    }
    /// A later value may need an earlier one, whatever the order of the list.
    void eachIsCheckedWhenItComes() {
        const std::string first
            = R"({"at":{"cluster_s":1},"path":"cluster.nodes","value":[{"node":"worker-1"}]})";
        const std::string second
            = R"({"at":{"cluster_s":2},"path":"cluster.nodes[0].latency_s","value":0.1})";
        QCOMPARE(faultsOf('[' + second + ',' + first + ']'), QStringList());
        QVERIFY(!faultsOf('[' + second + ']').isEmpty());
    }
    void onlySomeFieldsAreLive() {
        QVERIFY(isLiveField("cluster.loss"));
        QVERIFY(isLiveField("cluster.nodes[2].latency_s"));
        QVERIFY(!isLiveField("cluster.losses"));
        QVERIFY(!isLiveField("cluster.workers"));
        QVERIFY(!isLiveField("cluster"));
        QVERIFY(!isLiveField(""));
    }
};

QTEST_GUILESS_MAIN(PlannedChanges)
#include "tst_planned_changes.moc"
