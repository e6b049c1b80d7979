// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/tried_panel.h"

#include "views/figure/figure_result.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QListView>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QStandardItemModel>
#include <QStyledItemDelegate>
#include <QTimer>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>

namespace ringside {

namespace {

constexpr int triedMargin = 11; ///< pixels; as that of the panel's title

} // namespace

class TriedPanel::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(TriedPanel* panel)
        : QStyledItemDelegate(panel)
        , m_panel(*panel) { }

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {1, m_panel.rowHeight()};
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
        const QModelIndex& index) const override {
        const int row = index.row() - m_panel.m_firstVisible;
        if (row < 0 || row >= std::ssize(m_panel.m_visible.rows()))
            return;
        const Theme& theme = m_panel.m_colours;
        const bool selected = option.state.testFlag(QStyle::State_Selected);
        const bool focused = option.state.testFlag(QStyle::State_HasFocus);
        if (selected || focused) {
            painter->save();
            painter->setRenderHint(QPainter::Antialiasing);
            painter->setPen(QPen(focused ? theme.text : theme.secondary, focused ? 1.6 : 1,
                selected ? Qt::SolidLine : Qt::DashLine));
            painter->setBrush(selected ? QBrush(theme.soft(theme.text, 0.07)) : QBrush());
            painter->drawRoundedRect(QRectF(option.rect).adjusted(4.5, 0.5, -4.5, -0.5), 4, 4);
            painter->restore();
        }
        m_panel.m_visible.paintRow(*painter,
            QRectF(option.rect).adjusted(triedMargin, 0, -triedMargin, 0),
            static_cast<std::size_t>(row), theme, m_panel.rowFont(), true);
    }

private:
    const TriedPanel& m_panel;
};

/// One line with what the visible rows share, and their unit. The animation explains the colours.
class TriedPanel::Key : public QWidget {
public:
    explicit Key(TriedPanel* panel)
        : QWidget(panel)
        , m_panel(*panel) {
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override { return {0, QFontMetrics(keyFont()).height()}; }

protected:
    void paintEvent(QPaintEvent*) override {
        const Theme& theme = m_panel.m_colours;
        QPainter painter(this);
        painter.setFont(keyFont());
        painter.setPen(theme.secondary);
        if (m_panel.rows().empty())
            return painter.drawText(rect(), Qt::AlignCenter, m_panel.figure().emptyText);
        const QFontMetricsF metrics(painter.font());
        const QRectF line = QRectF(rect()).adjusted(triedMargin, 0, -triedMargin, 0);
        const TriedPicture& rows = m_panel.m_visible;
        const double gap = 0.6 * line.height();
        painter.drawText(line, Qt::AlignRight | Qt::AlignVCenter, rows.unitText());
        const QRectF rest
            = line.adjusted(0, 0, -metrics.horizontalAdvance(rows.unitText()) - gap, 0);
        // What all rows share with the current setup is in the setup bar.
        QStringList shared = rows.names().caption;
        shared.removeIf([this](const QString& setting) {
            return std::ranges::any_of(m_panel.rows(), &TriedRow::isDisplayed)
                && m_panel.m_picture->names().caption.contains(setting);
        });
        const QString caption = shared.join(QStringLiteral(", "));
        painter.drawText(
            rest, Qt::AlignVCenter, metrics.elidedText(caption, Qt::ElideRight, rest.width()));
        const QString mark = TriedPanel::tr("predicted");
        const double markLeft = rest.right() - metrics.horizontalAdvance(mark) - gap / 2;
        if (!rows.hasPredictions()
            || markLeft < rest.left() + metrics.horizontalAdvance(caption) + gap)
            return;
        painter.fillRect(QRectF(markLeft, line.top() + 2, gap / 6, line.height() - 4), theme.text);
        painter.drawText(rest, Qt::AlignRight | Qt::AlignVCenter, mark);
    }

private:
    QFont keyFont() const { return m_panel.rowFont(); }

    const TriedPanel& m_panel;
};

TriedPanel::TriedPanel(QWidget* parent)
    : ChartPanel(parent)
    , m_picture(std::make_shared<TriedPicture>(std::vector<TriedRow>()))
    , m_model(new QStandardItemModel(0, 1, this))
    , m_list(new QListView)
    , m_key(new Key(this))
    , m_compare(new QPushButton(tr("Compare two"))) {
    m_list->setModel(m_model);
    m_list->setItemDelegate(new Delegate(this));
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setResizeMode(QListView::Adjust);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setObjectName(QStringLiteral("rows"));
    m_list->setMinimumHeight(26);
    m_list->setUniformItemSizes(true);
    m_list->setAccessibleName(tr("Runs and changes so far"));

    m_list->installEventFilter(this);
    auto* face = new QWidget;
    auto* column = new QVBoxLayout(face);
    column->setContentsMargins({});
    column->setSpacing(1);
    column->addWidget(m_key);
    column->addWidget(m_list, 1);
    replacePlot(face);
    setFocusProxy(m_list);
    m_compare->setObjectName(QStringLiteral("header"));
    addHeaderWidget(m_compare);
    connect(m_compare, &QPushButton::clicked, this, &TriedPanel::compare);
    connect(m_list, &QListView::doubleClicked, this,
        [this](const QModelIndex& index) { restore(index.row()); });
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this,
        &TriedPanel::showCompareButton);
    connect(m_list->verticalScrollBar(), &QScrollBar::rangeChanged, this,
        &TriedPanel::scrollToDisplayed);
    connect(
        m_list->verticalScrollBar(), &QScrollBar::valueChanged, this, &TriedPanel::showVisibleRows);
    connect(this, &ChartPanel::enlargedChanged, this, [this] {
        m_key->updateGeometry();
        m_list->doItemsLayout();
    });
    showCompareButton();
}

