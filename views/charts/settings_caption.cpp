// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/settings_caption.h"

#include "engine/record/rows.h"
#include "engine/setup/result_names.h"
#include "engine/trace/events.h"
#include "engine/trace/phases.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/moment/stage_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

namespace ringside {

namespace {

/// A moving slider makes dozens of phases. Of those, a caption names the first and the last.
constexpr std::size_t maxNamedChanges = 6;

struct SettingsCaptionText {
    Q_DECLARE_TR_FUNCTIONS(SettingsCaption)
};

/// Captions state the architecture and the workers elsewhere.
QStringList phaseValues(const PhaseList& phases, std::size_t index) {
    return nameResults(std::vector{phases[index]},
        {.ignored = {"architecture.kind", "cluster.workers"}, .onlyCaption = true})
        .caption;
}

QString changeClause(const RunStore& store, std::size_t index, const QStringList& values) {
    const Time begin = store.phases()[index].begin;
    const std::vector<RoundRow>& rounds = store.rounds();
    const auto round = std::ranges::upper_bound(rounds, begin, {}, &RoundRow::end);
    const QString time = durationText(begin.seconds());
    const QString list = values.join(QStringLiteral(", "));
    return round == rounds.end() ? SettingsCaptionText::tr("from %1: %2").arg(time, list)
                                 : SettingsCaptionText::tr("from %1 (after %2 steps): %3")
                                       .arg(time, countText(round->step), list);
}

} // namespace

QStringList changeClauses(const RunStore& store, std::size_t first, std::size_t last) {
    const PhaseList& phases = store.phases();
    QStringList parts;
    if (last > first + maxNamedChanges)
        parts << SettingsCaptionText::tr("then %1 changes").arg(last - first - 1)
              << changeClause(store, last, phaseValues(phases, last));
    else
        for (std::size_t index = first + 1; index <= last; ++index)
            parts << changeClause(store, index, phaseDifferences(phases[index - 1], phases[index]));
    return parts;
}

std::pair<std::size_t, std::size_t> phasesOfSteps(const RunStore& store, Step first, Step last) {
    const std::optional<std::size_t> index = store.indexOf(first);
    const std::size_t begin = index ? store.phases().indexAt(store.rounds()[*index].begin) : 0;
    return {begin, std::max(begin, store.phaseOf(last))};
}

QString phasesCaption(const RunStore& store, std::size_t first, std::size_t last) {
    return (phaseValues(store.phases(), first) + changeClauses(store, first, last))
        .join(QStringLiteral("; "));
}

QString settingsCaption(const RunStore& store, Step first, Step last) {
    const auto [begin, end] = phasesOfSteps(store, first, last);
    return phasesCaption(store, begin, end);
}

} // namespace ringside
