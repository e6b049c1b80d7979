// SPDX-License-Identifier: GPL-3.0-or-later
// A curve over worker counts predicts what choosing each count in the setup bar gives.
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "views/charts/run_figures.h"
#include "views/charts/tried_curves.h"
#include "views/portable/scenario/architecture_options.h"
#include "views/scenario/background_estimates.h"
#include "views/scenario/forecast.h"
#include "views/session/measurements.h"
#include "views/setup/setup_bar.h"

#include <QComboBox>
#include <QTest>

#include <cmath>
#include <map>

using namespace ringside;

namespace {

ScenarioRequest requestWith(ArchitectureKind kind, const std::vector<Straggler>& stragglers) {
    Scenario example = scenarioFromJson(builtInScenarios().front().text);
    example.cluster.segmentBytes.reset();
    example.cluster.sharing = Sharing::Fifo; // quick to simulate
    example.training.epochs = 1;
    Scenario slowed = example;
    slowed.cluster.stragglers = stragglers;
    return ScenarioRequest(example).withEdit(example, slowed).withArchitecture(kind);
}

std::map<int, double> ownCurve(const ScenarioRequest& request) {
    std::map<int, double> seconds;
    const Figure figure = curvesFigure(
        request.adapted().scenario, {WorkerCurve(request)}, Measurements(), false, {});
    for (const FigureSeries& series : figure.series)
        for (const QPointF& point : series.points)
            seconds[static_cast<int>(point.x())] = point.y();
    return seconds;
}

ScenarioRequest editedRequest(const ScenarioRequest& request, const char* setting) {
    const Scenario shown = request.adapted().scenario;
    return request.withEdit(shown, withSetting(shown, setting));
}

void tryOut(TriedCurves& curves, const ScenarioRequest& request) {
    curves.setRequest(request);
    curves.use(request.adapted().scenario);
}

QStringList sortedNames(const TriedCurves& curves) {
    QStringList names = curveNames(curves.curves()).names;
    names.sort();
    return names;
}

/// By the counts up to 8 that the bar's list offers.
std::map<int, Scenario> choicesOf(const ScenarioRequest& request) {
    const Scenario shown = request.adapted().scenario;
    std::map<int, Scenario> chosen;
    SetupBar bar;
    bar.setScenario(shown, request);
    QObject::connect(&bar, &SetupBar::edited, [&](const Scenario& edited) {
        chosen[edited.cluster.workers] = request.withEdit(shown, edited).adapted().scenario;
    });
    for (QComboBox* list : bar.findChildren<QComboBox*>())
        for (int index = 0; list->accessibleName() == "Workers" && index < 8; ++index)
            if (list->model()->flags(list->model()->index(index, 0)).testFlag(Qt::ItemIsEnabled))
                emit list->activated(index);
    return chosen;
}

} // namespace

class WorkerCurveTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { BackgroundEstimates::instance().setBlocking(true); }
    void cleanupTestCase() { BackgroundEstimates::instance().setBlocking(false); }

    /// Two workers: 100 steps of 80 ms, and two hops with half of 53,032 bytes.
    void theStragglerStaysInSmallerClusters() {
        const auto curve
            = ownCurve(requestWith(ArchitectureKind::Ring, {{.worker = 3, .factor = 4}}));
        QVERIFY(std::abs(curve.at(2) - 100 * (0.08 + 2 * (1e-4 + 53032.0 / 2 / 12.5e6))) < 0.02);
        for (int workers = 3; workers <= 8; ++workers)
            QVERIFY(curve.at(workers) < curve.at(workers - 1));
    }

    void eachPointIsWhatTheBarGives_data() {
        QTest::addColumn<int>("kind");
        for (const Architecture& row : catalog())
            QTest::newRow(std::string(row.id).c_str()) << static_cast<int>(row.kind);
    }
    void eachPointIsWhatTheBarGives() {
        QFETCH(int, kind);
        const std::vector<std::vector<Straggler>> cases{
            {{.worker = 2, .factor = 2}, {.worker = 3, .factor = 4}},
            {{.kind = StragglerKind::Random, .delayS = 0.02}}};
        for (const std::vector<Straggler>& stragglers : cases) {
            const ScenarioRequest request
                = requestWith(static_cast<ArchitectureKind>(kind), stragglers);
            const std::map<int, double> curve = ownCurve(request);
            const std::map<int, Scenario> choices = choicesOf(request);
            QVERIFY(!choices.empty());
            QVERIFY(!curve.contains(1)); // a single worker has nobody to be slower than
            for (const auto& [workers, chosen] : choices) {
                if (workers == 1
                    || chosen.architecture.quorum != request.adapted().scenario.architecture.quorum)
                    continue;
                const auto own
                    = forecast(modelled(chosen, Measurements()), chosen.architecture.kind, workers);
                const double expected = own ? own->epochSeconds : 0;
                const double drawn = curve.contains(workers) ? curve.at(workers) : 0;
                QVERIFY2(drawn > 0 && std::abs(drawn / expected - 1) < 1e-6,
                    qPrintable(QString("%1 workers: %2, chosen %3")
                                   .arg(workers)
                                   .arg(drawn)
                                   .arg(expected)));
            }
        }
    }

    void theRingBesideAPipelineDoesNotDependOnTheChosenCount() {
        const ScenarioRequest four = requestWith(ArchitectureKind::Pipeline, {});
        const auto ringAtFour = [](const ScenarioRequest& request) {
            return ownCurve(request.withArchitecture(ArchitectureKind::Ring)).at(4);
        };
        QCOMPARE(ringAtFour(editedRequest(four, "workers=8")), ringAtFour(four));
    }

    void theChartStartsWithTheFirstPapersArchitectures() {
        TriedCurves curves;
        const ScenarioRequest servers
            = editedRequest(requestWith(ArchitectureKind::Ps, {}), "servers=4");
        curves.setRequest(servers.withArchitecture(ArchitectureKind::Ring));
        QCOMPARE(sortedNames(curves), QStringList({"1 server(s)", "Peer to peer", "Ring"}));
        tryOut(curves, servers);
        tryOut(curves, editedRequest(servers, "workers=8"));
        tryOut(curves, servers.withArchitecture(ArchitectureKind::Ring));
        QCOMPARE(sortedNames(curves),
            QStringList({"1 server(s)", "4 server(s)", "Peer to peer", "Ring"}));
    }

    void aCurveHasOnlyTheSettingsOfItsName() {
        TriedCurves curves;
        const auto ownCurveOf = [&curves](const ScenarioRequest& request) {
            curves = {};
            tryOut(curves, request);
            return std::ranges::max(curves.shown(), {}, &TriedCurves::Entry::lastUse).curve;
        };
        const ScenarioRequest slowed
            = requestWith(ArchitectureKind::Gossip, {{.worker = 3, .factor = 4}});
        const auto withWorkers = [](const ScenarioRequest& request, int workers) {
            Scenario edited = request.adapted().scenario;
            edited.cluster.workers = workers;
            return request.withEdit(request.adapted().scenario, edited);
        };
        const WorkerCurve alone = ownCurveOf(withWorkers(slowed, 1));
        QCOMPARE(alone.at(4).value_or(Scenario()).cluster.stragglers.size(),
            alone.base().cluster.stragglers.size());
        const ScenarioRequest eight = editedRequest(
            editedRequest(requestWith(ArchitectureKind::EagerQuorum, {}), "workers=8"), "quorum=8");
        QVERIFY(!ownCurveOf(eight).at(4));
        const WorkerCurve fewer = ownCurveOf(withWorkers(eight, 4));
        QCOMPARE(
            fewer.at(8).value_or(Scenario()).architecture.quorum, fewer.base().architecture.quorum);
    }

    void theLeastRecentlyUsedCurveGoesUnlessItIsPinned() {
        TriedCurves curves;
        const ScenarioRequest ring = requestWith(ArchitectureKind::Ring, {});
        const auto idOf = [&curves](ArchitectureKind kind) {
            for (const TriedCurves::Entry& entry : curves.shown())
                if (entry.curve.kind() == kind)
                    return entry.id;
            return 0;
        };
        tryOut(curves, ring);
        curves.setPinned(idOf(ArchitectureKind::P2p), true);
        for (const ArchitectureKind kind :
            {ArchitectureKind::Ps, ArchitectureKind::EagerSolo, ArchitectureKind::EagerMajority,
                ArchitectureKind::Gossip, ArchitectureKind::PsAsync})
            tryOut(curves, ring.withArchitecture(kind));
        QCOMPARE(curves.shown().size(), TriedCurves::maxShown);
        QVERIFY(idOf(ArchitectureKind::P2p) && idOf(ArchitectureKind::EagerSolo));
        QVERIFY(!idOf(ArchitectureKind::Ring) && !idOf(ArchitectureKind::Ps));
        curves.remove(idOf(ArchitectureKind::P2p));
        QCOMPARE(curves.shown().size(), TriedCurves::maxShown - 1);
    }

    void aPointNeedsItsCurve() {
        const Scenario scenario = requestWith(ArchitectureKind::Ring, {}).adapted().scenario;
        Measurements measurements;
        for (const ArchitectureKind kind : {ArchitectureKind::Ring, ArchitectureKind::Gossip})
            measurements.add({.setupKey = setupKey(adapt(scenario, kind).scenario),
                .architecture = kind,
                .workers = 4,
                .epochSeconds = 1});
        const Figure figure
            = epochTimeFigure(scenario, measurements, relevantArchitectures(scenario), false);
        QCOMPARE(std::ranges::count(figure.series, Qt::NoPen, &FigureSeries::line), 1);
    }
};

QTEST_MAIN(WorkerCurveTest)
#include "tst_worker_curve.moc"
