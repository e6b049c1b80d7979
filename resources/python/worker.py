# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a user's allreduce as one rank. The frames are described in engine/python/python_protocol.h."""
import io
import mmap
import os
import random
import re
import socket
import struct
import sys
import traceback
from types import FrameType
from typing import Any, NoReturn

import numpy as np

READY, SEND, RECEIVE, WAIT, DONE, ERROR, WARNING = range(7)
HEADER = struct.Struct("6i")  # operation, peer, tag, line, number, payload bytes
MAX_LINES, MAX_OUTPUT, MAX_TAG = 3_000_000, 1_000_000, 2**30

channel = socket.socket(fileno=3)
incoming = channel.makefile("rb")
current_line = memoryview(mmap.mmap(4, 4)).cast("i")  # the parent reads it after a crash or a hang


def tell(operation: int, payload: bytes = b"", peer: int = 0, tag: int = 0, number: int = 0, line: int = 0) -> None:
    channel.sendall(HEADER.pack(operation, peer, tag, line or current_line[0], number, len(payload)) + payload)


def listen() -> tuple[int, int, bytes]:
    header = incoming.read(HEADER.size)
    if len(header) < HEADER.size:
        os._exit(0)
    _, rank, size, _, _, length = HEADER.unpack(header)
    return rank, size, incoming.read(length)


def fail(text: str, line: int = 0) -> NoReturn:
    """Exits instead of raising, which the user's code could catch. Addresses would differ between runs."""
    tell(ERROR, re.sub(r"0x[0-9a-f]{6,}", "0x...", text)[:500].encode(errors="replace"), line=line)
    os._exit(1)


class LimitedOutput(io.TextIOBase):
    written = 0

    def write(self, text: str) -> int:
        LimitedOutput.written += len(text)
        if LimitedOutput.written > MAX_OUTPUT:
            fail(f"printed more than {MAX_OUTPUT:,} characters; is a print() inside an endless loop?")
        os.write(1, text.encode(errors="replace"))
        return len(text)


class LineCounter:
    """Limits executed lines rather than seconds, so that the verdict does not depend on the machine."""

    def __init__(self, file: str) -> None:
        self.file = file
        self.count = 0

    def trace(self, frame: FrameType, event: str, _: Any) -> Any:
        if frame.f_code.co_filename != self.file:
            return None
        if event == "line":
            current_line[0] = frame.f_lineno
            self.count += 1
            if self.count > MAX_LINES:
                fail(f"executed more than {MAX_LINES:,} lines without returning; is this an endless loop?")
        return self.trace


class Request:
    def __init__(self, number: int, array: Any, sent: bytes | None) -> None:
        self._number, self._array, self._sent = number, array, sent
        self._line = current_line[0]
        self._done = False

    def wait(self) -> None:
        if self._done:
            return
        self._done = True
        tell(WAIT, number=self._number)
        values = listen()[2]
        if self._sent is None:
            self._array[...] = np.frombuffer(values, np.float32).reshape(self._array.shape)
        elif self._array.tobytes() != self._sent:
            tell(WARNING, b"the array of this isend changed before its wait(); Ringside sent a copy, but MPI and "
                 b"NCCL may send the changed values", line=self._line)


class Comm:
    def __init__(self, rank: int, size: int) -> None:
        self.rank, self.size = rank, size
        self._requests = 0

    def __getattr__(self, name: str) -> NoReturn:
        raise AttributeError(f"comm has no {name}; it has rank, size, send, recv, isend and irecv")

    def isend(self, array: Any, dst: int, tag: int = 0) -> Request:
        self._check(array, "dst", dst, tag)
        values = array.tobytes()
        tell(SEND, values, dst, tag)
        return self._request(array, values)

    def irecv(self, array: Any, src: int, tag: int = 0) -> Request:
        self._check(array, "src", src, tag)
        if not array.flags.writeable:
            raise ValueError("cannot receive into a read-only array")
        tell(RECEIVE, peer=src, tag=tag, number=array.size)
        return self._request(array, None)

    def send(self, array: Any, dst: int, tag: int = 0) -> None:
        self.isend(array, dst, tag).wait()

    def recv(self, array: Any, src: int, tag: int = 0) -> None:
        self.irecv(array, src, tag).wait()

    def _request(self, array: Any, sent: bytes | None) -> Request:
        self._requests += 1
        return Request(self._requests - 1, array, sent)

    def _check(self, array: Any, role: str, peer: int, tag: int) -> None:
        if not isinstance(array, np.ndarray):
            hint = f"; the order is (array, {role})" if isinstance(peer, np.ndarray) else ""
            raise TypeError(f"the first argument must be a NumPy array, not {type(array).__name__}{hint}")
        if array.dtype != np.float32:
            raise TypeError(f"the array must have dtype float32, not {array.dtype}; use np.empty_like or "
                            "dtype=np.float32")
        for name, value in (role, peer), ("tag", tag):
            if not isinstance(value, (int, np.integer)):
                raise TypeError(f"{name} must be an integer, not {type(value).__name__}")
        if not 0 <= peer < self.size:
            raise ValueError(f"{role} is {peer}, but the ranks are 0 to {self.size - 1}; is a % comm.size missing?")
        if peer == self.rank:
            raise ValueError(f"{role} is {peer}, this worker's own rank")
        if not 0 <= tag <= MAX_TAG:
            raise ValueError(f"tag is {tag}, but must be from 0 to {MAX_TAG}")


def run(file: str, source: str, comm: Comm, values: bytes) -> bytes:
    """Loads the file again for every call, so that no state carries over."""
    random.seed(comm.rank)
    np.random.seed(comm.rank)
    grad = np.frombuffer(values, np.float32).copy()
    module = sys.modules["submission"] = type(sys)("submission")
    code = compile(source, file, "exec", dont_inherit=True)
    sys.settrace(LineCounter(file).trace)
    exec(code, vars(module))
    if not callable(getattr(module, "allreduce", None)):
        current_line[0] = 0
        fail("the file must define the function allreduce(comm, grad)")
    returned = module.allreduce(comm, grad)
    sys.settrace(None)
    if isinstance(returned, np.ndarray) and not np.array_equal(returned, grad):
        tell(WARNING, b"the returned array is ignored; leave the sum in grad, for example with grad[:] = result")
    return grad.tobytes()


def report(error: BaseException, file: str) -> NoReturn:
    if isinstance(error, SyntaxError) and error.filename == file:
        fail(f"{type(error).__name__}: {error.msg}", error.lineno or 0)
    lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == file]
    current_line[0] = lines[-1] if lines else 0
    text = f"{type(error).__name__}: {error}".removesuffix(": ")
    if "dtype('O')" in text or "NoneType" in text:
        text += ". Note that send(), recv() and wait() return None; recv() fills the array that you pass"
    elif "init_process_group" in text or "No module named 'torch'" in text or "No module named 'mpi4py'" in text:
        text = text.rstrip(".") + ". Use only comm and NumPy here"
    fail(text)


def main() -> None:
    api = sys.modules["ringside"] = type(sys)("ringside")
    vars(api).update(Comm=Comm, Request=Request)
    vars(sys).update(stdout=LimitedOutput(), stderr=LimitedOutput())
    tell(READY)
    file, source = listen()[2].decode(errors="replace").split("\0", 1)
    while True:
        rank, size, values = listen()
        LimitedOutput.written = current_line[0] = 0
        try:
            tell(DONE, run(file, source, Comm(rank, size), values))
        except BaseException as error:
            sys.settrace(None)
            report(error, file)


if __name__ == "__main__":
    main()