QFont TriedPanel::rowFont() const {
    QFont result = font();
    const double scale = (hasLargeText() ? 1 : 12.0 / 13) * (isEnlarged() ? 1.5 : 1);
    result.setPixelSize(qRound(fontInfo().pixelSize() * scale));
    return result;
}

int TriedPanel::rowHeight() const {
    return qRound(TriedPicture::rowHeight * rowFont().pixelSize());
}

int TriedPanel::heightForRows(qsizetype most) const {
    return headerHeight() + m_key->sizeHint().height() + 1
        + rowHeight() * static_cast<int>(std::min<qsizetype>(most, std::ssize(rows())));
}

/// With as many of the latest rows as possible.
void TriedPanel::scrollToDisplayed() {
    QScrollBar* bar = m_list->verticalScrollBar();
    const auto displayed = std::ranges::find(rows(), true, &TriedRow::isDisplayed) - rows().begin();
    bar->setValue(std::min(static_cast<int>(displayed), bar->maximum()));
    showVisibleRows();
}

void TriedPanel::showVisibleRows() {
    const auto count = static_cast<int>(rows().size());
    const int fitting = std::max(1, m_list->viewport()->height() / rowHeight());
    m_firstVisible = std::min(m_list->verticalScrollBar()->value(), count);
    std::vector<TriedRow> visible(rows().begin() + m_firstVisible,
        rows().begin() + std::min(count, m_firstVisible + fitting));
    const std::optional<Phase>&current = m_picture->current(), &named = m_visible.current();
    const bool areSame
        = std::ranges::equal(visible, m_visible.rows(), {}, &TriedRow::id, &TriedRow::id)
        && (current && named ? current->scenario == named->scenario : !current && !named);
    m_visible = TriedPicture(
        std::move(visible), current, areSame ? std::optional(m_visible.names()) : std::nullopt);
    m_key->update();
    m_list->viewport()->update();
}

void TriedPanel::setTheme(const Theme& theme) {
    ChartPanel::setTheme(theme);
    m_colours = theme;
    update();
}

void TriedPanel::setFigure(const Figure& figure) {
    auto picture = std::dynamic_pointer_cast<const TriedPicture>(figure.picture);
    const std::shared_ptr<const TriedPicture> before = std::exchange(m_picture,
        picture ? std::move(picture) : std::make_shared<TriedPicture>(std::vector<TriedRow>()));
    Figure header = figure;
    header.subtitle.clear(); // the key has the unit
    ChartPanel::setFigure(header);
    showRows(before->rows());
}

/// Inserts and removes single items, so that the selection stays with its rows.
void TriedPanel::showRows(const std::vector<TriedRow>& before) {
    for (auto index = std::ssize(before); index-- > 0;)
        if (std::ranges::count(rows(), before[static_cast<std::size_t>(index)].id, &TriedRow::id)
            == 0)
            m_model->removeRow(static_cast<int>(index));
    for (std::size_t index = 0; index < rows().size(); ++index) {
        const TriedRow& row = rows()[index];
        const auto known = std::ranges::find(before, row.id, &TriedRow::id);
        if (known == before.end())
            m_model->insertRow(static_cast<int>(index), new QStandardItem);
        else if (known->seconds == row.seconds && known->computeShare == row.computeShare
            && known->predictedSeconds == row.predictedSeconds)
            continue;
        QStandardItem* item = m_model->item(static_cast<int>(index));
        item->setText(m_picture->description(index));
        item->setToolTip(item->text() + u'\n' + tr("Double-click to restore these settings."));
    }
    m_list->doItemsLayout();
    const auto state = [](const TriedRow& row) { return std::pair(row.id, row.isDisplayed); };
    std::ranges::equal(rows(), before, {}, state, state) ? showVisibleRows() : scrollToDisplayed();
    showCompareButton();
}

