# SPDX-License-Identifier: GPL-3.0-or-later
"""ringside-cli torchrun against real gloo and closed forms."""
import json
import re
import signal
import sqlite3
import subprocess
import time
import unittest
from pathlib import Path

from pytorch_support import needs_pytorch
from tiers import IS_FULL, by_tier
from torchrun_support import CLI, ScriptTest

CASES = Path(__file__).parent / "scripts/cases.py"
RATE, LATENCY = 1e6, 1e-3  # bytes per second, seconds
NETWORK = ["--set", "cluster.bandwidth_bits_per_s=8e6", "--set", "cluster.latency_s=1ms"]
DDP = """
    import sys
    torch.manual_seed(0)
    layers = torch.nn.Sequential(*(torch.nn.Linear(256, 256, bias=False) for _ in range(4)))
    model = torch.nn.parallel.DistributedDataParallel(layers, bucket_cap_mb=float(sys.argv[1]))
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    for step in range(10 ** 9):
        optimizer.zero_grad()
        model(torch.randn(512, 256)).sum().backward()
        optimizer.step()
        print("step", step, flush=True)
"""


def checksums(output):
    return {(name, rank): float(value) for name, rank, value in re.findall(r"checksum (\w+) (\d) (\S+)", output)}


def steps_of(result, rank=0):
    """The calls of each step."""
    trace = result["scenario"]["python"]["trace"]
    return [trace["bodies"][body] for body, count in trace["ranks"][rank] for _ in range(count)]


@needs_pytorch
class Results(ScriptTest):
    def run_cases(self, names, copies):
        """Returns the checksums. The copies run at the same time, and must agree."""
        files = [self.folder / f"{copy}.json" for copy in range(copies)]
        runs = [subprocess.Popen([CLI, "torchrun", "--json", "--nproc-per-node", "4", CASES, *names],
                                 env=self.environment, stdout=self.enterContext(file.open("w")),
                                 stderr=subprocess.PIPE, text=True) for file in files]
        outputs = [run.communicate(timeout=600)[1] for run in runs]
        self.assertEqual([run.returncode for run in runs], copies * [0], outputs[0][-3000:])
        results = [(checksums(output), json.loads(file.read_text()) | {"wall_s": 0})
                   for output, file in zip(outputs, files)]
        self.assertEqual(results, copies * results[:1])
        self.assertNotIn("ringside-cli: warning", outputs[0])
        return checksums(outputs[0])

    def test_cases_equal_gloo_and_repeat_under_load(self):
        names = re.findall(r"@case\ndef (\w+)", CASES.read_text())
        self.assertEqual(len(names), 23)
        if not IS_FULL:
            self.run_cases(["point_to_point", "ddp"], copies=2)
        ours, expected = self.run_cases(names, copies=by_tier(1, 1, 2)), checksums(self.gloo(4, CASES, *names))
        self.assertEqual(len(expected), 4 * len(names))
        self.assertEqual(ours.keys(), expected.keys())
        for key, value in expected.items():
            self.assertAlmostEqual(ours[key], value, delta=1e-6 * abs(value), msg=key)

    def test_random_calls_give_the_values_of_gloo_or_an_error(self):
        script, count = CASES.with_name("random_calls.py"), 600
        done = self.cli("torchrun", "--nproc-per-node", 3, script, "ours", count)
        self.assertEqual(done.returncode, 0, done.stderr[-2000:])
        self.gloo(3, script, "gloo", count, "ours")
        compared = 0
        for rank in range(3):
            ours, gloo = (json.loads((self.folder / f"{name}-{rank}.json").read_text()) for name in ("ours", "gloo"))
            both = [label for label in ours if ours[label] is not None and gloo[label] is not None]
            self.assertEqual([label for label in both if ours[label] != gloo[label]], [])
            compared += len(both)
        self.assertGreater(compared, 2 * count)

    def test_script_gets_arguments_variables_and_its_folder(self):
        self.write("VALUE = 7", head="", name="helper.py")
        script = self.write("""
            import sys, helper
            names = "RANK LOCAL_RANK WORLD_SIZE MASTER_ADDR".split()
            print(__name__, sys.argv[1:], helper.VALUE, dist.get_backend(), *(os.environ[name] for name in names))
        """)
        done = self.cli("torchrun", "--standalone", "--nnodes=1", "--nproc_per_node=2", script, "--json", "", "-x", "1")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(sorted(done.stdout.splitlines()),
                         [f"__main__ ['--json', '', '-x', '1'] 7 gloo {rank} {rank} 2 127.0.0.1" for rank in (0, 1)])

    def test_script_ends_as_under_python(self):
        self.use_real_interpreter()
        self.write("file = open('module.txt', 'w')", head="", name="helper.py")
        done = self.cli("torchrun", self.write("""
            import atexit, helper, sys
            if not os.fork():
                sys.exit(3)
            print(os.waitstatus_to_exitcode(os.wait()[1]))
            file = open("own.txt", "w"); file.write("a"); helper.file.write("b")
            atexit.register(lambda: print("at exit", end=""))
        """))
        self.assertEqual((done.returncode, done.stdout), (0, "3\nat exit"), done.stderr)
        self.assertEqual([(self.folder / name).read_text() for name in ("own.txt", "module.txt")], ["a", "b"])

    def test_script_spawns_its_own_ranks_twice(self):
        script = self.write("""
            def work(rank, size):
                dist.init_process_group("gloo", init_method="tcp://127.0.0.1:29500", rank=rank, world_size=size)
                total = torch.tensor([rank + 1])
                dist.all_reduce(total)
                print(total.item(), *next(iter(torch.utils.data.DataLoader(range(9), num_workers=1))).tolist())
                dist.destroy_process_group()
            if __name__ == "__main__":
                mp.spawn(work, args=(3,), nprocs=3)
                processes = [mp.get_context("spawn").Process(target=work, args=(rank, 3)) for rank in range(3)]
                [process.start() for process in processes]
                [process.join() for process in processes]
                print("done")
        """, head="import torch, torch.distributed as dist, torch.multiprocessing as mp\n")
        for ranks in ([], ["--nproc-per-node", 3]):
            done = self.cli("torchrun", *ranks, script)
            self.assertEqual((done.returncode, done.stdout), (0, "6 0\n" * 6 + "done\n"), done.stderr)


