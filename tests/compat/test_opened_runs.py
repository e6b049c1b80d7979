#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An opened run states its recorded times, and has simulated causes only if the simulator reproduces it."""
import base64
import json
import lzma
import os
import re
import subprocess
import tarfile
import tempfile
import unittest
import zlib
from pathlib import Path

from interface import cli, sql

RELEASE = Path(__file__).resolve().parent / "releases/61f22154"
NOT_REPRODUCED = "The current simulation does not reproduce this run"
BASELINE_NOT_REPRODUCED = "The current simulation does not reproduce the baseline's recorded time"
SHORT = ["first-run", "--set", "epochs=2"]
RANDOM_DELAYS = ["--set", 'stragglers=[{"kind":"random","count":1,"delay_s":0.03}]']
needs_window = unittest.skipIf(os.environ.get("RINGSIDE_WINDOW") == "0", "built without the GUI")


def inspect(run: Path) -> dict:
    return json.loads(cli("inspect", run, "--json"))


def set_in_file(run: Path, path: str, value: str) -> None:
    """Imitates a correction of the simulator: the recorded steps no longer follow from the stored scenarios."""
    for table, column in (("scenario", "json"), ("baseline", "setup"), ("baseline", "scenario")):
        sql(run, f"UPDATE {table} SET {column} = json_set({column}, '$.{path}', json('{value}'))")
    sql(run, "UPDATE baseline SET choices = ''")


def page_data(page: str) -> str:
    packed = re.findall(r'id="ringside-rounds">([^<]*)', page)[0]
    return zlib.decompress(base64.b64decode(packed)).decode()