std::vector<int> TriedPanel::selectedRows() const {
    std::vector<int> selected;
    for (const QModelIndex& index : m_list->selectionModel()->selectedIndexes())
        if (index.row() < std::ssize(rows()))
            selected.push_back(index.row());
    std::ranges::sort(selected);
    return selected;
}

/// The headline's pair, or the selected rows, completed by the latest. Settings do not describe a
/// fault, so the row of one cannot be compared.
std::vector<Scenario> TriedPanel::comparedPair() const {
    const auto phaseOf
        = [this](int row) -> const Phase& { return rows()[static_cast<std::size_t>(row)].phase; };
    const auto hasFault = [&](int row) { return phaseOf(row).isDisrupted(); };
    std::vector<int> chosen = selectedRows();
    if (chosen.empty()) {
        const auto shown = std::ranges::find(rows(), true, &TriedRow::isDisplayed);
        if (shown == rows().end() || shown->phase.isDisrupted())
            return {};
        const std::optional<Baseline>& baseline = shown->setup->baseline;
        return baseline ? std::vector{baseline->scenario, shown->phase.scenario}
                        : std::vector<Scenario>();
    }
    for (int row = static_cast<int>(rows().size()); chosen.size() < 2 && row-- > 0;)
        if (std::ranges::count(chosen, row) == 0 && !hasFault(row))
            chosen.push_back(row);
    if (chosen.size() != 2 || std::ranges::any_of(chosen, hasFault))
        return {};
    std::ranges::sort(chosen);
    return {phaseOf(chosen[0]).scenario, phaseOf(chosen[1]).scenario};
}

void TriedPanel::showCompareButton() {
    const bool possible = !comparedPair().empty();
    const std::array tips{tr("Compare this result with its baseline. Ctrl+click selects two rows."),
        tr("Compare the selected row with the latest. Ctrl+click selects a second row."),
        tr("Compare the two selected rows")};
    m_compare->setEnabled(possible);
    m_compare->setToolTip(
        possible ? tips[selectedRows().size()] : tr("Select two rows without a fault"));
}

/// From another tab, Compare two opens the headline's pair.
void TriedPanel::hideEvent(QHideEvent*) {
    m_list->clearSelection();
}

void TriedPanel::compare() {
    if (const std::vector<Scenario> pair = comparedPair(); !pair.empty())
        emit comparisonWanted(pair);
}

void TriedPanel::restore(int row) {
    if (row >= 0 && row < std::ssize(rows())) {
        const ComparedSetup setup = *rows()[static_cast<std::size_t>(row)].setup;
        m_list->clearSelection(); // so that Compare two opens its pair
        emit restoreWanted(setup);
    }
}

bool TriedPanel::eventFilter(QObject* watched, QEvent* event) {
    if (watched != m_list)
        return ChartPanel::eventFilter(watched, event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        QTimer::singleShot(0, this, [this] { // after the list has its new layout
            m_key->updateGeometry();
            m_list->doItemsLayout();
            scrollToDisplayed();
        });
    if (event->type() == QEvent::FocusIn)
        m_list->setAccessibleDescription(rows().empty() ? figure().emptyText
                                                        : figureResult(figure()) + u' '
                    + tr("Enter restores a row's settings. With two rows selected, it compares "
                         "them."));
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        return false;
    const auto* press = static_cast<const QKeyEvent*>(event);
    const bool isEnter = press->key() == Qt::Key_Return || press->key() == Qt::Key_Enter;
    if (event->type() == QEvent::ShortcutOverride) { // the replay has some of these keys too
        constexpr std::array ownKeys{Qt::Key_Up, Qt::Key_Down, Qt::Key_Home, Qt::Key_End};
        if (std::ranges::count(ownKeys, press->key()) > 0
            || (press->key() == Qt::Key_Space && press->modifiers() == Qt::ControlModifier))
            event->accept();
        return false;
    }
    if (isEnter && selectedRows().size() > 1)
        compare();
    else if (isEnter)
        restore(m_list->currentIndex().row());
    return isEnter;
}

} // namespace ringside
