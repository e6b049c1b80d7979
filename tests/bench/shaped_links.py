#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks shaped links with iperf3, and tests each stated cause by removing it. Needs an idle computer, but no root.

Usage: shaped_links.py PATH/ringside-cli [rate] [queues] [late] [measure] [record]

`measure` presses Measure in the GUI, and needs Xvfb and the target gui_driver. `record` rewrites the recorded points
that ship with Ringside; it runs only if it is named.
"""

import csv
import json
import os
import platform
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "packaging/docs"))
from gui_driver import open_gui, virtual_display  # noqa: E402

TC = shutil.which("tc", path=os.environ["PATH"] + ":/usr/sbin:/sbin")
# Stand-ins for tc, which rewrite the commands that Ringside gives it.
QUEUES = {
    "one queue": f'exec {TC} "$@"',
    "a queue per peer": f"""while read -r _ _ _ device _ _ _ _ _ _ rate _; do
  echo qdisc add dev $device root handle 1: stab overhead -66 tbf rate $rate burst 1600 limit 256mb
  echo qdisc add dev $device parent 1:1 handle 2: htb
  [ $device = eth0 ] && end=dst || end=src
  for peer in 1 2 3 4 5 6 7 8 9; do
    echo class add dev $device parent 2: classid 2:$peer htb rate 10gbit burst 1m cburst 1m quantum 1448
    echo filter add dev $device parent 2: protocol ip u32 match ip $end 10.77.0.$peer flowid 2:$peer
  done
done | {TC} -batch -""",
}


def run(cli, arguments, queue="one queue"):
    with tempfile.TemporaryDirectory() as folder:
        tool = Path(folder, "tc")
        tool.write_text(f"#!/bin/sh\n{QUEUES[queue]}\n")
        tool.chmod(0o755)
        done = subprocess.run([cli, *arguments.split(), "--json"], cwd=folder, capture_output=True, text=True,
                              env={**os.environ, "PATH": f"{folder}:{os.environ['PATH']}"}, check=False)
        if done.returncode:
            sys.exit(done.stderr)
        return json.loads(done.stdout)


def rate(cli):
    """iperf3 between the two nodes of a paused run."""
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
            [cli, *"run first-run --shaped-links --set workers=2 --set epochs=2 --control --json".split()],
            cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as training:
        next(line for line in training.stdout if '"running"' in line)
        print('{"do":"pause"}', file=training.stdin, flush=True)
        namespaces = "-U -n" if os.geteuid() else "-n"
        first, second = (f"nsenter -t {pid} {namespaces} --preserve-credentials iperf3".split() for pid in
                         Path(f"/proc/{training.pid}/task/{training.pid}/children").read_text().split())
        rates = []
        for direction in ([], ["--reverse"]):
            with subprocess.Popen([*first, "--server", "--one-off"], stdout=subprocess.DEVNULL):
                time.sleep(0.5)
                report = subprocess.check_output([*second, "-c", "10.77.0.1", "-t", "2", "--json", *direction])
                rates.append(json.loads(report)["end"]["sum_received"]["bits_per_second"] / 1e6)
        slowdown = json.loads(training.communicate()[0].splitlines()[-1])["shaped_links"]["slowdown"]
    print(f"link of {100 / slowdown:.1f} Mbit/s: iperf3 gets {rates[0]:.1f} and {rates[1]:.1f}")


def queues(cli):
    for queue in QUEUES:
        for kind in ("ps", "ring"):
            links = run(cli, f"run first-run --shaped-links --architecture {kind} --set workers=8 --set steps=8",
                        queue)["shaped_links"]
            print(f"{queue}, {kind}: {links['epoch_s']:.3f} s per epoch, model {links['model_epoch_s']:.3f} s")


def late(cli):
    setup = ('first-run --architecture eager-solo --set workers=8 --set steps=24 '
             '--set stragglers=[{"kind":"fixed","worker":3,"factor":4}]')
    for window in ("true", "false"):
        for command in ("simulate", "run --shaped-links"):
            ledger = run(cli, f"{command} {setup} --set activation_window={window}")["ledger"]
            print(f"activation window {window}, {command}: {ledger}")


def measure_once(cli, display, choices):
    programs = Path(cli).parent
    with tempfile.TemporaryDirectory() as home, open_gui(programs, programs.parent, display, home=home) as gui:
        for control, choice in choices:
            gui.do("choose", control, choice)
        gui.do("click", "Run")
        gui.wait_for("tuned rate" if choices else "per epoch")
        gui.do("tab", "Scaling")
        time.sleep(2)
        start = time.monotonic()
        gui.do("click", "Measure")
        while not any(re.search(r"Stop \([1-9]", text) for text in gui.ask("texts")):
            time.sleep(0.2)
        first = time.monotonic() - start
        gui.wait_for("Model error:")
        print(f"first point after {first:.1f} s, all after {time.monotonic() - start:.1f} s:",
              next(text for text in gui.ask("texts") if "Model error:" in text))
        errors = {}
        for file in Path(home).rglob("*model-test*.ringside"):
            result = run(cli, f"inspect {file}")
            links = result["shaped_links"]
            if links["epoch_s"] is None:
                print("  disturbed:", links["disturbance"])
                continue
            errors.setdefault(result["scenario"]["architecture"]["kind"], []).append(
                100 * abs(links["model_epoch_s"] / links["epoch_s"] - 1))
        print("  median (worst) error:", ", ".join(f"{kind} {statistics.median(values):.1f} ({max(values):.1f}) %"
                                                   for kind, values in sorted(errors.items())))


def measure(cli):
    """On first-run, and on the tutorial's fourth question."""
    solo = (("Workers", "8"), ("Stragglers", "one straggler × 4"), ("Architecture", "Eager, solo"))
    with virtual_display() as display:
        for choices in ((), solo):
            measure_once(cli, display, choices)


def record(cli):
    command = ("sweep first-run --shaped-links --set steps=8 --vary architecture.kind=ring,ps,p2p "
               "--vary workers=2,4,6,8 --out links")
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([cli, *command.split()], cwd=folder, check=True)
        with Path(folder, "links/sweep.csv").open(encoding="utf-8-sig") as table:
            results = [run(cli, f"inspect {folder}/links/{row['record']}") for row in csv.DictReader(table)]
    if any(result["shaped_links"]["epoch_s"] is None for result in results):
        sys.exit("A run was disturbed.")
    points = [{"architecture": result["scenario"]["architecture"]["kind"],
               "workers": result["scenario"]["cluster"]["workers"],
               **{key: round(result["shaped_links"][key], 4) for key in ("epoch_s", "model_epoch_s", "slowdown")}}
              for result in results]
    processor = re.sub(r"\(R\)|\(TM\)| Processor| CPU", "",
                       re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())[0])
    head = {"scenario": "first-run", "command": "ringside-cli " + command,
            "machine": f"{os.cpu_count()} × {processor}, Linux {'.'.join(platform.release().split('.')[:2])}"}
    (ROOT / "resources/data/recorded-links.json").write_text(
        json.dumps(head, indent=2, ensure_ascii=False)[:-2] + ',\n  "points": [\n    '
        + ",\n    ".join(map(json.dumps, points)) + "\n  ]\n}\n")


if __name__ == "__main__":
    for part in (rate, queues, late, measure, record):
        if (len(sys.argv) < 3 and part is not record) or part.__name__ in sys.argv[2:]:
            part(os.path.abspath(sys.argv[1]))
