// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/step_bars_scene.h"

#include "engine/answer/cause_text.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/workload.h"
#include "engine/words/node_names.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/round_slice.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct StepBarsText {
    Q_DECLARE_TR_FUNCTIONS(StepBars)
};

QStringList barTitles(const StepBars& bars) {
    const double other = bars[0].steps, own = bars[1].steps;
    if (own == 1 && other == 1)
        return {bars[1].isPrice ? StepBarsText::tr("The price: a longer step")
                                : StepBarsText::tr("One step, to scale")};
    const QString span = own == other ? StepBarsText::tr("%1 steps").arg(threeDigits(own))
                                      : (other == 1 ? StepBarsText::tr("%1 step against %2")
                                                    : StepBarsText::tr("%1 steps against %2"))
                                            .arg(threeDigits(other), threeDigits(own));
    return {StepBarsText::tr("The same samples, to scale: %1").arg(span),
        StepBarsText::tr("%1, to scale").arg(span), span};
}

/// Whose step the bar shows.
QString barNote(const StepBar& bar) {
    const QString worker = shortName(bar.pattern.worker, bar.scenario.cluster.workers);
    return bar.pattern.hasEvents ? worker : StepBarsText::tr("%1, on average").arg(worker);
}

QRectF partOfBar(const QRectF& bar, double from, double until) {
    return columnsOf(bar, 1, from, until - from);
}

class StepBarsLayout {
public:
    StepBarsLayout(StageScene& scene, const StepBars& bars)
        : m_scene(scene)
        , m_bars(bars) { }

    void draw(const StepBarsMoment& moment) const {
        if (moment.omitsBars)
            return;
        m_scene.text(row(0, 1.1), barTitles(m_bars),
            m_bars[1].isPrice ? TextStyle{Ink::Text, -1, true} : TextStyle{.align = -1});
        for (std::size_t side = 0; side < m_bars.size(); ++side)
            drawSide(side);
        if (moment.cursor)
            drawCursor(*moment.cursor);
        drawKey(row(sideTop(2) + 0.1, 1));
    }

    QRectF barOf(std::size_t side) const {
        const QRectF room = row(sideTop(side) + 1.05, m_barLines);
        const double time = std::max(widthOf(durationText(m_bars[0].seconds)),
                                widthOf(durationText(m_bars[1].seconds)))
            + 0.5 * m_line;
        return columnsOf(room.adjusted(0, 0, -time, 0),
            std::max(m_bars[0].seconds, m_bars[1].seconds), 0, m_bars[side].seconds);
    }

private:
    /// In lines from the top.
    QRectF row(double top, double lines) const {
        const QRectF& area = m_scene.area;
        return {area.left(), area.top() + top * m_line, area.width(), lines * m_line};
    }
    double sideTop(std::size_t side) const {
        return 1.1 + static_cast<double>(side) * (1.15 + m_barLines);
    }
    double widthOf(const QString& text) const { return estimatedWidth(text, m_scene.textSize) + 1; }

    void drawSide(std::size_t side) const {
        const StepBar& bar = m_bars[side];
        const QRectF head = row(sideTop(side), 1), box = barOf(side);
        const Ink ink = side == 0 ? Ink::Baseline : Ink::Setup;
        const QString marked
            = side == 0 ? StepBarsText::tr("%1 (baseline)").arg(bar.name) : bar.name;
        m_scene.text(head,
            {marked, side == 0 ? StepBarsText::tr("Baseline") : StepBarsText::tr("This setup")},
            {ink, -1, true});
        m_scene.text(head, {barNote(bar)}, {.align = -1, .flow = TextStyle::Flow::Continues});
        m_scene.text({QPointF(box.right() + 0.4 * m_line, box.top()),
                         QSizeF(widthOf(durationText(bar.seconds)), box.height())},
            {durationText(bar.seconds)}, {ink, -1, true});
        drawPattern(bar.pattern, box);
        labelWaits(bar, box);
    }

