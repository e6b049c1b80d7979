// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/compare/comparison_table.h"

#include "engine/base/export_file.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/workload.h"
#include "views/compare/comparison_words.h"
#include "views/portable/scenario/source_text.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/portable/words/verdict_words.h"
#include "views/scenario/forecast.h"

#include <QLocale>

namespace ringside {

namespace {

void addHeading(ResultTable& table, const QString& title) {
    table.rows.push_back({{{title}}, ResultRow::Style::Heading});
}

void addDifferences(
    ResultTable& table, const std::vector<Scenario>& scenarios, const RunSet& results) {
    std::vector<ScenarioDifference> differences;
    for (std::size_t index = 1; index < scenarios.size(); ++index)
        for (const ScenarioDifference& row : results.pairs.empty()
                ? scenarioDifferences(scenarios.front(), scenarios[index])
                : results.pairs[index - 1].differences)
            if (std::ranges::count(differences, row.path, &ScenarioDifference::path) == 0)
                differences.push_back(row);
    addHeading(table,
        differences.empty() ? ComparisonText::tr("Same scenario")
                            : ComparisonText::tr("Scenario differences"));
    for (const ScenarioDifference& difference : differences) {
        const QStringList words = differenceWords(difference, scenarios[0], scenarios[1]);
        ResultRow row{{{words[0]}}};
        for (const Scenario& scenario : scenarios)
            row.cells.push_back(
                {scenarios.size() == 2 ? words[std::ssize(row.cells)]
                                       : settingWords(difference, scenarios.front(), scenario)[2]});
        table.rows.push_back(std::move(row));
    }
}

void addQuantity(ResultTable& table, const QString& name, const RunSetQuantity& quantity) {
    ResultRow row{{{name}}};
    std::optional<double> best;
    QSet<QString> texts;
    const bool areBounds = quantity.firstLow || quantity.secondLow; // between two evaluations
    for (const std::optional<double>& value : quantity.values) {
        texts << row.cells
                     .emplace_back(
                         ResultCell{(areBounds && value ? QStringLiteral("≤ ") : QString())
                             + valueText(value, quantity.unit)})
                     .text;
        if (value && (!best || (*value < *best) == (quantity.better == Better::Less)))
            best = value;
    }
    const bool ranked = !areBounds && quantity.better != Better::Neither && texts.size() > 1
        && std::ranges::count(quantity.values, std::optional<double>()) == 0;
    for (ResultCell& cell : row.cells)
        if (ranked && cell.text == valueText(best, quantity.unit))
            cell = {cell.text, ComparisonText::tr("%1 (better)").arg(cell.text), true};
    if (quantity.values.size() == 2)
        row.cells.insert(row.cells.end(), {{differenceText(quantity)}, {factorText(quantity)}});
    table.rows.push_back(std::move(row));
}

void addPredictions(ResultTable& table, const Comparison& comparison) {
    RunSetQuantity epoch{{.unit = ComparedUnit::Seconds, .better = Better::Less}, {}};
    for (const Comparison::Entry& entry : comparison.entries()) {
        const auto known = entry.error.isEmpty()
                && supports(entry.scenario, Capability::BuiltInMessages)
                && supports(entry.scenario, Capability::Epochs)
            ? forecast(modelled(entry.scenario, comparison.measurements()),
                entry.scenario.architecture.kind, entry.scenario.cluster.workers)
            : std::nullopt;
        epoch.values.push_back(known ? std::optional(known->epochSeconds) : std::nullopt);
    }
    epoch.first = epoch.values[0];
    epoch.second = epoch.values[1];
    addHeading(table, ComparisonText::tr("Performance model"));
    addQuantity(table, ComparisonText::tr("time per full epoch"), epoch);
}

QString speedupText(const std::optional<double>& baseline, const std::optional<double>& seconds) {
    return baseline && seconds && *seconds > 0
        ? ComparisonText::tr(" (speedup %1×)").arg(QLocale().toString(*baseline / *seconds, 'f', 2))
        : QString();
}

QString resultText(const RunSet& results, std::size_t index, double target) {
    const RunResult& first = results.pairs.front().first.result;
    const RunResult& result = index == 0 ? first : results.pairs[index - 1].second.result;
    const QString quality = result.evaluations.empty()
        ? QString()
        : qualityText(result.scenario, qualityOf(result.scenario, result.evaluations.back()));
    if (target > 0 && !quality.isEmpty()) {
        const auto seconds = secondsToTarget(result, target);
        return seconds ? ComparisonText::tr("%1 after %2")
                             .arg(qualityText(result.scenario, target), clusterTimeText(*seconds))
                       : ComparisonText::tr("missed the target; ended at %1").arg(quality);
    }
    const RunSetQuantity* time = results.quantity("whole_epoch_s");
    const bool perEpoch = time && supports(result.scenario, Capability::Training)
        && std::ranges::count(time->values, std::optional<double>()) == 0;
    time = perEpoch ? time : results.quantity("round_s");
    if (!time || !time->values[index])
        return ComparisonText::tr("no complete step");
    return (perEpoch ? ComparisonText::tr("%1 per epoch") : ComparisonText::tr("%1 per step"))
               .arg(valueText(time->values[index], ComparedUnit::Seconds))
        + speedupText(index > 0 ? time->values.front() : std::nullopt, time->values[index])
        + (quality.isEmpty() ? QString() : QStringLiteral(", ") + quality);
}

/// For more than two runs, each further run adds a column after those of the first two.
FigureTable exportedTable(const RunSet& results) {
    FigureTable table{{"quantity", "unit", "first", "second", "difference", "factor"}, {}};
    for (std::size_t number = 3; number <= results.pairs.size() + 1; ++number)
        table.columns << QStringLiteral("variant_%1").arg(number);
    constexpr std::array units{"s", "share", "B", "1/s", ""};
    const auto cell
        = [](const std::optional<double>& value) { return value ? QVariant(*value) : QVariant(); };
    for (RunSetQuantity row : results.quantities) {
        row.second = row.values[1];
        QVariantList& cells
            = table.rows.emplace_back(QVariantList{QString::fromStdString(std::string(row.id)),
                QLatin1String(units[std::size_t(row.unit)]), cell(row.first), cell(row.second),
                cell(row.difference()), cell(row.factor())});
        for (std::size_t index = 2; index < row.values.size(); ++index)
            cells << cell(row.values[index]);
    }
    for (std::size_t index = 0; index < results.pairs.size(); ++index)
        for (const ScenarioDifference& row : results.pairs[index].differences) {
            QVariantList& cells = table.rows.emplace_back(table.columns.size());
            cells[0] = QString::fromStdString(row.path);
            cells[2] = QString::fromStdString(row.first);
            cells[index == 0 ? 3 : qsizetype(index) + 5] = QString::fromStdString(row.second);
        }
    return table;
}

} // namespace

RunSet runSetOf(const Comparison& comparison, double target) {
    std::vector<ComparedRun> runs;
    for (std::size_t index = 0; index < comparison.entries().size(); ++index) {
        const RunSetRow* row = comparison.row(index);
        if (!row || !row->run)
            return {};
        runs.push_back(*row->run);
    }
    const bool ofAccuracy = target > 0 && !isRegression(runs.front().result.scenario);
    return compareRunSet(runs, ofAccuracy ? std::optional(target) : std::nullopt);
}

ResultTable comparisonTable(const Comparison& comparison, const RunSet& results) {
    ResultTable table{{QString()}, {}};
    for (const Comparison::Entry& entry : comparison.entries())
        table.columns << entry.name;
    if (comparison.entries().size() == 2)
        table.columns << ComparisonText::tr("Difference") << ComparisonText::tr("Ratio");
    addDifferences(table, comparison.scenarios(), results);
    if (std::ranges::any_of(comparison.scenarios(),
            [](const Scenario& scenario) { return supports(scenario, Capability::Epochs); }))
        addPredictions(table, comparison);
    std::optional<ComparedGroup> group;
    for (const RunSetQuantity& quantity : results.quantities) {
        if (std::exchange(group, quantity.group) != quantity.group)
            addHeading(table, groupName(quantity.group));
        const bool isCause = std::ranges::count(waitShareIds, quantity.id) > 0;
        addQuantity(table,
            QString(isCause ? 4 : 0, u' ') + quantityName(quantity, results.targetAccuracy),
            quantity);
    }
    return table;
}

QString comparisonSummary(const Comparison& comparison, const RunSet& results, double target) {
    QStringList parts;
    for (std::size_t index = 0; !results.pairs.empty() && index <= results.pairs.size(); ++index) {
        const RunResult& result
            = (index == 0 ? results.pairs.front().first : results.pairs[index - 1].second).result;
        parts << QStringLiteral("%1: %2. %3")
                     .arg(comparison.entries()[index].name, resultText(results, index, target),
                         result.verdict ? verdictWords(*result.verdict) : QString());
    }
    return parts.join(u'\n');
}

QStringList fairnessWarnings(const Comparison& comparison, const RunSet& results) {
    const std::vector<Scenario> scenarios = comparison.scenarios();
    const bool learns = supports(scenarios.front(), Capability::Training);
    QStringList warnings, rates;
    for (const ComparisonCaution caution :
        results.pairs.empty() ? scenarioCautions(scenarios) : results.cautions)
        if (learns || caution != ComparisonCaution::DifferentBatches)
            warnings << cautionWords(caution);
    for (const Comparison::Entry& entry : comparison.entries())
        rates << QStringLiteral("%1: %2").arg(
            entry.name, QLocale().toString(effectiveRate(entry.scenario), 'g', 3));
    if (learns && ratesDiffer(scenarios))
        warnings << ComparisonText::tr(
            "Effective learning rates differ (%1), so accuracies are not directly comparable.")
                        .arg(rates.join(QStringLiteral("; ")));
    const auto shardsNothing = [](const Scenario& scenario) {
        return scenario.architecture.kind == ArchitectureKind::Sharded
            && scenario.architecture.zeroStage == 1 && optimizerSlots(scenario.training) == 0;
    };
    if (std::ranges::any_of(scenarios, shardsNothing))
        warnings << ComparisonText::tr("ZeRO stage 1 shards only the optimizer state, and plain "
                                       "SGD has none. Choose Adam under More.");
    return warnings;
}

ExportItem comparisonExport(const RunSet& results) {
    const FigureTable table = exportedTable(results);
    nlohmann::ordered_json pairs = nlohmann::ordered_json::array();
    for (const RunComparison& pair : results.pairs)
        pairs.push_back(comparisonToJson(pair));
    const auto save
        = [table, json = jsonText(pairs.size() == 1 ? pairs[0] : pairs, 2)](const QString& path) {
              return QString::fromStdString(failureToWrite(path.toStdString(),
                  path.endsWith(QLatin1String(".json"), Qt::CaseInsensitive)
                      ? json + '\n'
                      : tableText(table).toStdString()));
          };
    return {ComparisonText::tr("Comparison table"), "comparison",
        {ComparisonText::tr("CSV table (*.csv)"),
            ComparisonText::tr("JSON, full comparison (*.json)")},
        save, table};
}

} // namespace ringside
