#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs solo eager-SGD with one straggler in real processes, with and without the activation window.

Usage: activation_window.py RINGSIDE_CLI
"""
import itertools
import json
import subprocess
import sys
import tempfile
from typing import Any

NETWORKS = {"100 Mbit/s, 100 µs": (1e8, 1e-4), "1 Gbit/s, no latency": (1e9, 0), "100 Mbit/s, 5 ms": (1e8, 5e-3)}
ROUNDS = 60


def result_of(program: str, command: str, settings: dict[str, Any]) -> Any:
    arguments = [word for path, value in settings.items() for word in ("--set", f"{path}={json.dumps(value)}")]
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([program, command, "first-run", "--architecture", "eager-solo", *arguments, "--json",
                               "--record", f"{folder}/run.ringside"], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(done.stderr)
    return json.loads(done.stdout)


def late_contributions(result: Any) -> int:
    """Of all workers but the last, which is the straggler."""
    return sum(streak > 0 for one in result["rounds"] for streak in one["late_streak"][:-1])


def main(program: str) -> None:
    print("| Network | Workers | Late without | Late with | Run time with / without | Run - simulation (s) |")
    print("| --- " * 6 + "|")
    for (name, (bandwidth, latency)), workers in itertools.product(NETWORKS.items(), (4, 5, 8)):
        settings = {"cluster.workers": workers, "cluster.bandwidth_bits_per_s": bandwidth, "cluster.latency_s": latency,
                    "cluster.stragglers": [{"kind": "fixed", "worker": workers - 1, "factor": 2}],
                    "training.steps": ROUNDS}
        run, simulation = (result_of(program, command, settings) for command in ("run", "simulate"))
        without = result_of(program, "run", settings | {"architecture.activation_window": False})
        print(f"| {name} | {workers} | {late_contributions(without)} | {late_contributions(run)} | "
              f"{run['cluster_s'] / without['cluster_s']:.4f} | {run['cluster_s'] - simulation['cluster_s']:.3g} |",
              flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
