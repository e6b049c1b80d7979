// SPDX-License-Identifier: GPL-3.0-or-later
// Where a presentation stops, and what it shows there.
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/views/session/recorded_run.h"
#include "views/portable/moment/stops.h"
#include "views/portable/stage/message_marks.h"

#include <QTemporaryDir>
#include <QTest>

#include <set>

using namespace ringside;

class StopsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    Scenario m_scenario;
    int m_runs = 0;

    /// The fourth step of the default scenario, whose ring chunks differ by one parameter.
    RoundSlice stepOf(ArchitectureKind kind, const std::vector<std::string>& settings = {}) {
        const Scenario base
            = withSettings(scenarioFromJson(builtInScenarios().front().text), settings);
        m_scenario = adapt(base, kind).scenario;
        m_scenario.training.steps = 10;
        m_scenario.architecture.period
            = kind == ArchitectureKind::LocalSgd ? 4 : m_scenario.architecture.period;
        const QString path = m_folder.filePath(QString::number(++m_runs));
        record(m_scenario, path);
        RunStore store;
        readInto(store, path);
        return store.slice(3);
    }
    QStringList titlesOf(const RoundSlice& slice, QString StageFrame::* text) const {
        QStringList titles;
        for (const Time stop : stopsOf(slice))
            titles << frameAt(slice, m_scenario, stop).*text;
        return titles;
    }
    /// Whether two workers are in different states for at most 1 % of the step.
    static bool behaveAlike(const RoundSlice& slice, std::size_t a, std::size_t b) {
        constexpr int samples = 5000;
        const std::int64_t interval = (slice.round.end - slice.round.begin).ps / samples;
        int different = 0;
        for (int i = 0; i < samples; ++i) {
            const Time t{slice.round.begin.ps + interval / 2 + i * interval};
            different += stateAt(slice.states[a], t)->state != stateAt(slice.states[b], t)->state;
        }
        return different <= samples / 100;
    }

private slots:
    void aRingOfFourHasSixHops() {
        QCOMPARE(titlesOf(stepOf(ArchitectureKind::Ring), &StageFrame::hop),
            (QStringList{"", "hop 1 of 6", "hop 2 of 6", "hop 3 of 6", "hop 4 of 6", "hop 5 of 6",
                "hop 6 of 6", ""}));
    }

    void eachChunkMovesOneLinkPerStop() {
        const RoundSlice slice = stepOf(ArchitectureKind::Ring);
        const std::vector<Time> stops = stopsOf(slice);
        std::map<QString, Rank> holders;
        for (std::size_t hop = 1; hop <= 6; ++hop) {
            const StageFrame frame = frameAt(slice, m_scenario, stops[hop]);
            QCOMPARE(frame.messages.size(), 4U);
            for (const MessageFrame& chunk : frame.messages) {
                QVERIFY(hop == 1 || holders.at(chunk.label) == chunk.link.from);
                holders[chunk.label] = chunk.link.to;
            }
        }
    }

    void aStragglerGetsAStopForTheWait() {
        const RoundSlice slice = stepOf(ArchitectureKind::Ring,
            {R"(cluster.stragglers=[{"kind":"fixed","worker":3,"factor":2}])"});
        QCOMPARE(titlesOf(slice, &StageFrame::sentence).count("all others wait for W3"), 1);
    }

    void symmetricWorkersAreInTheSameState_data() {
        QTest::addColumn<int>("kind");
        for (const Architecture& row : catalog())
            QTest::newRow(std::string(row.id).c_str()) << int(row.kind);
    }
    void symmetricWorkersAreInTheSameState() {
        using enum ArchitectureKind;
        QFETCH(int, kind);
        const RoundSlice slice = stepOf(ArchitectureKind(kind));
        // In these, a worker's place or turn matters, so only those that behave alike are compared.
        const bool hasRoles
            = std::set{Ps, PsAsync, Tree, Hierarchical, Pipeline, EagerMajority, EagerQuorum}
                  .contains(ArchitectureKind(kind));
        const std::vector<Time> stops = stopsOf(slice);
        QVERIFY(std::ranges::is_sorted(stops) && std::ranges::adjacent_find(stops) == stops.end());
        const auto workers = std::size_t(m_scenario.cluster.workers);
        for (std::size_t a = 0; a < workers; ++a)
            for (std::size_t b = a + 1; b < workers; ++b) {
                if (hasRoles && !behaveAlike(slice, a, b))
                    continue;
                for (const Time stop : stops) {
                    const StageFrame frame = frameAt(slice, m_scenario, stop);
                    QVERIFY2(frame.nodes[a].activity() == frame.nodes[b].activity(),
                        qPrintable(QString("W%1 and W%2 at %3").arg(a).arg(b).arg(frame.headline)));
                }
            }
        for (const MessageEvent& message : slice.messages)
            if (!info(message.kind).control && message.start >= slice.round.begin
                && message.delivered <= slice.round.end)
                QVERIFY(std::ranges::any_of(
                    stops, [&](Time t) { return t >= message.start && t < message.delivered; }));
    }

    void messagesOfFourPeersDoNotCoverEachOther() {
        for (const ArchitectureKind kind : {ArchitectureKind::P2p, ArchitectureKind::P2pSharded}) {
            const RoundSlice slice = stepOf(kind);
            const StageLayout layout = layoutNetwork(m_scenario, QRectF(0, 0, 748, 340));
            const std::int64_t length = (slice.round.end - slice.round.lastArrival).ps;
            for (int percent = 1; percent < 100; ++percent) {
                const StageFrame frame = frameAt(
                    slice, m_scenario, slice.round.lastArrival + Time{length / 100 * percent});
                std::vector<QRectF> tiles;
                for (const PlacedMark& mark : placeMarks(frame, layout)) {
                    const QPointF reach(mark.radius * mark.width, mark.radius);
                    const QRectF tile(mark.centre - reach, mark.centre + reach);
                    for (const QRectF& other : tiles)
                        QVERIFY2(!tile.intersects(other), qPrintable(QString::number(percent)));
                    tiles.push_back(tile);
                }
            }
        }
    }
};

QTEST_MAIN(StopsTest)
#include "tst_stops.moc"
