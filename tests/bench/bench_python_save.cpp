// SPDX-License-Identifier: GPL-3.0-or-later
// The time from saving a Python file to the first message that moves in the animation, while the
// previous run is still training. Usage: bench_python_save RINGSIDE_CLI FILE; prints one line a
// save.
#include "engine/base/export_file.h"
#include "engine/base/file_text.h"
#include "views/code/consent_dialog.h"
#include "views/stage/stage_view.h"
#include "views/window/file_opener.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QThread>

#include <cstdio>

using namespace ringside;

namespace {

bool waitUntil(const std::function<bool()>& done) {
    QElapsedTimer timer;
    for (timer.start(); !done() && !timer.hasExpired(60'000); QThread::msleep(2))
        QCoreApplication::processEvents();
    return done();
}

} // namespace

int main(int argc, char* argv[]) {
    const QApplication application(argc, argv);
    if (argc != 3) {
        std::fprintf(stderr, "usage: bench_python_save RINGSIDE_CLI FILE\n");
        return 2;
    }
    const QTemporaryDir folder;
    const QString file = folder.filePath("code.py");
    std::string source = fileText(argv[2], 1 << 20);
    writeFile(file.toStdString(), source);
    MainWindow window({argv[1], folder.filePath("runs")}, folder.filePath("settings.ini"));
    window.resize(1280, 720);
    window.show();
    window.part<FileOpener>().open({file});
    if (!waitUntil([&] { return window.findChild<ConsentDialog*>() != nullptr; }))
        return 1;
    window.findChild<ConsentDialog*>()->accept();
    const Session& session = window.session();
    const auto moves = [&] {
        const std::optional<PythonCode>& shown = session.store().scenario().python;
        return shown && shown->source == source
            && !window.findChild<StageView*>()->frame().messages.empty();
    };
    for (int save = 0; save < 7; ++save) {
        if (!waitUntil([&] { return moves() && session.store().rounds().size() > 10; }))
            return 1;
        QElapsedTimer timer;
        timer.start();
        writeFile(file.toStdString(), source += "#\n");
        if (!waitUntil(moves))
            return 1;
        std::printf("%.2f s\n", static_cast<double>(timer.elapsed()) / 1000);
    }
    window.session().stop();
    return waitUntil([&] { return session.state() == SessionState::Idle; }) ? 0 : 1;
}
