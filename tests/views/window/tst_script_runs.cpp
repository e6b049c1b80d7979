// SPDX-License-Identifier: GPL-3.0-or-later
// A PyTorch script in the window.
#include "engine/base/export_file.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/waiting.h"
#include "views/advice/advice_panel.h"
#include "views/charts/chart_column.h"
#include "views/code/script_dialog.h"
#include "views/code/source_panel.h"
#include "views/code/source_view.h"
#include "views/page/page_writer.h"
#include "views/stage/stage_view.h"
#include "views/window/file_opener.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QDir>
#include <QSignalSpy>
#include <QTest>

using namespace ringside;

class ScriptRunsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;

    ScriptDialog* shownDialog() const {
        for (ScriptDialog* dialog : m_window->findChildren<ScriptDialog*>())
            if (dialog->isVisible())
                return dialog;
        return nullptr;
    }

    /// `body` starts on line 3.
    void open(const std::string& body) {
        const QString path = m_folder->filePath("train.py");
        writeFile(path.toStdString(),
            "import torch, torch.distributed as dist\ndist.init_process_group('gloo'); open('ran', "
            "'w')\n"
                + body);
        m_window->part<FileOpener>().open({path});
        QTRY_VERIFY(shownDialog());
        QVERIFY(!QFile::exists(m_folder->filePath("ran")));
        shownDialog()->accept();
    }

private slots:
    void initTestCase() {
        QApplication::setQuitOnLastWindowClosed(false);
        if (!QFile::exists(qEnvironmentVariable("RINGSIDE_TEST_PYTORCH",
                QDir::home().filePath(".cache/ringside/pytorch/bin/python3"))))
            QSKIP("needs PyTorch; packaging/install_pytorch.sh installs it");
    }
    void init() {
        qputenv("RINGSIDE_PYTHON",
            qEnvironmentVariable("RINGSIDE_TEST_PYTORCH",
                QDir::home().filePath(".cache/ringside/pytorch/bin/python3"))
                .toLocal8Bit());
        m_folder = std::make_unique<QTemporaryDir>();
        m_window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_folder->filePath("runs")},
            m_folder->filePath("settings.ini"));
        m_window->resize(1280, 720);
        m_window->show();
    }
    void cleanup() { m_window.reset(); }

    void runsOnceAndThenOnlySimulates() {
        Session& session = m_window->session();
        QSignalSpy finished(&session, &Session::runFinished);
        open("model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(300, 300))\n"
             "optimizer = torch.optim.SGD(model.parameters(), lr=0)\n"
             "while True:\n"
             "    model(torch.ones(300)).sum().backward()\n"
             "    optimizer.step()\n");
        QVERIFY(finished.wait(hangTimeoutMs));
        QCOMPARE(int(session.store().rounds().size()), ScriptOptions().steps);
        QVERIFY(QFile::exists(m_folder->filePath("ran")));
        const auto* charts = m_window->findChild<ChartColumn*>();
        QVERIFY(!charts->panel(ChartKind::Accuracy) && !charts->panel(ChartKind::EpochTime));
        LensPlayer& player = *m_window->bench().player;
        const RoundSlice slice = session.store().slice(5);
        player.showRound(slice, slice.round.begin);
        player.seekTo(slice.messages.back().firstBit);
        const NodeFrame card = m_window->findChild<StageView*>()->frame().nodes.front();
        QCOMPARE(card.action, "all_reduce");
        QCOMPARE(card.detail, "line 6, 361 kB");

        for (const Time moment :
            {Time(), session.store().rounds()[0].end, session.store().rounds()[1].end}) {
            const RoundSlice early = session.store().slice(moment == Time() ? 0 : 1);
            player.showRound(early, moment);
            for (const NodeFrame& node : m_window->findChild<StageView*>()->frame().nodes)
                QCOMPARE(node.slowdown, 0.0);
        }

        const Time fast = session.store().now();
        qputenv("RINGSIDE_PYTHON", "/bin/false");
        m_window->bench().setup.edit(
            withSetting(session.scenario(), "cluster.bandwidth_bits_per_s=1e8"));
        session.start();
        QVERIFY(finished.wait(hangTimeoutMs));
        QVERIFY(!session.failed() && session.store().now().seconds() > 5 * fast.seconds());

        m_window->bench().tabs->select(Tab::WhatIf);
        const auto* advice = m_window->findChild<AdvicePanel*>();
        for (const auto* panel : m_window->findChildren<AdvicePanel*>())
            advice = panel->isVisible() ? panel : advice;
        QTRY_VERIFY(advice && !advice->advice().rows.empty());
        QCOMPARE(advice->advice().rows.front().remedy, Remedy::Bandwidth);
        m_window->bench().tabs->select(Tab::Run);

        emit m_window->findChild<SourcePanel*>()->closeRequested();
        QVERIFY(!scriptOf(session.scenario()) && validate(session.scenario()).empty());
        QVERIFY(charts->panel(ChartKind::Accuracy));
    }

    void showsAndExportsADeadlockInTheFirstStep() {
        open("dist.send(torch.ones(1), (dist.get_rank() + 1) % 4)\n");
        const StageView& stage = *m_window->findChild<StageView*>();
        QTRY_VERIFY(!stage.frame().waits.empty());
        QVERIFY(stage.frame().waits == (std::vector<Link>{{0, 1}, {1, 2}, {2, 3}, {3, 0}}));
        QVERIFY((m_window->findChild<SourcePanel*>()->view()->marks()
            == SourceView::Marks{{3, {0, 1, 2, 3}}}));
        QVERIFY(m_window->session().reason().contains(u"Use isend"));
        PageRequest request;
        request.runs = {m_window->session().recordPath().toStdString()};
        QVERIFY(pageText(request).find("Deadlock: rank 0 at train.py:3 waits to send to rank 1")
            != std::string::npos);
    }
};

QTEST_MAIN(ScriptRunsTest)
#include "tst_script_runs.moc"
