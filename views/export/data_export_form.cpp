// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/data_export_form.h"

#include "engine/base/input_guard.h"
#include "engine/export/csv_cells.h"
#include "engine/export/export_data.h"
#include "engine/export/export_rows.h"
#include "engine/record/record.h"
#include "engine/scenario/workload.h"
#include "engine/setup/workload_view.h"
#include "engine/words/error_json.h"
#include "engine/words/error_text.h"
#include "views/figure/figure_export.h"
#include "views/figure/figure_table_model.h"
#include "views/widgets/background.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QProcess>
#include <QTableView>
#include <QTemporaryDir>
#include <QVBoxLayout>

#include <algorithm>
#include <csignal>
#include <tuple>

namespace ringside {

namespace {

struct TablePreview {
    FigureTable table;
    QString status;
};

/// The start of the table. Getting it takes a full export, so large runs show only the header.
TablePreview readTablePreview(const std::string& id, const QString& runFile) {
    constexpr qint64 maxRunBytes = 50'000'000;
    constexpr int maxRows = 100;
    FigureTable table;
    if (QFileInfo(runFile).size() > maxRunBytes) {
        for (const RowSet& set : rowSets())
            if (set.name == id)
                for (const std::string& column : set.columns)
                    table.columns << QString::fromStdString(column);
        return {table, DataExportForm::tr("This run is too large to preview its rows.")};
    }
    const QTemporaryDir folder(QDir::temp().filePath("ringside-preview-XXXXXX"));
    if (!folder.isValid())
        return {{}, folder.errorString()};
    QFile file(folder.filePath(QStringLiteral("preview.csv")));
    const auto total = exportData(id, runFile.toStdString(), file.fileName().toStdString()).rows;
    if (!file.open(QIODevice::ReadOnly))
        return {{}, file.errorString()};
    std::string text;
    for (int line = 0; line <= maxRows; ++line)
        text += file.readLine().toStdString();
    for (const auto& row : csvRows(text)) {
        QStringList cells;
        for (const std::string& cell : row)
            cells << QString::fromStdString(cell);
        if (table.columns.isEmpty())
            table.columns = cells;
        else if (cells.size() == table.columns.size())
            table.rows.emplace_back(cells.begin(), cells.end());
    }
    return {table,
        DataExportForm::tr("Rows in the preview: %L1 of %L2").arg(table.rows.size()).arg(total)};
}

bool isTensorExport(const QString& id) {
    return id == u"weights" || id == u"test-data";
}

TablePreview readTensorPreview(const QString& id, const QString& runFile) {
    const Scenario scenario = RunReader(runFile.toStdString()).scenario();
    if (!supports(scenario, Capability::Training))
        return {{}, lackText(scenario, Capability::Training)};
    const std::vector<int>& layers = scenario.model.layers;
    FigureTable table{{DataExportForm::tr("Tensor"), DataExportForm::tr("Shape")}, {}};
    const QString matrix = QStringLiteral("%1 × %2");
    if (id == u"test-data") {
        table.rows.push_back({"inputs", matrix.arg("N").arg(layers.front())});
        table.rows.push_back(isRegression(scenario)
                ? QVariantList{"targets", matrix.arg("N").arg(layers.back())}
                : QVariantList{"labels", "N"});
        return {table, DataExportForm::tr("All N test samples, scaled as in training.")};
    }
    for (std::size_t i = 0; i + 1 < layers.size(); ++i) {
        table.rows.push_back(
            {QStringLiteral("%1.weight").arg(2 * i), matrix.arg(layers[i + 1]).arg(layers[i])});
        table.rows.push_back(
            {QStringLiteral("%1.bias").arg(2 * i), QString::number(layers[i + 1])});
    }
    return {
        table, DataExportForm::tr("The last evaluated model, with input scaling and class names.")};
}

/// Blocks until the command ends. Returns its error message, or an empty string.
QString runExportCommand(
    const QString& cli, const QStringList& arguments, const WritingBox::GoesOn& keepGoing) {
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(jsonErrorsVariable, QString::number(QCoreApplication::applicationPid()));
    process.setProcessEnvironment(environment);
    process.start(cli, arguments);
    if (!process.waitForStarted())
        return cli + QStringLiteral(": ") + process.errorString();
    bool cancelled = false;
    while (!process.waitForFinished(100) && process.processId() > 0)
        if (!cancelled && !keepGoing(0))
            cancelled = ::kill(pid_t(process.processId()), SIGINT) == 0;
    if (cancelled || (process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0))
        return {};
    const QString error = QString::fromUtf8(process.readAllStandardError()).trimmed();
    if (const auto reported = errorFromJson(error.section(u'\n', -1).toStdString()))
        return errorText(*reported);
    return error.isEmpty() ? process.errorString() : error;
}

} // namespace

DataExportForm::DataExportForm(WritingBox& box, QString cli)
    : ExportForm(box)
    , m_cli(std::move(cli))
    , m_run(new QComboBox(this))
    , m_list(new QListWidget(this))
    , m_table(new QTableView(this))
    , m_model(new FigureTableModel(this)) {
    const QList<std::pair<QString, QString>> runItems{{"epochs", tr("Epochs")},
        {"rounds", tr("Steps")}, {"nodes", tr("Totals per node")}, {"waits", tr("Wait intervals")},
        {"blame", tr("Who waited for whom")}, {"changes", tr("Faults and live changes")},
        {"events", tr("Messages and states")}, {"trace", tr("Trace for Perfetto")},
        {"weights", tr("Model weights for PyTorch")}, {"test-data", tr("Test data for PyTorch")},
        {"report", tr("Report folder")}};
    for (const auto& [id, title] : runItems)
        (new QListWidgetItem(title, m_list))->setData(Qt::UserRole, id);
    m_list->setAccessibleName(tr("Data to export"));
    m_list->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setModel(m_model);
    m_table->setTabKeyNavigation(false);
    m_table->verticalHeader()->hide();
    m_table->horizontalHeader()->setResizeContentsPrecision(20);
    m_run->setAccessibleName(tr("Run to export"));
    m_run->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    QFormLayout* form = createLayout(m_table);
    form->addRow(m_run);
    form->addRow(m_list);
    connect(m_run, &QComboBox::currentIndexChanged, this, [this] {
        m_chosenRun = m_run->currentText();
        updatePreview();
    });
    connect(m_list, &QListWidget::currentRowChanged, this, &DataExportForm::updatePreview);
}

void DataExportForm::setContents(std::vector<ExportItem> items,
    const std::vector<ExportableChart>& charts, const std::vector<DisplayedRun>& runs,
    const QString& whyNoRuns) {
    const auto previewInput = [this] {
        return selectedId().isEmpty()
            ? std::tuple(selectedItem().table.rows, QString(), QString())
            : std::tuple(std::vector<QVariantList>(), selectedRunFile(), m_whyNoRuns);
    };
    const auto before = m_list->currentItem() ? std::optional(previewInput()) : std::nullopt;
    for (const ExportableChart& chart : charts)
        items.push_back({tr("Chart: %1").arg(chart.figure.title), "chart", {"CSV (*.csv)"},
            [figure = chart.figure](const QString& path) {
                return saveFigure(figure, {}, path, CsvReader::Spreadsheet);
            },
            figureTable(chart.figure)});
    setItems(std::move(items));
    m_whyNoRuns = whyNoRuns;
    const QSignalBlocker quiet(m_run);
    m_run->clear();
    for (const DisplayedRun& run : runs)
        m_run->addItem(run.name, QFileInfo(run.file).absoluteFilePath());
    m_run->setCurrentText(m_chosenRun);
    m_run->setVisible(runs.size() > 1);
    if (before != previewInput()) // otherwise the message of the last save still applies
        updatePreview();
}

void DataExportForm::setItems(std::vector<ExportItem> items) {
    const QString selected = m_list->currentIndex().data().toString();
    if (!selected.isEmpty() && selectedId().isEmpty()
        && std::ranges::count(items, selected, &ExportItem::title) == 0)
        items.push_back({.title = selected});
    const QSignalBlocker quiet(m_list);
    m_list->model()->removeRows(0, int(m_items.size()));
    m_items = std::move(items);
    for (int row = 0; const ExportItem& item : m_items)
        m_list->insertItem(row++, item.title);
    m_list->setCurrentItem(m_list->findItems(selected, Qt::MatchExactly).value(0, m_list->item(0)));
}

QString DataExportForm::selectedId() const {
    return m_list->currentIndex().data(Qt::UserRole).toString();
}

const ExportItem& DataExportForm::selectedItem() const {
    return m_items[std::size_t(m_list->currentRow())];
}

QString DataExportForm::selectedRunFile() const {
    return m_run->currentData().toString();
}

void DataExportForm::showTable(const FigureTable& table, const QString& status) {
    m_model->setTable(table);
    m_table->resizeColumnsToContents();
    setStatus(status, selectedId().isEmpty() ? bool(selectedItem().save) : m_whyNoRuns.isEmpty());
}

void DataExportForm::updatePreview() {
    const QString id = selectedId();
    m_run->setEnabled(!id.isEmpty() && id != u"report"); // a report has all runs
    if (id.isEmpty())
        return showTable(selectedItem().table,
            selectedItem().save ? QString() : tr("This table is not available at the moment."));
    if (!m_whyNoRuns.isEmpty())
        return showTable({}, m_whyNoRuns);
    if (id == u"report")
        return showTable({{tr("Contents"), tr("Formats")},
                             {{tr("Report with captions and commands"), "Markdown, HTML"},
                                 {tr("All charts of the run"), "SVG, PDF, PNG, CSV"},
                                 {tr("Scenario and tables"), "JSON, CSV"}}},
            tr("Creates a new folder."));
    showTable({}, tr("Reading the run …"));
    const auto read = [id, runFile = selectedRunFile()]() -> TablePreview {
        try {
            if (isTensorExport(id))
                return readTensorPreview(id, runFile);
            return readTablePreview(id == u"trace" ? "events" : id.toStdString(), runFile);
        } catch (const std::exception& error) {
            return {{}, errorText(error)};
        }
    };
    inBackground(this, read, [this, id, runFile = selectedRunFile()](const TablePreview& preview) {
        if (id == selectedId() && runFile == selectedRunFile())
            showTable(preview.table, preview.status);
    });
}

void DataExportForm::choosePath() {
    const QString id = selectedId();
    if (id == u"report")
        return askForPath(tr("Report folder"), {tr("New folder (*)")}, id);
    if (id.isEmpty())
        return askForPath(tr("Save data"), selectedItem().filters, selectedItem().fileName);
    if (isTensorExport(id))
        return askForPath(tr("Save data"), {QStringLiteral("Safetensors (*.safetensors)")}, id);
    QStringList filters;
    if (id != u"trace")
        filters << QStringLiteral("CSV (*.csv)");
    filters << QStringLiteral("JSON (*.json)");
    askForPath(tr("Save data"), filters, id);
}

void DataExportForm::write(const QString& path) {
    const QString id = selectedId();
    if (id.isEmpty()) {
        if (!selectedItem().save)
            return;
        const QString error = selectedItem().save(path);
        return setStatus(error.isEmpty() ? tr("Saved to %1.").arg(path) : error);
    }
    QStringList arguments{"export", "--what", id, selectedRunFile()};
    if (id == u"report") {
        arguments = {id};
        for (int index = 0; index < m_run->count(); ++index)
            if (const QString file = m_run->itemData(index).toString(); !arguments.contains(file))
                arguments << file;
    }
    arguments << "--to" << path;
    box().write(path, [cli = m_cli, arguments, path](const WritingBox::GoesOn& keepGoing) {
        // The command does not know which other files are open here.
        if (const Phrase conflict = outputConflict(path.toStdString()); !conflict.empty())
            return errorText(conflict);
        return runExportCommand(cli, arguments, keepGoing);
    });
}

} // namespace ringside
