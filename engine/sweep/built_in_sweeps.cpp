// SPDX-License-Identifier: GPL-3.0-or-later
// Questions that a sweep answers, ready to be started.
#include "engine/sweep/paper_sweeps.h"

namespace ringside {

namespace {

BuiltInSweep priceSweep() {
    return {"accuracy-price", "When does relaxed synchronization cost accuracy?", R"({
  "ringside_sweep": 1,
  "scenario": { "name": "accuracy-price",
    "notes": "Each worker is 5 ms slower than the previous one. Do momentum and non-IID data change what it costs not to wait? The learning rate is not tuned: at 0.03 instead of 0.1, solo with momentum loses about 3 points instead of 16.",
    "architecture": { "kind": "ring", "activation_window": false },
    "cluster": { "workers": 8, "bandwidth_bits_per_s": 1e8, "segment_bytes": 8192,
      "compute": { "kind": "fixed", "seconds": 0.02 },
      "stragglers": [{ "kind": "linear_skew", "step_s": 0.005 }] },
    "training": { "batch": 25, "epochs": 20, "learning_rate": 0.1 } },
  "vary": { "architecture.kind": ["ring", "eager-majority", "eager-solo"],
    "training.momentum": [0, 0.9], "data.deal": ["shuffled", "by_class"] },
  "repeat": 5, "simulate": true, "train": true
})",
        "test_accuracy"};
}

std::vector<BuiltInSweep> unlistedSweeps() {
    // Compute times as unequal as in video training (papers, section 3: cv 0.57).
    return {{"is-it-worth-waiting", "Is it worth waiting for stragglers?", R"({
  "ringside_sweep": 1,
  "scenario": { "name": "is-it-worth-waiting",
    "notes": "When compute times vary like video lengths, how much time does waiting for all workers cost, and how much accuracy does it gain?",
    "architecture": { "kind": "ring" },
    "cluster": { "workers": 4, "bandwidth_bits_per_s": 1e8,
      "compute": { "kind": "lognormal", "mean_s": 0.05, "cv": 0.57 } },
    "training": { "batch": 25, "epochs": 2, "learning_rate": 0.1 } },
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
    "training": { "batch": 25, "epochs": 4, "learning_rate": 0.1 } },
  "vary": { "architecture.kind": ["ring", "eager-majority", "eager-solo"],
    "cluster.compute.cv": [0.1, 1, 2] },
  "repeat": 5, "simulate": false
})"},
        // papers, section 3 (H15, H16, H19): quorums between solo and everybody, and a full round
        // every K, trade waiting against stale gradients.
        {"speed-accuracy", "How do quorum size and full rounds affect accuracy?",
            R"({
  "ringside_sweep": 1,
  "scenario": { "name": "speed-accuracy",
    "notes": "Compute times are log-normal, as in video training (coefficient of variation 0.57). A small quorum waits less but applies stale gradients; periodic full rounds bound the staleness. full_round_every 0 means never. A quorum of 1 costs about 1 point, and nothing at a third of the learning rate.",
    "architecture": { "kind": "eager-quorum", "quorum": 2 },
    "cluster": { "workers": 8, "compute": { "kind": "lognormal", "mean_s": 0.05, "cv": 0.57 } },
    "training": { "batch": 25, "epochs": 5, "learning_rate": 0.1 } },
  "vary": { "architecture.quorum": [1, 2, 4, 6, 8], "architecture.full_round_every": [0, 4, 16] },
  "repeat": 3, "simulate": true, "train": true
})"}};
}

} // namespace

const std::vector<BuiltInSweep>& builtInSweeps() {
    static const std::vector<BuiltInSweep> sweeps = [] {
        std::vector<BuiltInSweep> all = unlistedSweeps();
        for (BuiltInSweep& sweep : all)
            sweep.isInMenus = false;
        all.push_back(priceSweep());
        for (const BuiltInSweep& sweep : paperSweeps())
            all.push_back(sweep);
        return all;
    }();
    return sweeps;
}

} // namespace ringside
