// SPDX-License-Identifier: GPL-3.0-or-later
// Two runs side by side in their window: recorded in virtual time, so that every number is known.
#include "engine/record/recorder.h"
#include "tests/support/timing_report.h"
#include "tests/views/session/recorded_run.h"
#include "views/compare/compare_page.h"
#include "views/compare/compare_toolbar.h"
#include "views/compare/comparison_figures.h"
#include "views/compare/comparison_words.h"
#include "views/compare/race_clock.h"
#include "views/figure/chart_panel.h"
#include "views/figure/figure_export.h"
#include "views/session/measurements.h"
#include "views/session/session.h"
#include "views/widgets/stall_meter.h"

#include <QLabel>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>
#include <set>

using namespace ringside;

class CompareTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        m_four = m_folder.filePath("four.ringside");
        m_eight = m_folder.filePath("eight.ringside");
        record(smallScenario(ArchitectureKind::Ring, 4, false, 24), m_four);
        record(smallScenario(ArchitectureKind::Ring, 8, true, 24), m_eight);
    }

    void saysWhatDiffers() {
        ComparePage window(m_none, {}, {});
        show(window);
        window.findChild<CompareToolbar*>()->setShowsTable(true);
        const auto* tree = window.findChild<QTreeWidget*>();
        QVERIFY(cellOf(*tree, QStringLiteral("Workers"), 1).startsWith(QLatin1Char('4')));
        QVERIFY(cellOf(*tree, QStringLiteral("Workers"), 2).startsWith(QLatin1Char('8')));
        const RunSet results = window.results();
        const ComparedQuantity* round = results.quantity("round_s");
        QVERIFY(round && round->factor());
        QCOMPARE(cellOf(*tree, QStringLiteral("step time"), 4), factorText(*round));
    }

    /// What acts in one of them alone is not the same in both.
    void aSettingOfOneRunIsInWords() {
        const Scenario ring = smallScenario(ArchitectureKind::Ring, 4, false),
                       server = smallScenario(ArchitectureKind::Ps, 4, false);
        const QStringList words
            = differenceWords({"architecture.placement", "Placement", "", "even"}, ring, server);
        QCOMPARE(words.mid(1), (QStringList{"–", "equal shards"}));
    }

    void comparesTheNewestTwoRunsUntilOthersAreChosen() {
        std::vector<LibraryEntry> runs(2);
        runs[0].path = m_eight.toStdString();
        runs[1].path = m_four.toStdString();
        for (LibraryEntry& run : runs)
            run.standing = RunStanding::Finished;
        ComparePage window(m_none, {}, {});
        window.setLibrary(runs);
        window.showSavedRuns();
        QTRY_VERIFY(!window.results().pairs.empty());
        window.setLibrary({runs[1], runs[0]});
        QCOMPARE(window.results().pairs[0].first.path, runs[0].path);
    }

    void everyNumberIsTheCommandLines() {
        ComparePage window(m_none, {}, {});
        show(window);
        const RunComparison expected = compareRuns(
            readComparedRun(m_four.toStdString()), readComparedRun(m_eight.toStdString()));
        const RunSet results = window.results();
        QCOMPARE(results.quantities.size(), expected.quantities.size());
        for (const ComparedQuantity& quantity : expected.quantities)
            QCOMPARE(results.quantity(quantity.id)->values,
                (std::vector{quantity.first, quantity.second}));
    }

    /// The ring of eight has a straggler, so its sixth step begins later.
    void stepsBeginTogether() {
        ComparePage window(m_none, {}, {});
        window.setReducedMotion(true);
        show(window);
        const auto* clock = window.findChild<RaceClock*>();
        const double whole = window.results().pairs[0].second.result.end.cluster.seconds();
        QTRY_VERIFY(clock->endSeconds() >= whole);
        emit window.findChild<CompareToolbar*>()->firstStepChanged(6);
        QVERIFY(std::abs(clock->endSeconds() / whole - 18.0 / 24) < 0.02);
        const auto computingRows = [&window] {
            std::set<double> rows;
            for (const auto& span : window.timelineFigure().bars.spans)
                if (span.fill == BarFill::Computing && span.begin < 1)
                    rows.insert(span.row);
            return rows.size();
        };
        QTRY_COMPARE(computingRows(), std::size_t(4 + 8));
    }

    /// As if the second had left the first after 10 rounds: its round 0 is the original's round 10.
    void aForkCountsFromItsOriginal() {
        ComparedRun original = readComparedRun(m_four.toStdString());
        ComparedRun fork = readComparedRun(m_eight.toStdString());
        original.result.run.startedAt = "then";
        fork.result.run.fork = ForkOrigin{.parentStartedAt = "then", .round = 10};
        fork.leftAtS = 0.5;
        original.result.evaluations = {{1, Time::fromSeconds(0.4), 1, 1, 0.5, 0}};
        fork.result.evaluations = {{2, Time::fromSeconds(0.25), 1, 1, 0.6, 0}};
        QVERIFY(shareOrigin(original, fork) && shareOrigin(fork, original));
        QCOMPARE(roundsBefore(fork), Step{10});
        const RunComparison comparison = compareRuns(original, fork);
        const Figure figure = comparisonFigure(ComparisonChart::Quality, namedRuns(comparison));
        QCOMPARE(figure.series[0].points.front().x(), 0.4);
        QCOMPARE(figure.series[1].points.front().x(), 0.75);
        fork.result.run.fork->parentStartedAt = "another day";
        QVERIFY(!shareOrigin(original, fork));
    }

    void chartsSayWhichRunWasChanged() {
        ComparedRun slowed = readComparedRun(m_four.toStdString());
        slowed.result.changes.push_back(
            {.at = Time::fromSeconds(2), .node = 3, .action = ChangeAction::Slow, .factor = 4});
        const Figure figure = comparisonFigure(ComparisonChart::StepTime,
            namedRuns(compareRuns(slowed, readComparedRun(m_eight.toStdString()))));
        QVERIFY2(figure.stamps[0].contains("changed at 2"), qPrintable(figure.stamps[0]));
        QVERIFY(!figure.stamps[1].contains("changed"));
    }

    void chartsAndTimelinesAreWritten() {
        ComparePage window(m_none, {}, {});
        show(window);
        QTRY_VERIFY(!window.timelineFigure().bars.spans.empty());
        QTRY_VERIFY(!window.findChild<ChartPanel*>()->figure().stamps.isEmpty());
        for (const char* name : {"t.svg", "t.pdf", "t.png"}) {
            QCOMPARE(
                saveFigure(window.timelineFigure(), {}, m_folder.filePath(QLatin1String(name))),
                QString());
            QVERIFY(QFileInfo(m_folder.filePath(QLatin1String(name))).size() > 2000);
        }
        for (const char* name : {"n.csv", "n.json"})
            QCOMPARE(
                window.exportItems().at(0).save(m_folder.filePath(QLatin1String(name))), QString());
        QFile csv(m_folder.filePath("n.csv"));
        QVERIFY(csv.open(QIODevice::ReadOnly));
        const QList<QByteArray> lines = csv.readAll().replace('"', "").split('\n');
        const RunSet results = window.results();
        const ComparedQuantity* round = results.quantity("round_s");
        bool found = false;
        for (const QByteArray& line : lines)
            if (line.startsWith("round_s,")) {
                const QList<QByteArray> cells = line.trimmed().split(',');
                QCOMPARE(cells[2].toDouble(), *round->first);
                QCOMPARE(cells[5].toDouble(), *round->factor());
                found = true;
            }
        QVERIFY(found);
        QVERIFY(!window.exportItems().at(0).save(QStringLiteral("/nowhere/n.csv")).isEmpty());
    }

    void runWithoutRoundsIsCompared() {
        const QString path = m_folder.filePath("empty.ringside");
        Scenario scenario = smallScenario(ArchitectureKind::Ring, 4, false, 24);
        ComparePage window(m_none, {}, {});
        {
            Recorder recorder(path.toStdString(), scenario, {});
            recorder.finish({});
        }
        show(window, path);
    }

    void damagedFileIsExplained() {
        const QString path = m_folder.filePath("bad.ringside");
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("nothing of the kind") > 0);
        file.close();
        ComparePage window(m_none, {}, {});
        window.showSavedRuns({m_four, path});
        QTRY_VERIFY(!window.comparison().queue().running());
        QVERIFY(window.results().pairs.empty());
        QVERIFY(window.comparison().row(1)->error.contains("bad.ringside"));
    }

    void windowGoesOnWhileFilesAreRead() {
        const QString path = m_folder.filePath("long.ringside");
        record(smallScenario(ArchitectureKind::Ring, 8, true, 2000), path);
        ComparePage window(m_none, {}, {});
        window.show();
        StallMeter meter;
        show(window, path);
        qInfo("longest stall while reading 2,000 rounds of 8 workers: %.0f ms", meter.worstMs());
        reportTiming("compare-stall", meter.worstMs());
    }

    void everyControlHasAName() {
        ComparePage window(m_none, {}, {});
        for (const QWidget* widget : window.findChildren<QWidget*>())
            if (widget->inherits("QAbstractButton") || widget->inherits("QComboBox")
                || widget->inherits("QAbstractSpinBox") || widget->inherits("QTreeWidget"))
                QVERIFY2(!widget->accessibleName().isEmpty()
                        || !widget->property("text").toString().isEmpty(),
                    widget->metaObject()->className());
    }

private:
    void show(ComparePage& window, const QString& second = {}) {
        window.resize(1200, 620);
        window.show();
        window.showSavedRuns({m_four, second.isEmpty() ? m_eight : second});
        QTRY_VERIFY_WITH_TIMEOUT(!window.results().pairs.empty(), 30000);
    }
    static QString cellOf(const QTreeWidget& tree, const QString& name, int column) {
        for (const QTreeWidgetItem* item : tree.findItems(name, Qt::MatchRecursive))
            return item->text(column);
        return {};
    }
    Measurements m_none;
    QTemporaryDir m_folder;
    QString m_four, m_eight;
};

QTEST_MAIN(CompareTest)
#include "tst_compare.moc"
