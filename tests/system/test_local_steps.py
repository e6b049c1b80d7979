#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Local SGD across epochs, federated rounds and gradient push, against each other and against NumPy."""

import json
import math
import os
import re
import struct
import sys
import unittest
from contextlib import suppress

from mutants import python_with_numpy
from test_architectures import Case

try:
    import numpy as np
except ImportError:
    np = None


class Trained(Case):
    def tensors(self, run, what):
        self.cli(f"export {run} --what {what} --to out.safetensors")
        data = (self.folder / "out.safetensors").read_bytes()
        end = 8 + struct.unpack("<Q", data[:8])[0]
        header = json.loads(data[8:end])
        header.pop("__metadata__", None)
        return {
            name: np.frombuffer(
                data[end:][slice(*info["data_offsets"])], {"F32": "<f4", "I64": "<i8"}[info["dtype"]]
            ).reshape(info["shape"])
            for name, info in header.items()
        }

    def train(self, arguments):
        """The result and the final weights."""
        (self.folder / "run.ringside").unlink(missing_ok=True)
        result = self.json(f"simulate {arguments} --train --record run.ringside")
        return result, self.tensors("run.ringside", "weights")

    def assertSameWeights(self, first, second, tolerance):
        self.assertLess(max(np.abs(first[name] - second[name]).max() for name in first), tolerance)


class LocalSgd(Case):
    def averages(self, result):
        return result["nodes"][0]["messages_sent"] / (2 * (len(result["nodes"]) - 1))

    def test_the_period_runs_across_epochs(self):
        weights = set()
        for period, averages in ((25, 10), (30, 9), (100, 3), (500, 1)):  # 250 steps in 10 epochs
            result = self.json(f"simulate diloco --set period={period} --train")
            self.assertEqual(self.averages(result), averages)
            predicted = self.json(f"predict diloco --kind local-sgd --set period={period}")["rows"][0]
            self.assertNear(predicted["model"]["epoch_s"], result["mean_epoch_s"], 1e-3)
            self.assertLess(result["evaluations"][-1]["replica_spread"], 1e-6)
            weights.add(result["weights_sha256"])
        self.assertEqual(len(weights), 4)


class Federated(Trained):
    @unittest.skipUnless(np, "needs NumPy")
    def test_a_full_quorum_is_local_sgd(self):
        for more in ("", "--set momentum=0.5 --set warmup_epochs=1", "--set steps=17 --set deal=by_class"):
            with self.subTest(more):
                base = f"one-slow-worker --set epochs=2 --set activation=tanh {more}"
                local, expected = self.train(f"{base} --set architecture.kind=local-sgd --set period=7")
                rounds, weights = self.train(
                    f"{base} --set architecture.kind=eager-quorum --set quorum={len(local['nodes'])}"
                    " --set steps_per_round=7"
                )
                self.assertEqual(rounds["gradients"], local["gradients"])
                self.assertEqual(rounds["steps"], math.ceil(local["steps"] / 7))
                self.assertSameWeights(weights, expected, 1e-5)

    def test_every_policy_accounts_for_all_local_steps(self):
        policies = (
            "late_gradient=drop late_gradient=replace missed_results=newest late_worker=catchup late_worker=join "
            "contribute=arrived divisor=contributors collective=recursive-doubling barrier_each_round=true "
            "full_round_every=3 streak_limit=2 pending_limit=4 adapt_every=2 model_sync_every_epochs=1 "
            "activation_window=true activation_s=0.001 accumulation_steps=2"
        )
        for policy in policies.split():
            with self.subTest(policy):
                result = self.json(
                    "simulate video-like --set architecture.kind=eager-quorum --set steps_per_round=3 --set epochs=3 "
                    f"--set {policy} --train"
                )
                ledger, workers = result["ledger"], len(result["nodes"])
                target = 3 * result["steps_per_epoch"] * workers
                self.assertEqual(len(result["epoch_s"]), 3)
                self.assertTrue(target <= ledger["produced"] <= target + 2 * 3 * workers, ledger)
                self.assertGreaterEqual(ledger["pending"], 0)
                self.assertGreater(result["evaluations"][-1]["test_accuracy"], 0.2)

    def test_a_run_that_matches_its_prediction_has_no_residuals(self):
        scenario = "one-slow-worker --architecture eager-quorum --set quorum=3 --set steps_per_round=5 --set epochs=2"
        self.assertNotIn("counts rounds", self.cli(f"predict {scenario}").stdout)
        self.cli(f"run {scenario} --record run.ringside")
        shares = re.findall(r"^  \w+ +\S+ +(\S+) %$", self.cli("explain run.ringside").stdout, re.M)
        self.assertEqual(len(shares), 6)
        self.assertLess(max(abs(float(share)) for share in shares), 0.5)

    def test_continuing_without_a_worker_is_refused(self):
        for settings, name in (
            ("eager-solo --set steps_per_round=2", "steps_per_round"),
            ("gossip --set graph=exponential", "exponential"),
        ):
            done = self.cli(f"simulate first-run --set on_death=continue --set architecture.kind={settings}", 2)
            self.assertIn(name, done.stderr)


