# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs torch_rank.py once per host."""

import contextlib
import json
import os
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

from .network import Namespace

TIMEOUT_S = 1800


def run_ranks(python: str, hosts: list[Namespace], job: str, **arguments: Any) -> Any:
    """Returns the result of rank 0. If one rank fails, all are killed."""
    environment = dict(os.environ, OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1", GLOO_SOCKET_IFNAME="eth0")
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        log = stack.enter_context((folder / "log").open("w"))
        command = [python, str(Path(__file__).with_name("torch_rank.py")), job, json.dumps(arguments), str(folder)]
        ranks = []
        for rank, host in enumerate(hosts):
            line = [*host.prefix, *command, str(rank), str(len(hosts))]
            ranks.append(stack.enter_context(subprocess.Popen(line, env=environment, stdout=log, stderr=log)))
            stack.callback(ranks[-1].kill)
        deadline = time.monotonic() + TIMEOUT_S
        while (codes := {process.poll() for process in ranks}) != {0}:
            if any(codes) or time.monotonic() > deadline:
                reason = "failed" if any(codes) else "timed out"
                raise RuntimeError(f"The PyTorch job '{job}' {reason}:\n{(folder / 'log').read_text()}")
            time.sleep(0.2)
        return json.loads((folder / "result.json").read_text())
