// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/adaptation.h"

#include <QString>
#include <QStringList>

#include <vector>

namespace ringside {

/// A result that a figure shows: a run, a curve, or a line of a sweep.
struct FigureSubject {
    QString label; ///< what the figure calls it on screen; empty if it has no label
    std::vector<Scenario> scenarios; ///< of its points
    QStringList remarks; ///< what no scenario says: "simulated", "unfinished"
    QString period; ///< of a phase, for its name: "from 4.3 s"
    bool operator==(const FigureSubject&) const = default;
};

struct SubjectNaming {
    PathSet ignored; ///< settings that the figure has on an axis, or that do not matter for it
    /// Not empty: the labels are the names, and they already say these settings.
    PathSet inLabels;
    bool showsLearning = false; ///< the optimizer and learning rate are then always stated
    bool operator==(const SubjectNaming&) const = default;
};

/// Settings that hold for only some of a figure's series, and that their names do not say.
struct SeriesDetail {
    QStringList names;
    QString text;
    bool operator==(const SeriesDetail&) const = default;
};

struct SeriesNames {
    QStringList names; ///< by subject, and all different
    QStringList shared; ///< what holds for every subject
    std::vector<SeriesDetail> details;
};

/// nameResults() for a paper. Names, shared settings and details together give every setting that
/// takes effect and is not a default. Architectures have their full names.
SeriesNames nameSeries(const std::vector<FigureSubject>&, const SubjectNaming& = {});

/// For each scenario, how many of the others come before it in the first setting that differs.
std::vector<int> orderOfSettings(const std::vector<const Scenario*>&);

} // namespace ringside
