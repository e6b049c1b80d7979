// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/worker_panel.h"

#include "engine/words/number_text.h"
#include "views/charts/chart_run.h"
#include "views/charts/run_results.h"
#include "views/playback/lens_player.h"
#include "views/playback/run_navigator.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/typical_step.h"
#include "views/portable/scene/step_bars_scene.h"
#include "views/session/session.h"
#include "views/stage/scene_painter.h"
#include "views/theme/fill_painter.h"
#include "views/theme/straggler_mark.h"
#include "views/theme/symbol_painter.h"
#include "views/widgets/screen_reader.h"

#include <QFontMetricsF>
#include <QKeyEvent>
#include <QLocale>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <climits>
#include <cmath>
#include <functional>
#include <tuple>

namespace ringside {

namespace {

constexpr int minWorkerRows = 3, summaryWorkerRows = 6, maxWorkerRows = 16;
/// In font sizes. The heading and the key each take one text line.
constexpr double workerRowPitch = 1.25, workerTextLine = 1.7, workerMargin = 0.7,
                 roundMarkSize = 1.2;

/// Draws the first text that fits, and returns its width. Draws nothing if none fits.
double drawFirstFitting(QPainter& painter, const QRectF& area, const QStringList& texts,
    Qt::Alignment alignment = Qt::AlignLeft) {
    for (const QString& text : texts)
        if (const double width = QFontMetricsF(painter.font()).horizontalAdvance(text);
            width <= area.width()) {
            painter.drawText(
                area, static_cast<int>(alignment | Qt::AlignVCenter) | Qt::TextDontClip, text);
            return width;
        }
    return 0;
}

void paintBaselineOutline(QPainter& painter, const QRectF& bar, const Theme& theme) {
    painter.setBrush(Qt::NoBrush);
    painter.setPen(
        QPen(theme.legible(theme.waiting, 3), std::max(1.0, bar.height() / 14), Qt::DashLine));
    painter.drawRect(QRectF(bar.toRect()).adjusted(0.5, 0.5, -0.5, -0.5));
}

double medianWait(std::vector<WorkerWait> workers, double WorkerWait::*value) {
    std::ranges::sort(workers, {}, value);
    return (workers[workers.size() / 2].*value + workers[(workers.size() - 1) / 2].*value) / 2;
}

} // namespace

/// The parts of a row whose centre is at y = 0.
struct WorkerPanel::Columns {
    double em = 0;
    int rounds = 0;
    int current = 0; ///< the column of lastRound(); the last one, except early in a run
    QRectF row, marks, bar;
};

WorkerPanel::WorkerPanel(const RunResults& results, const RunNavigator* navigator)
    : m_results(results)
    , m_navigator(navigator)
    , m_waits(results)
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

bool WorkerPanel::hasBarsOrWaits() const {
    return m_bars.isAvailable() || std::ranges::any_of(waits().workers, [this](const auto& worker) {
        return worker.seconds > waits().elapsed / 100;
    });
}

/// Smaller than the font if the bars would otherwise take the chart's room.
double WorkerPanel::barTextSize() const {
    const double fitting
        = m_heightLimit / (minStepBarsHeight + 1) / StageScene{.textSize = 1}.lineHeight();
    return std::max(minTextPixels, std::floor(std::min<double>(fontInfo().pixelSize(), fitting)));
}

void WorkerPanel::placeSwitch() {
    const int pixels = std::min(fontInfo().pixelSize(), showsBars() ? int(barTextSize()) : INT_MAX);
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

int WorkerPanel::rowCount() const {
    const double available = 1.0 * m_heightLimit / fontInfo().pixelSize() - 2 * workerTextLine;
    const int fitting
        = std::clamp(static_cast<int>(available / workerRowPitch), minWorkerRows, maxWorkerRows);
    const auto workers = static_cast<int>(waits().workers.size());
    return workers <= fitting ? workers : std::min(fitting, summaryWorkerRows);
}

QSize WorkerPanel::sizeHint() const {
    const int em = fontInfo().pixelSize();
    if (const double line = StageScene{.textSize = barTextSize()}.lineHeight(); showsBars())
        return {10 * em,
            qRound(std::clamp(1.0 * m_heightLimit, minStepBarsHeight * line,
                (bars() ? fullHeightOf(*bars()) : fullStepBarsHeight) * line))};
    return {10 * em, qRound((rowCount() * workerRowPitch + 2 * workerTextLine + 0.4) * em)};
}

std::vector<WorkerWait> WorkerPanel::rows() const {
    std::vector<WorkerWait> shown = waits().workers;
    if (std::ssize(shown) == rowCount())
        return shown;
    const WorkerWait median{noRank,
        lastRound() < 0 ? tr("median of %1").arg(shown.size()) : tr("median"),
        medianWait(shown, &WorkerWait::seconds), medianWait(shown, &WorkerWait::baselineSeconds)};
    const Step round = lastRound();
    const std::optional<RoundMark> usual = mark(noRank, round);
    const double resolution = std::max(waits().elapsed / 20, 1e-12); // or rows would keep changing
    std::ranges::stable_sort(shown, std::greater(), [&](const WorkerWait& worker) {
        return std::tuple(!worker.fault.isEmpty(), worker.isStraggler,
            std::round(std::abs(worker.seconds - median.seconds) / resolution),
            mark(worker.rank, round) != usual);
    });
    shown.resize(static_cast<std::size_t>(rowCount() - 1));
    std::ranges::sort(shown, {}, &WorkerWait::rank);
    shown.push_back(median);
    return shown;
}

Step WorkerPanel::lastRound() const {
    if (!m_navigator->isShown() || m_contributions.workers() != std::ssize(waits().workers))
        return -1;
    return m_results.step().value_or(m_contributions.rounds() - 1);
}

std::optional<WorkerPanel::RoundMark> WorkerPanel::mark(Rank worker, Step round) const {
    if (round < 0 || m_contributions.isDead(worker, round))
        return std::nullopt;
    if (round >= m_contributions.rounds())
        return RoundMark(Contribution::Pending, 0);
    const auto markOf = [this, round](Rank rank) {
        const ContributionCell& cell = m_contributions.cell(rank, round);
        return RoundMark(cell.symbol(), cell.symbol() == Contribution::Stale ? cell.age : 0);
    };
    if (worker != noRank)
        return markOf(worker);
    std::vector<RoundMark> marks;
    for (Rank rank = 0; rank < m_contributions.workers(); ++rank)
        if (!m_contributions.isDead(rank, round))
            marks.push_back(markOf(rank));
    std::ranges::sort(marks);
    return marks.empty() ? std::nullopt : std::optional(marks[marks.size() / 2]);
}

/// After the first second, all times have the same unit and precision, so that they can be compared
/// at a glance.
QString WorkerPanel::waitText(double seconds) const {
    const double elapsed = waits().elapsed;
    if (elapsed < 1)
        return durationText(seconds);
    return QLocale().toString(seconds, 'f',
               elapsed < 10         ? 2
                   : elapsed < 1000 ? 1
                                    : 0)
        + QStringLiteral(" s");
}

QStringList WorkerPanel::waitHeadings() const {
    if (waits().elapsed <= 0)
        return {tr("Waiting per worker"), tr("Waited")};
    const QString elapsed = waitText(waits().elapsed);
    if (waits().followsChange)
        return {tr("Waited in %1 after the change").arg(elapsed), tr("Waited after the change"),
            tr("Waited")};
    return {
        tr("Waited in %1 of training").arg(elapsed), tr("Waited in %1").arg(elapsed), tr("Waited")};
}

QString WorkerPanel::description() const {
    QStringList lines;
    if (showsBars() && bars())
        lines << stepBarsDescription(*bars());
    if (waits().elapsed <= 0)
        return lines.value(0, m_results.waiting().emptyText);
    lines << waitHeadings().front();
    for (const WorkerWait& row : rows()) {
        QString line = QStringLiteral("%1: %2").arg(
            row.isStraggler ? tr("%1 (straggler)").arg(row.name) : row.name,
            row.fault.isEmpty() ? waitText(row.seconds) : row.fault);
        if (!waits().baseline.isEmpty())
            line += QStringLiteral(" (%1)").arg(
                tr("%1, simulated: %2").arg(waits().baseline, waitText(row.baselineSeconds)));
        if (const auto last = mark(row.rank, lastRound());
            last && last->first != Contribution::Pending)
            line += QStringLiteral("; %1: %2")
                        .arg(roundText(lastRound()),
                            last->second > 0 ? tr("staleness %1").arg(last->second)
                                             : contributionWord(last->first));
        lines << line;
    }
    return lines.join(u'\n');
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

WorkerPanel::Columns WorkerPanel::columns(const std::vector<WorkerWait>& shown) const {
    const QFontMetricsF metrics(font());
    const double em = fontInfo().pixelSize(), pitch = workerRowPitch * em;
    double nameWidth = 0, valueWidth = metrics.horizontalAdvance(QStringLiteral("00.0 ms"));
    for (const WorkerWait& row : shown) {
        nameWidth = std::max(nameWidth, metrics.horizontalAdvance(row.name));
        valueWidth = std::max(valueWidth, metrics.horizontalAdvance(row.fault));
    }
    Columns at{.em = em};
    at.row = {workerMargin * em, -pitch / 2, width() - 2 * workerMargin * em, pitch};
    at.marks = at.row.adjusted(nameWidth + 0.6 * em, 0, 0, 0);
    if (lastRound() >= 0)
        at.rounds = std::clamp(
            static_cast<int>((0.5 * width() - at.marks.left()) / pitch), 1, maxMarkedRounds);
    at.current = static_cast<int>(std::min<Step>(lastRound(), at.rounds - 1));
    at.marks.setWidth(at.rounds * pitch);
    const double left = at.marks.right() + (at.rounds > 0 ? em : 0);
    at.bar
        = {left, -0.4 * em, std::max(0.0, at.row.right() - valueWidth - 0.3 * em - left), 0.8 * em};
    return at;
}

void WorkerPanel::paintHeadings(QPainter& painter, const Columns& at) const {
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);
    painter.setFont(bold);
    painter.setPen(m_theme.text);
    QRectF replay = at.row, training = at.row;
    if (!m_switch->isHidden())
        training.setRight(m_switch->x());
    if (at.rounds > 0) {
        replay.setRight(at.marks.right());
        training.setLeft(at.bar.left());
        const QString step = roundText(lastRound());
        drawFirstFitting(painter, replay,
            {(m_results.step() ? tr("Replay, up to %1") : tr("Up to %1")).arg(step),
                tr("Up to %1").arg(step), step});
    }
    drawFirstFitting(painter, training, waitHeadings());
    painter.setFont(font());
}

void WorkerPanel::paintRow(QPainter& painter, const Columns& at, const WorkerWait& row) const {
    if (row.isStraggler) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.soft(m_theme.culprit, 0.09));
        painter.drawRoundedRect(at.row.adjusted(-0.35 * at.em, 0, 0.35 * at.em, 0), 4, 4);
    }
    paintRowName(painter, at.row, row.name, row.isStraggler, m_theme);
    for (int column = 0; column < at.rounds; ++column) {
        const Step round = lastRound() - at.current + column;
        if (const auto shown
            = column > at.current ? RoundMark(Contribution::Pending, 0) : mark(row.rank, round))
            paintSymbol(painter, contributionSymbol(shown->first, shown->second),
                {at.marks.left() + (column + 0.5) * at.row.height(), 0}, roundMarkSize * at.em,
                m_theme, shown->second < 10 ? at.em : 0);
    }
    const auto barOf = [&](double seconds) {
        return QRectF(
            at.bar.topLeft(), QSizeF(seconds / waits().fullBar * at.bar.width(), at.bar.height()));
    };
    painter.fillRect(
        QRectF(at.bar.left() - 1, at.row.top(), 1, at.row.height()).toRect(), m_theme.track);
    if (waits().elapsed <= 0)
        return;
    const QRectF own = barOf(row.seconds), baseline = barOf(row.baselineSeconds);
    painter.fillRect(baseline, m_theme.soft(m_theme.waiting, 0.1));
    if (own.width() >= 0.5)
        FillPainter(m_theme.waiting, m_theme).paint(painter, own.toRect());
    if (baseline.width() >= 2)
        paintBaselineOutline(painter, baseline, m_theme);
    painter.setPen(m_theme.text);
    drawFirstFitting(
        painter, at.row, {row.fault.isEmpty() ? waitText(row.seconds) : row.fault}, Qt::AlignRight);
}

