#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares runs without emulation with the prediction from one calibration. Use an idle machine."""

import argparse
import json
import statistics
import subprocess
import tempfile
from pathlib import Path
from typing import Any


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cli", type=Path, help="path of ringside-cli")
    parser.add_argument("--scenario", default="fashion-full")
    parser.add_argument("--kinds", default="ring,ps")
    parser.add_argument("--workers", default="1,2,4,8")
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()

    with tempfile.TemporaryDirectory() as folder:

        def call(command: str, *arguments: str) -> Any:
            line = [options.cli.resolve(), command, options.scenario, "--json", *arguments]
            done = subprocess.run(line, cwd=folder, check=True, capture_output=True)
            return json.loads(done.stdout)

        calibration = call("calibrate", "--out", "host.json")
        print(calibration["host"], "(host was busy)" if calibration["host_busy"] else "")
        print("architecture  workers  predicted s  measured s      error")
        for kind in options.kinds.split(","):
            for workers in options.workers.split(","):
                fields = [f"--set=architecture.kind={kind}", f"--set=cluster.workers={workers}"]
                rows = call("predict", *fields, "--kind", kind, "--calibration", "host.json")
                model = rows["rows"][0]["model"]["epoch_s"]
                run = statistics.median(
                    statistics.mean(call("run", *fields)["epoch_s"]) for _ in range(options.repeat)
                )
                print(f"{kind:12}  {workers:>7}  {model:11.3f}  {run:10.3f}  {model / run - 1:+9.0%}")


if __name__ == "__main__":
    main()
