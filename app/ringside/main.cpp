// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside/options.h"
#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/input_guard.h"
#include "engine/base/overwrite_guard.h"
#include "engine/scenario/schema/scenario_json.h"
#include "views/theme/window_style.h"
#include "views/widgets/screen_reader.h"
#include "views/widgets/stall_meter.h"
#include "views/window/file_opener.h"
#include "views/window/main_window.h"
#include "views/window/presentation.h"
#include "views/window/run_page.h"
#include "views/window/saved_results.h"
#include "views/words/window_language.h"

#include <QApplication>
#include <QBuffer>
#include <QElapsedTimer>
#include <QIcon>
#include <QPixmap>
#include <QSocketNotifier>
#include <QTimer>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <memory>
#include <set>
#include <string_view>
#include <unistd.h>

using namespace ringside;

namespace {

/// A signal handler may do no more than write a byte; only a global is in its reach.
int pipeEnds[2] = {-1, -1};

void writeByte(int) {
    const int kept = errno;
    [[maybe_unused]] const auto written = ::write(pipeEnds[1], "x", 1);
    errno = kept;
}

/// SIGINT, SIGTERM and SIGHUP close the window, so that a run is completed before the program ends.
/// One object a program.
class Termination {
public:
    explicit Termination(QWidget& window) {
        if (::pipe2(pipeEnds, O_CLOEXEC | O_NONBLOCK) != 0)
            return; // no descriptors left: the signals keep their default action
        auto* notifier = new QSocketNotifier(pipeEnds[0], QSocketNotifier::Read, &window);
        QObject::connect(notifier, &QSocketNotifier::activated, &window, [&window] {
            char bytes[16];
            while (::read(pipeEnds[0], bytes, sizeof bytes) > 0) { }
            window.close();
        });
        handle(writeByte);
    }
    ~Termination() { handle(SIG_DFL); }

private:
    static void handle(void (*handler)(int)) {
        for (const int signal : {SIGINT, SIGTERM, SIGHUP})
            std::signal(signal, handler);
    }
};

constexpr int wrongArguments = 2;
constexpr int pictureMissing = 3;

void printLine(const QString& text) {
    std::fprintf(stderr, "%s\n", text.toLocal8Bit().constData());
}

/// The built-in scenario of that name, or false with a sentence on standard error.
bool takeScenario(MainWindow& window, const QString& name) {
    QStringList known;
    for (const BuiltInScenario& scenario : builtInScenarios()) {
        const QString id = QString::fromUtf8(scenario.name.data(), qsizetype(scenario.name.size()));
        known << id;
        if (id != name)
            continue;
        window.bench().setup.begin(ScenarioRequest(scenarioFromJson(scenario.text)));
        return true;
    }
    printLine(
        QCoreApplication::translate("main", "Unknown built-in scenario \"%1\". Available: %2.")
            .arg(name, known.join(QStringLiteral(", "))));
    return false;
}

/// Throws FileError.
void saveScreenshot(MainWindow& window, const QString& path) {
    QImage image = window.grab().toImage();
    image.setText(QStringLiteral("Software"),
        QStringLiteral("Ringside ") + QCoreApplication::applicationVersion());
    QBuffer buffer;
    image.save(&buffer, "PNG");
    const std::string file = path.toStdString(), png = buffer.data().toStdString();
    requireWritable(file);
    if (const std::string copy = keepForeignFile(file, png); !copy.empty())
        printLine(QCoreApplication::translate("main", "The previous %1 differs, and is kept as %2")
                .arg(path, QString::fromStdString(copy)));
    writeFile(file, png);
}

/// `exitCode` is changed when one cannot be written.
void takeScreenshots(MainWindow& window, const Options& options, int& exitCode) {
    for (const Screenshot& screenshot : options.screenshots)
        QTimer::singleShot(int(screenshot.afterSeconds * 1000), &window,
            [&window, &exitCode, path = screenshot.path] {
                try {
                    return saveScreenshot(window, path);
                } catch (const FileError& error) {
                    printLine(QString::fromUtf8(error.what()));
                }
                exitCode = pictureMissing;
                printLine(QCoreApplication::translate("main", "Cannot write the screenshot to %1.")
                        .arg(path));
            });
}

void reportStalls(const StallMeter& meter, qint64 startUpMs) {
    printLine(QCoreApplication::translate(
        "main", "The window appeared after %1 ms. Longest stall: %2 ms. Stalls above %3 ms: %4.")
            .arg(startUpMs)
            .arg(meter.worstMs(), 0, 'f', 0)
            .arg(StallMeter::noticeableMs)
            .arg(meter.noticeable()));
}

/// Help and version are for a terminal, where there may be no display.
bool asksForWords(int argc, char* argv[]) {
    const std::set<std::string_view> words{"-h", "--help", "--help-all", "-v", "--version"};
    return std::any_of(
        argv + 1, argv + argc, [&](const char* argument) { return words.contains(argument); });
}

std::unique_ptr<QCoreApplication> makeApplication(int& argc, char* argv[]) {
    QCoreApplication::setApplicationName(QStringLiteral("ringside"));
    QCoreApplication::setApplicationVersion(QStringLiteral(RINGSIDE_VERSION));
    if (asksForWords(argc, argv))
        return std::make_unique<QCoreApplication>(argc, argv);
    return std::make_unique<QApplication>(argc, argv);
}

} // namespace