    /// Names a server's queue, or numbers the hops if each has a wait of its own.
    void labelWaits(const StepBar& bar, const QRectF& box) const {
        std::vector<QRectF> waits;
        for (const StepPattern::Span& span : bar.pattern.spans)
            if (const QRectF part = partOfBar(box, span.from, span.until);
                inkOfState(span.state) == Ink::Waiting && part.width() >= 2)
                waits.push_back(part);
        if (bar.hasQueue && bar.pattern.hasEvents && std::ssize(waits) <= std::lround(bar.steps)) {
            for (const QRectF& wait : waits)
                m_scene.text(wait,
                    {StepBarsText::tr("queue at the server"), StepBarsText::tr("queue")},
                    {Ink::OnWaiting});
        } else if (bar.hops > 0 && bar.pattern.hasEvents && std::ssize(waits) == bar.hops
            && std::ranges::min(waits, {}, &QRectF::width).width()
                >= estimatedWidth(QString::number(bar.hops), minTextPixels)) {
            for (int hop = 0; const QRectF& wait : waits)
                m_scene.text(wait, {QString::number(++hop)}, {Ink::OnWaiting});
        }
    }

    /// A short send is widened to stay visible, unless there are so many that they would then
    /// outweigh the waiting.
    void drawPattern(const StepPattern& pattern, const QRectF& box) const {
        const auto sends = static_cast<double>(
            std::ranges::count(pattern.spans, NodeState::Send, &StepPattern::Span::state));
        const double minWidth = sends * 12 < box.width() ? 3 : 0;
        for (const bool isSend : {false, true})
            for (const StepPattern::Span& span : pattern.spans) {
                QRectF part = partOfBar(box, span.from, span.until);
                if (isSend != (span.state == NodeState::Send) || part.width() <= 0)
                    continue;
                if (isSend && pattern.hasEvents)
                    part = part.adjusted(0, 0, std::max(0.0, minWidth - part.width()), 0);
                if (std::lround(part.right()) > std::lround(part.left()))
                    m_scene.box(part, inkOfState(span.state));
            }
        for (const StepPattern::Span& span : pattern.hiddenSends)
            if (const QRectF part = partOfBar(rowsOf(box, 2, 1), span.from, span.until);
                std::lround(part.right()) > std::lround(part.left()))
                m_scene.box(part, Ink::Sending);
        drawSeparators(pattern, box);
    }

    /// Between steps, and between hops that follow each other without a visible wait.
    void drawSeparators(const StepPattern& pattern, const QRectF& box) const {
        constexpr double minPitch = 6;
        const auto separate = [&](double at) {
            m_scene.box(
                {box.left() + at * box.width() - 1, box.top(), 1, box.height()}, Ink::Panel);
        };
        for (const double start : pattern.stepStarts)
            if (start > 0)
                separate(start);
        const double pitch = pattern.sending * box.width()
            / static_cast<double>(std::max<std::size_t>(1, pattern.hopStarts.size()));
        for (const double start : pattern.hopStarts)
            for (const StepPattern::Span& span : pattern.spans)
                if (pitch >= minPitch && span.state == NodeState::Send
                    && (start - span.from) * box.width() > -1 && start < span.until
                    && (span.until - span.from) * box.width() >= minPitch)
                    separate(start);
    }

    void drawCursor(double share) const {
        const QRectF box = barOf(1);
        const double x = box.left() + share * box.width(), foot = 0.25 * m_line;
        m_scene.line({x, box.top(), x, box.bottom() + foot}, Ink::Text, 2);
        m_scene.box({x - foot, box.bottom() + 1, 2 * foot, foot}, Ink::Text);
    }

