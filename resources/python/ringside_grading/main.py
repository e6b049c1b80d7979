# SPDX-License-Identifier: GPL-3.0-or-later
"""Serves the commands of engine/assignment, as the judge or as a rank."""
import ctypes
import gc
import json
import os
import signal
import socket
import sys
from io import TextIOWrapper
from typing import cast

from ringside_script.channel import Channel
from ringside_script.launcher import version_problem

from .judge import Judge
from .rank import Rank

FIRST_SOCKET = 4  # each socket is followed by a file for the output
PR_SET_PDEATHSIG = 1


def fork_interpreters(count: int) -> int:
    """Returns in each of them, with its socket."""
    own = FIRST_SOCKET
    for index in range(1, count):
        if os.fork() == 0:
            ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, int(signal.SIGKILL))
            own += 2 * index
            break
    os.dup2(own + 1, sys.stdout.fileno())
    os.dup2(own + 1, sys.stderr.fileno())
    os.closerange(FIRST_SOCKET, own)
    os.closerange(own + 1, FIRST_SOCKET + 2 * count)
    os.set_inheritable(own, False)
    return own


def main(count: int) -> None:
    if problem := version_problem():
        sys.exit(problem)
    gc.freeze()
    gc.enable()
    channel = Channel(socket.socket(fileno=fork_interpreters(count)))
    cast(TextIOWrapper, sys.stdout).reconfigure(line_buffering=True)
    channel.send({"op": "ready"})
    role: Judge | Rank | None = None
    while True:
        text, _, data = channel.receive().partition(b"\n")
        command = json.loads(text)
        role = role or (Judge(channel) if command["op"] == "prepare" else Rank(channel, command))
        role.handle(command, data)
