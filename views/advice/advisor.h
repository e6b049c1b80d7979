// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/advice.h"

#include <QObject>
#include <QString>
#include <QThreadPool>

#include <atomic>
#include <memory>

namespace ringside {

/// What would help most for the set-up of the moment, found on threads of its own: by formula
/// within milliseconds; once no newer set-up comes, by the simulator; last the times to an
/// accuracy. A newer set-up ends the work on the older one.
class Advisor : public QObject {
    Q_OBJECT
public:
    explicit Advisor(QObject* parent = nullptr);
    ~Advisor() override;

    void ask(const Setup&);
    void cancel();
    /// Of the newest set-up for which there is any; without rows before the first.
    const Advice& advice() const { return m_advice; }
    /// nullopt where nobody is slow, and until that is known.
    const std::optional<SlowNodes>& slowNodes() const { return m_slowNodes; }
    /// Why the simulator cannot tell; empty = it can.
    const QString& fault() const { return m_fault; }
    bool busy() const { return m_busy; }

signals:
    void changed();

private:
    void answer(const Setup&, int generation);
    template <typename Take>
    void tell(int generation, Take take);

    QThreadPool m_pool;
    std::atomic<int> m_generation = 0;
    Advice m_advice;
    std::optional<SlowNodes> m_slowNodes;
    QString m_fault;
    bool m_busy = false;
};

} // namespace ringside
