# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a notebook once to find its slow statements, which the ranks then do not repeat for every test."""
import mmap
import os
import resource
import signal
import time
from collections.abc import Callable, Iterable
from typing import Any

from .source import Source
from .statements import Statement

CELL_SECONDS, IMPORT_SECONDS, TRIAL_SECONDS = 5, 60, 30
SLOW_SECONDS, SLOW_IMPORT_SECONDS = 0.01, 0.3  # an import takes time only once per process
SETUP_SECONDS = 4  # of all slow statements that a rank runs if the tests fail without them
UNFINISHED, SLOW = f"a cell may run for {CELL_SECONDS} s", "it is too slow to run on every rank"

leave = os._exit  # the original, which no hook intercepts


class Stopwatch:
    """In memory that it shares with a child process: the current statement, and the seconds that each has taken."""

    def __init__(self, statements: list[Statement]) -> None:
        self._indices = {statement: index for index, statement in enumerate(statements)}
        self._statements = statements
        self._shared: Any = memoryview(mmap.mmap(-1, 8 * (len(statements) + 1))).cast("d")
        self._shared[-1] = -1
        self._start = self._now()

    @staticmethod
    def _now() -> tuple[float, float, int]:
        return time.process_time(), time.monotonic(), resource.getrusage(resource.RUSAGE_SELF).ru_nvcsw

    def start(self, statement: Statement | None) -> None:
        """Waiting for a processor does not count, unless the statement also sleeps."""
        now = self._now()
        busy, elapsed, sleeps = (after - before for after, before in zip(now, self._start))
        if (previous := int(self._shared[-1])) >= 0:
            self._shared[previous] = elapsed if sleeps else busy
        self._shared[-1] = self._indices[statement] if statement else -1
        self._start = now

    def current(self) -> Statement | None:
        index = int(self._shared[-1])
        return self._statements[index] if index >= 0 else None

    def slow(self) -> dict[Statement, float]:
        return {statement: seconds for statement, seconds in zip(self._statements, self._shared)
                if seconds > (SLOW_IMPORT_SECONDS if statement.is_import else SLOW_SECONDS)
                and not statement.is_definition}


def timed_run(source: Source, load: Callable[[], object], keep_alive: Callable[[], None]) -> Stopwatch:
    """Loads the notebook in a child process. The current statement of the result is the one that did not end."""
    watch = Stopwatch(source.statements)
    if not (child := os.fork()):
        try:
            source.on_statement = watch.start
            load()
        finally:
            leave(0)
    timed, deadline = None, 0.0
    while not os.waitpid(child, os.WNOHANG)[0]:
        keep_alive()
        time.sleep(0.01)
        if not (current := watch.current()):
            continue
        if (part := (current.cell, current.is_import)) != timed:
            timed, deadline = part, time.monotonic() + (IMPORT_SECONDS if current.is_import else CELL_SECONDS)
        elif time.monotonic() > deadline:
            os.kill(child, signal.SIGKILL)
    return watch


def notebook_plans(source: Source, roots: Iterable[str], load: Callable[[], object],
                   keep_alive: Callable[[], None] = lambda: None) -> list[dict[str, Any]]:
    """The first plan omits all slow statements. If those could affect the roots, a second one runs them once per
    process; it is for submissions that fail with the first."""
    slow: dict[Statement, float] = {}
    deadline = time.monotonic() + TRIAL_SECONDS
    while True:  # the remaining statements may behave differently without the omitted ones
        watch = timed_run(source, load, keep_alive)
        slow |= watch.slow()
        found = dict.fromkeys(watch.slow(), SLOW)
        if unfinished := watch.current():
            rest = source.statements[source.statements.index(unfinished):] if time.monotonic() > deadline else []
            found |= dict.fromkeys([unfinished, *(one for one in rest if not one.is_definition)], UNFINISHED)
        source.omitted |= found
        if not found or time.monotonic() > deadline:
            break

    def plan(kept: list[Statement]) -> dict[str, Any]:
        return {"omitted": [(index, source.omitted[one]) for index, one in enumerate(source.statements)
                            if one in source.omitted and one not in kept], "loads_once": bool(kept)}

    needed = source.needed_names(roots)
    reads_data = any(one.binds & needed for one in source.statements
                     if not one.is_definition and not one.is_import) or any(
        one.modifies & needed for one in source.statements if one.is_definition)
    kept: list[Statement] = []
    for statement in sorted(slow, key=lambda one: not one.writes & needed):
        if (statement.writes & (needed | {"*"}) or reads_data and not statement.is_import) \
                and sum(slow[one] for one in (*kept, statement)) <= SETUP_SECONDS:
            kept.append(statement)
    return [plan([]), plan(kept)] if kept else [plan([])]
