// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"

#include <QTest>

#include <set>

using namespace ringside;

class Catalog : public QObject {
    Q_OBJECT
private slots:
    void everyKindHasOneRow() {
        std::set<std::string_view> ids;
        for (const Architecture& row : catalog()) {
            QVERIFY(ids.insert(row.id).second);
            QCOMPARE(&architecture(row.kind), &row);
            QCOMPARE(row.id, wordOf(row.kind));
            QCOMPARE(row.trigger != Trigger::None, row.family == Family::Eager);
            QCOMPARE(row.topology == Topology::Grid, row.family == Family::ModelParallel);
        }
        // The reader's words are the kinds there are: each has a row.
        std::size_t words = 0;
        for (int kind = 0; kind <= static_cast<int>(catalog().back().kind); ++kind) {
            const std::string_view word = wordOf(static_cast<ArchitectureKind>(kind));
            QVERIFY(word.empty() || ids.contains(word));
            words += !word.empty();
        }
        QCOMPARE(ids.size(), words);
        QVERIFY(words >= 6);
    }

    void wordsAreComplete() {
        for (const Architecture& row : catalog()) {
            QVERIFY(!row.name.empty() && !row.shortName.empty() && !row.traffic.empty()
                && !row.formula.empty() && !row.unit.empty());
            QVERIFY(row.summary.ends_with('.'));
            // One thing has one name: the short one is a piece of it.
            const auto name = QString::fromStdString(std::string(row.name));
            QVERIFY2(name.contains(
                         QString::fromStdString(std::string(row.shortName)), Qt::CaseInsensitive),
                qPrintable(name));
        }
    }
};

QTEST_GUILESS_MAIN(Catalog)
#include "tst_catalog.moc"
