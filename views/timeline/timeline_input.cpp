// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/change_words.h"
#include "views/portable/moment/epoch_starts.h"
#include "views/timeline/lane_boxes.h"
#include "views/timeline/timeline_highlight.h"
#include "views/timeline/timeline_painter.h"
#include "views/timeline/timeline_picture.h"
#include "views/timeline/timeline_view.h"
#include "views/timeline/timeline_words.h"
#include "views/widgets/choice_button.h"
#include "views/widgets/screen_reader.h"

#include <QApplication>
#include <QLocale>
#include <QMouseEvent>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace ringside {

static std::optional<LaneInterval> endedWaitAt(const Lanes& lanes, Rank node, Time moment) {
    const auto index = lanes.find(node, moment);
    if (!index)
        return std::nullopt;
    const LaneInterval interval = lanes.at(node, *index);
    if (interval.state != NodeState::Wait || interval.open
        || !lanes.receiving(node, moment, moment + Time{1}).empty())
        return std::nullopt;
    return interval;
}

namespace {

constexpr double playheadReach = 6;
constexpr double zoomOfANotch = 1.25;
constexpr double notch = 120; ///< eighths of a degree

QString noRun() {
    return TimelineView::tr("Start a run to see each node's activity over time.");
}

} // namespace

QString TimelineView::title() const {
    return m_navigator->isPreview() ? tr("Simulated timeline") : m_variantName;
}

bool TimelineView::showsPlayhead() const {
    return shows() && m_player->mode() != LensMode::Live && m_player->hasSlice();
}

bool TimelineView::onPlayhead(const QPointF& point) const {
    return showsPlayhead() && m_moment && std::abs(point.x() - xOf(*m_moment)) <= playheadReach
        && point.y() >= m_layout.line.top() && point.y() <= m_layout.axis.bottom();
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton)
        return QWidget::mousePressEvent(event);
    m_dragFrom = event->position() / m_scale;
    m_dragRange = m_range;
    const bool handleRow
        = (m_layout.line.contains(m_dragFrom) || m_layout.axis.contains(m_dragFrom))
        && showsPlayhead();
    m_drag = onPlayhead(m_dragFrom) || handleRow ? Drag::Playhead : Drag::Press;
    if (handleRow)
        seek(timeAt(m_dragFrom.x()));
}

void TimelineView::mouseMoveEvent(QMouseEvent* event) {
    const QPointF point = event->position() / m_scale;
    if (m_drag == Drag::Press
        && (point - m_dragFrom).manhattanLength() >= QApplication::startDragDistance())
        m_drag = Drag::Pan;
    if (m_drag == Drag::Playhead) {
        const double x = std::clamp(point.x(), m_layout.plot.left(), m_layout.plot.right());
        seek(timeAt(x));
    } else if (m_drag == Drag::Pan) {
        m_range = m_dragRange;
        m_stillValid = false;
        pan(m_dragFrom.x() - point.x());
    } else if (m_drag == Drag::None) {
        const bool playhead = onPlayhead(point);
        const auto lane = m_layout.plot.contains(point) ? m_layout.laneAt(point.y()) : std::nullopt;
        const bool wait = lane && !playhead && endedWaitAt(m_lanes, *lane, timeAt(point.x()));
        setCursor(playhead ? Qt::SizeHorCursor : wait ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
}

void TimelineView::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton)
        return QWidget::mouseReleaseEvent(event);
    if (m_drag == Drag::Press)
        select(event->position() / m_scale);
    m_drag = Drag::None;
}

/// The lens's rounds; from there the whole run.
void TimelineView::mouseDoubleClickEvent(QMouseEvent*) {
    if (m_follows)
        fitWholeRun();
    else
        fitNewest();
}

void TimelineView::wheelEvent(QWheelEvent* event) {
    const QPoint angle = event->angleDelta();
    if (angle.y() != 0)
        zoom(std::pow(zoomOfANotch, angle.y() / notch), event->position().x() / m_scale);
    if (angle.x() != 0)
        pan(-angle.x() / notch * m_layout.plot.width() / 10);
    event->accept();
}

