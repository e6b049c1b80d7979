#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every result has one value in all outputs that offer it."""
import csv
import re
import unittest

from test_architectures import Case

STRAGGLER = '--set stragglers=[{"kind":"fixed","worker":1,"factor":4}]'
SWEEPS = {
    "straggler": f"first-run {STRAGGLER} --vary workers=2,4",
    "server": "first-run --architecture ps --vary workers=3,6",
    "pipeline": "pipeline --vary microbatches=2,4",
    "trained": f"first-run --architecture eager-majority {STRAGGLER} --train --set epochs=2 --vary workers=4,8",
    "timing": "resnet-50 --vary workers=8,16",
    "transformer": "llama-3-8b --set training_tokens=1B --vary workers=8,16",
}
UNITS = {"%": 100, "ms": 1e3, "kB": 1e-3, "MB": 1e-6, "GB": 1e-9, "GiB": 2**-30}
NO_RESULTS = {"run", "repeat", "seed"}


def number(cell):
    try:
        return float(cell)
    except (TypeError, ValueError):
        return None


class Results(Case):
    def sweep(self, name):
        self.cli(f"sweep {SWEEPS[name]} --simulate --repeat 1 --out {name}")
        return self.rows(f"{name}/sweep.csv")

    def charted(self, folder, result):
        """The last point of the chart, in the unit of the files."""
        self.cli(["export", folder, "--result", result, "--to", "chart.csv"])
        points = [row for row in self.rows("chart.csv") if not row["series"].startswith(("GPU memory", "target"))]
        point = points[1 if result == "longest_late_streak" else -1]  # that chart also has the delays
        head = list(point)[2]
        unit = re.search(r"\((.*)\)$", head)
        return float(point[head]) / UNITS.get(unit and unit[1], 1)

    def test_all_outputs_of_a_run_agree(self):
        compared = set()
        results = self.json("catalog --results")
        for name in SWEEPS:
            first, row = self.sweep(name)
            record = f"{name}/{row['record']}"
            self.cli(f"export {record} --what runs --to {name}.csv")
            quantities = self.json(f"compare {name}/{first['record']} {record}")["quantities"]
            outputs = [("sweep", row), ("sweep", self.rows(f"{name}/sweep-means.csv")[-1]),
                       ("sweep", self.rows(f"{name}.csv")[0]), ("run", self.json(f"inspect {record}")),
                       ("compare", {one["id"]: one["second"] for one in quantities})]
            for result in results:
                values = [value for key, output in outputs
                          if (value := number(output.get(result["names"].get(key)))) is not None]
                for value in values[1:]:
                    compared.add(result["id"])
                    self.assertAlmostEqual(value, values[0], delta=1e-9 * abs(value), msg=f"{name}: {result['id']}")
        self.assertGreater(len(compared), 40)

    def test_a_table_explains_confidence_intervals_only_if_it_has_them(self):
        sweep = "sweep first-run --simulate --set epochs=1 --vary workers=2,4"
        self.assertNotRegex(self.cli(f"{sweep} --out one").stdout, r"\+-|confidence")
        self.assertIn("+- gives the 95 % confidence interval", self.cli(f"{sweep} --repeat 2 --out two").stdout)

    def test_predictions_agree_with_sweeps(self):
        results = [one for one in self.json("catalog --results") if {"predict", "sweep"} <= set(one["names"])]
        self.assertLessEqual({"scaling_efficiency", "mfu", "peak_memory_bytes"}, {one["id"] for one in results})
        for name in "straggler", "server", "timing", "transformer":
            row = self.sweep(name)[-1]
            scenario = SWEEPS[name].partition(" --vary")[0].removesuffix(" --architecture ps")
            [predicted] = self.json(
                f"predict {scenario} --workers {row['workers']} --architecture {row['architecture']}")["rows"]
            for result in results:
                own, model = number(row[result["id"]]), predicted[result["names"]["predict"]]
                self.assertEqual(own is None, model is None, f"{name}: {result['id']}")
                if own is not None:  # the formulas leave out the start-up of a run
                    self.assertAlmostEqual(own / model, 1, delta=0.02, msg=f"{name}: {result['id']}")

    def test_the_training_time_is_that_of_the_headline(self):
        arguments = "simulate llama-3-8b --set steps=1 --set training_tokens=1B"
        minutes = self.json(arguments)["training_s"] / 60
        self.assertIn(f"{minutes:.1f} min for 1B tokens", self.cli(arguments).stdout)

    def test_every_numeric_column_can_be_charted(self):
        seen = set(NO_RESULTS)
        for name in "transformer", "trained":
            for column, cell in self.sweep(name)[-1].items():
                if column not in seen and "." not in column and number(cell) is not None:
                    seen.add(column)
                    value = float(cell)
                    self.assertAlmostEqual(self.charted(name, column), value, delta=1e-5 * value, msg=column)
        self.assertGreater(len(seen - NO_RESULTS), 40)

    def test_closed_forms_of_a_ring_that_only_waits_for_a_straggler(self):
        self.cli(f"sweep first-run {STRAGGLER} --set latency_s=0 --set bandwidth=400Gbit/s --vary workers=4 "
                 "--simulate --repeat 1 --out s")
        for result, expected in {"scaling efficiency": 1 / 4, "median idle share": 3 / 4,
                                 "mean idle share": 9 / 16, "idle share": 9 / 16}.items():
            self.assertAlmostEqual(self.charted("s", result), expected, delta=1e-3, msg=result)

    def test_exposed_communication_is_the_cost_that_the_verdict_names(self):
        self.cli("sweep first-run --simulate --set epochs=2 --vary architecture.kind=ring,eager-solo,ps --adapt "
                 "--vary workers=2,16 --repeat 1 --out s")
        rows = self.rows("s/sweep.csv")
        verdicts = [self.json(f"inspect s/{row['record']}")["verdict"] for row in rows]
        shares = [verdict.get("remaining_cost_s", verdict["cost_s"]) / verdict["total_s"] for verdict in verdicts]
        self.assertNear(self.charted("s", "exposed communication share"), shares[-1], 1e-4)
        self.assertNear(self.charted("s", "exposed communication"), 2 * verdicts[-1]["cost_s"], 0.05)
        for row, share in zip(rows, shares):
            self.assertNear(float(row["communication_cost_share"]), share, 1e-6)

    def test_exposed_communication_covers_all_phases_and_excludes_stragglers(self):
        def seconds(name, settings):
            self.cli(f"sweep first-run --simulate --set epochs=4 {settings} --vary workers=4 --repeat 1 --out {name}")
            return float(self.rows(f"{name}/sweep.csv")[0]["communication_cost_s"])

        slower = '--set changes=[{"at":{"cluster_s":2.7},"path":"cluster.latency_s","value":0.01}]'
        fast, slow = seconds("fast", ""), seconds("slow", "--set latency_s=0.01")
        self.assertNear(seconds("changed", slower), (fast + slow) / 2, 0.05)
        self.assertLess(seconds("straggler", STRAGGLER), 1.05 * fast)

    def test_a_cause_quotes_the_same_amounts_in_both_orders(self):
        for factor in (1, 2, 4):
            self.cli("simulate first-run --architecture ps --set workers=8 --set epochs=2 "
                     f'--set stragglers=[{{"kind":"fixed","worker":3,"factor":{factor}}}] -o x{factor}.ringside')

        def last_amount(first, second):
            verdict = re.search("verdict: (.*)", self.cli(f"compare x{first}.ringside x{second}.ringside").stdout)[1]
            return re.findall(r"[\d.]+ m?s", verdict)[-1:]

        self.assertEqual(last_amount(1, 4), last_amount(4, 1))
        self.assertTrue(last_amount(1, 4))
        self.assertEqual(last_amount(2, 1), [])  # the server's queue hides that straggler

    def test_a_cause_names_only_what_differs(self):
        self.cli("simulate first-run --set epochs=2 --set workers=8 -o flat.ringside")
        self.cli("simulate two-racks --set epochs=2 -o racks.ringside")  # its uplinks are as fast, and its model larger
        self.assertIn("verdict: No part of a step changes", self.cli("compare flat.ringside flat.ringside").stdout)
        self.assertIn("verdict: A rack's uplink carries", self.cli("compare flat.ringside racks.ringside").stdout)
        recomputed = self.cli("simulate llama-3-8b --set workers=8 --set recompute=full").stdout
        self.assertIn("verdict: Recomputation costs", recomputed)

    def test_a_short_run_has_the_headline_of_its_prediction(self):
        command = f"simulate bert-large --architecture ring --set workers=16 {STRAGGLER} --set steps="
        results = [re.search("result: (.*)", self.cli(command + steps).stdout)[1] for steps in ("2", "20")]
        self.assertEqual(*results)

    def test_the_training_loss_is_drawn_only_at_the_ends_of_epochs(self):
        self.cli("sweep first-run --simulate --train --set epochs=3 --vary workers=4 --repeat 1 "
                 "--target test_accuracy=0.75 --out s")
        self.cli("export s --what chart:loss --result train_loss --to loss.csv")
        self.cli("export s/run-0001.ringside --what epochs --to epochs.csv")
        drawn = [float(list(row.values())[2]) for row in self.rows("loss.csv")]
        epochs = [float(row["mean_batch_loss"]) for row in self.rows("epochs.csv")]
        self.assertEqual([round(loss, 4) for loss in drawn], [round(loss, 4) for loss in epochs])

    def test_the_time_of_a_round_is_labelled_as_such(self):
        for name, label in ("trained", "Time per step or round"), ("straggler", "Step time"):
            files = " ".join(f"{name}/{row['record']}" for row in self.sweep(name))
            names = {one["id"]: one["name"] for one in self.json(f"compare {files}")["quantities"]}
            self.assertEqual(names["round_s"], label)
            caption = self.cli(f"export {files} --what chart:step-times --to steps.svg").stdout
            self.assertEqual("a step is one round" in caption, "round" in label)

    def test_the_table_of_an_earlier_release_gains_the_derived_results(self):
        rows = self.sweep("transformer")
        released = ["run", "repeat", "cluster.workers", "outcome", "kind", "step_s", "samples_per_s", "cluster_s",
                    "compute_s", "record", "samples_processed", "slips", "tokens_per_s"]
        with (self.folder / "transformer/sweep.csv").open("w", newline="") as file:
            table = csv.DictWriter(file, released, extrasaction="ignore")
            table.writeheader()
            table.writerows(rows)
        for column in "scaling_efficiency", "mfu", "peak_memory_bytes", "idle_share", "communication_cost_share":
            self.assertNotIn(column, released)
            self.assertAlmostEqual(self.charted("transformer", column) / float(rows[-1][column]), 1, delta=1e-5)


if __name__ == "__main__":
    unittest.main()
