// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "engine/prediction/epoch_estimate.h"
#include "views/portable/figure/epoch_progress.h"

#include <QStringList>

namespace ringside {

// The model's lines in the chart *Epochs*.

/// The model's seconds per epoch.
struct ProgressLines {
    std::optional<double> own, other;
    std::optional<Scenario> baseline; ///< of `other`
};

/// Whether the headline's time is the model's, and not that of the run.
bool isHeadlineModelled(const RunStore&, const EpochProgress&, const Scenario& setup);
/// None if the baseline has no line.
std::optional<ModelInput> baselineLineInput(
    const EpochProgress&, const Scenario& setup, const Scenario& baseline);
/// For a recorded run.
ProgressLines linesOfAnswer(const RunStore&, const EpochProgress&, const SetupAnswer&);

struct EpochLine {
    QString name;
    double seconds = 0; ///< per epoch
    SetupColour colour;
    bool isBaseline = false;

    /// "784 ms each"
    QString timeText() const;
};

struct NamedEpochLines {
    std::vector<EpochLine> lines; ///< the baseline first
    QStringList caption; ///< the settings that they share
};
NamedEpochLines namedEpochLines(const EpochProgress&, const Scenario& setup, const ProgressLines&);

QString epochLinesNote();
QString epochPointsNote(RunKind);

} // namespace ringside