void TimelineView::keyPressEvent(QKeyEvent* event) {
    const double step = m_layout.plot.width() / 8, middle = m_layout.plot.center().x();
    const int key = event->key();
    if (shows() && (key == Qt::Key_Up || key == Qt::Key_Down))
        return moveCursor(m_cursor.inNextLane(m_lanes, key == Qt::Key_Up ? -1 : 1));
    if (shows() && m_cursor.lane != noRank && m_cursor.lane < m_lanes.nodes()
        && (key == Qt::Key_Left || key == Qt::Key_Right))
        return moveCursor(m_cursor.atNextInterval(
            m_lanes, key == Qt::Key_Left ? -1 : 1, m_axis.timeAt(m_range.from)));
    switch (key) {
    case Qt::Key_Left:
    case Qt::Key_Right:
        pan(key == Qt::Key_Left ? -step : step);
        break;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
    case Qt::Key_Minus:
        zoom(key == Qt::Key_Minus ? 1 / 1.5 : 1.5, middle);
        break;
    case Qt::Key_Home:
        pan(-1e12);
        break;
    case Qt::Key_End:
        fitNewest();
        break;
    case Qt::Key_0:
        fitWholeRun();
        break;
    case Qt::Key_Escape:
        if (!m_selected && m_cursor.lane == noRank
            && (!m_selection || m_selection->current() == Selected{}))
            return QWidget::keyPressEvent(event); // nothing to let go of: it is the window's
        if (m_selection)
            m_selection->clear();
        return takeSelection({});
    default:
        return QWidget::keyPressEvent(event);
    }
    m_cursor.moment.reset();
    if (shows())
        speak(this, timelineSubtitle(m_axis, m_range));
}

std::optional<WaitInterval> TimelineView::waitAt(Rank node, Time moment) const {
    const std::optional<LaneInterval> interval = endedWaitAt(m_lanes, node, moment);
    if (!interval || m_axis.rounds() == 0)
        return std::nullopt;
    if (const auto found
        = m_finder.at(m_navigator->store(), m_lanes, node, moment, m_axis.roundAt(moment)))
        return found;
    return WaitInterval{
        node, interval->begin, interval->end, WaitCause::Unexplained, noRank, noRank};
}

void TimelineView::setSelection(Selection* selection) {
    m_selection = selection;
    connect(selection, &Selection::changed, this, &TimelineView::takeSelection);
}

/// A wait in a lane, or its node; on the axis the round.
Selected TimelineView::selectedAt(const QPointF& point) const {
    if (!shows())
        return {};
    const Time moment = timeAt(point.x());
    if (m_layout.axis.contains(point))
        return Selected::ofRound(m_axis.step(m_axis.roundAt(moment)));
    const auto lane = m_layout.laneAt(point.y());
    if (!lane || *lane >= m_lanes.nodes())
        return {};
    const auto wait = m_layout.plot.contains(point) ? waitAt(*lane, moment) : std::nullopt;
    return wait ? Selected::ofWait(*wait) : Selected::ofNode(*lane);
}

void TimelineView::select(const QPointF& point) {
    const Selected selected = selectedAt(point);
    m_notice.clear();
    if (selected.node != noRank) {
        emit nodeSelected(selected.node);
        const Time moment = timeAt(point.x());
        const auto index = m_lanes.find(selected.node, moment);
        if (index && m_layout.plot.contains(point)) {
            const LaneInterval interval = m_lanes.at(selected.node, *index);
            emit intervalSelected(selected.node, interval.begin, interval.end, interval.state);
        }
    }
    if (m_selection)
        m_selection->select(selected);
    takeSelection(selected);
}

void TimelineView::takeSelection(const Selected& selected) {
    if (std::exchange(m_cursor, {}).lane != noRank)
        m_notice.clear();
    m_selected.reset();
    if (selected.what == Selected::What::Wait)
        m_selected = selected.wait;
    changed();
}

/// The lane whose name is marked.
Rank TimelineView::selectedLane() const {
    return m_selection ? m_selection->current().node : m_cursor.lane;
}

