// SPDX-License-Identifier: GPL-3.0-or-later
// What is said of machines before a run: who has which nodes, how fast it will be, who was refused.
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/played_speed.h"
#include "engine/words/number_text.h"
#include "views/machines/machine_table.h"
#include "views/machines/speed_panel.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QTest>

using namespace ringside;

namespace {

Scenario ringOf(int workers) {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.architecture.kind = ArchitectureKind::Ring;
    scenario.cluster.workers = workers;
    return scenario;
}

GuestMachine machine(const QString& name, int cores, double roundTripS = 2e-4) {
    return {name, QStringLiteral("a processor"), QStringLiteral("x86-64-v3"), cores, 8, roundTripS,
        roundTripS};
}

QStringList column(const MachineTable& table, int column) {
    QStringList texts;
    for (int row = 0; row < table.rowCount(); ++row)
        texts << table.item(row, column)->text();
    return texts;
}

QJsonObject refused(const char* field, const char* theirs, const char* ours) {
    QJsonObject guest{{"name", "lab3"}, {"version", "1"}, {"protocol", 1}, {"maths", "x86-64-v3"},
        {"library", "2.36"}};
    QJsonObject host = guest;
    guest[QLatin1String(field)] = theirs;
    host[QLatin1String(field)] = ours;
    return {{"refused", guest}, {"coordinator", host}};
}

} // namespace

class TestMachines : public QObject {
    Q_OBJECT
private slots:
    void nodesGoWhereTheyWillBe() {
        MachineTable table;
        table.fill({machine("lab1", 4), machine("lab2", 4), machine("lab3", 1)}, ringOf(7), false);
        QCOMPARE(column(table, 4), QStringList({"W0 to W2", "W3 to W5", "W6"}));
        QCOMPARE(column(table, 1), QStringList({"4 of 8", "4 of 8", "1 of 8"}));
        table.fill({machine("lab1", 4), machine("lab2", 4), machine("lab3", 1)}, ringOf(2), false);
        QCOMPARE(column(table, 4), QStringList({"W0", "W1", ""}));
        QCOMPARE(column(table, 5), QStringList({"ready", "ready", "ready, unused"}));
    }

    /// In each of 2(w - 1) exchanges all send at once, and once more when the last has come. (That
    /// runs hear as much is checked by tests/hosts.)
    void machinesHearOfEachOtherWhenSomebodySends() {
        for (const int workers : {4, 8, 16}) {
            const StepCosts costs = stepCosts(ringOf(workers), 0.01);
            const double exchanges = 2 * workers - 1;
            std::vector<int> halves(std::size_t(workers), 0);
            std::fill(halves.begin() + workers / 2, halves.end(), 1);
            QCOMPARE(costs.talk(halves).words, 1.5 * exchanges);
            QCOMPARE(costs.talk(std::vector<int>(std::size_t(workers), 0)).bytes, 0.0);
            QVERIFY(costs.gradientSeconds > 0);
        }
    }

    void moreMachinesPayWhenGradientsTakeLong() {
        const StepCosts small{0.028, 1e-4}, large{0.5, 0.2};
        const Talk talk{13, 1e5};
        QVERIFY(small.speed(talk, 5e-4, 1e-8, 1) < small.speed(talk, 0, 0, 2));
        QVERIFY(large.speed(talk, 5e-4, 1e-8, 1) > large.speed(talk, 0, 0, 2));
        QCOMPARE(gradientsOfACore({0, 0, 0, 1}, {2, 4}), 1.5);
    }

    /// At a slow pace a run takes as long on machines as here: as long as the pace says.
    void thePaceHoldsForWhatIsPromised() {
        SpeedPanel panel;
        const Scenario scenario = ringOf(2);
        constexpr double pace = 1e-4;
        panel.setRun({machine("lab1", 4), machine("lab2", 4)}, scenario, 0, pace);
        QTRY_VERIFY(panel.speeds().has_value());
        QVERIFY(std::min(panel.speeds()->there, panel.speeds()->here) > pace);
        QStringList words;
        for (const QLabel* label : panel.findChildren<QLabel*>())
            words << label->text();
        const QString least = roughText(stepCosts(scenario, 0).runSeconds / pace);
        QCOMPARE(words.count(least), 2);
        QVERIFY2(words.join(u'\n').contains("the run takes at least " + least),
            qPrintable(words.join(u'\n')));
    }

    void refusalsSayWhatDiffers() {
        JoinedMachines machines(QStringLiteral("/bin/false"));
        machines.hear(refused("version", "0.9", "1.0"));
        QCOMPARE(machines.refusals().size(), 1);
        QVERIFY2(
            machines.refusals()[0].startsWith(
                "lab3 was rejected: that machine has Ringside 0.9, but this computer has 1.0."),
            qPrintable(machines.refusals()[0]));
        machines.hear(refused("maths", "baseline", "x86-64-v3"));
        QVERIFY(machines.refusals()[0].contains(
            "only the baseline kernels, but this run uses the x86-64-v3"));
        machines.hear(refused("library", "2.36", "2.41"));
        QVERIFY(machines.refusals()[0].contains("glibc 2.36, but this computer has 2.41"));
        machines.hear(refused("version", "0.9", "1.0")); // knocks again
        QCOMPARE(machines.refusals().size(), 3);
    }

    void wordsOfStrangersAreCut() {
        JoinedMachines machines(QStringLiteral("/bin/false"));
        const std::string long_(100000, 'x');
        machines.hear(refused("version", long_.c_str(), "1.0"));
        QVERIFY(machines.refusals()[0].size() < 400);
        machines.hear({{"refused", QJsonObject{{"version", 7}}}});
        QCOMPARE(machines.refusals().size(), 2);
    }
};

QTEST_MAIN(TestMachines)
#include "tst_machines.moc"
