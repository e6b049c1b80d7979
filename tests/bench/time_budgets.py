#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the durations that tests and benchmarks report against their limits.

Run it on an idle machine, after building the tests and the target bench_painting.
"""
import argparse
import os
import re
import subprocess
import sys
from functools import cache
from pathlib import Path

# The name given to reportTiming(): its limit in ms, and the command that reports it.
BUDGETS = {
    "window-open": (10000, "tst_main_window opensSoonAndSmall"),
    "window-stall": (2500, "tst_main_window runShowsItselfAndLeavesADot"),
    "wait-causes": (500, "tst_lanes causesAreFoundQuickly"),
    "compare-stall": (1000, "tst_compare windowGoesOnWhileFilesAreRead"),
    "epoch-time-figure": (500, "tst_charts forecastSumsItsPartsAndKnowsStragglers"),
    "figure-preview": (50, "tst_paper_figures thePreviewIsThePictureOfTheFile"),
    "fuzzed-file-read": (10000, "tst_run_file_fuzz"),
    "damaged-file-read": (2000, "tst_damaged_record"),
    "recorder-cpu-per-second": (500, "tst_record_throughput fiftyThousandRowsASecond"),
    "freeze-reported": (2500, "tst_cli_faults liveFaultIsNamedAtOnce"),
    "kill-reported": (2000, "tst_cli_faults liveFaultIsNamedAtOnce"),
    "exit-after-kill": (6000, "tst_cli_kill killedNodeIsNamed"),
    "measured-gradient": (400, "tst_cli_measured aGradientTakesItsProcessorTime"),
    "calibrated-latency": (100, "tst_cli_calibrate measuresAndIsTaken"),
    "calibrated-megabit": (100, "tst_cli_calibrate measuresAndIsTaken"),
    "calibrated-update": (100, "tst_cli_calibrate measuresAndIsTaken"),
    "supervisor-stop": (5000, "tst_supervisor stopTakesObedientStubbornAndStopped"),
    "stage-frame": (150, "bench_painting"),
    "timeline-frame": (200, "bench_painting"),
}


@cache
def output_of(build: Path, command: str) -> str:
    """The command's output; empty if it is not built or fails."""
    program, *arguments = command.split()
    path = build / "tests" / program
    if not path.exists():
        return ""
    done = subprocess.run([str(path), *arguments], capture_output=True, text=True,
                          env=os.environ | {"QT_QPA_PLATFORM": "offscreen", "QT_FORCE_STDERR_LOGGING": "1"})
    return "" if done.returncode else done.stdout + done.stderr


def within_budget(build: Path, name: str) -> bool:
    limit, command = BUDGETS[name]
    times = [float(ms) for ms in re.findall(rf"timing {name} ([\d.]+) ms", output_of(build, command))]
    if not times:
        print(f"{name:26} FAILED: no result from {command}")
        return False
    print(f"{name:26} {max(times):9.1f} ms, limit {limit} ms{'' if max(times) <= limit else '  FAILED'}")
    return max(times) <= limit


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="build directory")
    parser.add_argument("--only", nargs="+", choices=BUDGETS, default=list(BUDGETS))
    options = parser.parse_args()
    results = [within_budget(options.build, name) for name in options.only]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