@unittest.skipUnless(np, "needs NumPy")
class GradientPush(Trained):
    def scenario(self, workers):
        """Each class repeats one point, so worker r has the point of class r in every batch."""
        points = np.random.default_rng(1).normal(size=(workers, 3))
        rows = [f"{x},{y},{z},class-{label}" for label, (x, y, z) in enumerate(points) for _ in range(10)]
        (self.folder / "points.csv").write_text("\n".join(["x,y,z,label", *rows]))
        return (
            f"points.csv --set workers={workers} --set batch=8 --set deal=by_class --set layers=[3,{workers}] "
            "--set compute.kind=fixed --set compute.seconds=0.01 --set optimizer=sgd --set momentum=0 "
            "--set architecture.kind=gossip --set graph=exponential"
        )

    def test_it_equals_algorithm_1_of_the_paper(self):
        for workers in (2, 5, 8):
            with self.subTest(workers):
                base = self.scenario(workers) + " --set mix=adapt_then_combine"
                _, start = self.train(f"{base} --set steps=1 --set learning_rate=1e-30")
                test = self.tensors("run.ringside", "test-data")
                inputs, labels = sorted(test.values(), key=lambda tensor: -tensor.ndim)
                points = [np.append(inputs[labels == label][0], 1) for label in range(workers)]
                matrix, bias = sorted(start, key=lambda name: -start[name].ndim)
                x = np.array(workers * [np.column_stack([start[matrix], start[bias]])], dtype=float)
                push_sum = np.ones(workers)
                for step in range(7):  # Assran et al., arXiv 1811.10792
                    for rank, point in enumerate(points):
                        scores = np.exp(x[rank] / push_sum[rank] @ point)
                        x[rank] -= 0.5 * np.outer(scores / scores.sum() - np.eye(workers)[rank], point)
                    distance = 2 ** (step % math.ceil(math.log2(workers)))
                    mixing = (np.eye(workers) + np.roll(np.eye(workers), distance, axis=0)) / 2
                    x, push_sum = np.tensordot(mixing, x, 1), mixing @ push_sum
                result, weights = self.train(f"{base} --set steps=7 --set learning_rate=0.5")
                mean = x.mean(axis=0)
                self.assertSameWeights(weights, {matrix: mean[:, :-1], bias: mean[:, -1]}, 1e-5)
                spread = math.sqrt(((x - mean) ** 2).sum() / workers)
                self.assertAlmostEqual(result["evaluations"][-1]["replica_spread"], spread, delta=1e-5)

    def test_three_steps_give_eight_workers_their_mean(self):
        # Only the first step has a learning rate. It leaves eight different vectors.
        base = self.scenario(8) + " --set learning_rate=0.5 --set decay=[[1,1e-30]]"
        _, mean = self.train(base + " --set steps=1")
        result, weights = self.train(base + " --set steps=4")
        spreads = [row["replica_spread"] for row in result["evaluations"]]
        self.assertGreater(spreads[2], 0.1)
        self.assertLess(spreads[3], 1e-6)
        self.assertSameWeights(weights, mean, 1e-6)


if __name__ == "__main__":
    if np is None:
        with suppress(StopIteration):  # the first python3 on PATH may lack NumPy where another has it
            os.execvp(python_with_numpy(), [python_with_numpy(), "-B", *sys.argv])
    unittest.main()
