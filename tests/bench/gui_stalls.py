#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the longest stall of the GUI thread and the 95th percentile of frame times, at 24 workers.

Each cell is wall time, with the thread's CPU time in brackets; only the latter is meaningful on a busy machine.
With --repeat, a cell is the median of the repeats. Needs Xvfb and the target gui_driver.
"""
import argparse
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "packaging/docs"))
from gui_driver import Gui, open_gui, program_environment, virtual_display  # noqa: E402

TABS = ("Compare", "What if", "Lessons", "Run")
Figures = dict[str, tuple[float, float]]  # by row: wall and CPU time in ms
Step = tuple[str, tuple[str, ...]]  # a row and the command that it times


def tab_steps(state: str) -> Iterator[Step]:
    for visit in ("first", "later"):
        for tab in TABS:
            yield f"{state}: {visit} switch to {tab}", ("action", f"{tab} tab")


def idle_steps() -> Iterator[Step]:
    yield from tab_steps("Idle")
    for architecture in ("Pipeline", "Parameter server", "Fully sharded", "Eager, solo", "Ring"):
        yield "Idle: choose an architecture", ("choose", "Architecture", architecture)
    for command in ("Library", "Inspector", "Sweep", "Compare saved runs"):
        yield f"Idle: open {command}", ("action", command)
    yield "Idle: open Explain a run", ("action", "Explain a run")
    yield "Idle: later switch to What if", ("action", "What if tab")
    for page in ("Layouts", "Chart"):
        yield f"Idle: open {page}", ("tab", page)
    yield "Idle: later switch to Run", ("action", "Run tab")
    yield "Idle: open all settings", ("action", "Find a setting")
    yield "Idle: choose an architecture, settings open", ("choose", "Architecture", "Parameter server")
    yield "Idle: change the theme", ("action", "Dark")
    yield "Idle: full screen", ("action", "Present")


def time_steps(gui: Gui, steps: Iterator[Step], figures: Figures) -> None:
    for row, command in steps:
        gui.ask("measure")
        gui.do(*command)
        time.sleep(1)
        found = gui.ask("measure")
        wall, cpu = figures.get(row, (0, 0))
        figures[row] = max(wall, found["stall_ms"]), max(cpu, found["stall_cpu_ms"])


def watch(gui: Gui, seconds: float) -> dict:
    gui.ask("measure")
    time.sleep(seconds)
    return gui.ask("measure")


def percentile_95(values: list[float]) -> float:
    return statistics.quantiles(values, n=20, method="inclusive")[-1]


def write_scenario(programs: Path, folder: Path, architecture: str) -> Path:
    text = subprocess.run([programs / "ringside-cli", "scenario", "show", "first-run", "--set", "cluster.workers=24",
                           "--set", "training.epochs=1000", "--set", f"architecture.kind={architecture}"],
                          env=program_environment(programs, folder), check=True, capture_output=True, text=True).stdout
    path = folder / f"{architecture}.json"
    path.write_text(text)
    return path


def write_large_scenario(programs: Path, folder: Path) -> Path:
    path = folder / "large.json"
    path.write_bytes(subprocess.check_output([programs / "ringside-cli", "scenario", "show", "llama-3-70b", "--set",
                                              "workers=1024"], env=program_environment(programs, folder)))
    return path


def measure(programs: Path, arguments: argparse.Namespace, display: str, folder: Path) -> Figures:
    figures: Figures = {}
    with open_gui(programs, arguments.build, display, write_scenario(programs, folder, "ring")) as gui:
        gui.ask("texts")  # the window is on screen
        time.sleep(0.2)
        found = watch(gui, 5)
        figures["Idle: the first seconds"] = found["stall_ms"], found["stall_cpu_ms"]
        time_steps(gui, idle_steps(), figures)
    with open_gui(programs, arguments.build, display, write_large_scenario(programs, folder)) as gui:
        time.sleep(5)
        gui.do("click", "Run")
        found = watch(gui, 6)
        figures["1,024 GPUs: longest stall"] = found["stall_ms"], found["stall_cpu_ms"]
    for architecture in arguments.architectures:
        scenario = write_scenario(programs, folder, architecture)
        with open_gui(programs, arguments.build, display, scenario, "--run") as gui:
            gui.wait_for("epoch 2")
            time.sleep(3)
            found = watch(gui, arguments.seconds)
            figures[f"{architecture}: longest stall"] = found["stall_ms"], found["stall_cpu_ms"]
            figures[f"{architecture}: frame time, p95"] = (percentile_95(found["frames_ms"]),
                                                           percentile_95(found["frames_cpu_ms"]))
            time_steps(gui, tab_steps(architecture), figures)
            gui.do("action", "Show data rates instead of messages")
            found = watch(gui, arguments.seconds / 2)
            figures[f"{architecture}: longest stall, data rates"] = found["stall_ms"], found["stall_cpu_ms"]
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build directory")
    parser.add_argument("--baseline", type=Path, metavar="BIN", help="also measure the programs in this directory")
    parser.add_argument("--architectures", nargs="*", default=["ring", "eager-solo"], metavar="ID")
    parser.add_argument("--seconds", type=float, default=10, help="how long to watch each run")
    parser.add_argument("--repeat", type=int, default=1)
    arguments = parser.parse_args()
    columns = [path.resolve() for path in (arguments.baseline, arguments.build / "bin") if path]
    results: dict[Path, list[Figures]] = defaultdict(list)
    with virtual_display() as display, tempfile.TemporaryDirectory() as folder:
        for programs in columns * arguments.repeat:
            results[programs].append(measure(programs, arguments, display, Path(folder)))
    print("| Wall time (CPU time) in ms | " + " | ".join(map(str, columns)) + " |")
    print("| --- " * (len(columns) + 1) + "|")
    for row in results[columns[0]][0]:
        medians = [[statistics.median(run[row][i] for run in results[column]) for i in (0, 1)] for column in columns]
        print(f"| {row} | " + " | ".join(f"{wall:.0f} ({cpu:.0f})" for wall, cpu in medians) + " |")


if __name__ == "__main__":
    main()
