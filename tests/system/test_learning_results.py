# SPDX-License-Identifier: GPL-3.0-or-later
"""Bounded staleness, the weight of a gradient, an epoch's accuracy and verdicts, on the command line."""

import contextlib
import random
import re
import sqlite3
import statistics
import unittest

from test_architectures import Case

STRAGGLER = "--set stragglers=[{kind:fixed,worker:3,factor:4}]"


class RecordedCase(Case):
    def query(self, name, sql):
        with contextlib.closing(sqlite3.connect(self.folder / name)) as database:
            return database.execute(sql).fetchall()

    def accuracy(self, arguments):
        return self.json(f"simulate first-run --train {arguments}")["evaluations"][-1]["test_accuracy"]


class Staleness(RecordedCase):
    def check_messages(self, name, bound):
        """A server sends the weights for step c after it has every worker's steps up to c - bound - 1."""
        messages = "FROM message JOIN message_kind ON kind = id WHERE word"
        pushes = self.query(name, f"SELECT sender, receiver, step, queued_ps, delivered_ps {messages} = 'push'")
        answers = self.query(name, f"SELECT sender, receiver, queued_ps, delivered_ps {messages} = 'weights'")
        checked = 0
        for worker, server, step, pushed, _ in pushes:
            needed = [arrived for _, to, earlier, _, arrived in pushes if to == server and earlier < step - bound]
            if needed:
                sent = max(queued for sender, to, queued, arrived in answers
                           if (sender, to) == (server, worker) and arrived <= pushed)
                self.assertGreaterEqual(sent, max(needed), f"step {step} of worker {worker}")
                checked += 1
        self.assertGreater(checked, 0)

    def test_a_step_starts_from_weights_within_the_bound(self):
        for seed in range(16):
            draw = random.Random(seed)
            bound = seed % 3
            command = "run" if seed < 4 else "simulate"
            with self.subTest(seed=seed):
                self.cli(f"{command} first-run --architecture ps-async --set seed={seed} --set steps=8 "
                         f"--set workers={draw.randint(4, 6)} --set servers={draw.randint(1, 3)} {STRAGGLER} "
                         f"--set quota={draw.choice(['shared', 'per_worker'])} --set staleness_bound={bound} "
                         f"--set jitter_s={draw.choice([0, 0.004])} --record {seed}.ringside")
                self.check_messages(f"{seed}.ringside", bound)

    def test_bound_zero_reaches_the_accuracy_of_an_independent_implementation(self):
        setup = f"--architecture ps-async --set workers=8 --set momentum=0.9 {STRAGGLER} --set staleness_bound=0"
        run = self.json(f"simulate first-run --train {setup}")
        mean = statistics.mean(row["test_accuracy"] for row in run["evaluations"][10:])
        self.assertAlmostEqual(mean, 0.816, delta=0.02)  # tests/bench/numpy_training.py, epochs 11 to 20 of ten seeds
        # The eight gradients of a step find 0 to 7 updates since their weights.
        self.assertAlmostEqual(run["verdict"]["mean_staleness"], 3.5, delta=0.01)


class GradientWeight(RecordedCase):
    def test_linear_scaling_equals_the_scaled_rate_to_and_from_the_asynchronous_server(self):
        common = "--set workers=8 --set epochs=2"
        linear = f"{common} --set lr=0.05 --set learning_rate_scaling=linear"
        self.accuracy(f"{linear} --record ring.ringside")
        there = self.json("simulate ring.ringside --train --architecture ps-async --record async.ringside")
        self.assertEqual(there["evaluations"][-1]["test_accuracy"],
                         self.accuracy(f"{common} --set lr=0.4 --architecture ps-async"))
        back = self.json("simulate async.ringside --train --architecture ring")
        self.assertEqual(back["evaluations"][-1]["test_accuracy"], self.accuracy(linear))


class EpochAccuracy(RecordedCase):
    def test_every_output_has_the_evaluation_at_the_end_of_the_epoch(self):
        for index, settings in enumerate([
                "--set epochs=3 --set evaluate_every_steps=10", "--set steps=120",
                "--set steps=120 --set evaluate_every_steps=7", "--set steps=170 --set evaluate_every_epochs=2"]):
            with self.subTest(settings):
                name = f"{index}.ringside"
                self.cli(f"simulate first-run --train {settings} --record {name}")
                recorded = dict(self.query(
                    name, "SELECT e.epoch + 1, test_accuracy FROM epoch e JOIN evaluation ON at_ps = end_ps"))
                self.assertIn(2, recorded)
                self.cli(f"export {name} --what epochs --to {index}.csv")
                table = {int(row["epoch"]): float(row["test_accuracy"])
                         for row in self.rows(f"{index}.csv") if row["test_accuracy"]}
                self.assertEqual(table, recorded)
                printed = re.findall(r"(?m)^(\d) .* s +(?:[\d.]+ +){2}([\d.]+)$", self.cli(f"inspect {name}").stdout)
                self.assertEqual({int(epoch): float(value) for epoch, value in printed}, recorded)
                self.cli(f"export {name} --what page --to {index}.html")
                cells = re.findall(r'"row">(\d)</th>(?:<td>[^<]*</td>){2}<td>(\d+)\s%',
                                   (self.folder / f"{index}.html").read_text())
                self.assertEqual([int(epoch) for epoch, _ in cells], list(recorded))
                for epoch, percent in cells:
                    self.assertAlmostEqual(int(percent), 100 * recorded[int(epoch)], delta=0.501)


class Verdicts(Case):
    def verdict(self, arguments):
        return self.json(f"simulate first-run --set epochs=2 {arguments}")["verdict"]

    def test_eager_sgd_names_its_largest_remaining_cost(self):
        setup = f"--architecture eager-solo --set workers=8 {STRAGGLER}"
        slow = self.verdict(f"{setup} --set cluster.bandwidth_bits_per_s=1e6")
        free = self.verdict(f"{setup} --set cluster.bandwidth_bits_per_s=1e12 --set cluster.latency_s=0")
        self.assertIn("Communication costs", slow["text"])
        self.assertNear(slow["remaining_cost_s"], slow["total_s"] - free["total_s"], 0.05)

    def test_eager_sgd_that_is_as_fast_as_the_ring_adds_nothing(self):
        eager, ring = self.verdict("--architecture eager-solo"), self.verdict("")
        self.assertAlmostEqual(eager["saved_s"], ring["total_s"] - eager["total_s"], delta=0.001)

    def test_the_dominant_property_of_the_links_is_named(self):
        for setting, cause in ("latency_s=0.05", "latency"), ("loss=0.3", "packet loss"), ("jitter_s=0.02", "jitter"):
            self.assertIn(f"mostly through {cause}", self.verdict(f"--set cluster.{setting}")["text"])
        self.assertNotIn("mostly", self.verdict("")["text"])

    def test_a_model_that_learned_nothing_comes_first(self):
        ruined = self.verdict("--train --architecture ps-async --set workers=16 --set momentum=0.9 --set lr=3")
        self.assertTrue(ruined["text"].startswith("The model has learned nothing"), ruined)
        self.assertNotIn("learned", self.verdict("--train")["text"])


if __name__ == "__main__":
    unittest.main()
