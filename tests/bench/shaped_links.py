#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks shaped links with iperf3, and tests each stated cause by removing it. Needs an idle computer, but no root.

Usage: shaped_links.py PATH/ringside-cli [rate] [queues] [late]
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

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
    "no shaping": "exit 0",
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
        first, second = (f"nsenter -t {pid} -U -n --preserve-credentials iperf3".split() for pid in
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


if __name__ == "__main__":
    for part in (rate, queues, late):
        if len(sys.argv) < 3 or part.__name__ in sys.argv[2:]:
            part(os.path.abspath(sys.argv[1]))