    void drawKey(QRectF free) const {
        for (const auto& [ink, text] : {std::pair{Ink::Computing, StepBarsText::tr("computing")},
                 {Ink::Sending, StepBarsText::tr("sending")},
                 {Ink::Waiting, StepBarsText::tr("waiting")}}) {
            const double side = 0.7 * m_line, indent = side + 0.3 * m_line;
            if (indent + widthOf(text) > free.width())
                return;
            m_scene.box({free.left(), free.center().y() - side / 2, side, side}, ink);
            m_scene.text({free.left() + indent, free.top(), widthOf(text), free.height()}, {text},
                {.align = -1});
            free = free.adjusted(indent + widthOf(text) + 0.5 * m_line, 0, 0, 0);
        }
    }

    StageScene& m_scene;
    const StepBars& m_bars;
    double m_line = m_scene.lineHeight();
    double m_barLines = std::clamp(
        0.8 + (m_scene.area.height() / m_line - stepBarsLines(false).first) / 2, 0.8, 2.0);
};

} // namespace

Ink inkOfState(NodeState state) {
    return state == NodeState::Compute ? Ink::Computing
        : state == NodeState::Send     ? Ink::Sending
                                       : Ink::Waiting;
}

std::pair<double, double> stepBarsLines(bool omitsBars) {
    const double lines = omitsBars ? 0.2 : 6.2;
    return {lines, omitsBars ? lines : lines + 2.4};
}

StepBarsScene stepBarsScene(
    const StepBars& bars, const StepBarsMoment& moment, const QRectF& area, double textSize) {
    StepBarsScene result{{area, textSize}};
    const StepBarsLayout layout(result.scene, bars);
    layout.draw(moment);
    if (!moment.omitsBars)
        result.ownBar = layout.barOf(1);
    return result;
}

std::optional<BaselineStep> baselineStepOf(const StepBars& bars) {
    const auto& [other, own] = bars;
    if (!splitsModel(own.scenario.architecture.kind) || gridOf(own.scenario).stages == 1
        || !supports(own.scenario, Capability::Training) || own.steps != 1 || other.steps != 1)
        return std::nullopt;
    const bool isSplit = splitsModel(other.scenario.architecture.kind);
    // Equal replicas wait only for their exchange.
    const double sending = other.pattern.sending
        + (isSplit || !slowerWorkers(other.scenario).empty() ? 0 : other.pattern.waiting);
    return BaselineStep{other.name, other.seconds, own.seconds,
        other.pattern.computing * other.seconds, sending * other.seconds,
        isSplit ? 0 : other.pattern.bytes};
}

std::optional<double> cursorOnBar(const StepBar& bar, const RoundSlice& slice, Time moment) {
    const StepPattern& pattern = bar.pattern;
    const auto worker = static_cast<std::size_t>(pattern.worker);
    if (!pattern.hasEvents || pattern.stepStarts.empty() || worker >= slice.states.size())
        return std::nullopt;
    // The worker's latest step that has begun, or else its next one.
    const StateEvent* start = nullptr;
    for (const StateEvent& event : slice.states[worker])
        if (event.state == NodeState::Compute
            && (!start || (event.step > start->step && event.at <= moment)))
            start = &event;
    if (!start)
        return std::nullopt;
    const double share
        = pattern.stepStarts[static_cast<std::size_t>(start->step) % pattern.stepStarts.size()]
        + (moment - start->at).seconds() / bar.seconds;
    return share < 0 ? std::max(0.0, share + 1) : std::min(share, 1.0);
}

QString stepBarsDescription(const StepBars& bars) {
    QStringList lines{barTitles(bars).first()};
    for (const StepBar& bar : bars)
        lines << StepBarsText::tr("%1: %2, of which %3 computing, %4 sending and %5 waiting (%6)")
                     .arg(bar.name, durationText(bar.seconds), shareText(bar.pattern.computing),
                         shareText(bar.pattern.sending), shareText(bar.pattern.waiting),
                         barNote(bar));
    return lines.join(u'\n');
}

} // namespace ringside
