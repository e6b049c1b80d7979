#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulates the ResNet-50 experiment of arXiv 1908.04207 (Figure 11) under several eager-SGD policies.

The only time taken from the paper is that of one node; 80 Gbit/s links are assumed. Prints a Markdown table.
"""
import argparse
import json
import subprocess
import tempfile
from pathlib import Path

WORKERS = 64
STEPS = 10 * 33  # whole periods of the released code's full allreduce
DELAYS = (0.3, 0.46)
SOLO = {"kind": "eager-solo"}
RELEASED = {**SOLO, "late_gradient": "drop", "missed_results": "newest", "late_worker": "catchup",
            "full_round_every": 33}
POLICIES: list[tuple[str, object, str]] = [
    ("Synchronous ring", {"kind": "ring"}, "rounds"),
    ("Solo, idealized, equal rounds", SOLO, "rounds"),
    ("Solo, idealized, equal samples", SOLO, "samples"),
    ("Solo, as released", RELEASED, "samples"),
    ("Solo, as released, recursive doubling", {**RELEASED, "collective": "recursive-doubling"}, "samples"),
]


def step_seconds(cli: Path, architecture: object, epoch_by: str, delay: float) -> float:
    """The epoch time divided by the steps of a synchronous epoch."""
    scenario = {
        "ringside": 1, "architecture": architecture, "data": {"samples": STEPS * WORKERS * 128},
        "training": {"batch": 128, "epochs": 1, "epoch_by": epoch_by},
        "cluster": {"workers": WORKERS, "gradient_bytes": 4 * 25_559_081, "bandwidth_bits_per_s": 80e9,
                    "latency_s": 2e-6, "compute": {"kind": "fixed", "seconds": 1 / 1.56},
                    "stragglers": [{"kind": "random", "count": 4, "delay_s": delay}]}}
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "scenario.json")
        path.write_text(json.dumps(scenario))
        output = subprocess.run([cli, "simulate", path, "--json"], check=True, stdout=subprocess.PIPE).stdout
    return float(json.loads(output)["cluster_s"]) / STEPS


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, default=Path("build/bin"), help="folder of ringside-cli")
    cli = parser.parse_args().bin / "ringside-cli"
    print("| Delay of 300 and 460 ms | Step time (ms) | Speed-up |\n| --- | --- | --- |")
    baseline: list[float] = []
    for name, architecture, epoch_by in POLICIES:
        times = [step_seconds(cli, architecture, epoch_by, delay) for delay in DELAYS]
        baseline = baseline or times
        print(f"| {name} |", ", ".join(f"{1e3 * time:.0f}" for time in times), "|",
              ", ".join(f"{base / time:.2f}" for base, time in zip(baseline, times)), "|", flush=True)


if __name__ == "__main__":
    main()
