// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/stage_animation.h"

#include "engine/catalog/catalog.h"
#include "engine/scenario/architectures.h"
#include "engine/setup/choices.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/export/presented_look.h"
#include "views/playback/lens_player.h"
#include "views/portable/moment/simulated_steps.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/stops.h"
#include "views/portable/scene/scene.h"
#include "views/stage/stage_painter.h"
#include "views/timeline/timeline_picture.h"

#include <QGuiApplication>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

bool hasPayloadInTransit(const RoundSlice& slice, Time moment) {
    return std::ranges::any_of(slice.messages, [moment](const MessageEvent& message) {
        return !info(message.kind).control && message.start <= moment && moment < message.delivered;
    });
}

} // namespace

std::shared_ptr<const FrameAnnotator> readAnnotator(const std::string& runFile) {
    RunReader reader(runFile, RowsRead::AllButMessages);
    auto annotator = std::make_shared<FrameAnnotator>(reader.scenario());
    readBatches(reader, [&](const RunBatch& batch) { annotator->add(batch); });
    return annotator;
}

StageAnimation::StageAnimation(const Scenario& scenario, std::vector<RoundSlice> rounds,
    std::shared_ptr<const FrameAnnotator> annotator, const AnimationStyle& style,
    const QString& name)
    : m_scenario(scenario)
    , m_name(name.isEmpty() ? architectureName(scenario) : name)
    , m_phases(scenario, annotator->changes())
    , m_annotator(std::move(annotator))
    , m_context(m_annotator->context())
    , m_style(style)
    , m_font(QGuiApplication::font()) {
    std::erase_if(rounds, [](const RoundSlice& slice) { return slice.empty(); });
    m_context.picture = style.picture;
    if (!rounds.empty())
        m_context = withSimulatedSteps(
            m_context, scenario, m_annotator->values(), rounds.back().round.step + 1, 1e11);
    if (style.timeline && !rounds.empty())
        m_timeline = std::make_shared<TimelinePicture>(scenario, rounds, m_annotator->changes());
    for (RoundSlice& slice : rounds)
        addRound(std::move(slice));
}

void StageAnimation::addRound(RoundSlice slice) {
    std::vector<Time> hops;
    if (showsOutOfMemory(m_scenario, m_annotator->context())) { // nothing moves
        if (m_rounds.empty())
            m_moments.assign(m_style.stopsOnly ? 1 : std::size_t(m_style.framesPerSecond),
                {0, slice.round.begin, {}});
    } else if (m_style.stopsOnly) {
        for (const Time stop : stopsOf(slice)) {
            m_moments.push_back({m_rounds.size(), stop, {}});
            if (hasPayloadInTransit(slice, stop))
                hops.push_back(stop);
        }
    } else {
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
    }
    Round round{std::move(slice), {}, std::move(hops)};
    round.index = SliceIndex(round.slice, m_scenario);
    m_rounds.push_back(std::move(round));
}

void StageAnimation::addBeside(const Scenario& scenario, std::vector<RoundSlice> rounds,
    std::shared_ptr<const FrameAnnotator> annotator, const QString& name, Time offset) {
    StageAnimation other(scenario, std::move(rounds), std::move(annotator), m_style, name);
    if (m_rounds.empty() || other.m_rounds.empty())
        return;
    other.m_offset = offset;
    if (m_style.stopsOnly)
        addStops(other);
    m_beside.push_back(std::move(other));
    followMoments();
}

void StageAnimation::followMoments() {
    for (StageAnimation& beside : m_beside) {
        beside.m_moments.clear();
        for (const Moment& moment : m_moments)
            beside.m_moments.push_back(beside.momentAt(moment.at + beside.m_offset));
    }
}

void StageAnimation::setHeadline(const QString& headline, Time from, Time until) {
    m_headline = headline;
    m_headlineFrom = from;
    m_headlineUntil = until;
}

void StageAnimation::present(std::shared_ptr<const PresentedLook> look) {
    m_look = std::move(look);
    if (const LearningScene* learning = m_look->learning(); learning && !m_moments.empty())
        return playLearning(*learning);
    if (!m_style.stopsOnly || m_moments.empty())
        return;
    if (!followOnePush())
        keepOneStopPerStage();
    if ((m_endsWithResult = m_look->hasResultSlide()))
        m_moments.push_back(m_moments.back());
    followMoments();
}

