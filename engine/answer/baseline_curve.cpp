// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/baseline_curve.h"

#include "engine/scenario/equivalence.h"
#include "engine/scenario/workload.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"

#include <algorithm>

namespace ringside {

int mainOptionVariant(const Scenario& scenario) {
    constexpr int maxVariants = 100;
    const std::vector<ArchitectureOption> options = mainOptions(scenario);
    if (options.empty())
        return 0;
    Scenario usual = scenario;
    usual.architecture = {.kind = scenario.architecture.kind};
    const std::vector<Choice>& values = options.front().choices;
    return (matching(values, scenario) - matching(values, usual) + maxVariants) % maxVariants;
}

SetupColour colourOfSetup(const Scenario& scenario, bool isFaint) {
    constexpr int sameStyle = 1000; // see Figure::fixedStyles
    // A transformer's options are chosen for each layout, so they do not set its curves apart.
    int variant = supports(scenario, Capability::GpuCosts) ? 0 : mainOptionVariant(scenario);
    // The real models overlap by default, so that gets the architecture's own hue.
    if (workloadOf(scenario) == Workload::SizedModel && scenario.cluster.gpusPerNode && variant < 2)
        if (const auto options = mainOptions(scenario);
            !options.empty() && std::string_view(options.front().path) == "architecture.overlap")
            variant = 1 - variant;
    return {scenario.architecture.kind, variant + (isFaint ? sameStyle : 0), isFaint};
}

SetupColour colourOfBaseline(const Scenario& own, const Scenario& baseline) {
    return colourOfSetup(baseline,
        baseline.architecture.kind == own.architecture.kind
            && colourOfSetup(baseline).variant == colourOfSetup(own).variant);
}

bool shareCurve(const Scenario& own, const Scenario& other) {
    return own.cluster.emulate && own.cluster.compute.kind == ComputeKind::Fixed
        && differOnlyInLearning(own, other);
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
