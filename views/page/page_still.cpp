// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/page/page_still.h"

#include "engine/record/round_reader.h"
#include "engine/words/catalog_words.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/simulated_steps.h"
#include "views/portable/page/page_text.h"
#include "views/stage/stage_painter.h"

#include <QBuffer>
#include <QGuiApplication>

#include <algorithm>
#include <format>
#include <ranges>
#include <unordered_map>

namespace ringside {

namespace {

constexpr int stillFrames = 6;
constexpr QSize stillSize{400, 400}; ///< a phone's width

/// Side by side, where they compress well.
QImage paintedFrames(const PageRun& run, const RoundSlice& slice) {
    const SliceIndex index(slice, run.scenario());
    const LensClock clock(slice);
    StagePainter stage(run.scenario(), Theme::light(), QGuiApplication::font(),
        {QPointF(), stillSize}, false,
        withSimulatedSteps(
            run.annotator.context(), run.scenario(), run.annotator.values(), slice.round.step + 1));
    stage.setStep(run.scenario(), slice, index, run.annotator);
    QImage image(
        stillFrames * stillSize.width(), stillSize.height(), QImage::Format_ARGB32_Premultiplied);
    image.fill(Theme::light().panel);
    QPainter painter(&image);
    for (int frame = 0; frame < stillFrames; ++frame) {
        const Time moment = clock.at(clock.duration() * (frame + 0.4) / stillFrames);
        stage.paintGround(painter);
        stage.paintMoment(
            painter, run.annotator.annotated(frameAt(slice, index, moment), slice), {});
        painter.translate(stillSize.width(), 0);
    }
    return image;
}

/// A PNG in Base64 that has only the most frequent colours.
std::string smallPng(const QImage& image) {
    constexpr std::size_t maxColours = 48;
    std::unordered_map<QRgb, int> counts;
    for (int y = 0; y < image.height(); y += 2)
        for (int x = 0; x < image.width(); x += 2)
            ++counts[image.pixel(x, y)];
    const auto all = counts | std::views::keys;
    QList<QRgb> colours(all.begin(), all.end());
    std::ranges::sort(
        colours, std::greater(), [&](QRgb one) { return std::pair(counts[one], one); });
    colours.resize(qsizetype(std::min(counts.size(), maxColours)));
    QBuffer png;
    image.convertToFormat(QImage::Format_Indexed8, colours).save(&png, "PNG", 0);
    return png.data().toBase64().toStdString();
}

} // namespace

std::string pageStill(const PageRun& run) {
    const std::vector<RoundRow>& rounds = run.store.rounds();
    RoundReader reader(run.file, run.scenario());
    const RoundSlice slice
        = run.slice(reader, rounds[std::min<std::size_t>(1, rounds.size() - 1)].step);
    std::string offsets = "0", picture;
    for (int frame = 1; frame < stillFrames; ++frame)
        offsets += std::format(";{}", -frame * stillSize.width());
    if (!slice.empty())
        picture = std::format(
            R"(<svg role="img" aria-label="{}" viewBox="0 0 {} {}"><image width="{}" href="data:image/png;base64,{}">)"
            R"(<animate attributeName="x" calcMode="discrete" values="{}" dur="9s" repeatCount="indefinite"/></image></svg>)",
            escaped(architectureName(run.scenario())), stillSize.width(), stillSize.height(),
            stillFrames * stillSize.width(), smallPng(paintedFrames(run, slice)), offsets);
    return "<div class=\"card still\">" + picture + "<p>" + escaped(pagePhrases().at("no-scripts"))
        + "</p></div>";
}

} // namespace ringside
