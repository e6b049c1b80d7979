// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/stage_animation.h"

#include "engine/catalog/catalog.h"
#include "views/playback/lens_player.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/stage/stage_painter.h"

#include <QGuiApplication>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringside {

std::shared_ptr<const FrameAnnotator> readAnnotator(const std::string& runFile) {
    RunReader reader(runFile, RowsRead::AllButMessages);
    auto annotator = std::make_shared<FrameAnnotator>(reader.scenario());
    readBatches(reader, [&](const RunBatch& batch) { annotator->add(batch); });
    return annotator;
}

StageAnimation::StageAnimation(const Scenario& scenario, std::vector<RoundSlice> rounds,
    std::shared_ptr<const FrameAnnotator> annotator, const AnimationStyle& style)
    : m_scenario(scenario)
    , m_annotator(std::move(annotator))
    , m_style(style)
    , m_font(QGuiApplication::font()) {
    for (RoundSlice& slice : rounds)
        if (!slice.empty())
            addRound(std::move(slice));
}

void StageAnimation::addRound(RoundSlice slice) {
    LensPlayer player; // the window's own: same clock, same words
    player.setShown(false);
    player.setScenario(m_scenario);
    player.setSpeed(m_style.speed);
    player.showRound(slice, slice.round.begin);
    const double duration = player.clock().duration();
    const auto frames = qsizetype(std::ceil(duration * m_style.framesPerSecond));
    for (qsizetype i = 0; i < frames; ++i) {
        const double screen = double(i) / m_style.framesPerSecond;
        player.seek(duration > 0 ? screen / duration : 0);
        m_moments.push_back({m_rounds.size(), player.moment(), player.badge()});
    }
    Round round{std::move(slice), {}};
    round.index = SliceIndex(round.slice, m_scenario);
    m_rounds.push_back(std::move(round));
}

void StageAnimation::addBeside(const Scenario& scenario, std::vector<RoundSlice> rounds,
    std::shared_ptr<const FrameAnnotator> annotator) {
    StageAnimation other(scenario, std::move(rounds), std::move(annotator), m_style);
    if (other.m_rounds.empty())
        return;
    other.m_moments = m_moments;
    for (Moment& moment : other.m_moments) {
        const auto round = std::find_if(other.m_rounds.begin(), other.m_rounds.end() - 1,
            [&](const Round& candidate) { return candidate.slice.round.end > moment.at; });
        const RoundRow& row = round->slice.round;
        // Without a badge: the speed of the shared clock is shown once.
        moment = {
            std::size_t(round - other.m_rounds.begin()), std::clamp(moment.at, row.begin, row.end)};
    }
    m_beside.push_back(std::move(other));
}

QString StageAnimation::source() const {
    const std::string_view kind = architecture(m_scenario.architecture.kind).id;
    QString text
        = QStringLiteral("Ringside %1; %2, %3 workers; seed %4")
              .arg(QCoreApplication::applicationVersion(),
                  QString::fromUtf8(kind.data(), qsizetype(kind.size())),
                  QString::number(m_scenario.cluster.workers), QString::number(m_scenario.seed));
    if (!m_rounds.empty())
        text += QStringLiteral("; steps %1 to %2")
                    .arg(m_rounds.front().slice.round.step + 1) // counted as on screen
                    .arg(m_rounds.back().slice.round.step + 1);
    for (const StageAnimation& other : m_beside)
        text += QStringLiteral(" | ") + other.source();
    return text;
}

QString StageAnimation::title() const {
    return QStringLiteral("%1 · %2").arg(
        architectureName(m_scenario), workersText(m_scenario.cluster.workers));
}

StageFrame StageAnimation::content(qsizetype number) const {
    const Moment& moment = m_moments[std::size_t(number)];
    const Round& round = m_rounds[moment.round];
    return m_annotator->annotated(frameAt(round.slice, round.index, moment.at), round.slice);
}

QImage StageAnimation::frame(qsizetype number) const {
    if (m_beside.empty())
        return panel(number, m_style.pixels);
    const Theme theme = m_style.dark ? Theme::darkTheme() : Theme::light();
    const QSize size(m_style.pixels.width() / int(m_beside.size() + 1), m_style.pixels.height());
    QImage image(m_style.pixels, QImage::Format_RGB888);
    image.fill(theme.panel);
    QPainter painter(&image);
    painter.drawImage(0, 0, panel(number, size));
    for (int left = size.width(); const StageAnimation& other : m_beside) {
        painter.drawImage(left, 0, other.panel(number, size));
        painter.fillRect(left, 0, 1, size.height(), theme.border);
        left += size.width();
    }
    return image;
}

QImage StageAnimation::panel(qsizetype number, QSize pixels) const {
    const Moment& moment = m_moments[std::size_t(number)];
    const Theme theme = m_style.dark ? Theme::darkTheme() : Theme::light();
    QImage image(pixels, QImage::Format_RGB888);
    image.fill(theme.panel);
    QPainter painter(&image);
    // The stage's texts are made for some 750 pixels of width.
    const double scale = std::max(1.0, pixels.width() / 960.0);
    painter.scale(scale, scale);
    const QRectF area(QPointF(), QSizeF(pixels) / scale);
    const double titleHeight = std::clamp(area.width() / 28, 14.0, 34.0);
    QFont font = m_font;
    font.setPixelSize(int(titleHeight * 0.6));
    font.setWeight(QFont::DemiBold);
    painter.setFont(font);
    painter.setPen(theme.text);
    painter.drawText(
        QRectF(14, 0, area.width() - 14, titleHeight), Qt::AlignLeft | Qt::AlignBottom, title());
    StagePainter stage(m_scenario, theme, m_font, area.adjusted(0, titleHeight, 0, 0));
    StageCaption caption;
    caption.badge = moment.badge;
    stage.paintGround(painter);
    stage.paintMoment(painter, content(number), caption);
    return image;
}

} // namespace ringside
