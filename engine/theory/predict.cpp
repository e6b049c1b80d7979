// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/phrase.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/model_partition.h"
#include "engine/theory/formula_table.h"
#include "engine/theory/transformer_step.h"

#include <algorithm>

namespace ringside::theory {

namespace {

double messagesPerStep(const Formulas& formulas, const Constants& c) {
    if (formulas.messagesPerStep)
        return formulas.messagesPerStep(c);
    const auto parts = std::max<std::size_t>({1, c.buckets.size(), c.units.size()});
    return formulas.bytesPerStep(c)
        / (sentGradientBytes(c) / formulas.chunks(c) / static_cast<double>(parts));
}

Notes notesOf(const Formulas& formulas, const Constants& c) {
    Notes notes = formulas.notes ? formulas.notes(c) : Notes();
    notes.emplace(notes.begin(), formulas.printedFlaw);
    if (c.accumulationSteps > 1)
        notes.emplace_back(
            translatable("With gradient accumulation, t_c in the formula is the compute time of "
                         "all batches of a step."));
    if (!c.buckets.empty())
        notes.emplace_back(formulas.bucketNote);
    if (overlapsSteps(formulas.kind, c) && hasServers(formulas.kind))
        notes.emplace_back(
            translatable("The time h saved by overlap assumes that layers are sent in the order "
                         "of the backward pass."));
    else if (overlapsSteps(formulas.kind, c))
        notes.emplace_back(translatable(
            "The step time T has no closed form, so Ringside computes it message by "
            "message for one link. T is exact if all workers and links are identical."));
    if (formulas.assumption && !formulas.assumption(c).empty())
        notes.emplace_back(formulas.assumption(c));
    if (!evenShares(c, formulas.chunks(c)))
        notes.emplace_back(translatable(
            "The formula assumes equal chunks, but this model's parameters do not divide evenly."));
    notes.insert(notes.end(), c.caveats.begin(), c.caveats.end());
    return notes;
}

} // namespace

double sentGradientBytes(const Constants& c) {
    return c.compressedBytes > 0 ? c.compressedBytes : c.modelBytes;
}

double allreduceBytes(const Constants& c) {
    return 2.0 * (c.workers - 1) / c.workers * c.modelBytes;
}

Memory replicaMemory(const Constants& c) {
    const double bytes = (2 + c.optimizerStateRatio) * c.modelBytes;
    return {bytes, bytes};
}

Memory memoryOf(ArchitectureKind kind, const Constants& constants) {
    return formulasOf(kind, constants).memory(constants);
}

double stepSeconds(ArchitectureKind kind, const Constants& constants) {
    Constants one = constants;
    // Local SGD does not do the same in every step: its step is the mean over an epoch.
    if (!hasLocalSteps(kind) || constants.stepsPerEpoch < 1)
        one.stepsPerEpoch = 1;
    return formulasOf(kind, constants).corrected(one).epochSeconds
        / static_cast<double>(one.stepsPerEpoch);
}

Prediction predict(ArchitectureKind kind, const Constants& constants) {
    const Formulas& formulas = formulasOf(kind, constants);
    Prediction prediction;
    prediction.architecture = kind;
    prediction.workers = constants.workers;
    if (formulas.printed && constants.compressedBytes == 0) // the paper has no compression
        prediction.printed = formulas.printed(constants);
    prediction.corrected = formulas.corrected(constants);
    const double seconds = stepSeconds(kind, constants);
    const int replicas = constants.transformer     ? constants.transformer->replicas
        : splitsModel(kind) && constants.partition ? constants.partition->grid().replicas
                                                   : constants.workers;
    const double samples
        = static_cast<double>(replicas) * constants.batch * constants.accumulationSteps;
    prediction.throughputSamplesPerS = seconds > 0 ? samples / seconds : 0;
    prediction.bytesPerStepWorker = formulas.bytesPerStep(constants);
    prediction.messagesPerStepWorker = messagesPerStep(formulas, constants);
    prediction.notes = notesOf(formulas, constants);
    return prediction;
}

std::optional<double> runSeconds(ArchitectureKind kind, const Constants& constants, Step steps) {
    const Formulas& formulas = formulasOf(kind, constants);
    if (workersDiffer(constants) || constants.computeVaries || !constants.caveats.empty()
        || !evenShares(constants, formulas.chunks(constants)) || !formulas.isExact(constants))
        return std::nullopt;
    if (steps == 0)
        return 0;
    if (formulas.runSeconds)
        return formulas.runSeconds(constants, steps);
    if (overlapsSteps(kind, constants)) {
        const AcrossSteps across = acrossSteps(kind, constants);
        return static_cast<double>(steps - 1) * across.step + across.last;
    }
    return static_cast<double>(steps) * stepSeconds(kind, constants);
}

} // namespace ringside::theory
