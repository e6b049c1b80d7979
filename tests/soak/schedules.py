#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""R10: random scenarios in virtual time, 1,000 a trial: eager kinds with all their policies, workers that die, and
workers that come back. No invariant is broken."""
import bars

AT_ONCE = 1000  # scenarios per function in the standard tier
TESTS = [("tst_eager_schedules", "nothingIsLost"), ("tst_departures", "survivorsGoOn"),
         ("tst_departures", "whoIsStartedAnewTakesPart")]


def trial(home, draw, seed):
    program, function = TESTS[seed % len(TESTS)]
    first = 10**5 + AT_ONCE * (seed // len(TESTS))  # every build tries those before
    done = home.call(function, program=program, patience=3600, RINGSIDE_TIER="standard", RINGSIDE_FIRST_SEED=str(first))
    return [] if done.returncode == 0 else [f"{function}, {first}: {done.stdout[-600:]}"], {}


BAR = bars.Bar("R10a", "Invariants hold in random simulated scenarios, 1,000 per trial", 1000, trial)
if __name__ == "__main__":
    bars.start(BAR, __doc__)
