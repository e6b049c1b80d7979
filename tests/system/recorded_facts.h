// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

namespace ringside {

/// What a run file says about one of its steps. It is read with plain SQL, so that it shares no
/// code with the views. It knows the changes that the setup bar and Freeze make.
struct RecordedFacts {
    QString architecture; ///< the id
    int workers = 0;
    double bitsPerSecond = 0;
    QString stragglers; ///< as the setup bar names them
    double phaseBegin = 0; ///< seconds
    std::optional<double> epochSeconds; ///< from all steps of the step's phase
    bool hasChanges = false;
    bool frozenInStep = false, frozenAtEnd = false;
    std::int64_t lastStep = -1;
    std::vector<double> epochEnds; ///< of the whole run, in seconds
};

/// nullopt if the file does not have that step yet. `isStalled`: the screen shows the unfinished
/// step after it, with all changes so far.
std::optional<RecordedFacts> recordedFacts(const QString& file, std::int64_t step, bool isStalled);

} // namespace ringside
