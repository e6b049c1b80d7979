// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/timeline/timeline_view.h"

#include "engine/scenario/workload.h"
#include "views/timeline/timeline_painter.h"
#include "views/timeline/timeline_words.h"
#include "views/widgets/choice_button.h"
#include "views/widgets/panel_scale.h"
#include "views/widgets/screen_reader.h"

#include <QPaintEvent>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr int refreshIntervalMs = 100;
/// Lanes that follow a live run move no more often than this, so that they can be read.
constexpr int liveIntervalMs = 1000;
constexpr int fetchAfterMs = 120;
constexpr double longestRunSeconds = 1e7;

} // namespace

TimelineView::TimelineView(RunNavigator* navigator, QWidget* parent)
    : TellingWidget(parent)
    , m_navigator(navigator)
    , m_player(navigator->player())
    , m_rounds(new ChoiceButton(tr("by step"), tr("Draw all steps with equal width"), this)) {
    PaintedAccessible::install(this, {QAccessible::Chart, [this] { return description(); }});
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAccessibleName(tr("Timeline"));
    setProperty("ownsArrows", true); // they pan; with Shift, Ctrl or Alt they move the lens
    connect(m_rounds, &QToolButton::clicked, this,
        [this](bool on) { setUnit(on ? TimelineUnit::Rounds : TimelineUnit::Seconds); });
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(refreshIntervalMs);
    m_liveStep.setSingleShot(true);
    m_liveStep.setInterval(liveIntervalMs);
    m_fetch.setSingleShot(true);
    m_fetch.setInterval(fetchAfterMs);
    m_finder.setRounds([navigator](Step step) { return navigator->sliceAtHand(step); });
    connect(&m_fetch, &QTimer::timeout, this, &TimelineView::fetchMissing);
    connect(navigator, &RunNavigator::begun, this, &TimelineView::beginRun);
    connect(navigator, &RunNavigator::rowsArrived, this, &TimelineView::addRows);
    connect(navigator, &RunNavigator::rowsAhead, this, &TimelineView::addRowsAhead);
    connect(navigator, &RunNavigator::replaced, this, &TimelineView::changed);
    connect(navigator, &RunNavigator::fetched, this, &TimelineView::takeFetched);
    connect(&m_refresh, &QTimer::timeout, this, &TimelineView::refresh);
    connect(&m_liveStep, &QTimer::timeout, this, &TimelineView::refresh);
    connectLens();
}

TimelineView::~TimelineView() = default;

void TimelineView::updateLayout() {
    m_scale = panelScale(*this, m_lanes.nodes());
    constexpr double aloneHeight = 280; // a lower timeline stands below the animation and its key
    const QRectF area(QPointF(), QSizeF(size()) / m_scale);
    m_layout = layoutTimeline(area, m_lanes.nodes(), area.height() >= aloneHeight);
    const int right = width() - enlargeButtonWidth(*this);
    const int top = 3;
    m_rounds->resize(m_rounds->sizeHint());
    m_rounds->move(right - m_rounds->width(), top);
}

void TimelineView::connectLens() {
    connect(m_player, &LensPlayer::sliceChanged, this, &TimelineView::takeRound);
    connect(m_player, &LensPlayer::momentChanged, this, &TimelineView::takeMoment);
    connect(m_navigator, &RunNavigator::arrived, this, &TimelineView::revealCursor);
    connect(m_navigator, &RunNavigator::refused, this, [this](const QString& sentence) {
        m_notice = sentence;
        changed();
    });
    connect(m_player, &LensPlayer::modeChanged, this, [this](LensMode mode) {
        if (mode == LensMode::Live || mode == LensMode::Follow)
            fitNewest();
        changed();
    });
}

std::optional<StepRange> TimelineView::shownSteps() const {
    if (!isVisible() || m_axis.rounds() == 0)
        return std::nullopt;
    const auto stepAt = [this](double share) {
        return m_axis.step(m_axis.roundAt(m_axis.timeAt(m_range.from + share * m_range.span())));
    };
    constexpr double edge = 0.03;
    return StepRange{stepAt(edge), stepAt(1 - edge)};
}

void TimelineView::beginRun() {
    m_cursor = {};
    m_lanes.begin(m_navigator->store().scenario());
    m_axis.clear();
    m_finder.clear();
    m_selected.reset();
    m_moment.reset();
    m_notice.clear();
    m_lanesUntil = {};
    m_follows = true;
    m_wholeRun = false;
    updateLayout();
    changed();
}