int main(int argc, char* argv[]) {
    QElapsedTimer sinceStart;
    sinceStart.start();
    enableInputGuard();
    const auto application = makeApplication(argc, argv);
    QString fault;
    const Options options = readOptions(QCoreApplication::arguments(), fault);
    if (!fault.isEmpty()) {
        printLine(fault);
        return wrongArguments;
    }
    QApplication::setApplicationDisplayName(QStringLiteral("Ringside"));
    QGuiApplication::setDesktopFileName(QStringLiteral("org.ringside.Ringside"));
    QApplication::setWindowIcon(QIcon::fromTheme(QStringLiteral("org.ringside.Ringside")));
    QApplication::setQuitOnLastWindowClosed(false); // a run is completed behind the closed window
    dressApplication();
    sendOnlyAudibleEvents();
    SessionPaths paths = SessionPaths::standard();
    {
        const WindowSettings settings;
        loadLanguage(options.language.isEmpty() ? settings.language() : options.language);
        if (!settings.runsFolder().isEmpty())
            paths.runs = settings.runsFolder();
    }
    MainWindow window(paths);
    if (options.theme)
        window.bench().appearance.choose(*options.theme);
    if (options.size)
        window.resize(*options.size);
    if (!options.scenario.isEmpty() && !takeScenario(window, options.scenario))
        return wrongArguments;
    if (!options.file.isEmpty() && options.run) // the session delays the run until the file is read
        window.session().open(options.file);
    else if (!options.file.isEmpty())
        window.part<FileOpener>().open({options.file});
    window.part<SavedResults>().open(window.bench().dataFolder(QStringLiteral("tried.json")));
    const Termination termination(window);
    window.show();
    window.bench().preloader.start();
    window.findChild<RunPage*>()->enablePreview();
    if (options.present)
        window.part<Presentation>().set(true);

    std::optional<StallMeter> meter; // its timer would keep an idle window awake
    qint64 shownMs = 0;
    QTimer::singleShot(0, &window, [&] {
        shownMs = sinceStart.elapsed();
        if (options.stallReport)
            meter.emplace();
    });
    int exitCode = 0;
    takeScreenshots(window, options, exitCode);
    if (options.run)
        QTimer::singleShot(0, &window.session(), &Session::start);
    if (options.exitAfterSeconds)
        QTimer::singleShot(int(*options.exitAfterSeconds * 1000), &window, &QWidget::close);
    if (const int code = QApplication::exec(); code != 0)
        exitCode = code;
    if (meter)
        reportStalls(*meter, shownMs);
    if (!window.session().endReading()) {
        window.saveSettings(); // no destructor will: one must not run beside the reading thread
        std::_Exit(exitCode);
    }
    return exitCode;
}
