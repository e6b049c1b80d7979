#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The numbers in the table of values are the gradients and weights that NumPy computes."""

import json
import os
import sqlite3
import sys
import unittest
from contextlib import closing, suppress

from mutants import python_with_numpy
from test_local_steps import Trained, np

STEPS, RATE, HIDDEN = 8, 0.3, 12
SLOW = '--set stragglers=[{"kind":"fixed","worker":1,"factor":3.5}]'
BUCKETS = "--set overlap=within_step --set bucket_bytes=150"
SETUPS = (
    "ring", "ps", "p2p", "p2p-sharded", "recursive-doubling", "halving-doubling", "sharded",
    f"eager-solo {SLOW}", f"eager-majority {SLOW}", f"eager-quorum --set quorum=2 {SLOW}",
    f"eager-solo --set late_gradient=drop {SLOW}", "hierarchical --set racks=2", "sharded --set zero_stage=1",
    "sharded --set zero_stage=2 --set overlap=within_step", "sharded --set overlap=within_step",
    "ps --set servers=3", "p2p-sharded --set placement=whole_variables", f"ring {BUCKETS}", f"ps {BUCKETS}",
    "ring --set overlap=across_steps", "ps --set overlap=across_steps", "ring --set accumulation_steps=2 --set batch=4",
)


def gradient(weights, point, label):
    """Of a two-layer network with tanh and cross-entropy, in the order of Ringside's parameters."""
    first, first_bias, second, second_bias = np.split(weights, np.cumsum([3 * HIDDEN, HIDDEN, 4 * HIDDEN]))
    second = second.reshape(4, HIDDEN)
    hidden = np.tanh(first.reshape(HIDDEN, 3) @ point + first_bias)
    scores = np.exp(second @ hidden + second_bias)
    outer = scores / scores.sum() - np.eye(4)[label]
    inner = second.T @ outer * (1 - hidden**2)
    return np.concatenate([np.outer(inner, point).ravel(), inner, np.outer(outer, hidden).ravel(), outer])


@unittest.skipUnless(np, "needs NumPy")
class ChunkValues(Trained):
    def setUp(self):
        """Each class repeats one point, so worker r has the point of class r in every batch."""
        super().setUp()
        points = np.random.default_rng(2).normal(size=(4, 3))
        rows = [f"{x},{y},{z},class-{label}" for label, (x, y, z) in enumerate(points) for _ in range(10)]
        (self.folder / "points.csv").write_text("\n".join(["x,y,z,label", *rows]))
        self.scenario = (
            f"points.csv --set workers=4 --set batch=8 --set deal=by_class --set layers=[3,{HIDDEN},4] "
            "--set activation=tanh --set compute.kind=fixed --set compute.seconds=0.01 --set optimizer=sgd "
            "--set momentum=0"
        )
        _, start = self.train(f"{self.scenario} --set steps=1 --set learning_rate=1e-30")
        names = sorted(start, key=lambda name: (name.split(".")[:-1], -start[name].ndim))
        self.start = np.concatenate([start[name].ravel() for name in names]).astype(float)
        inputs, labels = sorted(self.tensors("run.ringside", "test-data").values(), key=lambda tensor: -tensor.ndim)
        self.points = [inputs[labels == label][0].astype(float) for label in range(4)]

    def record(self, setup, command="simulate --train"):
        (self.folder / "run.ringside").unlink(missing_ok=True)
        self.cli(f"{command} {self.scenario} --set steps={STEPS} --set learning_rate={RATE} --record run.ringside "
                 f"--set architecture.kind={setup}")
        with closing(sqlite3.connect(self.folder / "run.ringside")) as file:
            rows = file.execute(
                "SELECT step, decimals, parameters, gradients, weights, updated_weights FROM chunk_value").fetchall()
            ages = {(step, worker): json.loads(ages)
                    for step, worker, ages in file.execute("SELECT round, worker, ages FROM contribution")}
        return [(*row[:2], *map(json.loads, row[2:])) for row in rows], ages

    def worst_error(self, rows, ages, order=range(4)):
        """In units of the last digit on screen."""
        versions, errors = [self.start], []
        for step, decimals, parameters, gradients, weights, updated in rows:
            added = np.array([
                sum((gradient(versions[step - age], self.points[rank], rank) for age in ages.get((step, rank), [0])),
                    np.zeros_like(self.start))
                for rank in order
            ])
            versions.append(versions[-1] - RATE * added.mean(axis=0))
            errors += list(added[:, parameters].T.ravel() * 10.0**decimals - gradients)
            errors += list(1000 * versions[-2][parameters] - weights) if weights else []
            errors += list(1000 * versions[-1][parameters] - updated) if updated and step + 1 < len(rows) else []
        return max(map(abs, errors))

    def test_every_table_has_the_gradients_of_numpy(self):
        for setup in SETUPS:
            with self.subTest(setup):
                rows, ages = self.record(setup)
                self.assertEqual([row[0] for row in rows][:STEPS], list(range(STEPS)))
                self.assertLess(self.worst_error(rows, ages), 0.51)
                self.assertEqual(bool(rows[0][4] or rows[0][5]), setup.startswith(("ps", "sharded")))
                if setup.startswith("eager-solo --set s"):
                    self.assertTrue([] in ages.values() and max(map(sum, ages.values())) > 1)

    def test_a_planted_fault_is_found(self):
        self.assertGreater(self.worst_error(*self.record("ring"), order=(1, 0, 2, 3)), 1)
        rows, ages = self.record(f"eager-solo {SLOW}")
        self.assertGreater(self.worst_error(rows, {key: [0] * len(value) for key, value in ages.items()}), 1)

    def test_processes_record_the_same_numbers(self):
        for setup in ("ring", "sharded", f"eager-solo {SLOW}"):
            with self.subTest(setup):
                self.assertEqual(self.record(setup, "run"), self.record(setup))

    def test_the_first_example_has_almost_no_zeros(self):
        self.cli("simulate first-run --train --set epochs=4 --record first.ringside")
        with closing(sqlite3.connect(self.folder / "first.ringside")) as file:
            numbers = np.array([json.loads(row) for (row,) in file.execute("SELECT gradients FROM chunk_value")])
        self.assertEqual(numbers.shape, (200, 16))
        self.assertLess((numbers == 0).mean(), 0.01)
        self.assertLess((abs(numbers) > 99).mean(), 0.01)


if __name__ == "__main__":
    if np is None:
        with suppress(StopIteration):  # the first python3 on PATH may lack NumPy where another has it
            os.execvp(python_with_numpy(), [python_with_numpy(), "-B", *sys.argv])
    unittest.main()
