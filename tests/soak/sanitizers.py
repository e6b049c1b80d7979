#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""R15: all fast tests, built for the address and undefined behaviour sanitizers, then for the thread sanitizer. Each
build takes long."""
import os
import re
import subprocess

import bars
import soak

PRESETS = ["asan", "tsan"]


def trial(home, draw, seed):
    preset = PRESETS[(seed - 1) % len(PRESETS)]
    done = subprocess.run(["packaging/test.sh", "-L", os.environ.get("LABEL", "fast|slow")], cwd=soak.ROOT,
                          env=os.environ | {"RINGSIDE_PRESET": preset}, capture_output=True, text=True, check=False)
    if done.returncode != 0 and "FAILED" not in done.stdout:
        return [f"{preset}: {(done.stdout + done.stderr)[-600:]}"], {}
    failed = re.findall(r"\d+ - (\S+) \(", done.stdout.partition("FAILED")[2])
    reports = sorted(set(re.findall(r"(?:SUMMARY: .*|runtime error: .*)", done.stdout)))
    return [f"{preset}: {name}" for name in failed] + reports[:20], {}


BAR = bars.Bar("R15", "The sanitizers report nothing in the fast tests", len(PRESETS), trial)
if __name__ == "__main__":
    bars.start(BAR, __doc__)
