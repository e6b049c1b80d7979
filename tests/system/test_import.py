#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs $RINGSIDE_CLI import on generated benchmarks and traces whose true values are known."""
import contextlib
import gzip
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

from ddp_traces import BATCH, ELEMENTS, Event, Job, event, tensor

ROWS = [[8, 20e-6], [4096, 18e-6], [1 << 20, 95e-6], [1 << 28, 4000e-6]]
OSU = "# OSU MPI Allreduce Latency Test v7.4\n# Size       Avg Latency(us)\n" + "".join(
    f"{size:<10} {seconds * 1e6:17.2f}\n" for size, seconds in ROWS)
LOG = "node-1:77:77 [0] NCCL INFO 8192 Bytes -> Algo 0 proto 0 time 26.5\n"


def nccl(workers: int = 8, columns: str = "float sum -1", ratio: float = 0, scale: float = 1, unit: float = 1e6) -> str:
    lines = ["# nThread 1 nGpus 1 minBytes 8"]
    lines += [f"#  Rank {rank:2} Group  0 Pid 77 on node-1 device  0 [0x07] GPU" for rank in range(workers)]
    lines.append("# size count type redop root time algbw busbw #wrong time algbw busbw #wrong")
    for size, seconds in [[0, 1e-6], *ROWS]:
        line = f"{size:12} {size // 4:12} {columns}"
        for time in seconds * scale, seconds * 3:
            rate = size / time / 1e9
            line += f" {time * unit:9.3f} {rate:6.2f} {rate * (ratio or 2 - 2 / workers):6.2f} N/A"
        lines.append(line)
    return "\n".join(lines) + "\n"


def prefixed(prefix: str, text: str) -> str:
    return "".join(prefix + line for line in text.splitlines(keepends=True))


def write_job(job: Job, edit: Callable[[Event], Any] = lambda trace: trace) -> None:
    shutil.rmtree("job", ignore_errors=True)
    Path("job").mkdir()
    for rank in range(job.workers):
        Path(f"job/rank-{rank}.json").write_text(json.dumps(edit(job.trace(rank))))


def without(unwanted: Callable[[Event], bool]) -> Callable[[Event], Event]:
    return lambda trace: {**trace, "traceEvents": [item for item in trace["traceEvents"] if not unwanted(item)]}


def adding(name: str, args: Event) -> Callable[[Event], Event]:
    return lambda trace: {**trace, "traceEvents": trace["traceEvents"] + [
        event(name, item["ts"] + 50, 20, args) for item in trace["traceEvents"] if "Optimizer" in item["name"]]}


