// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/import_page.h"

#include "engine/scenario/workload.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"
#include "views/widgets/background.h"
#include "views/widgets/plain_label.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QHideEvent>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QSpinBox>
#include <QTimer>

#include <filesystem>

namespace ringside {

ImportPage::ImportPage(QWidget* parent)
    : QWidget(parent)
    , m_report(new QScrollArea)
    , m_bar(new QProgressBar)
    , m_poll(new QTimer(this))
    , m_workersRow(new QWidget)
    , m_workers(new QSpinBox)
    , m_addToCurrent(new QCheckBox(tr("Keep my scenario and add only the table")))
    , m_cancel(new QPushButton(tr("Cancel")))
    , m_retry(new QPushButton(tr("Import")))
    , m_partial(new QPushButton(tr("Import the available ranks")))
    , m_whatIf(new QPushButton(tr("Explore in What if"))) {
    setWindowTitle(tr("Import measurements"));
    arrange();
    connect(m_poll, &QTimer::timeout, this,
        [this] { m_bar->setValue(int(100 * m_progress->fraction)); });
    connect(m_cancel, &QPushButton::clicked, this, &QWidget::close);
    connect(m_whatIf, &QPushButton::clicked, this, &ImportPage::whatIfRequested);
    connect(m_addToCurrent, &QCheckBox::clicked, this, &ImportPage::run);
    connect(m_workers->findChild<QLineEdit*>(), &QLineEdit::returnPressed, m_retry,
        &QPushButton::click);
    connect(m_retry, &QPushButton::clicked, this, [this] {
        m_options.workers = m_workers->value();
        run();
    });
    connect(m_partial, &QPushButton::clicked, this, [this] {
        m_options.allowMissingRanks = true;
        run();
    });
}

ImportPage::~ImportPage() {
    m_progress->cancelled = true;
}

void ImportPage::arrange() {
    m_report->setWidgetResizable(true);
    m_report->setFrameShape(QFrame::NoFrame);
    m_report->setAccessibleName(windowTitle());
    m_bar->setTextVisible(false);
    m_workers->setRange(2, 1'000'000);
    m_whatIf->setProperty("primary", true);
    m_retry->setProperty("primary", true);
    QLabel* label = plainLabel(tr("Measured workers"), "value", this);
    label->setBuddy(m_workers);
    auto* row = new QHBoxLayout(m_workersRow);
    row->setContentsMargins({});
    row->addWidget(label);
    row->addWidget(m_workers, 1);
    row->addWidget(m_retry);
    auto* column = new QVBoxLayout(this);
    for (QWidget* widget :
        QWidgetList{m_bar, m_cancel, m_workersRow, m_partial, m_whatIf, m_addToCurrent})
        column->addWidget(widget);
    column->addWidget(m_report, 1);
}

void ImportPage::start(
    std::vector<std::string> paths, const Scenario& current, bool onlyBenchmarks) {
    m_paths = std::move(paths);
    m_current = current;
    m_options = {};
    m_addToCurrent->setVisible(onlyBenchmarks);
    m_addToCurrent->setChecked(onlyBenchmarks && !supports(current, Capability::Training)
        && !current.cluster.allreduceTable);
    run();
}

void ImportPage::run() {
    m_progress->cancelled = true;
    m_progress = std::make_shared<Progress>();
    m_options.base = m_addToCurrent->isChecked() ? std::optional(m_current) : std::nullopt;
    m_options.progress = [progress = m_progress](double fraction) {
        progress->fraction = fraction;
        return !progress->cancelled;
    };
    setBusy(true);
    addText(tr("Reading the files..."), "");
    const auto work = [paths = m_paths, options = m_options]() -> Attempt {
        try {
            return {importMeasurements(paths, options), {}, {}};
        } catch (const ImportError& error) {
            return {{}, error, {}};
        } catch (const std::exception& error) {
            return {{}, {}, errorText(error)};
        }
    };
    inBackground(this, work, [this, progress = m_progress](const Attempt& attempt) {
        if (!progress->cancelled)
            showAttempt(attempt);
    });
}

/// Also clears the report.
void ImportPage::setBusy(bool busy) {
    for (QWidget* widget : QWidgetList{m_workersRow, m_partial, m_whatIf})
        widget->hide();
    m_bar->setValue(0);
    m_bar->setVisible(busy);
    m_cancel->setVisible(busy);
    busy ? m_poll->start(100) : m_poll->stop();
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 6, 0, 0);
    column->setAlignment(Qt::AlignTop);
    m_report->setWidget(content);
    content->setAutoFillBackground(false);
}

void ImportPage::showAttempt(const Attempt& attempt) {
    setBusy(false);
    if (attempt.result) {
        showNotes(attempt.result->notes);
        m_whatIf->show();
        m_whatIf->setFocus();
        emit imported(attempt.result->scenario);
        return;
    }
    if (attempt.error && attempt.error->needsWorkers()) {
        m_workersRow->show();
        m_workers->setFocus();
        m_workers->selectAll();
    } else {
        addText(tr("Nothing was imported."), "value");
    }
    m_partial->setVisible(
        attempt.error && attempt.error->note().issue == ImportIssue::MissingRanks);
    addText(attempt.error ? errorText(attempt.error->note().message()) : attempt.message, "");
}

void ImportPage::showNotes(const ImportNotes& notes) {
    QStringList warnings, assumptions;
    for (const ImportNote& note : notes)
        if (note.isWarning())
            warnings << errorText(note.message());
        else if (note.isAssumption())
            assumptions << errorText(note.message());
        else
            addText(errorText(note.message()),
                note.issue == ImportIssue::Job || note.issue == ImportIssue::OtherJob
                    ? ""
                    : "panelTitle");
    for (const auto& [heading, texts] :
        {std::pair(tr("Warnings"), warnings), std::pair(tr("Assumptions"), assumptions)}) {
        if (!texts.isEmpty())
            addText(heading, "heading");
        for (const QString& text : texts)
            addText(text, "");
    }
}

void ImportPage::addText(const QString& text, const char* look) {
    QLabel* label = wrappedLabel(text, look, m_report->widget());
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_report->widget()->layout()->addWidget(label);
}

void ImportPage::hideEvent(QHideEvent* event) {
    if (event->spontaneous())
        return; // the window was minimized
    m_progress->cancelled = true;
    m_poll->stop();
}

} // namespace ringside
