# SPDX-License-Identifier: GPL-3.0-or-later
"""What one process tells Ringside: its work, its requests, its steps and its end."""
import re
import signal
import sys
import threading
import traceback
from collections.abc import Callable, Sequence
from typing import Any, NoReturn

import torch

from .channel import Channel
from .meter import Meter
from .places import Places

GPU_ERROR = re.compile(r"cuda|nccl|nvidia", re.IGNORECASE)


class Unsupported(RuntimeError):
    """PyTorch can do this, but Ringside cannot."""


def flush_output() -> None:
    for stream in (sys.stdout, sys.stderr):
        try:
            stream.flush()
        except (OSError, ValueError, AttributeError):
            pass


class Session:
    def __init__(self, script: str, channel: Channel, max_steps: int = 0) -> None:
        self.places = Places(script)
        self.meter = Meter(self.places, self.send)
        self.on_join: Callable[[], None] = lambda: None
        self._max_steps = max_steps
        self.restart(channel)

    def restart(self, channel: Channel | None) -> None:
        """In a new process. Without a channel, it is a helper such as a DataLoader worker."""
        self.channel = channel
        self.rank: int | None = None
        self.pending: dict[int, tuple[Any, str | None]] = {}  # by request: its Work, and the group of a collective
        self.promised: dict[Any, None] = {}  # the Works whose futures were handed out, in order
        self._thread = threading.get_ident()
        self._early: list[dict[str, Any]] = []  # before join()
        self._requests = self._steps = 0
        self._stepped: dict[int, Any] = {}  # the first parameter of each optimizer in the latest step, by its id
        self._marks_steps = False
        self.sleeps = 0
        self.has_ddp = False
        self.meter.reset()

    def send(self, message: dict[str, Any], data: Sequence[memoryview] = ()) -> None:
        if self.rank is None and self.channel:
            self._early.append(message)
        elif self.channel:
            self.channel.send(message, data)

    def join(self, rank: int, size: int) -> None:
        channel = self._own_channel()
        if self.rank is None:
            self.on_join()
        channel.send({"op": "join", "rank": rank, "size": size, "torch_version": str(torch.__version__)})
        self.rank = rank
        for message in self._early:
            channel.send(message)
        self._early.clear()
        channel.flush()

    def start(self, call: dict[str, Any], data: Sequence[memoryview], work: Any) -> tuple[int, bool]:
        """Returns the number of the request, and whether the user's own code made it."""
        channel, place = self._own_channel(), self.places.current()
        self.meter.flush()
        channel.send({"op": "request", "line": place.line, "place": place.text, "direct": place.direct, **call}, data)
        channel.flush()
        self._requests += 1
        if call["kind"] != "send":  # C++ callers do not keep the Python object alive
            self.pending[self._requests] = work, None if call["kind"] == "recv" else call["group_name"]
        return self._requests, place.direct

    def wait(self, request: int, targets: Sequence[memoryview]) -> None:
        channel, place = self._own_channel(), self.places.current()
        self.meter.flush()
        flush_output()  # this wait may never end
        channel.send({"op": "wait", "awaited": self._requests - request + 1, "line": place.line, "place": place.text})
        channel.receive(targets)
        self.pending.pop(request, None)

    def progress(self) -> tuple[int, int]:
        """Changes whenever the rank computes or starts a request."""
        return self.meter.operations, self._requests

    def warn(self, text: str) -> None:
        self.send({"op": "warning", "text": text, "place": self.places.current().text})

    def sleep(self, seconds: float) -> None:
        if threading.get_ident() == self._thread and seconds > 0:
            self.sleeps += 1
            self.meter.flush()
            self.send({"op": "compute", "kind": "sleep", "line": self.places.script_line(), "sleep_s": float(seconds)})

    def enter_optimizer(self, *_: Any) -> None:
        self.meter.optimizer_depth += 1

    def leave_optimizer(self, optimizer: Any, *_: Any) -> None:
        """A step has one update of each model, such as a generator and its discriminator."""
        self.meter.optimizer_depth -= 1
        if self.meter.optimizer_depth or self._marks_steps or torch._C._current_graph_task_id() != -1:
            return
        first = next((parameter for group in optimizer.param_groups for parameter in group["params"]), None)
        extends = bool(self._stepped) and id(first) not in self._stepped
        self._stepped = (self._stepped if extends else {}) | {id(first): first}
        self._end_step(1 if extends else 0)

    def mark_step(self) -> None:
        """Ends a training step. Once a script calls this, its optimizers no longer do."""
        replaced = 0 if self._marks_steps else self._steps
        self._marks_steps = True
        self._end_step(replaced)

    def _end_step(self, replaced: int) -> None:
        if threading.get_ident() != self._thread:
            return
        self.meter.flush()
        self.meter.phase = "compute"
        self._steps += 1 - replaced
        self.send({"op": "step", "replaces": replaced})
        if self.channel and self.rank is not None:
            self.channel.flush()
            if self._steps == self._max_steps:
                self.finish(stopped=True)
                self._await_kill()

    def finish(self, stopped: bool = False) -> None:
        self.meter.flush()
        flush_output()
        if self.channel:
            self.channel.send({"op": "exit", "stopped": stopped, "uncounted": self.meter.uncounted})
            self.channel.flush()
            self.channel.close()
        self.channel = None

    def fail(self, error: BaseException) -> NoReturn:
        """The process stays, so that a parent does not kill the other ranks at an arbitrary point."""
        place = self.places.of_error(error)
        text = f"{type(error).__name__}: {error.msg if isinstance(error, SyntaxError) else error}".removesuffix(": ")
        if isinstance(error, Unsupported):
            text = f"not supported: {error}"
        elif isinstance(error, SystemExit):
            text = f"exited with code {error.code}" if isinstance(error.code, int) else f"exited: {error.code}"
        elif GPU_ERROR.search(text):
            text = f"not supported: Ringside runs scripts on the CPU, but this needs a GPU. Use the device cpu ({text})"
        self.meter.flush()
        flush_output()
        if self.channel:
            self.channel.send({"op": "error", "line": place.line, "place": place.text, "text": text[:2000],
                               "traceback": self._traceback(error)})
            self.channel.flush()
        self._await_kill()

    @staticmethod
    def _traceback(error: BaseException) -> str:
        if isinstance(error, (Unsupported, SystemExit)):
            return ""
        summary = traceback.TracebackException.from_exception(error)
        summary.stack[:] = [frame for frame in summary.stack if not frame.filename.startswith("<ringside_")]
        return "".join(summary.format())[-20000:]

    @staticmethod
    def _await_kill() -> NoReturn:
        while True:
            signal.pause()

    def _own_channel(self) -> Channel:
        if threading.get_ident() != self._thread:
            raise Unsupported("torch.distributed is called from a second thread, whose order of calls would vary")
        if not self.channel:
            raise Unsupported("torch.distributed is called from a child process of a rank")
        return self.channel
