#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints what each relaxed architecture and compression costs in accuracy, in Ringside and in NumPy."""
import argparse
import json
import subprocess
from collections.abc import Callable
from statistics import mean, stdev

from numpy_training import Trainer, accuracy

SEEDS = range(1, 6)
STUDENT_T = 3.495  # two-sided 97.5 % for five seeds, as in the GUI
SETUP = "simulate first-run --train --json --set workers=8 --set stragglers=[{kind:linear_skew,step_s:0.005}]"
TRAININGS = {"Plain SGD": "", "Momentum, rate 0.03": "--set momentum=0.9 --set lr=0.03",
             "Momentum, rate 0.1": "--set momentum=0.9", "Adam": "--set optimizer=adam --set lr=0.001",
             "Non-IID data": "--set deal=by_class"}
VARIANTS = {"Ring": "", "Eager, solo": "--architecture eager-solo", "Eager, majority": "--architecture eager-majority",
            "Eager, quorum 2": "--architecture eager-quorum --set quorum=2",
            "Asynchronous server": "--architecture ps-async", "Gossip": "--architecture gossip",
            "Staleness bound 0": "--architecture ps-async --set staleness_bound=0",
            "Local SGD, period 4": "--architecture local-sgd",
            "Local SGD, period 32": "--architecture local-sgd --set period=32",
            "Top-k, 1 %": "--set compression=top-k", "Sign": "--set compression=sign",
            "8-bit": "--set compression=int8"}
IN_NUMPY = {"NumPy: ring": Trainer.synchronous, "NumPy: asynchronous server": Trainer.asynchronous,
            "NumPy: staleness bound 0": Trainer.bound_zero,
            "NumPy: local SGD, period 32": Trainer.local_sgd, "NumPy: top-k, 1 %": Trainer.top_k}


def difference(own: list[float], baseline: list[float]) -> str:
    gains = [a - b for a, b in zip(own, baseline, strict=True)]
    margin = STUDENT_T * stdev(gains) / len(gains)**0.5
    text = f"{mean(gains):+.1f} ± {margin:.1f}".replace("-", "−")
    return f"**{text}**" if abs(mean(gains)) > margin else text


def print_rows(names: list[str], train: Callable[[str, str, int], float]) -> None:
    """The first name is the baseline of the others."""
    baselines: list[list[float]] = []
    for name in names:
        results = [[train(name, training, seed) for seed in SEEDS] for training in TRAININGS]
        cells = list(map(difference, results, baselines)) or [f"{mean(result):.1f} %" for result in results]
        baselines = baselines or results
        print("|", " | ".join([name, *cells]), "|", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the path of ringside-cli")
    program = parser.parse_args().program

    def in_ringside(name: str, training: str, seed: int) -> float:
        arguments = f"{SETUP} {VARIANTS[name]} {TRAININGS[training]} --set seed={seed}".split()
        output = subprocess.run([program, *arguments], capture_output=True, check=True).stdout
        return 100 * json.loads(output)["evaluations"][-1]["test_accuracy"]

    print("| |", " | ".join(TRAININGS), "|\n" + "| --- " * (1 + len(TRAININGS)) + "|")
    print_rows(list(VARIANTS), in_ringside)
    print_rows(list(IN_NUMPY), lambda name, training, seed: accuracy(IN_NUMPY[name](Trainer(training, seed))))


if __name__ == "__main__":
    main()
