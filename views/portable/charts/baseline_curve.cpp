// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/charts/baseline_curve.h"

#include "views/portable/charts/result_headline.h"
#include "views/portable/scenario/result_names.h"
#include "views/portable/words/catalog_words.h"

#include <algorithm>

namespace ringside {

bool differOnlyInLearning(Scenario own, const Scenario& other) {
    own.training.optimizer = other.training.optimizer;
    own.training.learningRate = other.training.learningRate;
    own.training.momentum = other.training.momentum;
    own.data.deal = other.data.deal;
    return own.cluster.emulate && own.cluster.compute.kind == ComputeKind::Fixed
        && haveSameSettings(own, other);
}

QString baselineCurveName(const Scenario& baseline, const std::vector<Scenario>& others) {
    const Scenario& closest
        = *std::ranges::min_element(others, {}, [&baseline](const Scenario& other) {
              return std::pair(other.architecture.kind != baseline.architecture.kind,
                  changedPaths(other, baseline).size());
          });
    const QStringList differences = nameResults(std::vector{baseline, closest},
        {.style = NameStyle::Brief, .ignored = pathsOfPoints(), .showsOnlyTime = true})
                                        .differences.front();
    QStringList parts{settingText("architecture.kind", baseline, NameStyle::Brief)};
    for (const QString& difference : differences)
        if (difference != parts.first())
            parts << difference;
    return capital(parts.join(QStringLiteral(", ")));
}

PathSet pathsOfPoints() {
    return {"cluster.workers", "seed", "training.epochs", "training.steps"};
}

} // namespace ringside
