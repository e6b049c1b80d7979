// SPDX-License-Identifier: GPL-3.0-or-later
// Not a test of every build: how soon a run that is watched at pace 1 is on screen.
//   soak_pace SCENARIO COORDINATOR
// prints the time from Run to the first moving message, and how long after its time on the wall the
// last round is shown. Needs a display (Xvfb will do).
#include "engine/scenario/schema/scenario_json.h"
#include "tests/soak/window_watch.h"
#include "views/stage/stage_view.h"
#include "views/window/main_window.h"
#include "views/window/run_bar.h"

#include <QProgressBar>
#include <QTemporaryDir>

#include <cstdio>

using namespace ringside;

int main(int argc, char* argv[]) {
    WatchedApplication app(argc, argv);
    const QStringList words = QApplication::arguments();
    if (words.size() != 3) {
        std::fprintf(stderr, "soak_pace SCENARIO COORDINATOR\n");
        return 2;
    }
    const QTemporaryDir folder;
    MainWindow window({words[2], folder.path()}, folder.filePath("settings.ini"));
    Session& session = window.session();
    session.setScenario(scenarioFromFile(words[1].toStdString()));
    window.resize(1600, 1000);
    window.show();
    app.watch(&window);
    app.runFor(2);
    QElapsedTimer pressed, running;
    QObject::connect(&session, &Session::stateChanged, &window, [&] {
        if (session.state() == SessionState::Running && !running.isValid())
            running.start();
    });
    pressed.start();
    session.start();
    auto* stage = window.findChild<StageView*>();
    if (!app.until([&] { return !stage->frame().messages.empty(); }, 60))
        return 1;
    std::printf("Run to the first moving message: %lld ms\n", (long long)pressed.elapsed());
    auto* bar = window.findChild<RunBar*>()->findChild<QProgressBar*>();
    if (!app.until([&] { return bar->value() == bar->maximum(); }, 600))
        return 1;
    const double shown = double(running.elapsed());
    app.until([&] { return session.state() == SessionState::Idle; }, 60);
    const double due = 1000 * session.store().rounds().back().end.seconds();
    std::printf("last round: due after %.0f ms, shown %.0f ms later\n", due, shown - due);
    return 0;
}
