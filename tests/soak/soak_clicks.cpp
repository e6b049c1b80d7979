// SPDX-License-Identifier: GPL-3.0-or-later
// Not a test of every build: somebody clicks in a hurry.
//   soak_clicks COORDINATOR SEED CLICKS
// Run, Stop, Pause, the rest at full speed, another architecture, 20 times a second, whether they
// are to be had or not. Then the window must become idle. Prints by how much it has grown since its
// second run, as JSON; exit code 1 when it does not become idle. Needs no display.
#include "engine/scenario/schema/scenario_json.h"
#include "tests/soak/window_watch.h"
#include "views/window/main_window.h"
#include "views/window/run_bar.h"

#include <QDir>
#include <QRandomGenerator>
#include <QTemporaryDir>

#include <cstdio>

using namespace ringside;

namespace {

int descriptors() {
    return int(QDir(QStringLiteral("/proc/self/fd")).entryList(QDir::Files | QDir::System).size());
}

Scenario smallRun(ArchitectureKind kind) {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.architecture.kind = kind;
    return scenario;
}

struct Hand {
    WatchedApplication& app;
    MainWindow& window;
    RunBar& bar;
    QRandomGenerator random;

    void click() {
        switch (random.bounded(6)) {
        case 0:
        case 1:
            return emit bar.runPressed();
        case 2:
            return emit bar.stopPressed();
        case 3:
            return window.session().setPaused(random.bounded(2));
        case 4:
            return emit bar.finishPressed();
        case 5:
            window.session().setScenario(smallRun(ArchitectureKind(random.bounded(15))));
        }
    }
    bool becomesIdle() {
        emit bar.stopPressed();
        return app.until([&] { return window.session().state() == SessionState::Idle; }, 20);
    }
    /// So that what is made once is there.
    bool warmUp() {
        for (int run = 0; run < 2; ++run) {
            emit bar.runPressed();
            app.until([&] { return window.session().store().rounds().size() > 20; }, 60);
            if (!becomesIdle())
                return false;
        }
        app.runFor(1);
        return true;
    }
};

} // namespace

int main(int argc, char* argv[]) {
    WatchedApplication app(argc, argv);
    const QStringList words = QApplication::arguments();
    if (words.size() != 4) {
        std::fprintf(stderr, "soak_clicks COORDINATOR SEED CLICKS\n");
        return 2;
    }
    QApplication::setQuitOnLastWindowClosed(false);
    const QTemporaryDir folder;
    MainWindow window({words[1], folder.path()}, folder.filePath("settings.ini"));
    window.show();
    app.runFor(1);
    Hand hand{app, window, *window.findChild<RunBar*>(), QRandomGenerator(words[2].toUInt())};
    if (!hand.warmUp())
        return 1;
    const int files = descriptors();
    const double memory = memoryMb("RssAnon");
    for (int click = 0; click < words[3].toInt(); ++click) {
        hand.click();
        app.runFor(0.05);
    }
    if (!hand.becomesIdle())
        return 1;
    app.runFor(3);
    std::printf("{\"descriptors\": %d, \"memory\": %.1f, \"stale\": %d}\n", descriptors() - files,
        memoryMb("RssAnon") - memory, window.session().staleDeliveries());
    return 0;
}
