#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""R14: runs of each kind, one after the other, two hours in all: neither the coordinator nor a node grows. A short run
of each under valgrind, if that is there, loses no memory; it must be version 3.26, older ones lack pidfd_open."""
import itertools
import re
import shutil
import statistics
import subprocess
import time

import bars
import soak


WARM_UP = 30  # s at full speed: what a run takes once and keeps, such as the room for moving its log, it has then
MAX_GROWTH = 1  # MB/h
MAX_WINDOWS = 8  # about an hour, within which memory levels off


def slope(samples):
    """MB an hour, the median of those between any two moments: one step up is no growth. The first fifth is left out."""
    kept = samples[len(samples) // 5::8]
    return 3600 * statistics.median((late - early) / (end - begin) for (begin, early), (end, late) in
                                    itertools.combinations(kept, 2))


def slopes_in_window(run, processes, seconds):
    """MB/h of each process during the next `seconds`."""
    watched, begin = {process: [] for process in processes}, time.monotonic()
    while time.monotonic() - begin < seconds and run.process.poll() is None:
        run.line(lambda line: False, 1)
        for process, samples in watched.items():
            samples.append((time.monotonic() - begin, soak.memory_mb(process)))
    return [slope(samples) for samples in watched.values()]


def has_valgrind():
    if not shutil.which("valgrind"):
        return False
    told = subprocess.run(["valgrind", "--version"], capture_output=True, text=True, check=True).stdout
    return tuple(map(int, re.findall(r"\d+", told)[:2])) >= (3, 26)


def lost_bytes(home, kind):
    """Of the coordinator and each node, in words."""
    chosen = soak.words_of(soak.settings(kind, workers=3, steps=5))
    done = home.call("--leak-check=full", "--trace-children=yes", f"--log-file={home.folder}/valgrind-%p", home.program(), "run",
                     "first-run", *chosen, "--record", "valgrind.ringside", program=shutil.which("valgrind"))
    if done.returncode != 0:
        yield f"{kind}: does not run under valgrind: {done.stderr[-300:]}"
    for report in home.folder.glob("valgrind-*"):
        text = report.read_text(encoding="utf-8", errors="replace")
        lost = re.search(r"definitely lost: ([\d,]+) bytes", text)
        if lost and lost.group(1) != "0" or "Invalid " in text:
            yield f"{kind}: {re.search('Command: .*', text).group(0)}: " + "; ".join(re.findall(
                r"definitely lost: [\d,]+ bytes.*|Invalid .*", text)[:3])


def trial(home, draw, seed):
    kind = soak.KINDS[seed % len(soak.KINDS)]
    problems = []
    with soak.Run(home, soak.settings(kind, steps=10**7, training__batch=1)) as run:
        run.step(10)
        run.line(lambda line: False, WARM_UP)
        run.order(do="pace", value=5)
        watched = [run.process.pid, *run.nodes(4)]
        files = {process: soak.descriptors(process) for process in watched}
        for _ in range(MAX_WINDOWS):  # a cache levels off, and a leak grows in every window
            slopes = slopes_in_window(run, watched, home.seconds)
            if max(slopes) <= MAX_GROWTH:
                break
        if any(soak.descriptors(process) > files[process] + 1 for process in watched):
            problems.append(f"{kind}: descriptors pile up")
        run.order(do="stop")
        if run.end() != 130:
            problems.append(f"{kind}: {run.said()}")
    if has_valgrind():
        problems += lost_bytes(home, kind)
    return problems + home.left_over(), {"coordinator": slopes[0], "node": max(slopes[1:])}


BAR = bars.Bar("R14", "No memory growth or leak in long runs, per architecture", len(soak.KINDS), trial,
               {name: bars.Limit("most", MAX_GROWTH, " MB/h") for name in ("coordinator", "node")}, seconds=480)
if __name__ == "__main__":
    bars.start(BAR, __doc__)
