// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/metric_text.h"

#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace ringside {

namespace {

ChartUnit bytesUnit(const Metric& metric, const Scenario& scenario) {
    if (supports(scenario, Capability::GpuCosts))
        return metric.group == ComparedGroup::Memory
            ? ChartUnit{QStringLiteral("GiB"), 1 / gibibyte}
            : ChartUnit{QStringLiteral("GB"), 1e-9};
    return gradientBytes(scenario) < 1e6 && metric.id != "bytes_total"
        ? ChartUnit{QStringLiteral("kB"), 1e-3}
        : ChartUnit{QStringLiteral("MB"), 1e-6};
}

} // namespace

QString metricLabel(const Metric& metric, bool hasRounds) {
    return QCoreApplication::translate("Metric", metric.labelWith(hasRounds));
}

ChartUnit chartUnit(const Metric& metric, const Scenario& scenario) {
    if (metric.scale.unit)
        return {QCoreApplication::translate("Metric", metric.scale.unit), metric.scale.factor};
    switch (metric.unit) {
    case ComparedUnit::Seconds:
        return {QStringLiteral("s")};
    case ComparedUnit::Share:
        return {QStringLiteral("%"), 100};
    case ComparedUnit::Bytes:
        return bytesUnit(metric, scenario);
    case ComparedUnit::PerSecond:
    case ComparedUnit::Number:
        break;
    }
    return {};
}

bool isNameOf(const Metric& metric, const QString& name) {
    const auto text
        = [](std::string_view view) { return QString::fromStdString(std::string(view)); };
    QStringList names{text(metric.id), text(metric.id).replace(u'_', u' '), text(metric.label),
        metricLabel(metric)};
    for (const MetricOutput output : {InRunJson, InCompare, InPredict, InLessons})
        names << text(metric.nameIn(output));
    return !name.isEmpty() && std::ranges::any_of(names, [&](const QString& known) {
        return known.toLower() == name.toLower();
    });
}

} // namespace ringside
