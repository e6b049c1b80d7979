// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/setup/table_preview.h"

#include "engine/data/table_scenario.h"
#include "views/setup/field_editor.h"
#include "views/widgets/background.h"
#include "views/widgets/plain_label.h"

#include <QComboBox>
#include <QFileInfo>
#include <QGridLayout>
#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTreeWidget>

namespace ringside {

namespace {

enum PreviewSection : std::uint8_t { NameSection, RoleSection, CategoricalSection, ExampleSection };

QString columnRoleText(ColumnRole role) {
    const QString texts[]{TablePreview::tr("input"), TablePreview::tr("label"),
        TablePreview::tr("dropped"), TablePreview::tr("dropped: ID"),
        TablePreview::tr("dropped: free text"), TablePreview::tr("dropped: empty"),
        TablePreview::tr("dropped: constant")};
    return texts[std::size_t(role)];
}

/// Adds the column to a comma-separated list, or removes it under its name and its number.
void setColumnListed(std::string& list, const TableOverview::Column& column, bool listed) {
    const QStringList names{
        QString::fromStdString(column.reference), column.title, QString::number(column.index + 1)};
    QStringList entries = QString::fromStdString(list).split(u',', Qt::SkipEmptyParts);
    entries.removeIf(
        [&](const QString& entry) { return names.contains(entry.trimmed(), Qt::CaseInsensitive); });
    if (listed)
        entries << names.front();
    list = entries.join(u',').toStdString();
}

} // namespace

TablePreview::TablePreview(QWidget* parent)
    : QWidget(parent)
    , m_file(new ElidedLabel("valueSmall", this))
    , m_summary(wrappedLabel({}, "plain", this))
    , m_label(new QComboBox)
    , m_task(new QComboBox)
    , m_fit(new QPushButton(tr("Fit the model to this table")))
    , m_columns(new QTreeWidget)
    , m_warnings(new QPlainTextEdit) {
    setWindowTitle(tr("Table preview"));
    m_columns->setAccessibleName(tr("Columns; checked ones are inputs"));
    m_columns->setHeaderLabels({tr("Column"), tr("Use"), tr("Categorical"), tr("First values")});
    m_columns->setRootIsDecorated(false);
    m_columns->setUniformRowHeights(true);
    m_columns->setSelectionBehavior(QAbstractItemView::SelectItems);
    m_columns->header()->setResizeContentsPrecision(30);
    m_warnings->setAccessibleName(tr("Warnings"));
    m_warnings->setReadOnly(true);
    m_warnings->setTabChangesFocus(true);
    m_warnings->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 4, 14, 8);
    column->addWidget(m_file);
    column->addWidget(m_summary);
    column->addWidget(m_fit);
    column->addLayout(createOptions());
    column->addWidget(m_columns, 2);
    column->addWidget(m_warnings, 1);
    connect(m_columns, &QTreeWidget::itemChanged, this, &TablePreview::toggle);
    connect(m_fit, &QPushButton::clicked, this, [this] { fit(m_scenario, TableTask::Auto); });
    connect(m_task, &QComboBox::activated, this, [this] { fit(m_scenario, currentTask()); });
    connect(m_label, &QComboBox::activated, this, [this](int index) {
        m_scenario.data.label = m_overview.columns[std::size_t(index)].reference;
        fit(m_scenario, TableTask::Auto);
    });
    showOverview();
}

QLayout* TablePreview::createOptions() {
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(12);
    m_task->addItems({tr("Classification"), tr("Regression")});
    const std::pair<QString, QComboBox*> lists[]{{tr("Label"), m_label}, {tr("Task"), m_task}};
    for (const auto& [title, list] : lists) {
        list->setAccessibleName(title);
        list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        auto* row = new QHBoxLayout;
        row->setSpacing(8);
        row->addWidget(plainLabel(title, "secondary", this));
        row->addWidget(list, 1);
        grid->addLayout(row, 0, 3 * grid->count(), 1, 3);
    }
    const auto addRow = [&](int row, const QStringList& paths) {
        const int span = 6 / int(paths.size());
        for (int index = 0; index < paths.size(); ++index) {
            FieldEditor* editor
                = m_fields.emplace_back(new FieldEditor(*scenarioField(paths[index])));
            connect(editor, &FieldEditor::edited, this,
                [this](const Scenario& scenario) { fit(scenario, currentTask()); });
            editor->findChild<QLineEdit*>()->setPlaceholderText(tr("automatic"));
            grid->addWidget(editor, row, index * span, 1, span);
        }
    };
    addRow(1, {"data.test_fraction", "data.header_line"});
    addRow(2, {"data.separator", "data.decimal", "data.encoding"});
    return grid;
}

