// SPDX-License-Identifier: GPL-3.0-or-later
// The sentence with a figure's result, and where it is used.
#include "tests/support/spoken.h"
#include "views/figure/chart_panel.h"
#include "views/figure/figure_caption.h"
#include "views/figure/figure_export.h"
#include "views/figure/figure_result.h"

#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

#include <cmath>

using namespace ringside;

namespace {

Figure serverCurve() {
    Figure figure{.title = "Epoch time"};
    figure.x = powerAxis(1, 16, 2, 8);
    figure.x.title = "workers";
    figure.y = niceAxis(0, 8, 4);
    figure.y.label = "Epoch time (s)";
    figure.series = {{.name = "server", .points = {{0, 5.72}, {2, 2.154}, {4, 3}}},
        {.name = "ring", .points = {{0, 4}, {2, 1.2}, {4, 0.5}}}};
    return figure;
}

Figure twoPartBars(const QList<double>& computing, const QList<double>& waiting) {
    Figure figure;
    figure.x.label = "Time (s)";
    figure.bars.rowTitle = "worker";
    for (qsizetype row = 0; row < computing.size(); ++row)
        figure.bars.rows << QStringLiteral("W%1").arg(row);
    figure.bars.parts
        = {{.name = "computing", .values = computing}, {.name = "waiting", .values = waiting}};
    return figure;
}

} // namespace

class FigureResultTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English)); }

    void curvesGiveTheirEndsAndAnOptimum() {
        QCOMPARE(figureResult(serverCurve()),
            "Epoch time (s) against Workers – server: from 5.72 at 1 to 3 at 16, lowest 2.15 at 4; "
            "ring: from 4 at 1 to 0.5 at 16.");
        QCOMPARE(figureResult({.title = "Empty"}), "");
    }

    void barsGiveTotalsOrShares() {
        QCOMPARE(figureResult(twoPartBars({1, 2}, {0.5, 1200})),
            "Time (s) by worker – W0: 1.5; W1: 1,202.");
        Figure shares = twoPartBars({1, 1, 4}, {3, 3, 0});
        shares.bars.whole = 4;
        QVERIFY(figureResult(shares).endsWith(
            "computing: lowest 25 % (W0 and 1 more), highest 100 % (W2); "
            "waiting: lowest 0 % (W2), highest 75 % (W0 and 1 more)."));
        QVERIFY(figureResult(twoPartBars(QList<double>(9, 2), {})).endsWith("2 for all."));
    }

    void matricesGiveTheirExtremes() {
        Figure figure;
        figure.matrix
            = {"rows: who", "columns: for whom", "ms", {"A", "B"}, {"A", "B"}, {NAN, 12, 3, NAN}};
        QVERIFY(figureResult(figure).endsWith(
            "lowest 3 (row B, column A), highest 12 (row A, column B)."));
    }

    void lanesGiveSharesOrPeaks() {
        Figure figure;
        figure.x = {.title = "time (ms)", .high = 10};
        figure.bars.rows = {{}, "W0", "W1"};
        figure.bars.spans = {{.row = 1, .begin = 0, .end = 4, .name = "forward", .value = 2000},
            {.row = 1, .begin = 3, .end = 5, .name = "backward", .value = 1000},
            {.row = 2, .begin = 4, .end = 8, .name = "forward", .value = 500}};
        QVERIFY(figureResult(figure).endsWith("length 10, of which forward 40 %, backward 10 %."));
        figure.bars.spanValueTitle = "bytes";
        QVERIFY(figureResult(figure).endsWith("lowest 500 B (W1), highest 3 kB (W0)."));
    }

    void theResultIsTheAlternativeTextAndNotTheCaption() {
        const QString result = figureResult(serverCurve());
        ChartPanel panel;
        panel.setFigure(serverCurve());
        QCOMPARE(QAccessible::queryAccessibleInterface(&panel)->role(), QAccessible::Chart);
        QVERIFY(spokenDescription(panel).startsWith(result));
        QVERIFY(!figureCaption(serverCurve()).contains(result));
        QXmlStreamReader svg(figureSvg(serverCurve(), {}));
        while (!svg.atEnd() && svg.name() != u"desc")
            svg.readNext();
        QVERIFY(svg.readElementText().contains(result));
    }

    void svgNamesRealFonts() {
        for (const QString family : {"", "Sans Serif", "O'Neil \"Display\""}) {
            QXmlStreamReader svg(figureSvg(serverCurve(), {.fontFamily = family}));
            QSet<QString> lists;
            while (!svg.atEnd())
                if (svg.readNext() == QXmlStreamReader::StartElement
                    && svg.attributes().hasAttribute("font-family"))
                    lists << svg.attributes().value("font-family").toString();
            QVERIFY2(!svg.hasError(), qPrintable(svg.errorString()));
            QCOMPARE(lists.size(), 1);
            const QString list = *lists.begin();
            QVERIFY2(list.contains(QRegularExpression("^('.+', )+sans-serif$")), qPrintable(list));
            QVERIFY(list.contains("'Arial'") && !list.contains("'Sans Serif'"));
        }
    }
};

QTEST_MAIN(FigureResultTest)
#include "tst_figure_result.moc"
