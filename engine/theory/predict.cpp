// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/theory/equations.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace ringside::theory {

namespace {

/// What a worker that serves a surplus one sends it, in units of W.
int foldBytes(const Constants& c) {
    return powerOf(c) == c.workers ? 0 : 1;
}

/// Of the busiest worker.
double bytesPerStep(ArchitectureKind kind, const Constants& c) {
    const double gradient = c.compressedBytes > 0 ? c.compressedBytes : c.modelBytes;
    switch (kind) {
    case ArchitectureKind::Ps:
        return gradient;
    case ArchitectureKind::P2p:
        return (c.workers - 1) * gradient;
    case ArchitectureKind::RecursiveDoubling:
        return (std::countr_zero(static_cast<unsigned>(powerOf(c))) + foldBytes(c)) * c.modelBytes;
    case ArchitectureKind::HalvingDoubling:
        return (2.0 * (powerOf(c) - 1) / powerOf(c) + foldBytes(c)) * c.modelBytes;
    case ArchitectureKind::PsAsync:
        return c.modelBytes;
    case ArchitectureKind::Gossip:
        return neighbourCount(c) * c.modelBytes;
    case ArchitectureKind::LocalSgd:
        return 2.0 * (c.workers - 1) / c.workers * c.modelBytes * averagesPerEpoch(c)
            / static_cast<double>(std::max<Step>(1, c.stepsPerEpoch));
    case ArchitectureKind::Ring:
        if (c.compressedBytes > 0)
            return (c.workers - 1) * gradient;
        break;
    case ArchitectureKind::Sharded:
        return shardedBytes(c);
    case ArchitectureKind::Tree: // who passes on in one tree is a leaf in the other
        if (c.racks > 1 && c.racks < c.workers) // a rack's first worker also feeds its chain
            return (std::min(c.racks, 4) / 2.0 + 1) * c.modelBytes;
        return c.workers > 1 ? std::min(c.workers, 4) * c.modelBytes / 2 : 0;
    case ArchitectureKind::Hierarchical:
    case ArchitectureKind::P2pSharded:
    case ArchitectureKind::EagerSolo:
    case ArchitectureKind::EagerMajority:
    case ArchitectureKind::EagerQuorum:
        break;
    }
    return 2.0 * (c.workers - 1) / c.workers * c.modelBytes;
}

int sharesOf(ArchitectureKind kind, const Constants& c) {
    switch (kind) {
    case ArchitectureKind::Ps:
    case ArchitectureKind::PsAsync:
        return c.servers;
    case ArchitectureKind::P2p:
    case ArchitectureKind::RecursiveDoubling:
    case ArchitectureKind::Gossip:
        return 1;
    case ArchitectureKind::HalvingDoubling:
        return powerOf(c);
    case ArchitectureKind::Tree:
        return 2;
    case ArchitectureKind::Ring:
        return c.compressedBytes > 0 ? 1 : c.workers;
    case ArchitectureKind::Sharded:
    case ArchitectureKind::P2pSharded:
    case ArchitectureKind::Hierarchical:
    case ArchitectureKind::EagerSolo:
    case ArchitectureKind::EagerMajority:
    case ArchitectureKind::EagerQuorum:
    case ArchitectureKind::LocalSgd:
        break;
    }
    return c.workers;
}

double messagesPerStep(ArchitectureKind kind, const Constants& c) {
    if (const int rack = c.workers / c.racks; kind == ArchitectureKind::Hierarchical)
        return 2.0 * (rack + c.racks - 2)
            * static_cast<double>(std::max<std::size_t>(1, c.buckets.size()));
    if (kind == ArchitectureKind::HalvingDoubling)
        return 2 * std::countr_zero(static_cast<unsigned>(powerOf(c))) + foldBytes(c);
    const auto parts = std::max<std::size_t>({1, c.buckets.size(), c.units.size()});
    const double gradient = c.compressedBytes > 0 ? c.compressedBytes : c.modelBytes;
    const double message = gradient / sharesOf(kind, c) / static_cast<double>(parts);
    return bytesPerStep(kind, c)
        / (kind == ArchitectureKind::Tree ? std::min(message, c.pieceBytes) : message);
}

bool foldsIn(ArchitectureKind kind, const Constants& c) {
    const bool cube
        = kind == ArchitectureKind::RecursiveDoubling || kind == ArchitectureKind::HalvingDoubling;
    return cube && powerOf(c) != c.workers;
}

std::string flawOf(ArchitectureKind kind) {
    switch (kind) {
    case ArchitectureKind::Ps:
        return "Eq. 10 of arXiv 1909.02061 counts only 1/w of the gradient, but each of the w "
               "workers pushes its whole gradient. We assume that Eqs. 9 and 10 give the time per "
               "step.";
    case ArchitectureKind::P2p:
        return "We take Eqs. 16-18 of arXiv 1909.02061 to mean that a worker sends 1/w of its "
               "gradient per step, at bandwidth B/(2(w-1)). In practice, it sends the full "
               "gradient to all other workers.";
    case ArchitectureKind::PsAsync:
    case ArchitectureKind::Gossip:
    case ArchitectureKind::LocalSgd:
        return "arXiv 1909.02061 has no equation for this architecture. Ringside's formula "
               "describes the steady state.";
    case ArchitectureKind::Ring:
        return "In arXiv 1909.02061, Eq. 21 counts one allreduce per epoch, but training needs one "
               "per step.";
    case ArchitectureKind::P2pSharded:
        return "Eqs. 16-18 of arXiv 1909.02061 may describe this architecture, but they appear to "
               "ignore how many messages are sent.";
    case ArchitectureKind::Sharded:
    case ArchitectureKind::RecursiveDoubling:
    case ArchitectureKind::HalvingDoubling:
    case ArchitectureKind::Tree:
    case ArchitectureKind::Hierarchical:
    case ArchitectureKind::EagerSolo:
    case ArchitectureKind::EagerMajority:
    case ArchitectureKind::EagerQuorum:
        break;
    }
    return "We know of no equation for this architecture in arXiv 1909.02061.";
}

/// The pushes keep the server's link busy most of the time while all are at work. Measured against
/// the simulator, the queue is 4 to 13 % of an epoch from 0.7 on.
bool serverIsBusy(const Constants& c) {
    constexpr double most = 0.7;
    const double share = c.modelBytes / (c.servers * c.bandwidth);
    double busy = 0;
    for (const double seconds : c.workerSeconds)
        busy += share
            / (seconds + c.modelBytes / c.bandwidth + share + 2 * c.latency + c.updateSeconds);
    return busy > most;
}

/// Several servers, equal workers: they stay in step, and push to all servers at the same time.
bool pushesMeet(const Constants& c) {
    if (workersDiffer(c) || c.servers < 2 || c.workers <= c.servers)
        return false;
    const double share = c.modelBytes / (c.servers * c.bandwidth);
    const double cycle
        = c.computeSeconds + c.modelBytes / c.bandwidth + share + 2 * c.latency + c.updateSeconds;
    return c.workers * std::max(share, c.updateSeconds) < cycle;
}

/// What the formula takes for granted where workers are not alike; empty where it holds as it is.
/// The eager kinds' condition is said with their trigger.
std::string assumptionOf(ArchitectureKind kind, const Constants& c) {
    if (kind == ArchitectureKind::PsAsync && pushesMeet(c))
        return "The formula ignores simultaneous pushes to several servers, so an epoch can take "
               "25 % longer than predicted.";
    if (!workersDiffer(c) || isEager(kind))
        return {};
    if (kind == ArchitectureKind::PsAsync) {
        if (c.sharedQuota)
            return "For workers of different speeds, the formula assumes that pushes do not queue "
                   "at the server.";
        return serverIsBusy(c) ? "The formula ignores the straggler's time in the server queue, so "
                                 "an epoch often takes 10 % longer than predicted."
                               : "";
    }
    if (kind == ArchitectureKind::Ps && (c.servers > 1 || !c.buckets.empty()))
        return "The formula assumes that the straggler sends its gradient after all others have "
               "been sent. This holds with one server and no overlap.";
    const bool rings = (kind == ArchitectureKind::Ring && c.buckets.empty() && c.units.empty())
        || kind == ArchitectureKind::LocalSgd;
    if (!c.computeVaries)
        return rings && c.workers > 2 && oneSlowWorker(c) == 0
            ? "With several stragglers the formula is an upper bound. Faster workers forward "
              "chunks early, which can hide the latency of up to w-2 hops."
            : "";
    if (kind == ArchitectureKind::Gossip)
        return "With varying compute times the formula is an upper bound, because workers wait "
               "only for their neighbours.";
    if (kind == ArchitectureKind::LocalSgd)
        return "With varying compute times the formula is an upper bound, because delays partly "
               "even out between averaging steps.";
    return "Compute times vary. The formula assumes that all workers start each step together and "
           "wait for the slowest.";
}

/// What compression gains; empty without.
std::string compressionNote(ArchitectureKind kind, const Constants& c) {
    if (c.compressedBytes == 0)
        return {};
    if (kind == ArchitectureKind::Ps)
        return "Gradients are compressed but the pulled weights are not, so compression can at "
               "most halve the step time."
            + std::string(
                c.servers > 1 ? " With several servers the prediction is approximate." : "");
    if (kind == ArchitectureKind::Ring)
        return "Compressed gradients need an allgather instead of an allreduce, so compression "
               "helps only with fewer than "
            + std::to_string(std::lround(2 * c.modelBytes / c.compressedBytes)) + " workers.";
    return {};
}

std::vector<std::string> notesOf(ArchitectureKind kind, const Constants& c) {
    std::vector<std::string> notes{flawOf(kind)};
    if (std::string note = compressionNote(kind, c); !note.empty())
        notes.push_back(std::move(note));
    if (kind == ArchitectureKind::Ps && c.servers > 1)
        notes.push_back("Eq. 8 of arXiv 1909.02061 covers one server. For S servers, we assume "
                        "that each worker gets S times the bandwidth.");
    if (kind == ArchitectureKind::Ps && c.largestShare > 0)
        notes.push_back("Servers hold whole tensors, so shards differ in size. The formula gives a "
                        "bound from the largest shard, which holds f = "
            + std::to_string(std::lround(100 * c.largestShare)) + " % of the weights.");
    else if (kind == ArchitectureKind::Ps && !serverFormIsExact(c))
        notes.push_back("With fewer workers than servers, the formula can be off by the transfer "
                        "time of one or two packets.");
    if (!c.buckets.empty())
        notes.push_back(kind == ArchitectureKind::Ps
                ? "Only the gradient push overlaps computation. The formula can be off by the "
                  "transfer time of one or two packets."
                : "The time h saved by overlap depends on when each gradient bucket is ready. The "
                  "published equations have no overlap term.");
    if (overlapsSteps(kind, c))
        notes.push_back("The step time T has no closed form, so Ringside computes it message by "
                        "message for one link. T is exact if all workers and links are identical.");
    if (foldsIn(kind, c))
        notes.push_back(kind == ArchitectureKind::HalvingDoubling
                ? "The worker count is not a power of two. Traffic is shown for the busiest "
                  "worker, and the first step takes slightly longer than predicted."
                : "The worker count is not a power of two. Traffic is shown for the busiest "
                  "worker, and the formula can be off by 25 %.");
    if (kind == ArchitectureKind::Tree && c.workers > 2 && c.racks == 1)
        notes.push_back(
            "The formula is accurate to about 20 %. It is exact when latency dominates, the worker "
            "count is a power of two, and each tree sends one chunk.");
    if (isEager(kind))
        notes.push_back(roundTrigger(kind, c).condition);
    if (std::string assumption = assumptionOf(kind, c); !assumption.empty())
        notes.push_back(std::move(assumption));
    if (!evenShares(c, sharesOf(kind, c)))
        notes.push_back(
            "The formula assumes equal chunks, but this model's parameters do not divide evenly.");
    notes.insert(notes.end(), c.caveats.begin(), c.caveats.end());
    return notes;
}

} // namespace

