# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulates distributed training, and shows the results as tables and animations.

    run = ringside.torchrun("train.py", nproc_per_node=4)
    ringside.simulate(run, network="ethernet-1").animation()

The functions start ringside-cli and read its JSON output.
"""
from ._animation import Animation
from ._cli import FileError, RingsideError, UsageError
from ._commands import check, predict, simulate, sweep, torchrun
from ._interface import Comm, Model, Request
from ._reports import Check, Prediction
from ._run import Run, animate, summarize
from ._table import Table

__all__ = ["Animation", "Check", "Comm", "FileError", "Model", "Prediction", "Request", "RingsideError", "Run", "Table",
           "UsageError", "animate", "check", "mark_step", "predict", "simulate", "summarize", "sweep", "torchrun"]


def mark_step() -> None:
    """Ends a step of a script that has no optimizer. Does nothing unless Ringside runs the script."""
