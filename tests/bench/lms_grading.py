#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time and peak memory of assignment grade on mock downloads of 300 students.

Usage: PYTHONPATH=tests/system tests/bench/lms_grading.py CLI
Every student adds a 2 MB report, and every third an environment of 3,000 files with 5 MB of data.
"""
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from lms_mocks import SYSTEMS, hand_ins, members, write_zip, zipped


def peak_kib(pid: int) -> int:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return max((int(line.split()[1]) for line in lines if line.startswith("VmHWM")), default=0)


def main() -> None:
    report = {"essay.pdf": os.urandom(2_000_000)}
    packages = {f"venv/lib/python3.11/site-packages/p/m{n}.py": b"x = 1\n" * 1000 for n in range(3000)}
    environment = {"extra.zip": zipped(packages | {"data.npy": os.urandom(5_000_000)})}
    students = [files | report | (environment if n % 3 == 0 else {}) for n, (files, _) in enumerate(20 * hand_ins())]
    for system in SYSTEMS:
        with tempfile.TemporaryDirectory() as folder:
            download, table = Path(folder, "download.zip"), Path(folder, "grades.csv")
            write_zip(download, members(system, students))
            start, peak = time.monotonic(), 0
            with subprocess.Popen([sys.argv[1], "assignment", "grade", "ring-allreduce", str(download), "--run-code",
                                   "--to", str(table)], stdout=subprocess.DEVNULL) as process:
                while process.poll() is None:
                    peak = max(peak, peak_kib(process.pid))
                    time.sleep(0.02)
            rows = table.read_bytes().count(b"\r\n") - 1
            print(f"{system}: {download.stat().st_size / 1e6:.0f} MB, {rows} rows, {time.monotonic() - start:.1f} s, "
                  f"{peak / 1024:.0f} MiB without the interpreters", flush=True)


if __name__ == "__main__":
    main()
