// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/worker_panel.h"

#include "views/charts/run_figures.h"
#include "views/playback/lens_player.h"
#include "views/playback/run_navigator.h"
#include "views/results/run_results.h"
#include "views/session/session.h"
#include "views/widgets/screen_reader.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolButton>

#include <algorithm>

namespace ringside {

WorkerPanel::WorkerPanel(const RunResults& results, const RunNavigator* navigator)
    : m_results(results)
    , m_navigator(navigator)
    , m_waits(results, navigator)
    , m_bars(results)
    , m_switch(new QToolButton(this)) {
    setObjectName(QStringLiteral("panel"));
    setAccessibleName(tr("Waiting and contributions per worker"));
    PaintedAccessible::install(this, {QAccessible::Chart, [this] { return description(); }});
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_switch->setFocusPolicy(Qt::TabFocus);
    m_switch->setToolTip(tr("Switches between one step of both setups and the rows of workers"));
    connect(m_switch, &QToolButton::clicked, this, [this] {
        m_isSwitched = !m_isSwitched;
        refresh();
    });
    connect(&m_waits, &WorkerWaits::changed, this, &WorkerPanel::refresh);
    connect(&m_bars, &StepBarsModel::changed, this, &WorkerPanel::refresh);
    connect(&m_bars, &StepBarsModel::changed, this, &WorkerPanel::barsChanged);
    connect(navigator->player(), &LensPlayer::momentChanged, this, [this] {
        if (showsBars())
            update();
    });
    connect(navigator, &RunNavigator::begun, this, [this] {
        m_contributions = {};
        if (!m_navigator->store().empty())
            m_contributions.begin(m_navigator->store().scenario());
    });
    connect(navigator, &RunNavigator::rowsArrived, this,
        [this](const RunBatch& batch) { m_contributions.add(batch); });
    connect(navigator->player(), &LensPlayer::sliceChanged, this, [this] { update(); });
    refresh();
}

void WorkerPanel::refresh() {
    if (m_bars.isAvailable() && std::exchange(m_prefersBars, m_bars.isPreferred()) != m_prefersBars)
        m_isSwitched = false;
    m_switch->setVisible(m_bars.isAvailable());
    m_switch->setText(QStringLiteral("⇄ ") + (showsBars() ? tr("Workers") : tr("One step")));
    m_switch->setAccessibleName(showsBars() ? tr("Show the workers") : tr("Show one step"));
    placeSwitch();
    if (sizeHint().height() != height())
        updateGeometry();
    update();
}

std::optional<BaselineStep> WorkerPanel::baselineStep() const {
    return bars() && !m_results.tried().illustrated() ? baselineStepOf(*bars()) : std::nullopt;
}

PanelPainter WorkerPanel::panelPainter() const {
    return {{QRectF(0, 0, width(), m_heightLimit), font(), m_theme}, baselineStep().has_value()};
}

void WorkerPanel::placeSwitch() {
    const int pixels = static_cast<int>(panelPainter().textSize());
    if (QFont sized = font(); m_switch->fontInfo().pixelSize() != pixels) {
        sized.setPixelSize(pixels);
        m_switch->setFont(sized);
    }
    m_switch->resize(m_switch->sizeHint().width(), qRound(workerTextLine * pixels));
    m_switch->move(width() - m_switch->width(), 0);
}

void WorkerPanel::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    placeSwitch();
}

void WorkerPanel::setTheme(const Theme& theme) {
    m_theme = theme;
    update();
}

void WorkerPanel::setHeightLimit(int pixels) {
    if (std::exchange(m_heightLimit, pixels) != pixels) {
        updateGeometry();
        placeSwitch();
    }
}

QSize WorkerPanel::sizeHint() const {
    return {10 * fontInfo().pixelSize(),
        qRound(showsBars() ? panelPainter().heightWithBars() : workerRows().bottom())};
}

WorkerRows WorkerPanel::workerRows() const {
    return panelPainter().rows(waits(), m_contributions, lastRound(),
        m_results.step().has_value() || m_navigator->isPreview(), m_bars.isAvailable());
}

Step WorkerPanel::lastRound() const {
    if (!m_navigator->isShown() || m_contributions.workers() != std::ssize(waits().workers))
        return -1;
    if (m_navigator->isPreview())
        return m_navigator->player()->slice().round.step;
    return m_results.step().value_or(m_contributions.rounds() - 1);
}

QString WorkerPanel::description() const {
    QStringList lines;
    if (const DecidingComparison& deciding = m_results.answer().deciding;
        m_bars.isAvailable() && !deciding.isEmpty())
        lines << deciding.text();
    if (showsBars() && bars())
        lines << stepBarsDescription(*bars());
    if (waits().elapsed <= 0) {
        const RunStore& store = m_results.session().store();
        const RunTotals* totals = m_results.showsRun() ? m_results.totals().get() : nullptr;
        return lines.isEmpty()
            ? waitingFigure(store, totals, store.phaseOf(m_results.step())).emptyText
            : lines.join(u'\n');
    }
    return (lines << workerRows().description()).join(u'\n');
}

void WorkerPanel::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        emit clicked();
    else
        QFrame::keyPressEvent(event);
}

bool WorkerPanel::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip)
        setToolTip(description() + u'\n' + tr("Click to see what each worker waits for."));
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        emit visibilityChanged(event->type() == QEvent::Show);
    return QFrame::event(event);
}

void WorkerPanel::paintEvent(QPaintEvent* event) {
    QFrame::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_bars.isAvailable())
        panelPainter().paintDeciding(painter, m_results.answer(), m_switch->width());
    if (showsBars())
        paintBars(painter);
    else
        panelPainter().paint(painter, workerRows().scene(), m_results.answer());
}

void WorkerPanel::paintBars(QPainter& painter) const {
    const std::optional<AnswerSide>& baseline = m_results.answer().baseline;
    if (!bars() || !baseline) {
        painter.setPen(m_theme.secondary);
        painter.drawText(
            panelPainter().below() & rect(), Qt::AlignCenter, tr("Simulating one step …"));
        return;
    }
    StepBarsMoment moment;
    // A reduced run has another step, and the live view has none.
    const LensPlayer& player = *m_navigator->player();
    if (m_navigator->isShown() && player.hasSlice() && player.mode() != LensMode::Live
        && !m_results.tried().illustrated())
        moment.cursor = cursorOnBar(bars()->back(), player.slice(), player.moment());
    moment.omitsBars = baselineStep().has_value();
    panelPainter().paintBars(painter, *bars(), moment, m_results.answer());
}

} // namespace ringside