QString TimelineView::factsAt(const QPointF& pixel) const {
    const QPointF point = pixel / m_scale;
    if (!shows())
        return {};
    const Time moment = timeAt(point.x());
    if (const QString change = changeAt(point.x()); !change.isEmpty())
        return change;
    if (m_layout.header.contains(point) || m_layout.key.contains(point))
        return timelineKey();
    if (m_layout.axis.contains(point)) {
        const std::size_t round = m_axis.roundAt(moment);
        return arrivalFacts(
            arrivalsOf(m_lanes, m_axis, round), m_axis.step(round), m_lanes.workers());
    }
    const auto lane = m_layout.plot.contains(point) ? m_layout.laneAt(point.y()) : std::nullopt;
    if (lane && *lane < m_lanes.nodes() && laneDetail(m_axis, m_range, m_layout.plot.width()) < 0.5)
        return columnFacts(*lane, m_lanes, m_axis, m_axis.roundAt(timeAt(point.x() - 1)),
            m_axis.roundAt(timeAt(point.x() + 1)));
    if (lane && damageAt(m_navigator->store().changes(), moment).frozen.contains(*lane))
        return shortName(*lane, m_lanes.workers()) + u' ' + activityWord(Activity::Frozen);
    const auto index = lane && *lane < m_lanes.nodes() ? m_lanes.find(*lane, moment) : std::nullopt;
    if (!index)
        return {};
    const QString facts = intervalFacts(*lane, m_lanes, *index, moment);
    const auto wait = waitAt(*lane, moment);
    return wait ? facts + u'\n' + waitSentence(*wait, m_lanes.workers()) : facts;
}

/// The changes whose marks are within reach, with their moments.
QString TimelineView::changeAt(double x) const {
    constexpr double reach = 4;
    QStringList lines;
    for (const TimelineChange& change : changesOnScreen())
        if (std::abs(xOf(change.at) - x) <= reach)
            lines << tr("%1 at %2 s")
                         .arg(change.words)
                         .arg(QLocale().toString(change.at.seconds(), 'f', 3))
                  << change.sentence;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString TimelineView::sentence() const {
    return m_selected ? waitSentence(*m_selected, m_lanes.workers()) : m_notice;
}

bool TimelineView::event(QEvent* event) {
    if (event->type() == QEvent::FontChange) // queued: the buttons get their font later
        QMetaObject::invokeMethod(
            this,
            [this] {
                updateLayout();
                changed();
            },
            Qt::QueuedConnection);
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut)
        changed();
    return TellingWidget::event(event);
}

void TimelineView::setTheme(const Theme& theme) {
    m_theme = theme;
    changed();
}

void TimelineView::highlight(TimePart part) {
    if (std::exchange(m_highlighted, part) != part)
        changed();
}

void TimelineView::resizeEvent(QResizeEvent*) {
    updateLayout();
    changed();
}

void TimelineView::changed() {
    m_stillValid = false;
    m_fetch.start();
    update();
}

QString TimelineView::description() const {
    if (!shows())
        return noRun();
    const auto [first, last] = roundsInRange(m_axis, m_range);
    QStringList lines{timelineSubtitle(m_axis, m_range),
        timelineResult(m_lanes, m_axis.begin(first), m_axis.end(last)), sentence(),
        tr("Up and Down select a lane; Left and Right then read its intervals.")};
    lines.removeAll(QString());
    return lines.join(u'\n');
}

/// Selects what a click there would, and says what the tooltip would.
void TimelineView::moveCursor(const TimelineCursor& cursor) {
    const auto index = cursor.moment ? m_lanes.find(cursor.lane, *cursor.moment) : std::nullopt;
    const auto wait = index ? waitAt(cursor.lane, *cursor.moment) : std::nullopt;
    const Selected selected = wait ? Selected::ofWait(*wait) : Selected::ofNode(cursor.lane);
    if (m_selection)
        m_selection->select(selected);
    takeSelection(selected);
    m_cursor = cursor;
    if (index) {
        const double x = xOf(*cursor.moment);
        // Also stops following, so that a running run does not carry the place away.
        pan(x < m_layout.plot.left() || x > m_layout.plot.right() ? x - m_layout.plot.center().x()
                                                                  : 0);
    }
    const auto [first, last] = roundsInRange(m_axis, m_range);
    m_notice = (index ? intervalFacts(cursor.lane, m_lanes, *index, *cursor.moment)
                      : columnFacts(cursor.lane, m_lanes, m_axis, first, last))
                   .replace(u'\n', QStringLiteral("; "));
    speak(this, wait ? QStringLiteral("%1. %2").arg(m_notice, sentence()) : m_notice);
    changed();
}

/// A step of a large cluster takes long to explain, so that is done only on request.
const std::vector<WaitInterval>& TimelineView::waitsOnScreen() const {
    constexpr int manyNodes = 256;
    static const std::vector<WaitInterval> none;
    if (m_lanes.nodes() >= manyNodes && m_highlighted == TimePart::None && !m_selected)
        return none;
    return m_finder.between(m_navigator->store(), m_lanes,
        m_axis.roundAt(m_axis.timeAt(m_range.from)), m_axis.roundAt(m_axis.timeAt(m_range.to)));
}