void WorkerPanel::paintKey(QPainter& painter, const Columns& at) const {
    QRectF free = at.row;
    for (const auto& [contribution, text] : {std::pair{Contribution::Fresh, tr("fresh")},
             {Contribution::Stale, at.row.width() > 28 * at.em ? tr("rounds stale") : tr("stale")},
             {Contribution::Skipped, tr("skipped")}}) {
        painter.setPen(m_theme.secondary);
        const double indent = 1.35 * at.em;
        const double used
            = at.rounds > 0 ? drawFirstFitting(painter, free.adjusted(indent, 0, 0, 0), {text}) : 0;
        if (used <= 0)
            break;
        paintSymbol(painter,
            contributionSymbol(contribution, contribution == Contribution::Stale ? 2 : 0),
            {free.left() + roundMarkSize * at.em / 2, 0}, roundMarkSize * at.em, m_theme, at.em);
        free.setLeft(free.left() + indent + used + 0.6 * at.em);
    }
    if (waits().baseline.isEmpty())
        return;
    free.setLeft(std::max(free.left(), at.bar.left()));
    const QString& name = waits().baseline;
    const QString longest
        = tr("up to %1")
              .arg(waitText(std::ranges::max(waits().workers, {}, &WorkerWait::baselineSeconds)
                                .baselineSeconds));
    painter.setPen(m_theme.secondary);
    if (drawFirstFitting(painter, free.adjusted(1.6 * at.em, 0, 0, 0),
            {tr("%1, simulated for the same samples: %2").arg(name, longest),
                tr("%1, same samples: %2").arg(name, longest), tr("%1, same samples").arg(name),
                name, tr("baseline")})
        > 0)
        paintBaselineOutline(
            painter, {free.left(), at.bar.top(), 1.25 * at.em, at.bar.height()}, m_theme);
}

