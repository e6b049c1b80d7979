// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/equation_text.h"

#include "engine/answer/what_if_result.h"
#include "engine/catalog/catalog.h"
#include "engine/prediction/calculation.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/scenario/workload.h"
#include "engine/setup/workload_view.h"
#include "engine/theory/units.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"
#include "views/scenario/forecast.h"
#include "views/session/measurements.h"

#include <QCoreApplication>
#include <QLocale>

#include <cmath>

namespace ringside {

namespace {

QString latin(std::string_view text) {
    return QString::fromUtf8(text.data(), qsizetype(text.size())).toHtmlEscaped();
}

QString secondsText(double seconds) {
    return seconds == 0 ? QCoreApplication::translate("EquationText", "0 s")
        : seconds < 0   ? u'−' + durationText(-seconds)
                        : durationText(seconds);
}

QString row(const QStringList& cells, const char* tag = "td") {
    QString html = QStringLiteral("<tr>");
    for (int i = 0; i < cells.size(); ++i)
        html += QStringLiteral("<%1 align=\"%2\">%3</%1>")
                    .arg(QLatin1String(tag),
                        i < 2 ? QStringLiteral("left") : QStringLiteral("right"), cells[i]);
    return html + QStringLiteral("</tr>");
}

/// The unit of a term; what is not seconds an epoch is the fault that the table is there to show.
QString unitCell(const std::string& symbol, theory::Notation notation, const Theme& theme) {
    try {
        const theory::UnitOf unit = theory::unitOf(symbol, notation);
        const QString text = latin(theory::unitText(unit));
        return unit == theory::secondsPerEpoch
            ? text
            : QStringLiteral("<b><font color=\"%1\">%2 \u2717</font></b>")
                  .arg(theme.legible(theme.culprit, 4.5).name(), text);
    } catch (const Error&) {
        return QStringLiteral("–");
    }
}

QString termTable(const std::vector<theory::Term>& terms, double total, const Theme& theme,
    theory::Notation notation = theory::Notation::DataParallel) {
    QString html = QStringLiteral("<table cellspacing=\"0\" cellpadding=\"4\" width=\"100%\">")
        + row({QCoreApplication::translate("EquationText", "term"),
                  QCoreApplication::translate("EquationText", "meaning"),
                  QCoreApplication::translate("EquationText", "value"),
                  QCoreApplication::translate("EquationText", "unit")},
            "th");
    for (const theory::Term& term : terms)
        html += row({QStringLiteral("<code>%1</code>").arg(latin(term.symbol)),
            theoryText(term.meaning).toHtmlEscaped(), secondsText(term.seconds),
            unitCell(term.symbol, notation, theme)});
    html += row(
        {QStringLiteral("<b>T</b>"), QCoreApplication::translate("EquationText", "per epoch"),
            QStringLiteral("<b>%1</b>").arg(secondsText(total)), QString()});
    return html + QStringLiteral("</table>");
}

QString constantsLine(const theory::Constants& c) {
    return QCoreApplication::translate("EquationText",
        "n = %1 samples, batch size b = %2, w = %3 workers, S = %4 servers, K = %5 steps per "
        "epoch, gradient size W = %6, bandwidth B = %7, latency α = %8, compute time t_c = %9")
        .arg(c.samples)
        .arg(c.batch)
        .arg(c.workers)
        .arg(c.servers)
        .arg(c.stepsPerEpoch)
        .arg(bytesText(c.modelBytes), unitText(c.bandwidth * 8, Unit::BitsPerSecond),
            secondsText(c.latency), secondsText(c.computeSeconds));
}

QString gridLine(const Scenario& scenario) {
    const ParallelGrid grid = gridOf(scenario);
    return QCoreApplication::translate("EquationText",
        "Replicas d = %1, pipeline stages p = %2, tensor ranks t = %3, micro-batches m = %4, "
        "virtual stages v = %5, layers L = %6. A is the size of one micro-batch's activations "
        "between two layers.")
        .arg(grid.replicas)
        .arg(grid.stages)
        .arg(grid.tensorRanks)
        .arg(grid.microbatches)
        .arg(grid.virtualStages)
        .arg(layerCount(scenario));
}

/// Each number against the model's: the formula's if it is `covered`, else the simulator's.
/// `word`: what the runs' times are.
QString comparison(const theory::Prediction& prediction, std::optional<double> simulated,
    const std::optional<MeasuredPoint>& measured, const QString& word, bool covered) {
    const bool bySimulation = !covered && simulated;
    const double reference = bySimulation ? *simulated : prediction.corrected.epochSeconds;
    const QString against = bySimulation
        ? QCoreApplication::translate("EquationText", "relative to simulation")
        : QCoreApplication::translate("EquationText", "vs. corrected equation");
    QString html = QStringLiteral("<table cellspacing=\"0\" cellpadding=\"4\">")
        + row({QCoreApplication::translate("EquationText", "epoch time"), QString(), QString(),
                  against},
            "th");
    if (prediction.printed)
        html += row({prediction.printed->source == "reported"
                ? QCoreApplication::translate("EquationText", "published")
                : QCoreApplication::translate("EquationText", "published equation (adapted)"),
            latin(prediction.printed->equations), secondsText(prediction.printed->epochSeconds),
            deviationPercent(prediction.printed->epochSeconds, reference)});
    html += row({QCoreApplication::translate("EquationText", "corrected"), QString(),
        secondsText(prediction.corrected.epochSeconds),
        deviationPercent(prediction.corrected.epochSeconds, reference)});
    if (simulated)
        html += row({QCoreApplication::translate("EquationText", "simulated"), QString(),
            secondsText(*simulated), deviationPercent(*simulated, reference)});
    if (measured)
        html += row({word,
            QCoreApplication::translate(
                "EquationText", "mean of %n run(s)", nullptr, measured->runs),
            secondsText(measured->mean), deviationPercent(measured->mean, reference)});
    return html + QStringLiteral("</table>");
}

} // namespace

QString calculationHtml(const ModelInput& input, const EpochEstimate& estimate) {
    const Calculation calculation = calculationOf(input, estimate, engineLanguage());
    const QString html = QStringLiteral("<p><b>%1</b><br>%2</p>")
                             .arg(latin(calculation.text()),
                                 calculationRemark(calculation, estimate).toHtmlEscaped());
    return !supports(input.scenario, Capability::GpuCosts) ? html
                                                           : html
            + QCoreApplication::translate(
                "EquationText", "<p>Layouts shows the textbook calculation beside Ringside's.</p>");
}

QString equationText(const Scenario& scenario, const ModelInput& input,
    const EpochEstimate& estimate, const Measurements& measurements, const Theme& theme) {
    const theory::Constants constants
        = theory::constantsOf(input.scenario, input.samples, input.computeSeconds);
    const Architecture& kind = architecture(scenario.architecture.kind);
    const theory::Prediction prediction = theory::predict(kind.kind, constants);
    // Formulas speak of K steps, charts of all samples.
    const double whole = wholeEpochFactor(scenario, constants.samples);
    std::optional<MeasuredPoint> measured = measurements.point(scenario);
    if (measured)
        measured->mean /= whole;
    QString html = QStringLiteral("<h3>%1</h3><p>%2</p>")
                       .arg(QCoreApplication::translate("EquationText", "Corrected equation"),
                           constantsLine(constants));
    const bool splits = splitsModel(executedKind(scenario));
    if (splits)
        html += QStringLiteral("<p>%1</p>").arg(gridLine(scenario));
    html += termTable(prediction.corrected.terms, prediction.corrected.epochSeconds, theme,
        splits ? theory::Notation::ModelParallel : theory::Notation::DataParallel);
    if (prediction.printed) {
        const bool reported = prediction.printed->source == "reported";
        html += QStringLiteral("<h3>%1</h3>")
                    .arg((reported ? QCoreApplication::translate("EquationText",
                                         "arXiv 1909.02061, %1 (quoted second-hand)")
                                   : QCoreApplication::translate(
                                         "EquationText", "Adapted from arXiv 1909.02061, %1"))
                            .arg(latin(prediction.printed->equations)))
            + termTable(prediction.printed->terms, prediction.printed->epochSeconds, theme);
    } else {
        html += QStringLiteral("<p>%1</p>")
                    .arg(QCoreApplication::translate(
                        "EquationText", "arXiv 1909.02061 has no equation for this architecture."));
    }
    const bool isSimulated = estimate.source == EstimateSource::Simulation;
    html += comparison(prediction,
                isSimulated ? std::optional(estimate.epoch.epochSeconds) : std::nullopt, measured,
                runKindText(kindOfProcesses(scenario)), estimate.formulaLimit.empty())
        + QStringLiteral("<h3>%1</h3><ul>")
              .arg(QCoreApplication::translate("EquationText", "Corrections and limitations"));
    for (const std::string& note : prediction.notes)
        html += QStringLiteral("<li>%1</li>").arg(theoryText(note).toHtmlEscaped());
    return html + QStringLiteral("</ul>");
}

QString memoryText(const Scenario& scenario) {
    const MemoryFootprint memory = peakWorkerMemory(scenario);
    QString html = QStringLiteral("<table cellspacing=\"0\" cellpadding=\"4\">");
    for (const auto& [name, bytes] :
        {std::pair{QCoreApplication::translate("EquationText", "weights"), memory.weights},
            {QCoreApplication::translate("EquationText", "gradients"), memory.gradients},
            {QCoreApplication::translate("EquationText", "optimizer state"), memory.optimizerState},
            {QCoreApplication::translate("EquationText", "activations"), memory.activations},
            {QCoreApplication::translate("EquationText", "buffers"), memory.buffers},
            {QCoreApplication::translate("EquationText", "total"), memory.total()}})
        if (bytes > 0)
            html += row({name, QString(), memoryAmountText(scenario, bytes)});
    return html + QStringLiteral("</table>");
}

} // namespace ringside