@needs_pytorch
class Times(ScriptTest):
    def test_waiting_for_other_work_is_not_blamed_on_the_link(self):
        script = self.write("""
            import time, ringside
            for step in range(4):
                time.sleep(0.1 if rank == step % 2 else 0.01)
                dist.barrier()
                ringside.mark_step()
            """)
        for node in self.result("torchrun", "--nproc-per-node", 2, "--set", "cluster.latency_s=1us", script)["nodes"]:
            self.assertAlmostEqual(node["wait_by_cause_s"]["G"], 2 * 0.09, delta=1e-4)
            self.assertAlmostEqual(node["wait_by_cause_s"]["L"], 0, delta=1e-4)

    def test_the_verdict_leaves_out_the_setup_and_the_end(self):
        script = self.write("""
            import time, ringside
            time.sleep(0.3 * rank)
            for step in range(4):
                time.sleep(0.01)
                if step > 0:
                    dist.barrier()
                ringside.mark_step()
            time.sleep(0.2)
            """)
        result = self.result("torchrun", "--nproc-per-node", 2, *NETWORK, script)
        self.assertAlmostEqual(result["verdict"]["total_s"], result["mean_step_s"], delta=1e-9)
        self.assertIn("Communication costs 1 ms of 11 ms", result["verdict"]["text"])

    def test_collectives_take_their_closed_forms(self):
        self.check_times(self.closed_forms(10 ** 6, LATENCY), 10 ** 6, LATENCY, tolerance=0.03)

    def test_collectives_take_their_closed_forms_where_latency_dominates(self):
        # One recording each: after a call with a root, ranks leave a barrier up to two latencies apart.
        for call, expected in self.closed_forms(16, latency=1).items():
            self.check_times({call: expected}, 16, latency=1, tolerance=0.001)

    def closed_forms(self, values, latency):
        size, part = 4 * values, values
        return {
            "dist.all_reduce(x)": (6 * (latency + part / RATE), 6 * size),
            "dist.all_reduce(half, dist.ReduceOp.MAX)": (6 * (latency + part / 2 / RATE), 3 * size),
            "dist.all_gather(parts, parts[0])": (3 * (latency + part / RATE), 3 * size),
            "dist.reduce_scatter(parts[0], parts)": (3 * (latency + part / RATE), 3 * size),
            "dist.all_to_all_single(x, x)": (latency + 3 * part / RATE, 3 * size),
            "dist.scatter(parts[0], None if rank else parts)": (latency + 3 * part / RATE, 3 * part),
            "dist.broadcast(x, 1)": (2 * (latency + size / RATE), 3 * size),
            "dist.reduce(x, 2)": (4 * latency + 6 * part / RATE, 3 * size + 3 * part),
            "rank == 0 and dist.send(x, 1); rank == 1 and dist.recv(x, 0)": (2 * latency + size / RATE, size),
            "dist.gather(parts[0], None if rank else parts)": (latency + 3 * part / RATE, 3 * part),
        }

    def check_times(self, calls, values, latency, tolerance):
        (self.folder / "run.ringside").unlink(missing_ok=True)
        script = self.write(f"import ringside\nx = torch.ones({values}); half = x.half(); parts = list(x.chunk(4))\n"
                            "dist.barrier(); ringside.mark_step()\n"
                            + "".join(f"{call}; dist.barrier(); ringside.mark_step()\n" for call in calls))
        result = self.result("torchrun", "--nproc-per-node", 4, *NETWORK[:2], "--set", f"cluster.latency_s={latency}",
                             "--record", "run.ringside", script)
        with sqlite3.connect(self.folder / "run.ringside") as database:
            sent = [total for total, in database.execute("SELECT sum(bytes) FROM message GROUP BY step ORDER BY step")]
        for step, (call, (seconds, total)) in enumerate(calls.items(), 1):
            with self.subTest(call):
                self.assertAlmostEqual(result["step_s"][step], seconds + 2 * latency, delta=tolerance * seconds)
                self.assertEqual(sent[step], total)

    def test_operation_counts_equal_their_closed_forms(self):
        script = self.write("""
            import ringside
            from torch import nn
            x, tokens = torch.ones(64, 32), torch.ones(2, 4, 50, 16)
            linear, norm, lstm, conv = nn.Linear(32, 48), nn.LayerNorm(32), nn.LSTM(32, 24), nn.Conv1d(64, 8, 3)
            for work in (lambda: linear(x), lambda: nn.functional.scaled_dot_product_attention(tokens, tokens, tokens),
                         lambda: norm(x), lambda: lstm(x), lambda: conv(x), lambda: torch.fft.fft(x)):
                ringside.mark_step()
                work()
        """)
        done = self.cli("torchrun", "--json", script)
        flops = [sum(call.get("flops", 0) for call in step) for step in steps_of(json.loads(done.stdout))]
        self.assertEqual(flops[1:6], [2 * 64 * 32 * 48, 2 * 2 * (2 * 4) * 50 * 50 * 16, 8 * 64 * 32,
                                      2 * 64 * 4 * 24 * (32 + 24), 2 * 64 * 8 * 3 * 30])
        self.assertRegex(done.stderr, r"not their arithmetic: _fft_r2c \(1 call\)\.")

    def test_ddp_overlaps_and_replays_without_python(self):
        script = self.write(DDP)
        cluster = ["--network", "ethernet-1", "--set", "cluster.gpu.flops=2e10"]
        whole, buckets = (self.result("torchrun", "--nproc-per-node", 4, "--steps", 4, *cluster,
                                      "--record", f"{size}.ringside", script, size) for size in (25, 0.2))
        self.assertEqual(whole["steps"], 4)
        compute = whole["calibration"]["t_c_s"]
        self.assertAlmostEqual(compute, 11 * 2 * 512 * 256 * 256 / 2e10, delta=0.1 * compute)
        allreduce = 6 * (44e-6 + 4 * 256 * 256 * 8 / 0.941e9)
        self.assertAlmostEqual(whole["step_s"][-1], compute + allreduce, delta=0.01 * compute)
        self.assertAlmostEqual(buckets["step_s"][-1], compute + allreduce / 4, delta=0.03 * compute)
        self.assertEqual([whole[key] for key in ("evaluations", "samples_per_s", "model")], [[], None, None])

        (self.folder / script).unlink()
        again = self.result("simulate", "25.ringside", RINGSIDE_PYTHON="/bin/false")
        self.assertEqual(again["step_s"], whole["step_s"])
        self.assertEqual(self.result("inspect", "25.ringside")["step_s"], whole["step_s"])
        straggler = 'cluster.stragglers=[{"kind": "fixed", "worker": 2, "factor": 3, "delay_s": 0.01}]'
        slow = self.result("simulate", "25.ringside", "--set", straggler)
        self.assertAlmostEqual(slow["step_s"][-1], 3 * compute + 0.01 + allreduce, delta=0.1 * compute)
        self.assertGreater(slow["nodes"][0]["wait_s"], 5 * slow["nodes"][2]["wait_s"])
        comparison = self.cli("compare", "25.ringside", "0.2.ringside").stdout
        self.assertIn("train.py 25 -> train.py 0.2", comparison)
        self.assertNotRegex(comparison, "accuracy|samples|epoch")
        self.cli("sweep", "25.ringside", "--vary", "cluster.bandwidth_bits_per_s=9.41e8,1e10", "--out", "sweep")
        if Path(CLI).with_name("ringside-draw").exists():
            self.cli("export", "sweep", "--what", "chart:study", "--to", "chart.csv")
            rows = (self.folder / "chart.csv").read_text().splitlines()
            first = [float(cell) for cell in re.findall(r"(?<=,)[\d.e+]+(?=,|$)", rows[1])]
            self.assertAlmostEqual(first[0], 9.41e8, delta=1e3, msg=rows)
            self.assertAlmostEqual(first[1], 1000 * whole["mean_step_s"], delta=0.01, msg=rows)
        for command in ("predict", "run", "layouts"):
            done = self.cli(command, "25.ringside")
            self.assertEqual(done.returncode, 2, command)
            self.assertIn("PyTorch script", done.stderr)
        self.assertIn("run the script again", self.cli("simulate", "25.ringside", "--set", "workers=8").stderr)

    def test_measured_step_sets_the_device_speed(self):
        result = self.result("torchrun", "--steps", 3, "--measured-step", "35ms", self.write(DDP), 25)
        self.assertAlmostEqual(result["mean_step_s"], 0.035, delta=1e-9)

    def test_second_model_on_one_rank_adds_no_steps(self):
        result = self.result("torchrun", "--nproc-per-node", 2, self.write("""
            models = [torch.nn.Linear(2, 2) for _ in range(2 - rank)]
            for _ in range(3):
                dist.barrier()
                for model in models:
                    model(torch.ones(2)).sum().backward()
                    torch.optim.SGD(model.parameters(), lr=1).step()
        """))
        self.assertEqual(result["steps"], 3)

    def test_rank_without_an_optimizer_follows_the_steps(self):
        result = self.result("torchrun", "--nproc-per-node", 2, self.write("""
            import time
            weights = torch.nn.Parameter(torch.ones(9)); weights.grad = torch.ones(9)
            optimizer = torch.optim.SGD([weights], lr=1)
            for _ in range(5):
                dist.broadcast(weights.data, 0)
                time.sleep(0.01 * rank)
                dist.reduce(weights.grad, 0)
                rank or optimizer.step()
        """))
        self.assertEqual([[call["kind"] for call in step].count("sleep") for step in steps_of(result, 1)[:5]], [1] * 5)
        self.assertAlmostEqual(result["mean_step_s"], 0.01, delta=0.001)


