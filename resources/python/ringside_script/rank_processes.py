# SPDX-License-Identifier: GPL-3.0-or-later
"""Forks a script's ranks, either as torchrun would start them or when the script starts them itself."""
import atexit
import multiprocessing.context
import os
import random
import select
import signal
import socket
import sys
from collections.abc import Callable
from multiprocessing.process import BaseProcess
from typing import Any, NoReturn

import torch

from .channel import Channel, leave
from .session import Session

FIRST_SEED = 0x52696E67


def rank_variables(rank: int, size: int, per_node: int) -> dict[str, str]:
    node, local_rank = divmod(rank, per_node)
    values = {"RANK": rank, "ROLE_RANK": rank, "WORLD_SIZE": size, "ROLE_WORLD_SIZE": size, "LOCAL_RANK": local_rank,
              "LOCAL_WORLD_SIZE": min(per_node, size - node * per_node), "GROUP_RANK": node,
              "GROUP_WORLD_SIZE": -(-size // per_node), "ROLE_NAME": "default", "TORCHELASTIC_RUN_ID": "none",
              "TORCHELASTIC_RESTART_COUNT": 0, "TORCHELASTIC_MAX_RESTARTS": 0}
    return {name: str(value) for name, value in values.items()}


class Seeds:
    """Gives each process its own repeatable random numbers, unless the script has chosen a seed."""

    def __init__(self) -> None:
        self._seed = torch.initial_seed()
        self._states: dict[str, Any] = {}
        self._inherited: Any = None

    def before_fork(self) -> None:
        self._inherited = random.getstate()  # Python reseeds this generator in a child

    def assign(self, number: int) -> None:
        seed = FIRST_SEED + number
        if torch.initial_seed() == self._seed:
            torch.manual_seed(seed)
            self._seed = seed
        random.seed(seed)
        if self._inherited != self._states.get("random", self._inherited):
            random.setstate(self._inherited)
        self._states["random"] = random.getstate()
        if generator := sys.modules.get("numpy.random"):
            if self._states.get("numpy") in (None, generator.get_state()[1].tobytes()):
                generator.seed(seed)
            self._states["numpy"] = generator.get_state()[1].tobytes()


class RankProcesses:
    """Rank 0 runs alone until it initializes a process group. If one of its children does so first, the script
    spawns its own ranks, and no others are started."""

    def __init__(self, session: Session, control: socket.socket, size: int, per_node: int) -> None:
        self._session, self._control, self._size, self._per_node = session, control, size, per_node
        self._launcher, self._first = socket.socketpair()
        self._seeds = Seeds()
        self._next_channel: Channel | None = None
        self._rank: int | None = None  # of the processes that the launcher forks
        self._started = 0
        self._untouched: set[str] = set()  # variables that the script has not set itself
        os.register_at_fork(before=self._seeds.before_fork, after_in_child=self._after_fork)

    def start(self) -> None:
        """Returns in every rank, but not in the launcher."""
        if not (first := self._fork(0)):
            return
        self._first.close()
        children = [first]
        if self._control not in select.select([self._launcher, self._control], [], [])[0] \
                and self._launcher.recv(1) == b"r":
            for rank in range(1, self._size):
                children.append(self._fork(rank))
                if not children[-1]:
                    return
        self._launcher.close()
        self._supervise(children)

    def _fork(self, rank: int) -> int:
        channel = self._next_channel = Channel.open(self._control)
        if child := os.fork():
            self._next_channel = None
            channel.close()
            return child
        self._rank = rank
        self._launcher.close()
        os.environ.update(variables := rank_variables(rank, self._size, self._per_node))
        self._untouched = set(variables)
        self._seeds.assign(rank)
        self._session.on_join = self._announce
        self._install_hooks()
        return 0

    def _supervise(self, children: list[int]) -> NoReturn:
        """Ringside kills the process group. If it is killed itself, its socket closes."""
        status = 0
        while not select.select([self._control], [], [], 0.01)[0]:
            child, result = os.waitpid(-1, os.WNOHANG) if children else (0, 0)
            if child in children:
                children.remove(child)
                status = status or os.waitstatus_to_exitcode(result)
                if not children and self._session.channel:
                    self._session.channel.send({"op": "finished", "status": status})
                    self._session.channel.flush()
        os.killpg(0, signal.SIGKILL)
        leave(1)

    def _announce(self) -> None:
        """Waits until the other ranks exist, so that an early error does not decide how many do."""
        try:
            self._first.sendall(b"r" if self._rank == 0 else b"s", socket.MSG_NOSIGNAL)
            self._first.recv(1)
        except OSError:
            pass  # another process has answered

    def _spawns_ranks(self) -> bool:
        """The launcher has closed its socket, although this process, the first, has not announced itself."""
        return self._rank == 0 and bool(select.select([self._first], [], [], 0)[0])

    def _after_fork(self) -> None:
        if self._session.channel:
            self._session.channel.close()
        self._session.restart(self._next_channel)
        self._next_channel = self._rank = None

    def finish(self) -> None:
        """A script that never uses torch.distributed has ranks all the same."""
        if self._session.channel and self._session.rank is None and self._rank is not None \
                and not self._spawns_ranks():
            self._session.join(self._rank, self._size)
        self._session.finish()

    def fail(self, error: BaseException) -> NoReturn:
        if self._session.rank is None and self._rank is not None and not self._spawns_ranks():
            self._session.on_join = lambda: None  # the others would only repeat the error
            self._session.join(self._rank, self._size)
        self._session.fail(error)

    def _install_hooks(self) -> None:
        def exit_now(code: int) -> NoReturn:
            if code and self._session.channel:
                self.fail(SystemExit(code))
            self.finish()
            leave(code)

        def putenv(name: bytes, value: bytes) -> None:
            self._untouched.discard(os.fsdecode(name))
            original_putenv(name, value)

        def start(process: BaseProcess) -> None:
            self._start_process(process, original_start)

        original_putenv, original_start = os.putenv, BaseProcess.start
        vars(os).update(_exit=exit_now, putenv=putenv)
        setattr(BaseProcess, "start", start)
        contexts = vars(multiprocessing.context)
        fork = multiprocessing.get_context("fork")
        contexts["_concrete_contexts"].update(spawn=fork, forkserver=fork)
        contexts["_default_context"]._default_context = fork
        atexit.register(self.finish)

    def _start_process(self, process: Any, start: Callable[[Any], None]) -> None:
        """A child of a process that is not a rank may become one."""
        if self._session.rank is not None or not self._session.channel:
            return start(process)
        self._session.channel.send({"op": "parent"})
        self._session.channel.flush()
        channel = self._next_channel = Channel.open(self._control)
        self._started += 1
        target = process.run
        process.run = lambda: self._run_child(target)
        try:
            start(process)
        finally:
            del process.run
            self._next_channel = None
            channel.close()

    def _run_child(self, target: Callable[[], None]) -> None:
        for name in list(self._untouched):
            os.environ.pop(name, None)
        self._seeds.assign(self._size + self._started)
        torch.set_num_threads(1)
        try:
            target()
        except SystemExit as error:
            if error.code:  # torch.multiprocessing.spawn turns an exception into this
                self.fail(error.__context__ or error)
        except Exception as error:
            self.fail(error)
        self.finish()
