#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""R13: each allocation of everything that reads or writes fails; a trial takes one way in or out. Some of them also fail in
the tests of every build."""
import re

import bars
import fuzz

PARTS = [f"whatReads:{intake}" for intake in fuzz.INTAKES]
PARTS += [f"exports:{what}" for what in ("nodes", "epochs", "rounds", "waits", "blame", "changes", "events", "trace")]
PARTS += ["recording"]


def trial(home, draw, seed):
    part = PARTS[seed % len(PARTS)]
    done = home.call(part, program="tst_failing_memory", patience=10**5, RINGSIDE_TIER="full",
                     RINGSIDE_EVERY_ALLOCATION="1")
    counts = [int(count) for count in re.findall(r"(\d+) allocations", done.stdout + done.stderr)]
    return [] if done.returncode == 0 else [f"{part}: {done.stdout[-800:]}"], {"allocations": sum(counts)}


BAR = bars.Bar("R13", "No failed allocation in a reader or writer causes a crash or data loss", len(PARTS), trial)
if __name__ == "__main__":
    bars.start(BAR, __doc__)
