// SPDX-License-Identifier: GPL-3.0-or-later
// What cannot act on a run under way acts on one that goes on from it.
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

void press(const WindowNotice& notice, const char* text) {
    for (QPushButton* button : notice.findChildren<QPushButton*>())
        if (button->text() == QLatin1String(text))
            return button->click();
    QFAIL(text);
}

} // namespace

class TrainOn : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }

    void anotherLearningRateForksTheRun_data() {
        QTest::addColumn<int>("batch");
        QTest::newRow("learning rate") << 50;
        QTest::newRow("and batch, where an epoch ends") << 100;
    }
    void anotherLearningRateForksTheRun() {
        QFETCH(int, batch);
        MainWindow window({buildPath("bin/ringside-cli"), m_folder.filePath("runs")},
            m_folder.filePath("train_on.json"));
        window.show();
        const Session& session = window.session();
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        scenario.training.batch = 50;
        scenario.training.epochs = 20;
        window.session().setScenario(scenario);
        window.session().start();
        const auto rounds = [&session] { return session.store().rounds().size(); };
        QVERIFY2(
            QTest::qWaitFor([&] { return rounds() > 30; }, 60000), qPrintable(session.reason()));
        const QString parent = session.recordPath();
        scenario.training.learningRate /= 2;
        scenario.training.batch = batch;
        window.bench().setup.edit(scenario);
        QCOMPARE(session.state(), SessionState::Running); // not before somebody says so
        press(*window.bench().notice, "Stop and fork");
        QVERIFY2(
            QTest::qWaitFor([&] { return session.recordPath() != parent && rounds() > 3; }, 60000),
            qPrintable(session.reason()));
        const auto& fork = session.store().run()->fork;
        QVERIFY(fork);
        QCOMPARE(QString::fromStdString(fork->parentFile), parent);
        QVERIFY(fork->round >= (batch == 50 ? 30 : 25));
        QCOMPARE(session.store().scenario().training.learningRate, scenario.training.learningRate);
        QCOMPARE(session.store().scenario().training.batch, batch);
        window.session().stop();
        QVERIFY(QTest::qWaitFor([&] { return session.state() == SessionState::Idle; }, 20000));
    }
};

QTEST_MAIN(TrainOn)
#include "tst_train_on.moc"
