// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/fastest_architecture.h"

#include "engine/catalog/catalog.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/sample_count.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <QCoreApplication>

#include <cmath>

namespace ringside {

namespace {

/// The synchronous data-parallel architecture with the shortest step for a gradient of this size.
ArchitectureKind fastestAt(const Scenario& scenario, double computeSeconds, double bytes) {
    Scenario here = scenario;
    here.cluster.gradientBytes = bytes;
    here.cluster.gradientBits = 32;
    std::optional<ArchitectureKind> best;
    double least = 0;
    for (const Architecture& row : catalog()) {
        if (!isSynchronous(row.kind) || splitsModel(row.kind)
            || (rackCount(scenario.cluster) > 1 && !spansRacks(row.kind)))
            continue;
        here.architecture.kind = row.kind;
        // Nothing is drawn: who is late costs synchronous kinds the same.
        const double seconds = theory::stepSeconds(
            row.kind, theory::constantsOf(here, assumedSampleCount(here), computeSeconds, {}));
        // Equal times are no win: the one that is ahead stays ahead.
        if (!best || seconds < least * (1 - 1e-9)) {
            best = row.kind;
            least = seconds;
        }
    }
    return *best;
}

} // namespace

std::vector<FastestBelow> fastestBySize(const Scenario& scenario, double computeSeconds) {
    constexpr double smallest = 1e3, ratio = 1.6, exactness = 1.02;
    const double largest = std::max(1e9, gradientBytes(scenario));
    std::vector<FastestBelow> parts{{fastestAt(scenario, computeSeconds, smallest), std::nullopt}};
    for (double low = smallest; low < largest; low *= ratio) {
        const ArchitectureKind beyond = fastestAt(scenario, computeSeconds, low * ratio);
        if (beyond == parts.back().kind)
            continue;
        double from = low, to = low * ratio; // the change is in between
        while (to / from > exactness) {
            const double middle = std::sqrt(from * to);
            const bool same = fastestAt(scenario, computeSeconds, middle) == parts.back().kind;
            (same ? from : to) = middle;
        }
        parts.back().bytes = std::sqrt(from * to);
        parts.push_back({beyond, std::nullopt});
    }
    return parts;
}

QString crossoverSentence(const Scenario& scenario, const std::vector<FastestBelow>& parts) {
    QStringList phrases;
    for (const FastestBelow& part : parts) {
        const QString name = architectureName(part.kind);
        if (part.bytes)
            phrases << QCoreApplication::translate("Explore", "below %1: %2")
                           .arg(bytesText(*part.bytes), name);
        else if (parts.size() > 1)
            phrases << QCoreApplication::translate("Explore", "for larger gradients: %1").arg(name);
        else
            phrases << QCoreApplication::translate("Explore", "at every size: %1").arg(name);
    }
    return QCoreApplication::translate(
        "Explore", "Fastest synchronous data-parallel architecture with %1, by gradient size – %2.")
        .arg(workersText(scenario.cluster.workers), phrases.join(QStringLiteral("; ")));
}

} // namespace ringside
