// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/widgets/latest_job.h"

#include <QObject>

namespace ringside {

class RunModel;

/// While the setup has no run on screen, the navigator plays some of its steps. They are simulated
/// on a background thread, without a process, and are not saved.
class SetupPreview : public QObject {
    Q_OBJECT
public:
    /// The model outlives it.
    explicit SetupPreview(RunModel& model);

    /// Nothing is simulated unless it is active.
    void setActive(bool active);

private:
    void refresh();
    void showRunAgain();

    RunModel& m_model;
    bool m_isActive = false;
    bool m_hasReplacedRows = false; ///< those of the session's run, in the views
    LatestJob m_job{5};
};

} // namespace ringside
