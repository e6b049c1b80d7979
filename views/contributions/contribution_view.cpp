// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/contributions/contribution_view.h"

#include "views/contributions/contribution_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/widgets/panel_scale.h"
#include "views/widgets/screen_reader.h"
#include "views/words/glossary.h"

#include <QPaintEvent>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr int refreshIntervalMs = 100;
constexpr double usualColumn = ContributionLayout::defaultColumnWidth;
constexpr double widestColumn = 30, wideColumn = 8; ///< pixels of a round

} // namespace

ContributionView::ContributionView(RunNavigator* navigator, QWidget* parent)
    : TellingWidget(parent)
    , m_navigator(navigator) {
    PaintedAccessible::install(this, {QAccessible::Chart, [this] { return description(); }});
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAccessibleName(tr("Contributions"));
    setProperty("ownsArrows", true); // they move the selected cell
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(refreshIntervalMs);
    connect(&m_refresh, &QTimer::timeout, this, &ContributionView::refresh);
    connect(navigator, &RunNavigator::begun, this, &ContributionView::beginRun);
    connect(navigator, &RunNavigator::rowsArrived, this, &ContributionView::addRows);
    connect(navigator, &RunNavigator::replaced, this, &ContributionView::changed);
    const LensPlayer* player = navigator->player();
    const auto reveal = [this] {
        m_revealPending = m_drag != Drag::Pan;
        takeLens();
    };
    connect(player, &LensPlayer::sliceChanged, this, reveal);
    connect(player, &LensPlayer::modeChanged, this, reveal);
    connect(navigator, &RunNavigator::arrived, this, reveal);
}

void ContributionView::setTheme(const Theme& theme) {
    m_theme = theme;
    changed();
}

void ContributionView::setSelection(Selection* selection) {
    m_selection = selection;
    connect(selection, &Selection::changed, this, &ContributionView::takeSelection);
}

void ContributionView::setHeaderReserve(int pixels) {
    m_reserve = pixels;
    update();
}

void ContributionView::beginRun() {
    const RunStore& store = m_navigator->store();
    if (store.empty())
        m_rows = {};
    else
        m_rows.begin(store.scenario());
    m_window = {.first = 0, .width = usualColumn};
    m_follows = true;
    m_wholeRun = false;
    m_place.reset();
    m_hover.reset();
    m_hoverQuorum.reset();
    updateLayout();
    emit rowsChanged();
}

void ContributionView::updateLayout() {
    m_scale = panelScale(*this, m_rows.workers());
    m_layout = layoutContributions(QRectF(QPointF(), QSizeF(size()) / m_scale), m_rows.workers(),
        m_rows.streakLimit() > 0, m_rows.adaptsQuorum());
    if (m_wholeRun)
        fitWholeRun();
    takeLens();
    setWindow(m_window);
    changed();
}

void ContributionView::addRows(const RunBatch& batch) {
    m_rows.add(batch);
    if (!m_refresh.isActive())
        m_refresh.start();
}

void ContributionView::refresh() {
    if (m_wholeRun)
        fitWholeRun();
    else
        takeLens();
    changed();
    emit rowsChanged();
}

/// Keeps the round of the animation on screen; in live mode that is the newest one.
void ContributionView::takeLens() {
    const auto round = lensRound();
    if (m_follows || (round && m_revealPending))
        bringIntoView(round.value_or(m_rows.rounds() - 1));
    if (round)
        m_revealPending = false;
    update();
}

std::optional<Step> ContributionView::lensRound() const {
    const LensPlayer* player = m_navigator->player();
    if (!shows() || player->mode() == LensMode::Live || !player->hasSlice())
        return std::nullopt;
    const Step round = player->slice().round.step;
    return round >= 0 && round < m_rows.rounds() ? std::optional(round) : std::nullopt;
}

void ContributionView::bringIntoView(Step round) {
    const double visible = m_window.visible(m_layout);
    const auto at = double(round);
    if (at >= m_window.first && at + 1 <= m_window.first + visible)
        return;
    ContributionWindow window = m_window;
    window.first = at + 1 > m_window.first + visible ? std::ceil(at + 1 - visible) : at;
    setWindow(window);
}

ContributionWindow ContributionView::clamped(ContributionWindow window) const {
    const double rounds = std::max(double(m_rows.rounds()), 1.0);
    const double least = std::min(m_layout.plot.width() / rounds, usualColumn);
    window.width = std::clamp(window.width, least, widestColumn);
    double last = std::max(rounds - window.visible(m_layout), 0.0);
    if (window.width >= wideColumn)
        last = std::ceil(last); // whole columns at the left when the newest is at the right
    window.first = std::clamp(window.first, 0.0, last);
    return window;
}

void ContributionView::setWindow(ContributionWindow window) {
    window = clamped(window);
    if (window == m_window)
        return;
    m_window = window;
    changed();
}

void ContributionView::zoom(double factor, double x) {
    if (!shows() || !(factor > 0))
        return;
    const double at = m_window.roundAt(m_layout, x);
    ContributionWindow window = m_window;
    window.width *= factor;
    window.width = clamped(window).width;
    window.first = at - (x - m_layout.plot.left()) / window.width;
    m_follows = false;
    m_wholeRun = false;
    setWindow(window);
}

void ContributionView::pan(double pixels) {
    ContributionWindow window = m_window;
    window.first += pixels / window.width;
    m_follows = false;
    m_wholeRun = false;
    setWindow(window);
}

