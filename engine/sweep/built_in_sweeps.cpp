// SPDX-License-Identifier: GPL-3.0-or-later
// Questions that a sweep answers, ready to be started.
#include "engine/sweep/paper_sweeps.h"

namespace ringside {

const std::vector<BuiltInSweep>& builtInSweeps() {
    // Compute times as unequal as in video training (papers, section 3: cv 0.57).
    static const std::vector<BuiltInSweep> sweeps{
        {"is-it-worth-waiting", "Is it worth waiting for stragglers?", R"({
  "ringside_sweep": 1,
  "scenario": { "name": "is-it-worth-waiting",
    "notes": "When compute times vary like video lengths, how much time does waiting for all workers cost, and how much accuracy does it gain?",
    "architecture": { "kind": "ring" },
    "cluster": { "workers": 4, "bandwidth_bits_per_s": 1e8,
      "compute": { "kind": "lognormal", "mean_s": 0.05, "cv": 0.57 } },
    "training": { "batch": 25, "epochs": 2, "learning_rate": 0.1, "epoch_by": "samples" } },
  "vary": { "architecture.kind": ["ring", "eager-majority"], "cluster.workers": [2, 4, 8, 16] },
  "repeat": 5, "simulate": false
})"},
        {"eager-accuracy", "When does eager-SGD lose accuracy?", R"({
  "ringside_sweep": 1,
  "scenario": { "name": "eager-accuracy",
    "notes": "Eager-SGD proceeds with the gradients that are ready and applies the others later. The more compute times vary, the more gradients are stale. Does accuracy suffer?",
    "architecture": { "kind": "ring" },
    "cluster": { "workers": 8, "bandwidth_bits_per_s": 1e8,
      "compute": { "kind": "lognormal", "mean_s": 0.05, "cv": 0.5 } },
    "training": { "batch": 25, "epochs": 4, "learning_rate": 0.1, "epoch_by": "samples" } },
  "vary": { "architecture.kind": ["ring", "eager-majority", "eager-solo"],
    "cluster.compute.cv": [0.1, 1, 2] },
  "repeat": 5, "simulate": false
})"},
        // papers, A1: an epoch's communication on a ring falls as 1/b, because an epoch has
        // K = n/(b w) allreduces; the printed Eq. 21 does not depend on b.
        {"mini-batch-falsifier", "Is an epoch's communication independent of the batch size?", R"({
  "ringside_sweep": 1,
  "scenario": { "name": "mini-batch-falsifier",
    "notes": "With one allreduce per mini-batch, communication time per epoch has the ratio 4 : 2 : 1 for batch sizes 50, 100 and 200. Eq. 21 of arXiv 1909.02061, as quoted in secondary sources, does not depend on the batch size.",
    "architecture": { "kind": "ring" },
    "cluster": { "workers": 4, "compute": { "kind": "fixed", "seconds": 0.02 } },
    "model": { "layers": [784, 256, 64, 10] },
    "data": { "source": "fashion-mnist" },
    "training": { "batch": 100, "epochs": 1 } },
  "vary": { "architecture.kind": ["ring", "ps"], "training.batch": [50, 100, 200] },
  "repeat": 1, "simulate": false
})"},
        // papers, section 3 (H15, H16, H19): quorums between solo and everybody, and a full round
        // every K, trade waiting against stale gradients.
        {"speed-accuracy", "How do quorum size and full rounds affect accuracy?",
            R"({
  "ringside_sweep": 1,
  "scenario": { "name": "speed-accuracy",
    "notes": "Compute times are log-normal, as in video training (coefficient of variation 0.57). A small quorum waits less but applies stale gradients; periodic full rounds bound the staleness. full_round_every 0 means never.",
    "architecture": { "kind": "eager-quorum", "quorum": 2 },
    "cluster": { "workers": 8, "compute": { "kind": "lognormal", "mean_s": 0.05, "cv": 0.57 } },
    "training": { "batch": 25, "epochs": 5, "learning_rate": 0.1, "epoch_by": "samples" } },
  "vary": { "architecture.quorum": [1, 2, 4, 6, 8], "architecture.full_round_every": [0, 4, 16] },
  "repeat": 3, "simulate": true, "train": true
})"},
        {modelPaperSweep, "Servers, peer to peer or ring? (arXiv 1909.02061)", R"({
  "ringside_sweep": 1,
  "scenario": { "name": "paper-models",
    "notes": "The experiment of arXiv 1909.02061: one, two and four parameter servers (PS), peer to peer (P2P) and a ring, with 1 to 7 workers. The paper's bandwidth and compute time are unknown. With these, one server spends as long communicating as computing at five workers.",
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
    "Ring": { "architecture": { "kind": "ring" },
      "cluster": { "compute": { "kind": "fixed", "seconds": 0.0698 } },
      "model": { "layers": [784, 256, 64, 10] },
      "data": { "source": "fashion-mnist", "samples": 60000 },
      "training": { "batch": 100, "steps": 30 } } },
  "vary": { "run.setup": ["1 PS", "2 PS", "4 PS", "P2P", "Ring"],
    "cluster.workers": [1, 2, 3, 4, 5, 6, 7] },
  "repeat": 1, "simulate": true
})"},
        // The paper's solo run takes 0.4065 s per step at every delay, which gives the compute
        // time.
        {eagerPaperSweep, "How much faster is eager-SGD? (arXiv 1908.04207)", R"({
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
})"}};
    return sweeps;
}

} // namespace ringside