double stepSeconds(ArchitectureKind kind, const Constants& constants) {
    Constants one = constants;
    // Local SGD does not do the same in every step: its step is the mean over an epoch.
    if (kind != ArchitectureKind::LocalSgd || constants.stepsPerEpoch < 1)
        one.stepsPerEpoch = 1;
    return corrected(kind, one).epochSeconds / static_cast<double>(one.stepsPerEpoch);
}

Prediction predict(ArchitectureKind kind, const Constants& constants) {
    Prediction prediction;
    prediction.architecture = kind;
    prediction.workers = constants.workers;
    prediction.printed = printed(kind, constants);
    prediction.corrected = corrected(kind, constants);
    const double seconds = stepSeconds(kind, constants);
    const double samples = static_cast<double>(constants.workers) * constants.batch;
    prediction.throughputSamplesPerS = seconds > 0 ? samples / seconds : 0;
    prediction.bytesPerStepWorker = bytesPerStep(kind, constants);
    prediction.messagesPerStepWorker = messagesPerStep(kind, constants);
    prediction.notes = notesOf(kind, constants);
    return prediction;
}

std::optional<double> runSeconds(ArchitectureKind kind, const Constants& constants, Step steps) {
    const bool server = kind == ArchitectureKind::Ps;
    if (isEager(kind))
        return std::nullopt; // activations travel as workers happen to be ready
    if (kind == ArchitectureKind::Tree
        || (constants.racks > 1 && kind != ArchitectureKind::Hierarchical))
        return std::nullopt; // exact in the long run: workers do not end a step together
    if (workersDiffer(constants) || constants.computeVaries)
        return std::nullopt;
    if (!constants.caveats.empty() || !evenShares(constants, sharesOf(kind, constants)))
        return std::nullopt;
    if ((server && !serverFormIsExact(constants)) || foldsIn(kind, constants))
        return std::nullopt;
    if (server
        && (!constants.buckets.empty() || (constants.compressedBytes > 0 && constants.servers > 1)))
        return std::nullopt;
    if (kind == ArchitectureKind::PsAsync)
        return std::nullopt; // exact in the steady state only
    if (kind == ArchitectureKind::LocalSgd && constants.stepsPerEpoch > 0) {
        Constants rest = constants; // the last epoch may be cut short; its last step averages
        rest.stepsPerEpoch = steps % constants.stepsPerEpoch;
        const auto epochs = static_cast<double>(steps / constants.stepsPerEpoch);
        return epochs * corrected(kind, constants).epochSeconds
            + corrected(kind, rest).epochSeconds;
    }
    if (overlapsSteps(kind, constants) && steps > 0) {
        const AcrossSteps across = acrossSteps(kind, constants);
        return static_cast<double>(steps - 1) * across.step + across.last;
    }
    const double run = static_cast<double>(steps) * stepSeconds(kind, constants);
    if (!server || steps == 0)
        return run;
    // Start-up: the first pull is asked for by a message, and finds all servers at the same worker.
    // Later the servers stay one turn apart; that this costs the last segment once was checked
    // event by event.
    const double startUp = constants.latency
        + (constants.servers - 1) * shardOf(constants).lastSegment / constants.bandwidth;
    return run + startUp;
}

} // namespace ringside::theory