void WorkerPanel::paintEvent(QPaintEvent* event) {
    QFrame::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (showsBars())
        paintBars(painter);
    else
        paintRows(painter);
}

void WorkerPanel::paintBars(QPainter& painter) const {
    const std::optional<AnswerSide>& baseline = m_results.answer().baseline;
    if (!bars() || !baseline) {
        painter.setPen(m_theme.secondary);
        drawFirstFitting(painter, rect(), {tr("Simulating one step …")}, Qt::AlignHCenter);
        return;
    }
    StepBarsMoment moment;
    // A reduced run has another step, and the live view has none.
    const LensPlayer& player = *m_navigator->player();
    if (m_navigator->isShown() && player.hasSlice() && player.mode() != LensMode::Live
        && !m_results.tried().illustrated())
        moment.cursor = cursorOnBar(bars()->back(), player.slice(), player.moment());
    for (const WorkerWait& worker : waits().workers)
        if (waits().elapsed > 0)
            moment.waits.push_back(worker.seconds / waits().elapsed);
    const double margin = workerMargin * fontInfo().pixelSize();
    const StepBarsScene picture = stepBarsScene(*bars(), moment,
        QRectF(rect()).adjusted(margin, 1, -margin, 0), barTextSize(), m_switch->width());
    StageStyle style{m_theme, font()};
    paintScene(painter, style, picture.scene, {});
    for (std::size_t side = 0;
         const SetupColour& colour : {baseline->colour, m_results.answer().own.colour}) {
        style.theme.text = nameColours(m_theme)(colour);
        paintScene(painter, style, picture.labels[side++], {});
    }
}

void WorkerPanel::paintRows(QPainter& painter) const {
    const std::vector<WorkerWait> shown = rows();
    const Columns at = columns(shown);
    const double pitch = at.row.height(), line = workerTextLine * at.em, top = line + 0.2 * at.em;
    const auto moveTo = [&painter, base = painter.transform()](double y) {
        painter.setTransform(base);
        painter.translate(0, std::round(y));
    };
    moveTo(top - line / 2);
    paintHeadings(painter, at);
    double bottom = top;
    for (const WorkerWait& row : shown) {
        moveTo(bottom + pitch / 2);
        paintRow(painter, at, row);
        bottom += pitch;
    }
    moveTo(bottom + line / 2);
    paintKey(painter, at);
    if (at.rounds > 0) { // the column that the animation shows
        moveTo(top);
        painter.setPen(m_theme.secondary);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(
            QRectF(at.marks.left() + at.current * pitch, -1, pitch, bottom - top + 2), pitch / 2,
            pitch / 2);
    }
}

} // namespace ringside
