// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/contributions/contribution_panel.h"

#include "views/contributions/contribution_view.h"
#include "views/contributions/contribution_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/widgets/choice_button.h"
#include "views/widgets/panel_scale.h"

#include <QHeaderView>
#include <QLabel>
#include <QStackedLayout>
#include <QTableView>
#include <QVBoxLayout>

namespace ringside {

namespace {

constexpr int firstWorker = 2; ///< columns before it: round, ready

} // namespace

ContributionPanel::ContributionPanel(RunNavigator* navigator, QWidget* parent)
    : QWidget(parent)
    , m_view(new ContributionView(navigator))
    , m_faces(new QStackedLayout(this))
    , m_model(new ContributionTableModel(m_view->rows(), this))
    , m_button(new ChoiceButton(tr("table"), tr("Show the contributions as a table"), this)) {
    m_faces->addWidget(m_view);
    m_faces->addWidget(makeTablePage());
    connect(m_button, &QToolButton::clicked, this, &ContributionPanel::setTableShown);
    connect(m_view, &ContributionView::rowsChanged, this, [this] {
        if (isTableShown())
            m_model->update();
    });
}

QWidget* ContributionPanel::makeTablePage() {
    auto* page = new QWidget;
    auto* title = new QLabel(tr("Contributions"));
    title->setObjectName(QStringLiteral("panelTitle"));
    m_table = new QTableView;
    m_table->setModel(m_model);
    m_table->setAccessibleName(tr("Contributions table"));
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setAlternatingRowColors(true);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setDefaultSectionSize(22);
    m_table->setTabKeyNavigation(false);
    m_table->setMinimumHeight(40); // the window must stay small enough for 1280 x 720
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(14, 8, 4, 6);
    column->addWidget(title);
    column->addWidget(m_table, 1);
    return page;
}

void ContributionPanel::setTableShown(bool shown) {
    m_button->setChecked(shown);
    if (shown)
        m_model->update();
    m_faces->setCurrentIndex(shown ? 1 : 0);
    m_button->raise();
}

bool ContributionPanel::isTableShown() const {
    return m_faces->currentIndex() == 1;
}

void ContributionPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    m_button->resize(m_button->sizeHint());
    m_button->move(width() - enlargeButtonWidth(*this) - m_button->width(), 3);
    m_view->setHeaderReserve(width() - m_button->x());
    m_button->raise();
}

ContributionTableModel::ContributionTableModel(const ContributionRows& rows, QObject* parent)
    : QAbstractTableModel(parent)
    , m_rows(rows) { }

void ContributionTableModel::update() {
    const int rounds = int(m_rows.rounds());
    if (m_rows.workers() != m_workers || rounds < m_shown) {
        beginResetModel();
        m_workers = m_rows.workers();
        m_shown = rounds;
        endResetModel();
    } else if (rounds > m_shown) {
        beginInsertRows({}, m_shown, rounds - 1);
        m_shown = rounds;
        endInsertRows();
    }
}

int ContributionTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : m_shown;
}

int ContributionTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() || m_workers == 0 ? 0 : m_workers + firstWorker;
}

QVariant ContributionTableModel::data(const QModelIndex& index, int role) const {
    // Between another run's first rows and update() there may be fewer than shown.
    if (index.row() >= m_rows.rounds() || index.column() >= m_rows.workers() + firstWorker)
        return {};
    if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole)
        return {};
    if (index.column() == 0)
        return index.row() + 1;
    if (index.column() == 1)
        return m_rows.quorum(index.row());
    return cellWord(m_rows, index.column() - firstWorker, index.row());
}

QVariant ContributionTableModel::headerData(
    int section, Qt::Orientation orientation, int role) const {
    if (role != Qt::DisplayRole || orientation != Qt::Horizontal)
        return {};
    if (section == 0)
        return ContributionText::tr("round");
    if (section == 1)
        return ContributionText::tr("ready", "workers of a quorum");
    return shortName(section - firstWorker, m_workers);
}

} // namespace ringside