void TimelineView::addRows(const RunBatch& batch) {
    m_lanes.append(batch);
    if (!m_refresh.isActive())
        m_refresh.start();
}

void TimelineView::addRowsAhead(const RunBatch& batch) {
    m_lanes.appendAhead(batch);
    if (!m_refresh.isActive())
        m_refresh.start();
}

void TimelineView::refresh() {
    const std::size_t known = m_axis.rounds();
    m_axis.update(m_navigator->store().rounds(), m_navigator->store().scenario().architecture);
    if (m_axis.rounds() != known)
        m_finder.grown(known);
    // The animation can be ahead of the rows while a file is loading.
    const bool filling = m_follows && (known < fittedRounds() || currentRound() >= known);
    // What is on screen was complete before these rows came: nothing of it changes.
    const bool past
        = known > 2 && m_axis.timeAt(m_range.to) <= std::min(m_axis.begin(known - 2), m_lanesUntil);
    m_lanesUntil = m_lanes.now();
    if (filling && m_axis.rounds() > known) {
        fitNewest();
    } else if (m_wholeRun) {
        setRange(whole());
    } else if (m_follows && m_player->mode() == LensMode::Live && !m_liveStep.isActive()) {
        fitNewest();
        m_liveStep.start();
    }
    if (!past)
        changed();
}

/// One of the rounds without which waits on screen cannot be explained.
void TimelineView::fetchMissing() {
    waitsOnScreen();
    if (m_finder.missing())
        m_navigator->fetch(*m_finder.missing());
}

void TimelineView::takeFetched() {
    if (!m_finder.missing())
        return;
    waitsOnScreen();
    if (m_selected && m_selected->cause == WaitCause::Unexplained)
        m_selected = waitAt(m_selected->node, m_selected->begin);
    if (!m_finder.missing())
        return changed();
    if (!m_fetch.isActive())
        m_navigator->fetch(*m_finder.missing());
}

std::optional<std::size_t> TimelineView::currentRound() const {
    const auto round = showsPlayhead() ? m_navigator->store().indexOf(m_player->slice().round.step)
                                       : std::nullopt;
    return round && *round < m_axis.rounds() ? round : std::nullopt;
}

void TimelineView::takeRound() {
    m_axis.update(m_navigator->store().rounds(), m_navigator->store().scenario().architecture);
    if (m_follows && m_drag == Drag::None)
        fitNewest();
    else
        revealCursor();
    changed();
}

/// Scrolls to the animation's moment and keeps the zoom.
void TimelineView::revealCursor() {
    if (!currentRound() || m_drag != Drag::None)
        return;
    const double at = m_axis.at(m_player->moment()), span = m_range.span();
    if (at >= m_range.from && at <= m_range.to)
        return;
    const double from = std::max(whole().from, std::min(at - span / 2, whole().to - span));
    setRange({from, from + span});
}

void TimelineView::takeMoment(Time moment) {
    if (!showsPlayhead())
        return;
    if (const auto blocks = blocksAround(moment); blocks && m_follows && m_drag == Drag::None)
        setRange(*blocks);
    const auto strip = [this](Time t) {
        return QRect(int((xOf(t) - 9) * m_scale), 0, int(18 * m_scale), height());
    };
    if (m_moment)
        update(strip(*m_moment));
    m_moment = moment;
    update(strip(moment));
}

AxisRange TimelineView::whole() const {
    if (m_axis.rounds() == 0)
        return {0, 1};
    return m_axis.rangeOf(0, m_axis.rounds() - 1);
}

/// A sharded model communicates for every layer, which only a single step has room to show.
std::size_t TimelineView::fittedRounds() const {
    return m_lanes.isSharded() && m_variantName.isEmpty() ? 1 : 3;
}

/// A transformer's step has too many states to tell apart, so it is shown a few blocks at a time.
std::optional<AxisRange> TimelineView::blocksAround(Time moment) const {
    constexpr double messagesShown = 12; // per worker
    const RoundSlice& slice = m_player->slice();
    if (!supports(m_navigator->store().scenario(), Capability::GpuCosts) || !showsPlayhead()
        || slice.empty() || !m_variantName.isEmpty())
        return std::nullopt;
    const AxisRange step{m_axis.at(slice.round.begin), m_axis.at(slice.round.end)};
    const double parts
        = std::ceil(double(slice.messages.size()) / double(slice.states.size()) / messagesShown);
    if (parts <= 1 || step.span() <= 0)
        return std::nullopt;
    const double span = step.span() / parts;
    const double from = step.from
        + span * std::clamp(std::floor((m_axis.at(moment) - step.from) / span), 0.0, parts - 1);
    return AxisRange{from, from + span};
}