TableTask TablePreview::currentTask() const {
    return m_task->currentIndex() < 0 ? TableTask::Auto
        : m_task->currentIndex() == 0 ? TableTask::Classification
                                      : TableTask::Regression;
}

void TablePreview::setScenario(const Scenario& scenario) {
    const bool unchanged
        = isVisible() && scenario.data == m_scenario.data && scenario.model == m_scenario.model;
    m_scenario = scenario;
    if (!unchanged)
        read(std::nullopt);
}

void TablePreview::fit(Scenario scenario, TableTask task) {
    m_scenario = std::move(scenario);
    read(task);
}

void TablePreview::read(std::optional<TableTask> task) {
    m_file->setText(QFileInfo(QString::fromStdString(m_scenario.data.path)).fileName());
    m_summary->setText(tr("Reading the table …"));
    for (FieldEditor* editor : m_fields)
        editor->show(m_scenario, {});
    inBackground(
        this, [scenario = m_scenario, task] { return readTableOverview(scenario, task); },
        [this, fitting = task.has_value(), request = ++m_request](TableOverview overview) {
            if (request != m_request)
                return;
            m_overview = std::move(overview);
            if (fitting && m_overview.report) {
                m_scenario = fittedToTable(m_scenario, *m_overview.report);
                emit edited(Scenario(m_scenario));
            } else if (fitting) {
                m_overview.summary
                    += u' ' + tr("Until this is fixed, Run uses the previous scenario.");
            }
            showOverview();
        });
}

void TablePreview::showOverview() {
    const auto& report = m_overview.report;
    m_summary->setObjectName(report ? QStringLiteral("plain") : QStringLiteral("fault"));
    m_summary->setStyleSheet({}); // applies the new name
    m_summary->setText(m_overview.summary);
    m_task->setCurrentIndex(report ? int(report->classes.empty()) : -1);
    const std::vector<int>& layers = m_scenario.model.layers;
    m_fit->setVisible(report
        && (layers.front() != std::ssize(report->inputs) || layers.back() != report->outputs()));
    m_warnings->setPlainText(
        QStringLiteral("• ") + m_overview.warnings.join(QStringLiteral("\n• ")));
    m_warnings->setVisible(!m_overview.warnings.isEmpty());
    for (FieldEditor* editor : m_fields)
        editor->show(m_scenario, {});
    showColumns();
}

void TablePreview::showColumns() {
    const QSignalBlocker quiet(m_columns);
    // Items are reused, so that the focus and the scroll position stay.
    if (m_columns->topLevelItemCount() != std::ssize(m_overview.columns))
        m_columns->clear();
    const std::vector<ColumnRole> roles
        = m_overview.report ? m_overview.report->roles : std::vector<ColumnRole>();
    QStringList titles;
    int label = -1;
    for (const TableOverview::Column& column : m_overview.columns) {
        const int row = int(titles.size());
        QTreeWidgetItem* item = row < m_columns->topLevelItemCount()
            ? m_columns->topLevelItem(row)
            : new QTreeWidgetItem(m_columns);
        const bool known = column.index < roles.size();
        const ColumnRole role = known ? roles[column.index] : ColumnRole::Dropped;
        label = role == ColumnRole::Label ? row : label;
        titles << column.title;
        QFont weight;
        weight.setBold(row == label);
        item->setFont(NameSection, weight);
        item->setText(NameSection, column.title);
        item->setData(NameSection, Qt::CheckStateRole,
            row == label ? QVariant()
                         : QVariant(role == ColumnRole::Input ? Qt::Checked : Qt::Unchecked));
        item->setText(RoleSection, known ? columnRoleText(role) : QString());
        item->setCheckState(CategoricalSection, column.isText ? Qt::Checked : Qt::Unchecked);
        item->setText(ExampleSection, column.examples);
    }
    for (const int section : {NameSection, RoleSection, CategoricalSection})
        m_columns->resizeColumnToContents(section);
    m_label->clear();
    m_label->addItems(titles);
    m_label->setCurrentIndex(label);
}

void TablePreview::toggle(const QTreeWidgetItem* item, int section) {
    const auto& column = m_overview.columns[std::size_t(m_columns->indexFromItem(item).row())];
    const bool checked = item->checkState(section) == Qt::Checked;
    DataSettings& settings = m_scenario.data;
    if (m_label->currentIndex() >= 0) // another set of inputs must not change the label
        settings.label = m_overview.columns[std::size_t(m_label->currentIndex())].reference;
    if (section == CategoricalSection) {
        setColumnListed(settings.categorical, column, checked);
    } else {
        setColumnListed(settings.keep, column, checked);
        setColumnListed(settings.drop, column, !checked);
    }
    fit(m_scenario, currentTask());
}

} // namespace ringside
