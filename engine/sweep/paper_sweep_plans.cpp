// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/paper_sweeps.h"

namespace ringside {

namespace {

constexpr const char* modelPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-models",
    "notes": "The experiment of arXiv 1909.02061: one, two and four parameter servers (PS), peer to peer (P2P) and a ring, with 1 to 7 workers. The paper describes sharded P2P, which exchanges chunks; plain P2P sends whole gradients. The paper's bandwidth and compute time are unknown. With these, one server spends as long communicating as computing at five workers.",
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } },
  "setups": {
    "1 PS": { "architecture": { "kind": "ps" },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } },
    "2 PS": { "architecture": { "kind": "ps", "servers": 2 },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } },
    "4 PS": { "architecture": { "kind": "ps", "servers": 4 },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } },
    "P2P": { "architecture": { "kind": "p2p" },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } },
    "P2P sharded": { "architecture": { "kind": "p2p-sharded" },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } },
    "Ring": { "architecture": { "kind": "ring" },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } } },
  "vary": { "run.setup": ["1 PS", "2 PS", "4 PS", "P2P", "P2P sharded", "Ring"],
    "cluster.workers": [1, 2, 3, 4, 5, 6, 7] },
  "repeat": 1, "simulate": true
})";

constexpr const char* batchPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "mini-batch-falsifier",
    "notes": "Each sample takes 0.2 ms, so an epoch has the same compute time at every batch size. Eq. 21 of arXiv 1909.02061, as quoted in reviews, counts one allreduce per epoch and is therefore flat. With one allreduce per step, communication falls as 4 : 2 : 1.",
    "architecture": { "kind": "ring" },
    "cluster": { "workers": 4, "compute": { "kind": "per_sample", "seconds": 0.0002 } },
    "model": { "layers": [784, 256, 64, 10] },
    "data": { "source": "fashion-mnist", "samples": 60000 },
    "training": { "batch": 100, "epochs": 1 } },
  "vary": { "training.batch": [50, 100, 200] },
  "repeat": 1, "simulate": true
})";

constexpr const char* overlapPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-overlap",
    "notes": "arXiv 1909.02061 credits the ring with overlapping communication and computation. Here each architecture runs with and without overlap, on the paper's MLP. Its first layer holds 92 % of the gradient and is ready last.",
    "cluster": { "workers": 7, "compute": { "kind": "fixed", "seconds": 0.0698 } },
    "model": { "layers": [784, 256, 64, 10] },
    "data": { "source": "fashion-mnist", "samples": 60000 },
    "training": { "batch": 100, "steps": 30 } },
  "vary": { "architecture.kind": ["ps", "p2p", "p2p-sharded", "ring"],
    "architecture.overlap": ["none", "within_step"] },
  "repeat": 1, "simulate": true
})";

constexpr const char* orderPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-send-order",
    "notes": "A review of arXiv 1909.02061 proposes to order the layers' messages by size. Communication continues during the next forward pass. The layers of this MLP grow towards the output, as in VGG; in the paper's MLP, one layer dominates.",
    "architecture": { "kind": "ps", "overlap": "across_steps" },
    "cluster": { "workers": 4, "bandwidth_bits_per_s": 1e8, "segment_bytes": 8192,
      "compute": { "kind": "fixed", "seconds": 0.15 } },
    "model": { "layers": [196, 128, 160, 192, 224, 256, 288, 320, 10] },
    "training": { "batch": 25, "steps": 30 } },
  "vary": { "architecture.kind": ["ps", "p2p", "ring"],
    "architecture.transmit": ["in_order", "first_layers_first", "smallest_first", "largest_first"] },
  "repeat": 1, "simulate": true
})";

// The paper's solo run takes 0.4065 s per step at every delay, which gives the compute time.
constexpr const char* eagerPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-eager",
    "notes": "The hyperplane regression of arXiv 1908.04207: in each step, one random worker of eight is delayed. As in the paper, every run has 768 steps, so eager-SGD processes fewer samples. The hyperplane has 256 dimensions instead of 8,192.",
    "cluster": { "workers": 8, "compute": { "kind": "fixed", "seconds": 0.4065 },
      "stragglers": [{ "kind": "random", "count": 1, "delay_s": 0.2 }] },
    "model": { "layers": [256, 1], "loss": "mean_squared_error" },
    "data": { "source": "hyperplane" },
    "training": { "batch": 256, "epochs": 48, "learning_rate": 0.05, "evaluate_every_epochs": 8 } },
  "vary": { "architecture.kind": ["ring", "eager-solo", "eager-majority"],
    "cluster.stragglers[0].delay_s": [0.2, 0.3, 0.4] },
  "repeat": 3, "simulate": true, "train": true
})";