void ContributionView::fitWholeRun() {
    m_follows = false;
    m_wholeRun = true;
    setWindow({.first = 0, .width = 0});
}

void ContributionView::follow() {
    m_follows = true;
    m_wholeRun = false;
    if (m_window.width < usualColumn)
        m_window.width = usualColumn;
    setWindow(m_window);
    takeLens();
}

void ContributionView::selectPlace(const std::optional<ContributionPlace>& place) {
    m_place = place;
    if (place)
        bringIntoView(place->round);
    changed();
    if (!m_selection)
        return;
    if (place)
        m_selection->select(Selected::ofRound(place->round));
    else
        m_selection->clear();
}

/// Something else was selected elsewhere: the cell is no longer what is spoken of.
void ContributionView::takeSelection(const Selected& selected) {
    if (m_place && (selected.what != Selected::What::Round || selected.round != m_place->round)) {
        m_place.reset();
        changed();
    }
}

void ContributionView::seek(Step round) {
    if (const auto index = m_navigator->store().indexOf(round))
        m_navigator->goToPosition(double(*index));
}

QPointF ContributionView::pointOf(const ContributionPlace& place) const {
    return {
        m_window.xOf(m_layout, double(place.round) + 0.5), m_layout.row(place.worker).center().y()};
}

std::optional<Step> ContributionView::roundAt(const QPointF& point) const {
    if (!shows() || point.x() < m_layout.plot.left() || point.x() >= m_layout.plot.right())
        return std::nullopt;
    const auto round = Step(std::floor(m_window.roundAt(m_layout, point.x())));
    return round >= 0 && round < m_rows.rounds() ? std::optional(round) : std::nullopt;
}

std::optional<ContributionPlace> ContributionView::placeAt(const QPointF& point) const {
    const auto round = roundAt(point);
    const auto worker = m_layout.rowAt(point.y());
    if (!round || !worker || *worker >= m_rows.workers())
        return std::nullopt;
    return ContributionPlace{*worker, *round};
}

QString ContributionView::facts() const {
    if (!shows())
        return {};
    if (m_hoverQuorum)
        return quorumSentence(m_rows, *m_hoverQuorum);
    const auto place = m_hover ? m_hover : m_place;
    return place ? cellSentence(m_rows, place->worker, place->round) : QString();
}

QString ContributionView::factsAt(const QPointF& pixel) const {
    const QPointF point = pixel / m_scale;
    if (m_layout.key.contains(point))
        return tr("Small dot: fresh. Number: staleness. Cross: skipped.\nSquare: "
                  "dropped. Underlined: result dropped. Tinted column: full round.");
    if (shows() && m_layout.ledger.contains(point))
        return wordsAt(pixel);
    // A narrow panel may elide the facts.
    return ((m_layout.narrow ? facts() : QString()) + u'\n' + explained(wordsAt(pixel))).trimmed();
}

QString ContributionView::wordsAt(const QPointF& pixel) const {
    const QPointF point = pixel / m_scale;
    if (!shows())
        return {};
    if (!m_layout.ledger.contains(point))
        return onQuorumOrAxis(point) ? tr("quorum") : facts();
    QStringList lines{
        tr("Gradient counts"), ledgerSentence(m_rows.ledger()), theoremSentence(m_rows)};
    lines.removeAll(QString());
    return lines.join(u'\n');
}

void ContributionView::changed() {

    update();
}

QString ContributionView::description() const {
    if (!shows())
        return nothingToShow(m_rows, m_navigator->isShown());
    const Step first = std::max<Step>(0, Step(std::floor(m_window.first)));
    const Step end = std::min<Step>(
        m_rows.rounds(), Step(std::ceil(m_window.first + m_window.visible(m_layout))));
    return QStringList{tr("%1 to %2").arg(eagerRoundText(first)).arg(end),
        contributionResult(m_rows, first, end - 1), ledgerSentence(m_rows.ledger()),
        ledgerWord(m_rows)}
        .join(u'\n');
}

void ContributionView::paint(QPainter& painter, const QRectF& area) const {
    const ContributionLayout layout = layoutContributions(
        area, m_rows.workers(), m_rows.streakLimit() > 0, m_rows.adaptsQuorum());
    ContributionWindow window = m_window;
    if (const auto round = lensRound(); round && m_follows && area != m_layout.area)
        window.first = std::max(0.0, std::ceil(double(*round + 1) - window.visible(layout)));
    const ContributionPainter paints(layout, window, m_rows, m_theme, font());
    painter.setRenderHint(QPainter::Antialiasing);
    paints.paintGround(painter);
    const QString nothing = nothingToShow(m_rows, m_navigator->isShown());
    paints.paintHeader(painter, facts(), layout.header.right() - m_reserve / m_scale);
    if (!nothing.isEmpty())
        return paints.paintEmpty(painter, nothing);
    if (const auto round = lensRound())
        paints.paintPlayhead(painter, *round);
    paints.paintMatrix(painter, lensRound());
    if (area == m_layout.area) // on screen, not on a slide
        paints.paintLedger(painter);
    if (m_place && m_place != m_hover)
        paints.paintPlace(painter, *m_place);
    if (m_hover)
        paints.paintPlace(painter, *m_hover);
}

void ContributionView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.scale(m_scale, m_scale);
    paint(painter, m_layout.area);
}

} // namespace ringside
