#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the time from a choice in the setup bar to the first moving picture of the new run.

The choice alternates between the server and the ring while a run is in progress. Needs Xvfb and the target gui_driver.
"""
import argparse
import statistics
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "packaging/docs"))
from gui_driver import Gui, open_gui, virtual_display  # noqa: E402


def has_step(gui: Gui) -> bool:
    return bool(gui.ask("enabled", "Step forward (Right)"))


def delay_s(gui: Gui, architecture: str) -> float:
    start = time.monotonic()
    gui.do("choose", "Architecture", architecture)
    for wanted in (False, True):
        while has_step(gui) != wanted:
            time.sleep(0.005)
    return time.monotonic() - start


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build directory")
    parser.add_argument("--programs", type=Path, help="another folder with the programs")
    parser.add_argument("--repeat", type=int, default=10)
    arguments = parser.parse_args()
    with virtual_display() as display:
        for workers in (4, 16):
            with open_gui(arguments.programs or arguments.build / "bin", arguments.build, display) as gui:
                gui.do("choose", "Workers", f"{workers} workers")
                gui.do("click", "Run")
                delays = []
                for index in range(arguments.repeat):
                    time.sleep(2)
                    delays.append(delay_s(gui, ("Parameter server", "Ring")[index % 2]))
            print(f"{workers} workers: median {statistics.median(delays):.2f} s, "
                  f"from {min(delays):.2f} to {max(delays):.2f} s")


if __name__ == "__main__":
    main()
