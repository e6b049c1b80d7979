// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/progress_bar.h"
#include "engine/base/host_load.h"
#include "engine/prediction/host_profile.h"
#include "engine/results/result.h"

#include <QTemporaryDir>

namespace ringside {

/// Short trainings with real processes that measure this host. Their run files are temporary.
/// All functions throw Error if a training fails and RunStopped if it is interrupted.
class HostProbes {
public:
    /// The progress counts `ownTrainings` calls of train(), and one of profile().
    HostProbes(Interruption&, ProgressStyle, int ownTrainings);
    ~HostProbes() { m_bar.clear(); }
    HostProbes(const HostProbes&) = delete;

    RunResult train(const Scenario&);
    /// The run file of the latest training.
    std::string record() const;
    /// Measures how the scenario's model performs when all cores are in use. Only one worker trains
    /// the model itself; contention and messages are measured with a stand-in of the same size.
    /// `batchSeconds` and `byteSeconds` are the costs on idle cores.
    HostProfile profile(const Scenario&, double batchSeconds, double byteSeconds);
    bool hostWasBusy() const { return m_load.wasBusy(); }

private:
    HostProfile measureOnce(const Scenario&, double batchSeconds, double byteSeconds);
    double stepSeconds(Scenario, ArchitectureKind, int workers, double expectedSeconds);

    Interruption& m_interruption;
    ProgressBar m_bar;
    int m_plannedRuns;
    QTemporaryDir m_folder;
    int m_runs = 0;
    HostLoad m_load;
};

} // namespace ringside