class ImportTest(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def call(self, *arguments: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        done = subprocess.run([os.environ["RINGSIDE_CLI"], *arguments], capture_output=True, text=True, timeout=200)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def report(self, *arguments: str) -> Any:
        return json.loads(self.call("import", *arguments, "--json", "--to", "s.json").stdout)

    def table(self, content: str | bytes, *arguments: str) -> Any:
        Path("b.txt").write_bytes(content.encode() if isinstance(content, str) else content)
        return self.report("b.txt", *arguments)["scenario"]["cluster"]["allreduce_table"]

    def refuses(self, message: str, *arguments: str, code: int = 3) -> None:
        self.assertIn(message, self.call("import", *arguments, code=code).stderr)

    def step_seconds(self, *settings: str) -> float:
        done = self.call("simulate", "s.json", "--json", *(f"--set={item}" for item in ("steps=4", *settings)))
        return float(json.loads(done.stdout)["cluster_s"]) / 4

    def close(self, value: float, expected: float, tolerance: float = 0.002) -> None:
        self.assertAlmostEqual(value, expected, delta=tolerance * expected)

    def test_nccl_layouts(self) -> None:
        text = nccl()
        forms: list[str | bytes] = [
            text, nccl(columns="float sum"), nccl(columns="half"), nccl(unit=1e3).replace("#wrong", "res"),
            text.replace("N/A", "2e-07"), text.replace("\n", "\r\n").encode("utf-16"), text.encode("utf-8-sig"),
            gzip.compress(text.encode()), text.replace("\n", "\n" + LOG), re.sub(r"(?m)^#.*\n", "", text),
            re.sub(r"#  Rank  [2-7].*", "...", text), prefixed("[1,0]<stdout>:", text), prefixed(" 0: ", text),
            prefixed("[0] ", text.replace("sum -1", "sum -1[0] " + LOG)), text.replace("sum -1", "sum -1" + LOG * 2),
            nccl(scale=9) + text + nccl(scale=0.5), nccl(columns="half sum -1", scale=2) + text,
            nccl(columns="float none -1", ratio=7 / 8) + text, text + "  536870912 134217728 float sum -1 80"]
        for index, form in enumerate(forms):
            with self.subTest(index):
                self.assertEqual(self.table(form), {"workers": 8, "rows": ROWS})

    def test_osu_layouts(self) -> None:
        bandwidth = "# OSU MPI Bandwidth Test v7.4\n# Size Bandwidth (MB/s)\n16 2.10\n"
        for form in (OSU, OSU.strip(), OSU + "536870912 80", OSU.replace(".00\n", ".00 1.00 9999.00 100\n"),
                     bandwidth + OSU + bandwidth, prefixed("[1,0]<stdout>:", OSU), prefixed("00: ", OSU),
                     prefixed("2024-01-02 10:11:12 ", OSU), OSU + "64 ranks finished\n"):
            with self.subTest(form):
                self.assertEqual(self.table(form, "--workers", "6"), {"workers": 6, "rows": ROWS})
        self.refuses("--workers", "b.txt", code=2)
        self.assertEqual(self.table("$ mpirun -np 12 ./osu_allreduce\n" + OSU)["workers"], 12)

    def test_several_worker_counts(self) -> None:
        self.assertEqual(self.table(nccl(2, scale=2) + nccl(4), "--workers", "4"), {"workers": 4, "rows": ROWS})
        self.refuses("2, 4", "b.txt", code=2)
        self.refuses("not 16", "b.txt", "--workers", "16", code=2)

    def test_other_benchmarks(self) -> None:
        for message, text in {
                "all_gather_perf": nccl(columns="float none -1", ratio=7 / 8), "reduce_scatter_perf": nccl(ratio=7 / 8),
                "of reduce_perf": nccl(2, "float sum 0"), "Allgather": OSU.replace("Allreduce", "Allgather"),
                "sendrecv_perf": "# Collective test starting: sendrecv_perf\n" + nccl(2), "one worker": nccl(1),
                "MPI Latency": OSU.replace("Allreduce ", ""), "no complete row": nccl()[:200],
                "neither": "a,b\n1,2\n", "empty": ""}.items():
            Path("b.txt").write_text(text)
            self.refuses(message, "b.txt")

    def test_table_times_the_allreduce(self) -> None:
        self.table(nccl())
        self.close(self.step_seconds(f"gradient_bytes={1 << 28}"), 0.104, 1e-6)
        self.assertEqual(self.call("import", "b.txt").stdout, Path("s.json").read_text())
        based = self.report("b.txt", "--base", "first-run")
        self.assertEqual(based["scenario"]["cluster"]["workers"], 4)
        self.assertIn("8 workers", based["warnings"][0])

    def test_what_ifs_match_the_changed_job(self) -> None:
        for job in Job(), Job(nccl=True), Job(nccl=True, dtype="c10::BFloat16"), Job(slowdown=2, bandwidth=4e9):
            with self.subTest(job):
                write_job(job)
                report = self.report("job")
                self.close(report["replay"]["measured_step_s"], job.step_seconds())
                self.close(report["replay"]["replayed_step_s"], job.step_seconds())
                self.close(report["scenario"]["cluster"]["bandwidth_bits_per_s"], job.bandwidth)
                self.assertEqual(report["scenario"]["cluster"]["gradient_bytes"], 8 << 20)
                self.assertEqual((report["scenario"]["training"]["batch"], report["warnings"]), (BATCH, []))
                for setting, changed in {"bandwidth=10G": replace(job, bandwidth=1e10),
                                         "workers=7": replace(job, workers=7),
                                         "bucket_bytes=1MiB": replace(job, buckets=(1,) * 8),
                                         "bucket_bytes=25MiB": replace(job, buckets=(8,))}.items():
                    self.close(self.step_seconds(setting), changed.step_seconds(), 0.005)

    def test_small_first_bucket(self) -> None:
        write_job(Job(buckets=(1, 4, 3)))
        self.assertEqual([8 * size for size, _ in self.report("job")["scenario"]["architecture"]["buckets"]], [1, 4, 3])
        self.report("job", "--set", "bucket_bytes=2MiB")
        self.close(self.step_seconds(), Job().step_seconds())

    def test_irregular_traces(self) -> None:
        period = 1e6 * Job().step_seconds()
        for steps, edit in [(4, without(lambda item: "ProfilerStep" in item["name"])),
                            (4, adding("gloo:all_reduce", tensor())), (4, adding("gloo:broadcast", tensor(900))),
                            (4, adding("gloo:all_reduce", tensor(900, dtype="int"))),
                            (4, lambda trace: trace["traceEvents"][::-1]),
                            (3, without(lambda item: "gloo" in item["name"] and item["ts"] < period)),
                            (3, without(lambda item: item["ts"] > 3.5 * period))]:
            write_job(Job(), edit)
            replay = self.report("job")["replay"]
            self.assertEqual((replay["steps"], replay["bucket_bytes"]), (steps, [2 << 20] * 4))
            self.close(replay["replayed_step_s"], period / 1e6)
        write_job(Job(), without(lambda item: "reduce" in item["name"] and item["ts"] // period % 2 == 0))
        accumulated = self.report("job")
        self.close(accumulated["replay"]["replayed_step_s"], 2 * period / 1e6)
        self.assertEqual(accumulated["scenario"]["training"]["batch"], 2 * BATCH)

    def test_sizes_in_kernels(self) -> None:
        def move_sizes(trace: Event, group: int = 3) -> Event:
            for item in trace["traceEvents"]:
                item["args"].pop("Input Dims", None)
                if item["name"].startswith("ncclDev"):
                    item["args"].update({"In msg nelems": 2 * ELEMENTS, "dtype": "Half", "Group size": group})
            return trace
        write_job(Job(nccl=True), move_sizes)
        self.assertEqual(self.report("job")["replay"]["bucket_bytes"], [1 << 20] * 4)
        write_job(Job(nccl=True), lambda trace: move_sizes(trace, 2))
        self.refuses("subgroups", "job")
        write_job(Job(), move_sizes)
        self.refuses("record_shapes=True", "job")

    def test_ranks(self) -> None:
        write_job(Job(workers=11, slowdown=2), lambda trace: trace["traceEvents"])
        times = self.report("job")["scenario"]["cluster"]["compute"]["seconds"]
        self.assertEqual([round(row[0], 3) for row in times], [0.063] * 10 + [0.123])
        Path("job/rank-4.json").unlink()
        self.refuses("Missing ranks: 4.", "job")
        write_job(Job())
        Path("job/other.gz").write_bytes(gzip.compress(Path("job/rank-2.json").read_bytes()))
        self.refuses("both traces of rank 2", "job")
        Path("job/rank-2.json").unlink()
        self.assertEqual(self.report("job")["replay"]["workers"], 3)
        self.refuses("Missing ranks: 0, 1.", "job/other.gz")
        self.close(self.report("job/other.gz", "--allow-missing-ranks")["replay"]["replayed_step_s"],
                   Job().step_seconds())
        for other in Job(workers=4), Job(buckets=(4, 4)):
            Path("job/rank-1.json").write_text(json.dumps(other.trace(1)))
            self.refuses("different jobs", "job")

    def test_unusable_traces(self) -> None:
        for name, message in {"gloo:all_to_all": "all-to-all", "c10d::_reduce_scatter_base_": "reduce-scatter",
                              "gloo:send": "send/recv", "gloo:all_gather": "allgather",
                              "nccl:all_reduce": "ProfilerActivity.CUDA"}.items():
            write_job(Job(), adding(name, tensor(3 * ELEMENTS)))
            self.refuses(message, "job")
        text, start = json.dumps(Job().trace(0)).encode(), b'{"traceEvents": ['
        for message, content in [("truncated", text[:-50]), ("truncated", gzip.compress(text)[:-50]),
                                 ("invalid JSON", start + b"}]}"), ("too deeply", start + b"[" * 1000),
                                 ("too long", gzip.compress(start + b" " * (17 << 20))),
                                 ("no gradient allreduce", start + b"]}"), ("neither", b'{"ringside": 1}')]:
            Path("t.json").write_bytes(content)
            self.refuses(message, "t.json")

    def test_other_commands(self) -> None:
        write_job(Job())
        self.table(nccl(3))
        for index, inputs in enumerate((["job"], ["b.txt"], ["job", "b.txt"])):
            report = self.report(*inputs, "--set", "data.samples=2400")
            for command in "predict", "whatif", "advise":
                self.call(command, "s.json")
            self.call("sweep", "s.json", "--simulate", "--vary", "workers=2,5", "--out", f"sweep{index}")
        self.close(report["replay"]["replayed_step_s"], Job().step_seconds())
        self.close(self.step_seconds(), 0.063 + 95e-6 + 3905e-6 / 255, 1e-5)
        for path in "b.txt", "job/rank-0.json":
            self.assertIn("ringside-cli import", self.call("simulate", path, code=2).stderr)
            before = Path(path).read_bytes()
            self.refuses(path, "job", "b.txt", "--to", path, code=2)
            self.assertEqual(Path(path).read_bytes(), before)


if __name__ == "__main__":
    unittest.main()
