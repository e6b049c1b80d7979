// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/advice.h"
#include "views/widgets/latest_job.h"

#include <QObject>
#include <QString>

#include <memory>

namespace ringside {

/// What would help most for the set-up of the moment, found on threads of its own: by formula
/// within milliseconds; once no newer set-up comes, by the simulator. A newer set-up ends the work
/// on the older one.
class Advisor : public QObject {
    Q_OBJECT

public:
    explicit Advisor(QObject* parent = nullptr);

    void ask(const Setup&);
    void cancel() { m_job.cancel(); }
    /// Of the newest set-up for which there is any; without rows before the first.
    const Advice& advice() const { return m_advice; }
    /// Why the simulator cannot tell; empty = it can.
    const QString& fault() const { return m_job.error(); }
    bool busy() const { return m_job.busy(); }

signals:
    void changed();

private:
    void answer(const Setup&, const LatestJob::Control&);

    Advice m_advice;
    LatestJob m_job;
};

} // namespace ringside