void TimelineView::fitNewest() {
    m_follows = true;
    m_wholeRun = false;
    m_axis.update(m_navigator->store().rounds(), m_navigator->store().scenario().architecture);
    if (m_axis.rounds() == 0)
        return;
    fitAround(currentRound().value_or(m_axis.rounds() - 1));
}

/// A round with those before it: all that is known when it has just been completed. The first
/// rounds have those after them beside them.
void TimelineView::fitAround(std::size_t round) {
    const std::size_t first = round + 1 > fittedRounds() ? round + 1 - fittedRounds() : 0;
    const std::size_t last = std::min(first + fittedRounds(), m_axis.rounds()) - 1;
    AxisRange range = m_axis.rangeOf(first, std::max(round, last));
    if (round == currentRound()) // a step can end after the next one has begun
        range.to = std::max(range.to, m_axis.at(m_player->slice().round.end));
    setRange(blocksAround(m_player->moment()).value_or(range));
}

void TimelineView::fitWholeRun() {
    m_follows = false;
    m_wholeRun = true;
    setRange(whole());
    emit rangeChosen(m_range);
}

void TimelineView::show(AxisRange range, TimelineUnit unit) {
    setUnit(unit);
    m_follows = m_wholeRun = false;
    setRange(range);
}

void TimelineView::setRange(AxisRange range) {
    if (!(range.span() > 0))
        range.to = range.from + 1e-6;
    if (range == m_range)
        return;
    m_range = range;
    changed();
}

void TimelineView::zoom(double factor, double x) {
    if (m_axis.rounds() == 0 || !(factor > 0))
        return;
    const AxisRange all = whole();
    const double share = std::clamp((x - m_layout.plot.left()) / m_layout.plot.width(), 0.0, 1.0);
    const double round = all.span() / static_cast<double>(m_axis.rounds());
    const double span = std::clamp(m_range.span() / factor, round / 100, all.span());
    const double at = m_range.from + share * m_range.span();
    m_follows = false;
    m_wholeRun = span >= all.span();
    AxisRange range{at - share * span, at + (1 - share) * span};
    if (m_wholeRun)
        range = all;
    setRange(range);
    pan(0);
    emit rangeChosen(m_range);
}

/// Not beyond the ends of the run.
void TimelineView::pan(double pixels) {
    const AxisRange all = whole();
    const double span = m_range.span();
    double from = m_range.from + pixels * span / m_layout.plot.width();
    from = std::max(std::min(from, all.to - span), std::min(all.from, all.to - span));
    if (from == m_range.from)
        return;
    m_follows = false;
    m_wholeRun = false;
    setRange({from, from + span});
    emit rangeChosen(m_range);
}

void TimelineView::setVariantName(const QString& name) {
    if (std::exchange(m_variantName, name) == name)
        return;
    m_rounds->hide();
    setAccessibleName(tr("Timeline of %1").arg(name));
    changed();
}

void TimelineView::setUnit(TimelineUnit unit) {
    m_rounds->setChecked(unit == TimelineUnit::Rounds);
    if (unit == m_axis.unit())
        return;
    const Time from = m_axis.timeAt(m_range.from), to = m_axis.timeAt(m_range.to);
    m_axis.setUnit(unit);
    setRange({m_axis.at(from), m_axis.at(to)});
}

double TimelineView::xOf(Time moment) const {
    const double share = (m_axis.at(moment) - m_range.from) / m_range.span();
    return m_layout.plot.left() + std::clamp(share, -1e3, 1e3) * m_layout.plot.width();
}

Time TimelineView::timeAt(double x) const {
    const double share = (x - m_layout.plot.left()) / m_layout.plot.width();
    const double position = m_range.from + share * m_range.span();
    return m_axis.timeAt(std::clamp(position, -longestRunSeconds, longestRunSeconds));
}

void TimelineView::seek(Time moment) {
    if (m_axis.rounds() == 0)
        return;
    if (!m_variantName.isEmpty())
        return emit seekRequested(moment);
    m_notice.clear();
    const bool followed = m_follows;
    m_follows = false; // the lanes stay under the pointer
    m_navigator->goTo(moment);
    m_follows = followed;
}

} // namespace ringside
