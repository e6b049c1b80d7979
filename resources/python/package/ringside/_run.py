# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated run: its tables, its run file and its animation."""
import json
import os
import shutil
import tempfile
import weakref
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from . import _cli
from ._animation import Animation
from ._table import Result, Table, cell_text

NODE_COLUMNS = ("node", "compute_s", "exposed_communication_s", "wait_s", "bytes_sent", "bytes_received",
                "messages_sent")
HEIGHT = 930


class RunFile:
    """A temporary path, which is removed with this object."""

    def __init__(self) -> None:
        folder = tempfile.mkdtemp(prefix="ringside-")
        self.path = Path(folder) / "run.ringside"
        self.remove = weakref.finalize(self, shutil.rmtree, folder, ignore_errors=True)


class Run(Result):
    """The result of simulate() or torchrun(). If `ok` is false, `reason` says why."""

    def __init__(self, json: dict[str, Any], messages: list[str], file: RunFile | None) -> None:
        self.name: str = json["scenario"]["name"]
        self.ok: bool = json["outcome"]["state"] == "finished"
        self.reason: str = json["outcome"]["reason"]
        self.steps: int = json["steps"]
        self.cluster_s: float = json["cluster_s"]
        self.nodes = Table({name: node[name] for name in NODE_COLUMNS} for node in json["nodes"])
        self._file = file
        super().__init__(json, [text for text in messages if text.rstrip(".") != self.reason.rstrip(".")])

    @property
    def mean_step_s(self) -> float | None:
        """The mean step time. For a script, it omits the first step, which includes the start-up."""
        return float(self.json["mean_step_s"]) or None

    @property
    def path(self) -> Path:
        """The run file. It exists as long as this object does; save() keeps it."""
        if not self._file:
            raise _cli.UsageError("This run was not recorded. Simulate it with record=True.")
        return self._file.path

    def save(self, path: str | os.PathLike[str]) -> None:
        """Copies the run file, which the GUI and simulate() can open."""
        shutil.copyfile(self.path, path)

    def table(self, name: str) -> Table:
        """A table of ringside-cli export: nodes, epochs, rounds, waits, blame, changes or events."""
        names = ("nodes", "epochs", "rounds", "waits", "blame", "changes", "events")
        if name not in names:
            raise _cli.UsageError(f"There is no table {name}. The tables are: {', '.join(names)}.")
        same_in_all_rows = ("scenario", "seed", "version")
        return Table({column: value for column, value in row.items() if column not in same_in_all_rows}
                     for row in json.loads(export([self], name, ".json", [])))

    def animation(self, *, steps: int | tuple[int, int] | None = None, height: int = HEIGHT) -> Animation:
        """The animation and the timeline. `steps` is one step or (first, last), counted from 1 as on the page."""
        return animate(self, steps=steps, height=height)

    def _parts(self) -> list[str | Table]:
        steps = f"{self.steps} step{'' if self.steps == 1 else 's'}"
        if not self.ok:
            when = f"after {steps}" if self.steps else "in its first step"
            return [f"{self.name} {self.json['outcome']['state']} {when}: {self.reason}", "\n".join(self.messages)]
        mean = f" Mean step time: {cell_text('step_s', self.mean_step_s)}." if self.mean_step_s else ""
        return [f"{self.name} finished {steps} in {cell_text('cluster_s', self.cluster_s)} of cluster time.{mean}",
                "\n".join(self.messages), self.nodes]


def export(runs: Sequence[Run], what: str, suffix: str, options: list[str]) -> str:
    with tempfile.TemporaryDirectory(prefix="ringside-") as folder:
        target = Path(folder, what + suffix)
        _cli.call(["export", *(str(run.path) for run in runs), "--what", what, "--to", str(target), *options])
        return target.read_text(encoding="utf-8")


def animate(*runs: Run, steps: int | tuple[int, int] | None = None, height: int = HEIGHT) -> Animation:
    """One to four runs side by side. `steps` is one step or (first, last), counted from 1 as on the page."""
    if not runs or not all(isinstance(run, Run) for run in runs):
        raise _cli.UsageError("animate() needs one to four results of simulate() or torchrun().")
    span = "..".join(map(str, steps)) if isinstance(steps, (tuple, list)) else steps
    return Animation(export(runs, "page", ".html", [] if steps is None else [f"--rounds={span}"]), int(height))


def summarize(runs: Mapping[Any, Run]) -> Table:
    """One row per run, named by its key. The times of the nodes are totals of the run, averaged over the workers."""
    def row(name: Any, run: Run) -> dict[str, Any]:
        workers = [node for node in run.json["nodes"] if node["role"] == "worker"]
        means = {column: sum(node[column] for node in workers) / len(workers) if workers else None
                 for column in ("compute_s", "exposed_communication_s", "wait_s", "bytes_sent")}
        return {"run": name, "outcome": run.json["outcome"]["state"], "mean_step_s": run.mean_step_s, **means}

    return Table(row(name, run) for name, run in runs.items())
