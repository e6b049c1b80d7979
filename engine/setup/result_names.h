// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/setup/setting_text.h"
#include "engine/trace/phases.h"

#include <QStringList>

#include <vector>

namespace ringside {

/// A run, a curve, or a line of a sweep.
struct ShownResult {
    QString label; ///< its name on screen; empty if it has none yet
    std::vector<Scenario> scenarios; ///< of its points
    QStringList remarks; ///< what no scenario says: "simulated"
    QString ending; ///< from endingText(); it replaces the planned length
    bool operator==(const ShownResult&) const = default;
};
/// "stopped after 2.5 epochs (125 steps)"; empty for a finished run. Either length may be unknown,
/// and is then 0.
QString endingText(const std::optional<EndRow>&, Step steps, double epochs);

struct NamingOptions {
    NameStyle style
        = NameStyle::Full; ///< a brief name shortens the architecture and omits absences
    PathSet ignored; ///< settings that the caller shows itself, such as the one on an axis
    bool onlyCaption = false; ///< saves time with many results
    bool namesAbsences = false; ///< a brief name then also says "no stragglers"
    PathSet inLabels; ///< settings that the given labels state in words of their own
    bool showsOnlyTime
        = false; ///< names omit what affects only the updates, if they stay different
    bool showsLearning = false; ///< and not time; the optimizer and its rate are then always stated
    /// The result that the screen is about. Elsewhere on it, "Ring" means a ring with its settings,
    /// so a name that could be read that way also says what its result lacks.
    std::optional<std::size_t> current;
    bool operator==(const NamingOptions&) const = default;
};

/// Settings that hold for only some results, and that their names do not say.
struct ResultDetail {
    QStringList names;
    QString text;
    bool operator==(const ResultDetail&) const = default;
};

struct ResultNames {
    /// What all results share: architecture, workers, network, stragglers and chosen options.
    QStringList caption;
    /// By result: the settings that set it apart. Empty for results that only a number can.
    std::vector<QStringList> differences;
    /// By result, and all different: "Ring, batch 100". Identical results are numbered, and a
    /// long name ends in "and 3 more".
    QStringList names;
    std::vector<ResultDetail> details;
};

/// Names results that are shown together. It names what the user chose, but neither what adapt()
/// derives from that nor settings without an effect.
ResultNames nameResults(const std::vector<Phase>&, const NamingOptions& = {});
ResultNames nameResults(const std::vector<Scenario>&, const NamingOptions& = {});

/// For a file. Names, caption and details together give every setting that takes effect and is not
/// a default.
ResultNames nameResults(const std::vector<ShownResult>&, const NamingOptions& = {});

/// The caption of a single result.
QStringList mainSettings(const Scenario&);
/// The same without the architecture and the workers.
QStringList clusterSettings(const Scenario&);
/// What is different in `after`, with the faults that begin or end.
QStringList phaseDifferences(const Phase& before, const Phase& after);
/// For each scenario, how many of the others come before it in the first setting that differs.
std::vector<int> orderOfSettings(const std::vector<const Scenario*>&);

} // namespace ringside
