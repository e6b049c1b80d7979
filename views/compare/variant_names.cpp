// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/compare/variant_names.h"

#include "engine/compare/scenario_differences.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/workload.h"
#include "views/compare/comparison_words.h"
#include "views/portable/scenario/architecture_options.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/layout_table.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <QSet>

namespace ringside {

namespace {

using Phrase = std::function<QString(const Scenario&)>;

qsizetype distinctCount(const QStringList& names) {
    return QSet(names.begin(), names.end()).size();
}

/// "Solo" or "quorum" alone would not say that it is eager-SGD.
QString architecturePhrase(const Scenario& scenario) {
    if (supports(scenario, Capability::GpuCosts))
        return layoutLabel(scenario);
    return isEager(scenario.architecture.kind) ? architectureName(scenario)
                                               : architectureShortName(scenario);
}

/// The setting as the setup bar lists it; empty if it is no main option of the architecture.
QString optionPhrase(const std::string& path, const Scenario& scenario) {
    for (const ArchitectureOption& option : mainOptions(scenario))
        if (const int index = matching(option.choices, scenario); option.path == path && index >= 0)
            return option.choices[std::size_t(index)].text;
    return {};
}

Phrase settingPhrase(const ScenarioDifference& difference, const Scenario& first) {
    return [difference, first](const Scenario& scenario) {
        if (const QString option = optionPhrase(difference.path, scenario); !option.isEmpty())
            return option;
        const QStringList words = settingWords(difference, first, scenario);
        return words[2] == QStringLiteral("–") ? QString() : words[0] + u' ' + words[2];
    };
}

} // namespace

QStringList variantNames(const std::vector<Scenario>& scenarios) {
    QStringList names(std::ssize(scenarios));
    const auto add = [&](const Phrase& phraseOf, bool onlyIfNeeded) {
        QStringList phrases, longer;
        for (const Scenario& scenario : scenarios) {
            const QString& name = names[phrases.size()];
            const QString phrase
                = onlyIfNeeded && names.count(name) == 1 ? QString() : phraseOf(scenario);
            phrases << phrase;
            longer << name + (name.isEmpty() || phrase.isEmpty() ? "" : ", ") + phrase;
        }
        if (onlyIfNeeded ? distinctCount(longer) > distinctCount(names)
                         : distinctCount(phrases) > 1)
            names = longer;
    };
    add(architecturePhrase, false);
    add([](const Scenario& scenario) { return workersText(scenario.cluster.workers); }, false);
    const auto latency
        = [](const Scenario& scenario) { return networkSpeed(scenario.cluster).latencyS; };
    if (std::ranges::count(scenarios, latency(scenarios.front()), latency) == std::ssize(scenarios))
        add(
            [](const Scenario& scenario) {
                return rateText(networkSpeed(scenario.cluster).bandwidthBitsPerS);
            },
            false);
    else
        add(networkName, false);
    add(stragglerText, false);
    for (const bool mainOption : {true, false})
        for (const Scenario& scenario : scenarios)
            for (const ScenarioDifference& row : scenarioDifferences(scenarios.front(), scenario))
                if (mainOption != optionPhrase(row.path, scenario).isEmpty())
                    add(settingPhrase(row, scenarios.front()), true);

    QStringList numbered;
    for (qsizetype index = 0; index < names.size(); ++index) {
        const QString name = names[index].isEmpty()
            ? architecturePhrase(scenarios[std::size_t(index)])
            : names[index];
        numbered << (names.count(names[index]) > 1
                ? QStringLiteral("%1 (%2)").arg(name).arg(index + 1)
                : name);
        if (supports(scenarios[std::size_t(index)], Capability::BuiltInMessages))
            numbered.back() = capital(numbered.back());
    }
    return numbered;
}

} // namespace ringside
