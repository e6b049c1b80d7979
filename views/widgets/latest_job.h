// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <atomic>
#include <functional>

namespace ringside {

/// Cancellable work on a low-priority thread. Starting new work cancels the previous work, whose
/// results are then dropped.
class LatestJob : public QObject {
    Q_OBJECT

public:
    /// Given to the work, for use on its thread.
    struct Control {
        std::function<bool()> keepGoing;
        /// Runs a function on the GUI thread and then emits changed(), unless cancelled.
        std::function<void(std::function<void()>)> post;
    };
    using Work = std::function<void(const Control&)>;

    /// `niceness`: 1 to 19; threads that the work starts inherit it.
    explicit LatestJob(int niceness = 19, QObject* parent = nullptr);
    /// Waits for the work to notice that it was cancelled.
    ~LatestJob() override;

    /// With a delay, nothing starts while a slider keeps moving.
    void start(Work work, int delayMs = 0);
    void cancel();
    bool busy() const { return m_busy; }
    /// What the latest work threw; empty if nothing.
    const QString& error() const { return m_error; }

signals:
    /// A result was posted, or the work has ended.
    void changed();

private:
    void launch();

    int m_niceness;
    Work m_work;
    bool m_busy = false;
    QString m_error;
    std::atomic<int> m_generation = 0;
    QTimer m_delay;
    QThreadPool m_pool;
};

} // namespace ringside
