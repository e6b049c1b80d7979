// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/cluster_controls.h"

#include "engine/base/ids.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/words/catalog_words.h"
#include "views/session/run_settings.h"
#include "views/session/short_simulation.h"
#include "views/stage/cluster_orders.h"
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
constexpr double minNamedCardWidth = 80; ///< below smaller ones, the controls name their node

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
    , m_name(plainLabel({}, "valueSmall", this)) {
    setObjectName(QStringLiteral("panel"));
    setAttribute(Qt::WA_NoMousePropagation);
    setCursor(Qt::ArrowCursor);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(5, 3, 3, 3);
    row->setSpacing(1);
    row->addWidget(m_name);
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
    m_delay.setSingleShot(true);
    m_delay.setInterval(controlsDelayMs);
    connect(&m_delay, &QTimer::timeout, this, &ClusterControls::showPointed);
    connect(stage, &StageView::focusMoved, this, [this](const Selected& thing) {
        m_focused = controlTarget(thing);
        showFor(m_focused);
    });
    connect(qApp, &QApplication::focusChanged, this, &ClusterControls::onFocusChanged);
    stage->installEventFilter(this);
    hide();
}

QToolButton* ClusterControls::addButton(const char* style) {
    auto* button = new QToolButton(this);
    button->setObjectName(QLatin1String(style));
    button->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
    layout()->addWidget(button);
    return button;
}

void ClusterControls::showFor(const Selected& target) {
    m_target = controlTarget(target);
    m_anchor = m_stage->placeOf(m_target);
    refresh();
}

void ClusterControls::refresh() {
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    const bool shown = m_target.what != Selected::What::Nothing && updateButtons(m_state());
    if (!shown && hadFocus)
        m_stage->setFocus();
    if (shown)
        place();
    setVisible(shown);
}

/// Commands that cannot act are left out, and the menu gives the reason. False if none is left.
bool ClusterControls::updateButtons(const OrderMenuState& state) {
    const int workers = state.scenario.cluster.workers;
    const bool isLink = m_target.what == Selected::What::Link;
    const Link link = m_target.link;
    const Rank node = m_target.node;
    if (!state.refusal.isEmpty()
        || std::max({node, link.from, link.to}) >= workers + serverCount(state.scenario))
        return false;
    const QString name = isLink
        ? tr("Link between %1 and %2").arg(longName(link.from, workers), longName(link.to, workers))
        : capital(longName(node, workers));
    setAccessibleName(name);
    m_name->setText(isLink ? QStringLiteral("%1–%2").arg(
                        shortName(link.from, workers), shortName(link.to, workers))
                           : shortName(node, workers));
    m_name->setVisible(isLink || m_stage->cardOf(node).width() < minNamedCardWidth);
    const auto label = [&name](QToolButton* button, const QString& text) {
        button->setAccessibleName(QStringLiteral("%1: %2").arg(name, text));
    };
    const bool hasSpeed = !isLink && node < workers && state.slowdownRefusal(node).isEmpty();
    const QString speedTip
        = hasSpeed ? state.withRestart(tr("Sets this worker's compute time"), node) : QString();
    for (std::size_t i = 0; i < slowdowns.size(); ++i) {
        m_speeds[i]->setVisible(hasSpeed);
        m_speeds[i]->setChecked(hasSpeed && slowdownOf(state.scenario, node) == slowdowns[i]);
        m_speeds[i]->setToolTip(speedTip);
        label(m_speeds[i], i == 0 ? tr("normal") : tr("%1× slower").arg(slowdowns[i]));
    }
    const ClusterOrder toggle = isLink ? cutOrder(state.scenario, state.damage, link)
                                       : freezeOrder(state.scenario, state.damage, node);
    const bool hasToggle = toggle.refusal.isEmpty() && !needsSimulation(state.scenario);
    m_toggleCommand = toggle.line;
    m_toggle->setVisible(hasToggle);
    m_toggle->setText(toggle.words);
    m_toggle->setToolTip(state.startsRun ? tr("Starts a new run with this fault") : QString());
    label(m_toggle, toggle.words);
    return hasSpeed || hasToggle;
}

/// Just below the card or the point on the link, or above where the stage ends.
void ClusterControls::place() {
    constexpr double overlap = 2, linkGap = 12;
    const QRectF beside = m_target.what == Selected::What::Node
        ? m_stage->cardOf(m_target.node).adjusted(0, overlap, 0, -overlap)
        : QRectF(m_anchor, m_anchor).adjusted(0, -linkGap, 0, linkGap);
    layout()->activate();
    adjustSize();
    const bool fitsBelow = beside.bottom() + height() <= m_stage->height();
    move(std::max(
             0, std::min(qRound(beside.center().x()) - width() / 2, m_stage->width() - width())),
        qRound(fitsBelow ? beside.bottom() : beside.top() - height()));
    raise();
}

void ClusterControls::onPointerMoved(const QPointF& point) {
    const Selected before = std::exchange(m_pointed, controlTarget(m_stage->thingAt(point)));
    m_pointer = point;
    if (m_pointed == m_target)
        m_delay.stop();
    else if (isHidden() && m_pointed.what == Selected::What::Node)
        showPointed();
    else if (!(m_pointed == before) || !m_delay.isActive())
        m_delay.start();
}

void ClusterControls::showPointed() {
    if (m_pointed.what == Selected::What::Nothing)
        return showFor(m_focused);
    m_target = m_pointed;
    m_anchor = m_pointer;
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

bool ClusterControls::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::MouseMove) {
        onPointerMoved(static_cast<QMouseEvent*>(event)->position());
    } else if (type == QEvent::MouseButtonPress) { // a touch screen has no hover
        m_focused = {};
        onPointerMoved(static_cast<QMouseEvent*>(event)->position());
        showPointed();
    } else if (type == QEvent::Leave) {
        m_pointed = {};
        m_delay.start();
    } else if (type == QEvent::Resize || type == QEvent::Hide) {
        m_pointed = m_focused = {};
        showFor({});
    } else if (type == QEvent::FocusIn && m_focused.what == Selected::What::Nothing
        && static_cast<QFocusEvent*>(event)->reason() == Qt::TabFocusReason) {
        m_focused = Selected::ofNode(std::max(m_stage->selectedNode(), 0));
        showFor(m_focused);
    }
    return QFrame::eventFilter(watched, event);
}

} // namespace ringside
