// SPDX-License-Identifier: GPL-3.0-or-later
// Not a test of every build: the stage at five moments of a round, for somebody to look at.
//   soak_stage FOLDER 900x560 light|dark en|de RUN.ringside...
// Needs no display. `montage` of ImageMagick makes sheets of the pictures.
#include "engine/base/processor_time.h"
#include "engine/record/round_reader.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/page/page_run.h"
#include "views/stage/stage_painter.h"
#include "views/theme/window_style.h"
#include "views/words/window_language.h"

#include <QApplication>
#include <QDir>
#include <QFileInfo>

#include <cstdio>

using namespace ringside;

namespace {

constexpr int moments = 5;

StageFrame frameOf(const PageRun& run, const RoundSlice& slice, const SliceIndex& index, Time t) {
    return run.annotator.annotated(frameAt(slice, index, t), slice);
}

/// Evenly over what playback takes.
void draw(const std::string& file, const QString& stem, const QSize& size, const Theme& theme) {
    const PageRun run = readPageRun(file, [] { return true; });
    const Scenario& scenario = run.scenario();
    RoundReader reader(file, scenario);
    const Step middle = run.store.rounds()[run.store.rounds().size() / 2].step;
    const RoundSlice slice = roundFromFile(reader, scenario, middle);
    const SliceIndex index(slice, scenario);
    const LensClock clock(slice);

    StagePainter stage(scenario, theme, QApplication::font(), QRectF(QPointF(), size));
    const double start = threadSeconds();
    stage.setStep(scenario, slice, index, run.annotator);
    const double setup = threadSeconds() - start;
    std::vector<double> times, paintTimes;
    QImage screen(size, QImage::Format_RGB32);
    CardPictures cards;
    for (int i = 0; i < 100; ++i) {
        const double before = threadSeconds();
        const StageFrame frame = frameOf(run, slice, index, clock.at(clock.duration() * i / 100));
        const double known = threadSeconds();
        screen.fill(theme.panel);
        QPainter painter(&screen);
        stage.paintMoment(painter, frame, {}, &cards);
        times.push_back(threadSeconds() - before);
        paintTimes.push_back(threadSeconds() - known);
    }
    std::ranges::sort(times);
    std::ranges::sort(paintTimes);
    std::printf("%s: %.1f ms per step, %.1f ms per frame (95th percentile), "
                "%.1f ms of painting, %.0f s on screen\n",
        file.c_str(), 1e3 * setup, 1e3 * times[94], 1e3 * paintTimes[94], clock.duration());
    for (int i = 0; i < moments; ++i) {
        QImage image(size, QImage::Format_RGB32);
        image.fill(theme.window);
        QPainter painter(&image);
        stage.paintGround(painter);
        const Time t = clock.at(clock.duration() * (i + 0.6) / moments);
        stage.paintMoment(painter, frameOf(run, slice, index, t), {});
        painter.end();
        if (!image.save(QStringLiteral("%1-%2.png").arg(stem).arg(i)))
            std::fprintf(stderr, "%s cannot be written\n", qPrintable(stem));
    }
}

} // namespace

int main(int argc, char* argv[]) {
    if (argc < 6) {
        std::fprintf(stderr, "soak_stage FOLDER WIDTHxHEIGHT light|dark en|de RUN...\n");
        return 2;
    }
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    dressApplication();
    const QString look = QString::fromLocal8Bit(argv[2]);
    loadLanguage(QString::fromLocal8Bit(argv[4]));
    const QDir folder(QString::fromLocal8Bit(argv[1]));
    folder.mkpath(QStringLiteral("."));
    const bool dark = QByteArray(argv[3]) == "dark";
    for (int i = 5; i < argc; ++i)
        draw(argv[i],
            folder.filePath(QFileInfo(QString::fromLocal8Bit(argv[i])).completeBaseName()),
            {look.section('x', 0, 0).toInt(), look.section('x', 1).toInt()},
            dark ? Theme::darkTheme() : Theme::light());
    return 0;
}
