// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/layouts.h"

#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <atomic>

namespace ringside {

/// Runs rankLayouts() on a background thread. A new request cancels the previous one.
class LayoutSearch : public QObject {
    Q_OBJECT
public:
    struct Request {
        Setup setup;
        std::optional<double> memoryLimit;
    };
    struct Result {
        Request request;
        std::vector<Layout> layouts;
        std::vector<Fault> errors;
    };

    explicit LayoutSearch(QObject* parent = nullptr);
    ~LayoutSearch() override;

    /// Starts once the requests pause. Does nothing if this one is running or answered.
    void request(const Request& request);
    void cancel();
    bool busy() const { return m_busy; }
    /// Of the last request that finished.
    const Result& result() const { return m_result; }

signals:
    void finished();

private:
    void start();

    std::optional<Request> m_request;
    Result m_result;
    bool m_busy = false;
    std::atomic<int> m_generation = 0;
    QTimer m_pause;
    QThreadPool m_pool;
};

} // namespace ringside