std::vector<TimelineChange> TimelineView::changesOnScreen() const {
    return timelineChanges(m_navigator->store().changes(), m_lanes.workers());
}

/// Of rounds that are wide enough to tell their messages apart.
void TimelineView::addStepDetails(TimelineScene& scene, const TimelineLayout& layout) const {
    const std::size_t first = m_axis.roundAt(m_axis.timeAt(m_range.from)),
                      last = m_axis.roundAt(m_axis.timeAt(m_range.to));
    if (!showsMessageLines(m_layout, last - first))
        return;
    std::vector<bool> senders(std::size_t(m_lanes.nodes()));
    for (Rank node = 0; node < m_lanes.nodes(); ++node)
        senders[std::size_t(node)] = layout.showsMessagesOf(node);
    for (std::size_t round = first; round <= last; ++round) {
        const Step step = m_axis.step(round);
        if (const auto slice = m_navigator->store().holds(step)
                ? m_navigator->store().excerpt(step, senders)
                : m_navigator->sliceAtHand(step)) {
            addShownMessages(scene.messages, slice->messages, layout);
            std::ranges::copy(passesOf(*slice, m_lanes), std::back_inserter(scene.passes));
        }
    }
}

/// All but the playhead.
void TimelineView::paintStill(QPainter& painter, const TimelineLayout& layout, bool screen) const {
    const TimelinePainter paints(layout, m_theme, font(), screen);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.panel);
    painter.drawRoundedRect(layout.area, 6, 6);
    const double right
        = screen && m_variantName.isEmpty() ? m_rounds->x() / m_scale - 4 : layout.header.right();
    const QString subtitle = shows() ? timelineSubtitle(m_axis, m_range) : QString();
    if (!shows()) {
        paints.paintHeader(painter, subtitle, right, title());
        return paints.paintEmpty(painter, noRun());
    }
    const WaitInterval* selected = m_selected ? &*m_selected : nullptr;
    const bool message = m_selection && m_selection->current().what == Selected::What::Message;
    const auto selectedMessage
        = message ? std::optional(m_selection->current().message) : std::nullopt;
    TimelineScene scene{m_lanes, m_axis, m_range, waitsOnScreen(), selected, selectedLane(),
        epochStarts(m_navigator->store().rounds(), m_navigator->store().epochs()),
        changesOnScreen(), absencesIn(m_navigator->store().changes()), {}, selectedMessage,
        m_navigator->store().machines(), currentRound()};
    // Without overlap, very thin lanes show nothing of the messages, which can be millions.
    if (layout.labelEvery == 1 || m_lanes.isSharded()
        || m_navigator->store().scenario().architecture.overlap != Overlap::None)
        addStepDetails(scene, layout);
    paints.paintHeader(painter, subtitle, paints.paintLegend(painter, scene, right), title());
    paints.paintScene(painter, scene);
    if (screen && m_highlighted != TimePart::None)
        paintHighlight(painter, scene, layout, m_theme, m_highlighted);
    if (const QString words = sentence(); !words.isEmpty())
        paints.paintSentence(painter, words, right);
}

void TimelineView::paint(QPainter& painter, const QRectF& area) const {
    const TimelineLayout layout = layoutTimeline(area, m_lanes.nodes(), true);
    paintStill(painter, layout, false);
}

void TimelineView::paintEvent(QPaintEvent*) {
    const double ratio = devicePixelRatioF();
    if (!m_stillValid || m_still.devicePixelRatio() != ratio) {
        m_still = QPixmap(size() * ratio);
        m_still.setDevicePixelRatio(ratio);
        m_still.fill(Qt::transparent);
        QPainter still(&m_still);
        still.scale(m_scale, m_scale);
        still.setRenderHint(QPainter::SmoothPixmapTransform);
        paintStill(still, m_layout, true);
        m_stillValid = true;
    }
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_still);
    painter.scale(m_scale, m_scale);
    const QRectF& plot = m_layout.plot;
    if (showsPlayhead() && m_moment) {
        const double x = xOf(*m_moment);
        const TimelinePainter paints(m_layout, m_theme, font(), false);
        if (x >= plot.left() - 1 && x <= plot.right() + 1)
            paints.paintPlayhead(painter, x);
    }
}

} // namespace ringside