/// Curves alone stand still for a second.
void StageAnimation::playLearning(const LearningScene& learning) {
    const Time at = m_moments.front().at;
    const double frameSeconds = m_style.speed / m_style.framesPerSecond;
    const double seconds = learning.stops.empty() ? m_style.speed : learning.end.seconds();
    m_moments.clear();
    for (const Time slide : m_style.stopsOnly ? learning.slides : std::vector<Time>())
        m_moments.push_back({.round = 0, .at = at, .ofLearning = slide});
    for (int frame = 0; !m_style.stopsOnly && frame * frameSeconds < seconds; ++frame)
        m_moments.push_back(
            {.round = 0, .at = at, .ofLearning = Time::fromSeconds(frame * frameSeconds)});
}

/// The workers of an asynchronous server are in all stages at once, so its slides follow the
/// events of one gradient.
bool StageAnimation::followOnePush() {
    if (!updatesOnArrival(m_scenario.architecture.kind) || !m_beside.empty())
        return false;
    std::vector<Moment> slides;
    for (std::size_t index = 0; index < m_rounds.size() && slides.size() < 8; ++index) {
        const Round& round = m_rounds[index];
        const auto stalenessAt = [&](std::size_t message, Time at) {
            for (const MessageFrame& shown :
                m_annotator->annotated(frameAt(round.slice, round.index, at), round.slice).messages)
                if (shown.index == message)
                    return shown.number.value_or(0);
            return 0;
        };
        for (NamedStop& stop : stopsOfOnePush(round.slice, round.index.workers, stalenessAt))
            slides.push_back({.round = index, .at = stop.at, .caption = std::move(stop.caption)});
    }
    if (!slides.empty())
        m_moments = slides;
    return !slides.empty();
}

/// A stage lasts while the captions of all runs stay the same. Its middle stop stands for it.
void StageAnimation::keepOneStopPerStage() {
    constexpr std::size_t maxStages = 11;
    const auto captionsAt = [this](std::size_t stop) {
        QStringList captions;
        for (std::size_t run = 0; run <= m_beside.size(); ++run) {
            const StageAnimation& one = run == 0 ? *this : m_beside[run - 1];
            const Moment& moment = one.m_moments[stop];
            const Round& round = one.m_rounds[moment.round];
            captions << one.m_annotator
                            ->annotated(cardsAt(round.slice, round.index, moment.at), round.slice)
                            .sentence;
        }
        return captions;
    };
    std::vector<Moment> stages;
    for (std::size_t first = 0, end = 1; first < m_moments.size(); first = end++) {
        for (const QStringList captions = captionsAt(first);
            end < m_moments.size() && captionsAt(end) == captions;)
            ++end;
        stages.push_back(m_moments[(first + end - 1) / 2]);
    }
    const std::size_t kept = std::min(stages.size(), maxStages);
    m_moments.clear();
    for (std::size_t slide = 0; slide < kept; ++slide)
        m_moments.push_back(
            stages[slide * (stages.size() - 1) / std::max<std::size_t>(1, kept - 1)]);
}

/// Without a badge: the speed of the shared clock is shown once.
StageAnimation::Moment StageAnimation::momentAt(Time time) const {
    const auto round
        = std::find_if(m_rounds.begin(), m_rounds.end() - 1, [&](const Round& candidate) {
              return candidate.slice.round.end > time
                  || (m_style.stopsOnly && candidate.slice.round.end == time);
          });
    const RoundRow& row = round->slice.round;
    return {std::size_t(round - m_rounds.begin()), std::clamp(time, row.begin, row.end), {}};
}