class OpenedRuns(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def record(self, name: str, *arguments: object, command: str = "simulate") -> Path:
        run = self.work / f"{name}.ringside"
        cli(command, *arguments, "--record", run)
        return run

    def released(self, archive: str, name: str) -> Path:
        with tarfile.open(RELEASE / f"{archive}.tar.xz") as files:
            files.extractall(self.work, [member for member in files if member.name.endswith(f"{name}.ringside")])
        run = self.work / f"{name}.ringside"
        for rule in ("earlier_rules", "unawaited_sends"):
            set_in_file(run, rule, "false")
        return run

    def controlled(self, name: str, commands: list[dict], *arguments: str) -> Path:
        """Sends each command after some more steps, and then stops the run."""
        run = self.work / f"{name}.ringside"
        command = [os.environ["RINGSIDE_CLI"], "run", "first-run", "--set", "epochs=20", "--pace", "3", "--control",
                   "--record", str(run), *arguments]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              text=True) as process:
            assert process.stdin and process.stdout
            waiting, next_step = [*commands, {"do": "stop"}], 10
            for line in process.stdout:
                if waiting and (step := json.loads(line).get("progress", {}).get("step", 0)) >= next_step:
                    print(json.dumps(waiting.pop(0)), file=process.stdin, flush=True)
                    next_step = step + 10
        return run

    def page(self, run: Path) -> str:
        cli("export", run, "--what", "page", "--to", run.with_suffix(".html"))
        return run.with_suffix(".html").read_text()

    def test_a_run_of_retired_rules_keeps_its_time_and_gets_no_cause(self) -> None:
        for name, headline in {"unawaited": "2.11 s per epoch", "zero-3": "474,000 tokens/s", "local-sgd": ""}.items():
            with self.subTest(name):
                run = self.released("files", f"old-rule-{name}")
                text, verdict = cli("inspect", run), inspect(run)["verdict"]
                self.assertIn(f"result: {headline}", text)
                self.assertEqual(text.count(NOT_REPRODUCED), 1)
                self.assertEqual((verdict["kind"], verdict["cost_s"], verdict["reproduced"]), ("observed", None, False))
                self.assertNotIn(NOT_REPRODUCED, cli("simulate", run))

    def test_a_pair_keeps_both_times(self) -> None:
        for name in ("pair-old-rule", "pair-unawaited"):
            run = self.released("documents", name)
            result, [(baseline_s,)] = inspect(run), sql(run, "SELECT time_s FROM baseline")
            self.assertAlmostEqual(result["answer"]["factor"], result["whole_epoch_s"] / baseline_s, msg=name)
            self.assertTrue(result["answer"]["cause"].startswith(NOT_REPRODUCED), name)

    def test_a_baseline_keeps_its_stored_time(self) -> None:
        run = self.record("ps", *SHORT, "--architecture", "ps")
        self.assertIn("server's link:", inspect(run)["answer"]["cause"])
        sql(run, "UPDATE baseline SET time_s = 1")
        result = inspect(run)
        self.assertAlmostEqual(result["answer"]["factor"], result["whole_epoch_s"])
        self.assertTrue(result["answer"]["cause"].startswith(BASELINE_NOT_REPRODUCED))
        self.assertNotIn("server's link:", result["answer"]["cause"])
        self.assertEqual(result["verdict"]["kind"], "communication")

    def test_compare_and_explain_simulate_no_cause(self) -> None:
        ring = self.record("ring", *SHORT, command="run")
        server = self.record("ps", *SHORT, "--architecture", "ps")
        factor = json.loads(cli("compare", ring, server, "--json"))["answer"]["factor"]
        set_in_file(ring, "cluster.latency_s", "0.002")
        answer = json.loads(cli("compare", ring, server, "--json"))["answer"]
        self.assertEqual(answer["factor"], factor)
        self.assertTrue(answer["cause"].startswith(BASELINE_NOT_REPRODUCED))
        self.assertIn(NOT_REPRODUCED, cli("compare", server, ring))
        explained = cli("explain", ring)
        self.assertIn(NOT_REPRODUCED, explained)
        self.assertEqual(re.findall(r"^  ([a-z]+) +[+-]\d", explained, re.M), ["unexplained"])

    def test_stopped_changed_and_faulted_runs_are_checked(self) -> None:
        slow = {"do": "fault", "node": "worker-1", "action": "slow", "factor": 3}
        latency = {"do": "set", "path": "cluster.latency_s", "value": 0.003}
        stopped = self.controlled("stopped", [], *RANDOM_DELAYS)
        changed = self.controlled("changed", [latency])
        runs = [stopped, changed, self.controlled("slowed", [slow]),
                self.record("fork", stopped, "--round", 7, "--steps", 20, command="fork"),
                self.record("frozen", *SHORT, "--set",
                            'faults=[{"node":"worker-1","action":"freeze","at":{"cluster_s":0.5}},'
                            '{"node":"worker-1","action":"resume","at":{"cluster_s":1}}]')]
        for run in runs:
            self.assertNotIn("reproduced", inspect(run)["verdict"], run.name)
        sql(changed, "UPDATE change SET value = '0.004'")
        for run in runs:
            if run != changed:
                set_in_file(run, "cluster.bandwidth_bits_per_s", "5e7")
            self.assertIn(NOT_REPRODUCED, cli("inspect", run), run.name)

    def test_a_run_that_a_clock_timed_is_not_checked(self) -> None:
        for name, setting in {"native": "cluster.emulate=false", "measured": 'cluster.compute={"kind":"measured"}'
                              }.items():
            self.assertNotIn(NOT_REPRODUCED, cli("inspect", self.record(name, *SHORT, "--set", setting, command="run")))

    def test_a_run_of_six_doubling_workers_forks_although_they_now_sum_in_another_order(self) -> None:
        run, fork = self.work / "six.ringside", self.work / "fork.ringside"
        run.write_bytes(lzma.decompress((RELEASE.parents[1] / "six_workers.ringside.xz").read_bytes()))
        cli("fork", run, "--round", 10, "--steps", 5, "--simulate", "--record", fork)
        self.assertEqual(inspect(fork)["steps"], 5)

    @needs_window
    def test_pages_and_reports_have_the_same_answer_and_no_bars(self) -> None:
        run = self.record("ps", *SHORT, "--architecture", "ps")
        headline = inspect(run)["answer"]["headline"]
        self.assertIn('"bars":{', page_data(self.page(run)))
        set_in_file(run, "cluster.bandwidth_bits_per_s", "5e7")
        page = self.page(run)
        self.assertNotIn('"bars":{', page_data(page))
        cli("report", run, "--to", self.work / "report")
        for text in (page, (self.work / "report/REPORT.md").read_text()):
            self.assertIn(headline, text.replace("\u00a0", " "))
            self.assertIn(NOT_REPRODUCED, text)

    @needs_window
    def test_periods_of_local_sgd_are_those_that_were_recorded(self) -> None:
        """It averaged every three steps, and also at the end of each epoch of five."""
        page = self.page(self.released("documents", "pair-old-rule"))
        captions = re.findall(r"Local step \d+ of \d+", page_data(page))
        self.assertEqual(sorted(set(captions)), sorted(f"Local step {step} of {period}" for period in (2, 3)
                                                       for step in range(1, period + 1)))


if __name__ == "__main__":
    unittest.main()