constexpr const char* accuracyPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-accuracy",
    "notes": "Compute times vary like video lengths, as in the UCF101 experiment of arXiv 1908.04207, where solo loses 9 points. The paper gives every run the same number of steps, in which eager-SGD processes fewer samples. This sweep also compares at equal samples.",
    "cluster": { "workers": 8, "segment_bytes": 65536, "compute": { "kind": "fixed", "seconds": 0.05 },
      "stragglers": [{ "kind": "video_like" }] },
    "training": { "batch": 25, "epochs": 8, "learning_rate": 0.1, "evaluate_every_epochs": 8 } },
  "vary": { "architecture.kind": ["ring", "eager-majority", "eager-solo"],
    "training.epoch_by": ["rounds", "samples"] },
  "repeat": 20, "simulate": true, "train": true
})";

constexpr const char* baselinePlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-baselines",
    "notes": "arXiv 1908.04207 reports that solo eager-SGD is 2.64 times as fast as an asynchronous parameter server, and gossip 2.09 times, with 64 workers and ResNet-50. Here 8 workers have the imbalance of light-imbalance, and all runs process the same samples.",
    "architecture": { "quota": "shared" },
    "cluster": { "workers": 8, "segment_bytes": 65536,
      "compute": { "kind": "uniform", "low_s": 0.0396, "high_s": 0.0404 },
      "stragglers": [{ "kind": "bursty", "factor": 1.4, "probability": 0.0667, "mean_steps": 1 }] },
    "training": { "batch": 25, "epochs": 8, "epoch_by": "samples" } },
  "vary": { "architecture.kind": ["ps-async", "gossip", "eager-solo"],
    "cluster.bandwidth_bits_per_s": [1e6, 3e6, 1e7, 3e7, 1e8, 3e8, 1e9] },
  "repeat": 3, "simulate": true
})";

constexpr const char* streakPlan = R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-streaks",
    "notes": "One worker of eight takes three times as long. Lemma 6.1 of arXiv 1908.04207 bounds how often one update can be rejected in a row. That is not the number of rounds in a row for which one worker is late.",
    "cluster": { "workers": 8, "segment_bytes": 65536,
      "compute": { "kind": "uniform", "low_s": 0.0285, "high_s": 0.0315 },
      "stragglers": [{ "kind": "fixed", "worker": 7, "factor": 3 }] },
    "training": { "batch": 25, "epochs": 16 } },
  "vary": { "architecture.kind": ["eager-solo", "eager-majority"],
    "training.steps": [50, 100, 200, 300, 400] },
  "repeat": 5, "simulate": true
})";

} // namespace

std::vector<BuiltInSweep> paperSweeps() {
    return {{modelPaperSweep, "Servers, peer to peer or ring? (arXiv 1909.02061)", modelPlan,
                "samples_per_s"},
        {batchPaperSweep, "Is an epoch's communication independent of the batch size?", batchPlan},
        {overlapPaperSweep, "Is overlap the ring's advantage? (arXiv 1909.02061)", overlapPlan},
        {orderPaperSweep, "Does it help to send layers by size?", orderPlan},
        {eagerPaperSweep, "How much faster is eager-SGD? (arXiv 1908.04207)", eagerPlan, "speedup"},
        {accuracyPaperSweep, "Does severe imbalance cost eager-SGD accuracy? (arXiv 1908.04207)",
            accuracyPlan},
        {baselinePaperSweep, "When does eager-SGD beat the asynchronous server? (arXiv 1908.04207)",
            baselinePlan, "speedup"},
        {streakPaperSweep, "How long can eager-SGD leave out a worker? (arXiv 1908.04207)",
            streakPlan, "longest_late_streak"}};
}

} // namespace ringside
