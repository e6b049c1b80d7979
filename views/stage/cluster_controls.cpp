// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/cluster_controls.h"

#include "engine/answer/short_simulation.h"
#include "engine/base/ids.h"
#include "engine/setup/slowdown.h"
#include "engine/words/catalog_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/session/run_settings.h"
#include "views/stage/cluster_orders.h"
#include "views/stage/link_speed_buttons.h"
#include "views/stage/stage_view.h"
#include "views/widgets/plain_label.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QToolButton>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace ringside {

namespace {

constexpr int controlsDelayMs = 250;
constexpr int factsIntervalMs = 200;
constexpr int popoverReach = 16; ///< pixels around it, through which the pointer gets there

/// A message stands for its link.
Selected controlTarget(const Selected& thing) {
    if (thing.what == Selected::What::Link || thing.what == Selected::What::Message)
        return Selected::ofLink(thing.link);
    return thing.what == Selected::What::Node ? thing : Selected{};
}

} // namespace

ClusterControls::ClusterControls(StageView* stage, std::function<OrderMenuState()> state)
    : QFrame(stage)
    , m_stage(stage)
    , m_state(std::move(state))
    , m_name(plainLabel({}, "valueSmall", this))
    , m_facts(wrappedLabel({}, "small", this))
    , m_column(new QVBoxLayout(this))
    , m_row(new QHBoxLayout) {
    setObjectName(QStringLiteral("panel"));
    setAttribute(Qt::WA_NoMousePropagation);
    setProperty("isPopover", true); // for the order of Tab
    setCursor(Qt::ArrowCursor);
    m_column->setSizeConstraint(QLayout::SetNoConstraint);
    m_column->setContentsMargins(7, 3, 5, 4);
    m_column->setSpacing(2);
    m_column->addLayout(m_row);
    m_column->addWidget(m_facts, 1);
    m_facts->setAlignment(Qt::AlignTop);
    m_row->setSpacing(1);
    m_row->addWidget(m_name);
    m_row->addSpacing(6);
    for (std::size_t i = 0; i < slowdowns.size(); ++i) {
        m_speeds[i] = addButton("choice");
        m_speeds[i]->setCheckable(true);
        m_speeds[i]->setText( // reads "1× 2× 4× slower"
            (i + 1 < slowdowns.size() ? QStringLiteral("%1×") : tr("%1× slower"))
                .arg(slowdowns[i]));
        connect(m_speeds[i], &QToolButton::clicked, this, [this, i] {
            m_state().setSlowdown(m_target.node, slowdowns[i]);
            refresh();
        });
    }
    m_toggle = addButton("transport");
    connect(m_toggle, &QToolButton::clicked, this, [this] {
        m_state().give(QJsonObject(m_toggleCommand));
        refresh();
    });
    m_row->addStretch();
    m_linkSpeeds = new LinkSpeedButtons(this);
    m_column->insertWidget(1, m_linkSpeeds);
    connect(m_linkSpeeds, &LinkSpeedButtons::chosen, this, [this](Rank node, double bitsPerS) {
        m_state().setLinkSpeed(node, bitsPerS);
        refresh();
    });
    m_factsTimer.setInterval(factsIntervalMs);
    connect(&m_factsTimer, &QTimer::timeout, this, &ClusterControls::refresh);
    m_delay.setSingleShot(true);
    m_delay.setInterval(controlsDelayMs);
    connect(&m_delay, &QTimer::timeout, this, &ClusterControls::showPointed);
    connect(stage, &StageView::focusMoved, this, [this](const Selected& thing) {
        m_focused = controlTarget(thing);
        showFor(m_focused);
    });
    connect(qApp, &QApplication::focusChanged, this, &ClusterControls::onFocusChanged);
    qApp->installEventFilter(this);
    hide();
}

QToolButton* ClusterControls::addButton(const char* style) {
    auto* button = new QToolButton(this);
    button->setObjectName(QLatin1String(style));
    button->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
    m_row->addWidget(button);
    return button;
}

void ClusterControls::showFor(const Selected& target) {
    m_target = controlTarget(target);
    m_anchor = m_stage->placeOf(m_target);
    m_isPlaced = false;
    refresh();
}

