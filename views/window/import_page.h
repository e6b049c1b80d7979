// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/import.h"

#include <QWidget>

#include <atomic>
#include <memory>

class QCheckBox;
class QProgressBar;
class QPushButton;
class QScrollArea;
class QSpinBox;
class QTimer;

namespace ringside {

/// Imports benchmarks or profiler traces in the background and shows the report. It asks for what
/// the files do not state.
class ImportPage : public QWidget {
    Q_OBJECT
public:
    explicit ImportPage(QWidget* parent = nullptr);
    ~ImportPage() override;

    /// A benchmark can be added to `current`; traces always make a new scenario.
    void start(std::vector<std::string> paths, const Scenario& current, bool onlyBenchmarks);

signals:
    void imported(const ringside::Scenario& scenario);
    void whatIfRequested();

protected:
    /// Closing the page cancels the import.
    void hideEvent(QHideEvent* event) override;

private:
    struct Progress {
        std::atomic<double> fraction = 0;
        std::atomic<bool> cancelled = false;
    };
    struct Attempt {
        std::optional<ImportResult> result;
        std::optional<ImportError> error;
        QString message;
    };

    void arrange();
    void run();
    void setBusy(bool busy);
    void showAttempt(const Attempt& attempt);
    void showNotes(const ImportNotes& notes);
    void addText(const QString& text, const char* look);

    std::vector<std::string> m_paths;
    Scenario m_current;
    ImportOptions m_options;
    std::shared_ptr<Progress> m_progress = std::make_shared<Progress>();
    QScrollArea* m_report;
    QProgressBar* m_bar;
    QTimer* m_poll;
    QWidget* m_workersRow;
    QSpinBox* m_workers;
    QCheckBox* m_addToCurrent;
    QPushButton *m_cancel, *m_retry, *m_partial, *m_whatIf;
};

} // namespace ringside