@needs_pytorch
class Processes(ScriptTest):
    def start(self):
        self.use_real_interpreter()
        process = subprocess.Popen([CLI, "torchrun", "--nproc-per-node", "3", "--record", "run.ringside",
                                    self.write(DDP), "25"], cwd=self.folder, env=self.environment,
                                   stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.addCleanup(process.stdout.close)
        while process.stdout.readline() not in ("step 3\n", ""):
            pass
        return process

    def test_interrupt_keeps_the_finished_steps(self):
        process = self.start()
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(timeout=300), 130)
        self.assertGreaterEqual(self.result("inspect", "run.ringside")["steps"], 3)
        self.assertIn("interrupted: train.py", self.cli("inspect", "run.ringside").stdout)

    def test_ranks_end_when_ringside_is_killed(self):
        process = self.start()
        self.assertEqual(len(self.processes()), 5)
        process.kill()
        process.wait()
        deadline = time.monotonic() + 300
        while self.processes() and time.monotonic() < deadline:
            time.sleep(0.05)


class WithoutPyTorch(ScriptTest):
    def test_says_what_to_install(self):
        done = self.cli("torchrun", self.write(""), RINGSIDE_PYTHON="/bin/false")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "PyTorch.*RINGSIDE_PYTHON")

    def test_wrong_options_are_refused_before_the_script_runs(self):
        script = self.write("open('ran', 'w')", head="")
        (self.folder / "old.ringside").touch()
        for words, code, text in ((["--set", "cluster.latency_s=fast"], 2, "cluster.latency_s"),
                                  (["--set", "architecture.kind=ps"], 2, "for the script train.py"),
                                  (["--network", "ethernet-3"], 2, "ethernet-"),
                                  (["--measured-step", "soon"], 2, "positive time"),
                                  (["--nnodes", "2", "--gpus-per-node", "4"], 2, "--gpus-per-node"),
                                  (["--nproc-per-node", "many"], 2, "--nproc-per-node: must be"),
                                  (["--record", "old.ringside"], 3, "exists already")):
            done = self.cli("torchrun", *words, script)
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertIn(text, done.stderr)
        self.assertFalse((self.folder / "ran").exists())


if __name__ == "__main__":
    unittest.main()