void ClusterControls::refresh() {
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    const Rank last = std::max({m_target.node, m_target.link.from, m_target.link.to});
    const bool shown
        = m_target.what != Selected::What::Nothing && last < std::ssize(m_stage->frame().nodes);
    if (!shown && hadFocus)
        m_stage->setFocus();
    if (shown) {
        QStringList lines
            = (m_target.what == Selected::What::Node ? m_stage->factsOf(m_target.node)
                                                     : m_stage->factsOf(m_target.link))
                  .split(u'\n');
        if (m_target.what == Selected::What::Node)
            lines.removeFirst(); // its name
        lines << updateButtons(m_state());
        m_facts->setText(lines.join(u'\n').trimmed());
        m_facts->setVisible(!m_facts->text().isEmpty());
        setAccessibleDescription(m_facts->text());
        std::exchange(m_isPlaced, true) ? fit() : place();
    }
    shown ? m_factsTimer.start() : m_factsTimer.stop();
    setVisible(shown);
}

/// Commands that cannot act are left out, and the menu gives the reason. Returns what else a
/// command would do, such as restarting the run.
QString ClusterControls::updateButtons(const OrderMenuState& state) {
    const int workers = state.scenario.cluster.workers;
    const bool isLink = m_target.what == Selected::What::Link;
    const Link link = m_target.link;
    const Rank node = m_target.node;
    const bool canAct = state.refusal.isEmpty()
        && std::max({node, link.from, link.to}) < workers + serverCount(state.scenario);
    const QString name = isLink
        ? tr("Link between %1 and %2").arg(longName(link.from, workers), longName(link.to, workers))
        : capital(longName(node, workers));
    setAccessibleName(name);
    m_name->setText(isLink ? QStringLiteral("%1–%2").arg(
                                 shortName(link.from, workers), shortName(link.to, workers))
                           : shortName(node, workers));
    const auto label = [&name](QToolButton* button, const QString& text) {
        button->setAccessibleName(QStringLiteral("%1: %2").arg(name, text));
    };
    const bool hasSpeed
        = canAct && !isLink && node < workers && state.slowdownRefusal(node).isEmpty();
    for (std::size_t i = 0; i < slowdowns.size(); ++i) {
        m_speeds[i]->setVisible(hasSpeed);
        m_speeds[i]->setChecked(hasSpeed && slowdownOf(state.scenario, node) == slowdowns[i]);
        label(m_speeds[i], i == 0 ? tr("normal") : tr("%1× slower").arg(slowdowns[i]));
    }
    m_linkSpeeds->setEnds(canAct && isLink && state.setLinkSpeed ? linkEnds(state.scenario, link)
                                                                 : std::vector<LinkEnd>(),
        workers);
    const ClusterOrder toggle = !canAct ? ClusterOrder()
        : isLink                        ? cutOrder(state.scenario, state.damage, link)
                                        : freezeOrder(state.scenario, state.damage, node);
    const bool hasToggle = canAct && toggle.refusal.isEmpty() && !needsSimulation(state.scenario);
    m_toggleCommand = toggle.line;
    m_toggle->setVisible(hasToggle);
    m_toggle->setText(toggle.words);
    label(m_toggle, toggle.words);
    if (state.startsRun)
        return hasToggle ? tr("%1 starts a new run.").arg(toggle.words) : QString();
    const QString speed = tr("Another speed");
    return hasSpeed && state.withRestart(speed, node) != speed
        ? tr("Another speed restarts the run.")
        : QString();
}

/// Below the card or the point on the link, or above it in the lower half of the stage. The buttons
/// are on the near side.
void ClusterControls::place() {
    constexpr double overlap = 2, linkGap = 12;
    constexpr int widthInEm = 21;
    const QRectF beside = m_target.what == Selected::What::Node
        ? m_stage->cardOf(m_target.node).adjusted(0, overlap, 0, -overlap)
        : QRectF(m_anchor, m_anchor).adjusted(0, -linkGap, 0, linkGap);
    m_row->invalidate();
    const int buttons = std::max(
        m_row->sizeHint().width(), m_linkSpeeds->isHidden() ? 0 : m_linkSpeeds->sizeHint().width());
    const int wanted = std::max(buttons + popoverReach,
        m_facts->isHidden() ? 0 : widthInEm * m_facts->fontInfo().pixelSize());
    const int width = std::min(wanted, m_stage->width());
    const int needed
        = std::max(m_column->totalHeightForWidth(width), m_column->totalMinimumSize().height());
    const bool isBelow
        = m_stage->height() - beside.bottom() >= std::min<double>(1.3 * needed, beside.top());
    m_column->setDirection(isBelow ? QBoxLayout::TopToBottom : QBoxLayout::BottomToTop);
    setGeometry(std::clamp(qRound(beside.center().x()) - width / 2, 0, m_stage->width() - width),
        qRound(isBelow ? beside.bottom() : beside.top()), width, 0);
    fit();
    raise();
}