/// Adds those of another run that fall within this one's steps.
void StageAnimation::addStops(const StageAnimation& other) {
    for (const Moment& stop : other.m_moments) {
        const Time at = stop.at - other.m_offset;
        if (const Moment own = momentAt(at);
            own.at == at && std::ranges::count(m_moments, at, &Moment::at) == 0)
            m_moments.push_back(own);
    }
    std::ranges::stable_sort(
        m_moments, {}, [](const Moment& moment) { return std::pair(moment.round, moment.at); });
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

QString StageAnimation::title(qsizetype frame) const {
    const std::size_t index = frame < frames() ? m_phases.indexAt(moment(frame)) : 0;
    const Scenario& settings = m_phases[index].scenario;
    QStringList values = mainSettings(settings);
    if (m_name.contains(architectureShortName(settings), Qt::CaseInsensitive))
        values.removeFirst();
    values.removeIf(
        [&](const QString& value) { return m_name.contains(value, Qt::CaseInsensitive); });
    return (QStringList{m_name} + values).join(QStringLiteral(" · "));
}

StageFrame StageAnimation::content(qsizetype number) const {
    const Moment& moment = m_moments[std::size_t(number)];
    const Round& round = m_rounds[moment.round];
    StageFrame frame
        = m_annotator->annotated(frameAt(round.slice, round.index, moment.at), round.slice);
    if (!moment.caption.isEmpty())
        frame.sentence = moment.caption;
    else if (m_style.stopsOnly && !updatesOnArrival(m_scenario.architecture.kind))
        nameHop(frame, round);
    return frame;
}

/// A ring counts its own hops. Elsewhere, every stop with messages in transit is one.
void StageAnimation::nameHop(StageFrame& frame, const Round& round) const {
    if (frame.sentence.isEmpty() || round.hops.empty()
        || !hasPayloadInTransit(round.slice, frame.at))
        return;
    const auto nearest = std::ranges::min_element(
        round.hops, {}, [&](Time hop) { return std::abs((hop - frame.at).ps); });
    const QString hop = frame.hop.isEmpty()
        ? StageText::tr("hop %1 of %2").arg(nearest - round.hops.begin() + 1).arg(round.hops.size())
        : frame.hop;
    if (!frame.sentence.contains(hop))
        frame.sentence = QStringLiteral("%1, %2").arg(hop, frame.sentence);
}

QImage StageAnimation::frame(qsizetype number) const {
    QImage image(m_style.pixels, QImage::Format_RGB888);
    QPainter painter(&image);
    paint(painter, number);
    return image;
}

void StageAnimation::paint(QPainter& painter, qsizetype number) const {
    const Theme theme = m_style.dark ? Theme::darkTheme() : Theme::light();
    painter.fillRect(QRect({}, m_style.pixels), theme.panel);
    if (m_look)
        return paintPresented(painter, number);
    painter.setPen(theme.text);
    const double top = paintHeadline(painter, number);
    const int width = m_style.pixels.width() / int(m_beside.size() + 1);
    // The stage's texts are made for some 750 pixels of width.
    const double scale = std::max(1.0, width / 960.0);
    const QSizeF size = QSizeF(width, m_style.pixels.height() - top) / scale;
    const int titleLines = size.width() >= 900 ? 1 : size.width() >= 400 ? 2 : 3;
    for (std::size_t i = 0; i <= m_beside.size(); ++i) {
        painter.save();
        painter.translate(double(i) * width, top);
        if (i > 0)
            painter.fillRect(0, 0, 1, m_style.pixels.height(), theme.border);
        painter.scale(scale, scale);
        painter.setPen(theme.text);
        (i == 0 ? *this : m_beside[i - 1]).paintPanel(painter, number, size, titleLines, nullptr);
        painter.restore();
    }
}

void StageAnimation::paintPresented(QPainter& painter, qsizetype number) const {
    const Moment& moment = m_moments[std::size_t(number)];
    const RoundSlice& slice = m_rounds[moment.round].slice;
    painter.save();
    const double scale = m_style.pixels.width() / m_look->size().width();
    painter.scale(scale, scale);
    if (m_look->learning()) {
        m_look->paintLearning(painter, moment.ofLearning);
        return painter.restore();
    }
    if (m_endsWithResult && number + 1 == frames()) {
        m_look->paintResult(painter, slice);
        return painter.restore();
    }
    m_look->paint(painter, slice, moment.at);
    for (std::size_t i = 0; i <= m_beside.size(); ++i) {
        const QRectF room = columnsOf(m_look->stageRect(), double(m_beside.size() + 1), double(i));
        painter.save();
        painter.translate(room.topLeft());
        painter.setPen((m_style.dark ? Theme::darkTheme() : Theme::light()).text);
        (i == 0 ? *this : m_beside[i - 1])
            .paintPanel(painter, number, room.size(), m_beside.empty() ? 0 : 1, m_look.get());
        painter.restore();
    }
    painter.restore();
}

/// Returns the height of its line, which is 0 if it is left out of all frames.
double StageAnimation::paintHeadline(QPainter& painter, qsizetype number) const {
    constexpr int minPixels = 11;
    const QSize& pixels = m_style.pixels;
    QFont font = m_font;
    font.setWeight(QFont::DemiBold);
    font.setPixelSize(std::max(minPixels, std::min(pixels.width() / 45, pixels.height() / 24)));
    const auto fits
        = [&] { return QFontMetricsF(font).horizontalAdvance(m_headline) <= pixels.width() - 28; };
    while (font.pixelSize() > minPixels && !fits())
        font.setPixelSize(font.pixelSize() - 1);
    if (m_headline.isEmpty() || !fits())
        return 0;
    const QRectF line(14, 0, pixels.width() - 28, 1.5 * font.pixelSize());
    const Time at = m_beside.empty() ? moment(number) : m_beside.back().moment(number);
    painter.setFont(font);
    if (at >= m_headlineFrom && at <= m_headlineUntil)
        painter.drawText(line, Qt::AlignLeft | Qt::AlignBottom, m_headline);
    return line.height();
}

/// Returns its height, which is the same in every frame. A long title gets a smaller font.
double StageAnimation::paintTitle(
    QPainter& painter, qsizetype number, double width, int lines) const {
    constexpr int flags = Qt::AlignLeft | Qt::AlignBottom | Qt::TextWordWrap, minPixels = 8;
    QFont font = m_font;
    font.setPixelSize(m_style.presented ? 20 : int(std::clamp(width / 48, 11.0, 18.0)));
    font.setWeight(QFont::DemiBold);
    const QRectF box(14, 0, width - 28, (0.4 + 1.4 * lines) * font.pixelSize());
    const QString text = lines == 1 && m_style.presented ? m_name : title(number);
    while (font.pixelSize() > minPixels
        && QFontMetricsF(font).boundingRect(box, flags, text).height() > box.height())
        font.setPixelSize(font.pixelSize() - 1);
    painter.setFont(font);
    painter.drawText(box, flags, text);
    return box.height();
}

void StageAnimation::paintPanel(QPainter& painter, qsizetype number, QSizeF size, int titleLines,
    const PresentedLook* look) const {
    const Moment& moment = m_moments[std::size_t(number)];
    const Theme theme = m_style.dark ? Theme::darkTheme() : Theme::light();
    const QRectF area(QPointF(), size);
    const double titleHeight
        = titleLines > 0 ? paintTitle(painter, number, area.width(), titleLines) : 0;
    const double timelineHeight
        = m_timeline ? std::min(m_timeline->preferredHeight(), 0.3 * area.height()) : 0;
    SceneContext context = m_context;
    if (look) {
        context.baselineStep = look->baselineStep();
        context.reason = look->reason();
    }
    StagePainter stage(m_scenario, theme, look ? look->font() : m_font,
        area.adjusted(1, titleHeight, 0, -timelineHeight), false, context);
    stage.setStep(
        m_scenario, m_rounds[moment.round].slice, m_rounds[moment.round].index, *m_annotator);
    StageCaption caption;
    caption.badge = look ? QString() : moment.badge;
    if (look && look->showsContributions())
        stage.omitContributions();
    stage.paintGround(painter);
    StageFrame frame = content(number);
    showReason(frame, context.reason);
    stage.paintMoment(painter, frame, caption);
    if (!m_timeline)
        return;
    constexpr std::size_t stepsShown = 3;
    const std::size_t first = moment.round / stepsShown * stepsShown;
    m_timeline->paint(painter, area.adjusted(14, area.height() - timelineHeight, -14, 0), theme,
        m_font,
        m_timeline->axis().rangeOf(first, std::min(first + stepsShown, m_rounds.size()) - 1),
        moment.at);
}

} // namespace ringside