/// The facts change while the animation plays. The popover only grows, away from its buttons.
void ClusterControls::fit() {
    m_column->invalidate();
    const int needed = std::max(
        {height(), m_column->totalHeightForWidth(width()), m_column->totalMinimumSize().height()});
    if (m_column->direction() == QBoxLayout::TopToBottom)
        return resize(width(), std::min(needed, m_stage->height() - y()));
    const int bottom = y() + height(), top = std::max(0, bottom - needed);
    setGeometry(x(), top, width(), bottom - top);
}

void ClusterControls::onPointerMoved(const QPointF& point) {
    const QMargins reach(popoverReach, popoverReach, popoverReach, popoverReach);
    Selected pointed = controlTarget(m_stage->thingAt(point));
    if (isVisible() && pointed.what != Selected::What::Node
        && geometry().marginsAdded(reach).contains(point.toPoint()))
        pointed = m_target;
    const Selected before = std::exchange(m_pointed, pointed);
    m_pointer = point;
    if (m_pointed == m_target)
        m_delay.stop();
    else if (!(m_pointed == before) || !m_delay.isActive())
        m_delay.start();
}

void ClusterControls::showPointed() {
    if (QApplication::activePopupWidget())
        return dismiss();
    if (m_pointed.what == Selected::What::Nothing)
        return showFor(m_focused);
    if (std::exchange(m_target, m_pointed) == m_pointed && isVisible())
        return;
    m_anchor = m_pointer;
    m_isPlaced = false;
    refresh();
}

void ClusterControls::onFocusChanged(QWidget* /*before*/, QWidget* now) {
    if (now == m_stage || m_stage->isAncestorOf(now) || m_focused.what == Selected::What::Nothing)
        return;
    m_focused = {};
    showPointed();
}

void ClusterControls::enterEvent(QEnterEvent* event) {
    m_pointed = m_target;
    m_pointer = m_anchor;
    m_delay.stop();
    QFrame::enterEvent(event);
}

void ClusterControls::dismiss() {
    m_pointed = m_focused = {};
    showFor({});
}

void ClusterControls::endRun() {
    if (!underMouse() && !isAncestorOf(QApplication::focusWidget()))
        dismiss();
}

/// While a menu is open, the stage is not told that the pointer leaves it.
bool ClusterControls::isDismissedBy(const QObject* receiver, const QEvent* event) const {
    const auto* widget = isVisible() ? qobject_cast<const QWidget*>(receiver) : nullptr;
    if (!widget)
        return false;
    if (event->type() == QEvent::KeyPress)
        return static_cast<const QKeyEvent*>(event)->key() == Qt::Key_Escape
            && widget->window() == window();
    if (event->type() == QEvent::MouseButtonPress)
        return !m_stage->rect().contains(
            m_stage->mapFromGlobal(static_cast<const QMouseEvent*>(event)->globalPosition())
                .toPoint());
    return event->type() == QEvent::Show && widget->windowType() == Qt::Popup;
}

bool ClusterControls::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (isDismissedBy(watched, event)) {
        dismiss();
        return type == QEvent::KeyPress;
    }
    if (watched != m_stage)
        return false;
    if (type == QEvent::ToolTip)
        return isVisible()
            || m_stage->thingAt(static_cast<QHelpEvent*>(event)->pos()).what
            != Selected::What::Nothing;
    if (type == QEvent::MouseMove) {
        onPointerMoved(static_cast<QMouseEvent*>(event)->position());
    } else if (type == QEvent::MouseButtonPress) { // a touch screen has no hover
        m_focused = {};
        onPointerMoved(static_cast<QMouseEvent*>(event)->position());
        showPointed();
    } else if (type == QEvent::Leave) {
        m_pointed = {};
        m_delay.start();
    } else if (type == QEvent::Resize && underMouse()) {
        return false; // a longer headline has moved the stage while the buttons are in use
    } else if (type == QEvent::Resize || type == QEvent::Hide) {
        dismiss();
    } else if (type == QEvent::FocusIn && m_focused.what == Selected::What::Nothing
        && static_cast<QFocusEvent*>(event)->reason() == Qt::TabFocusReason) {
        m_focused = Selected::ofNode(std::max(m_stage->selectedNode(), 0));
        showFor(m_focused);
    }
    return QFrame::eventFilter(watched, event);
}

} // namespace ringside
