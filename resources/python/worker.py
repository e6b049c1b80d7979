# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a user's function as one rank. The frames are described in engine/python/python_protocol.h."""
import io
import json
import mmap
import os
import random
import re
import socket
import struct
import sys
import traceback
from collections.abc import Callable, Iterable
from importlib.machinery import ModuleSpec
from types import FrameType
from typing import Any, NoReturn, cast

import numpy as np

READY, SEND, RECEIVE, WAIT, DONE, ERROR, WARNING, COLLECTIVE, MODEL = range(9)
ALL_REDUCE, ALL_GATHER, REDUCE_SCATTER, BROADCAST, BARRIER = range(2, 7)
INPUT, FORWARD, LOSS, BACKWARD, BACKWARD_INPUT, BACKWARD_WEIGHT, GRADIENT, APPLY = range(8)
HEADER = struct.Struct("6i")  # operation, line, payload bytes, three arguments
MAX_LINES, MAX_OUTPUT, MAX_TAG = 3_000_000, 1_000_000, 2**30
KEYWORDS = {"dest": "dst", "source": "src", "root": "src", "tensor": "array", "buf": "array"}  # of mpi4py and PyTorch

channel = socket.socket(fileno=3)
incoming, outgoing = channel.makefile("rb"), channel.makefile("wb", 1 << 16)
current_line = memoryview(mmap.mmap(4, 4)).cast("i")  # the parent reads it after a crash or a hang


def tell(operation: int, payload: bytes = b"", arguments: tuple[int, int, int] = (0, 0, 0), line: int = 0) -> None:
    """Buffered until the next listen(), because waking the parent costs more than a call itself."""
    outgoing.write(HEADER.pack(operation, line or current_line[0], len(payload), *arguments) + payload)


def listen() -> tuple[int, int, int, int, bytes]:
    outgoing.flush()
    header = incoming.read(HEADER.size)
    if len(header) < HEADER.size:
        os._exit(0)
    operation, _, length, rank, size, step = HEADER.unpack(header)
    return operation, rank, size, step, incoming.read(length)


def fail(text: str, line: int = 0) -> NoReturn:
    """Exits instead of raising, which the user's code could catch. Addresses would differ between runs."""
    tell(ERROR, re.sub(r"0x[0-9a-f]{6,}", "0x...", text)[:500].encode(errors="replace"), line=line)
    outgoing.flush()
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

    def __init__(self, file: str, modules: Iterable[str]) -> None:
        self.file, self.files = file, {file, *modules}
        self.count = 0

    def trace(self, frame: FrameType, event: str, _: Any) -> Any:
        file = frame.f_code.co_filename
        if file not in self.files:
            return None
        if event == "line":
            if file == self.file:
                current_line[0] = frame.f_lineno
            self.count += 1
            if self.count > MAX_LINES:
                fail(f"executed more than {MAX_LINES:,} lines without returning; is this an endless loop?")
        return self.trace


def require_array(array: Any, name: str, hint: str = "", filled: bool = False) -> None:
    if isinstance(array, np.generic):
        hint += "; for one element, use a slice such as grad[i:i+1]"
    if not isinstance(array, np.ndarray):
        raise TypeError(f"{name} must be a NumPy array, not {type(array).__name__}{hint}")
    if array.dtype != np.float32:
        raise TypeError(f"the array must have dtype float32, not {array.dtype}; use np.empty_like or "
                        "dtype=np.float32")
    if filled and not array.flags.writeable:
        raise ValueError("cannot receive into a read-only array")


def require_integer(value: Any, name: str) -> None:
    if not isinstance(value, (int, np.integer)):
        raise TypeError(f"{name} must be an integer, not {type(value).__name__}")


class Request:
    step = count = 0  # the current step, and the requests made in it

    def __init__(self, array: Any, sent: bytes | None) -> None:
        self._number, self._step, self._array, self._sent = Request.count, Request.step, array, sent
        self._line = current_line[0]
        self._done = False
        Request.count += 1

    def wait(self) -> None:
        if self._done:
            return
        if self._step != Request.step:
            raise RuntimeError("this request belongs to an earlier step; wait for it before the function returns")
        self._done = True
        tell(WAIT, b"", (self._number, 0, 0))
        if self._sent is None:
            self._array[...] = np.frombuffer(listen()[-1], np.float32).reshape(self._array.shape)
        elif self._array.tobytes() != self._sent:
            tell(WARNING, b"the array of this isend changed before its wait(); Ringside sent a copy, but MPI and "
                 b"NCCL may send the changed values", line=self._line)


class PointToPoint:
    """The comm of allreduce(comm, grad)."""

    members = "rank, size, send, recv, isend and irecv"

    def __init__(self, rank: int, ranks: list[int]) -> None:
        self.rank, self.size, self._ranks = rank, len(ranks), ranks

    def __getattr__(self, name: str) -> NoReturn:
        raise AttributeError(f"comm has no {name}; it has {self.members}")

    def isend(self, array: Any, dst: int, tag: int = 0) -> Request:
        self._check(array, "dst", dst, tag)
        values = array.tobytes()
        tell(SEND, values, (self._ranks[dst], tag, 0))
        return Request(array, values)

    def irecv(self, array: Any, src: int, tag: int = 0) -> Request:
        self._check(array, "src", src, tag)
        tell(RECEIVE, b"", (self._ranks[src], tag, array.size))
        return Request(array, None)

    def send(self, array: Any, dst: int, tag: int = 0) -> None:
        self.isend(array, dst, tag).wait()

    def recv(self, array: Any, src: int, tag: int = 0) -> None:
        self.irecv(array, src, tag).wait()

    def _check_rank(self, rank: int, role: str) -> None:
        require_integer(rank, role)
        if not 0 <= rank < self.size:
            hint = "; is a % comm.size missing?" if type(self) is PointToPoint else ""
            raise ValueError(f"{role} is {rank}, but the ranks are 0 to {self.size - 1}{hint}")

    def _check(self, array: Any, role: str, peer: int, tag: int) -> None:
        hint = f"; the order is (array, {role})" if isinstance(peer, np.ndarray) else ""
        require_array(array, "the first argument", hint, filled=role == "src")
        self._check_rank(peer, role)
        require_integer(tag, "tag")
        if not 0 <= tag <= MAX_TAG:
            raise ValueError(f"tag is {tag}, but must be from 0 to {MAX_TAG}")


class Comm(PointToPoint):
    """The comm of step(comm, model), or a group of its ranks."""

    members = ("rank, size, send, recv, isend, irecv, all_reduce, all_gather, reduce_scatter, broadcast, barrier, "
               "new_group and split")

    def new_group(self, ranks: Iterable[int]) -> "Comm | None":
        chosen = sorted(set(ranks))
        for rank in chosen:
            self._check_rank(rank, "a rank of the group")
        return Comm(chosen.index(self.rank), [self._ranks[rank] for rank in chosen]) if self.rank in chosen else None

    def split(self, color: Callable[[int], Any]) -> "Comm | None":
        if not callable(color):
            raise TypeError("split takes a function from a rank to its color, such as lambda rank: rank // 2")
        return self.new_group(rank for rank in range(self.size) if color(rank) == color(self.rank))

    def all_reduce(self, array: Any, *, async_op: bool = False) -> Request | None:
        return self._collective(ALL_REDUCE, array, array, async_op)

    def all_gather(self, output: Any, array: Any, *, async_op: bool = False) -> Request | None:
        return self._collective(ALL_GATHER, output, array, async_op)

    def reduce_scatter(self, output: Any, array: Any, *, async_op: bool = False) -> Request | None:
        return self._collective(REDUCE_SCATTER, output, array, async_op)

    def broadcast(self, array: Any, src: int, *, async_op: bool = False) -> Request | None:
        self._check_rank(src, "src")
        return self._collective(BROADCAST, array, array, async_op, src)

    def barrier(self, *, async_op: bool = False) -> Request | None:
        tokens = np.zeros(self.size, np.float32)
        return self._collective(BARRIER, tokens, tokens, async_op)

    def _collective(self, kind: int, output: Any, array: Any, async_op: bool, source: int = 0) -> Request | None:
        require_array(output, "the first argument", filled=True)
        require_array(array, "the second argument")
        whole, part = (output, array) if kind == ALL_GATHER else (array, output)
        if kind in (ALL_GATHER, REDUCE_SCATTER) and whole.size != self.size * part.size:
            raise ValueError(f"the {'output' if kind == ALL_GATHER else 'input'} has {whole.size} elements, but "
                             f"needs {self.size} x {part.size}, one part per rank")
        tell(COLLECTIVE, np.array(self._ranks, np.int32).tobytes() + array.tobytes(), (kind, self.size, source))
        Request.count += 1  # its send, which nobody waits for
        request = Request(output, None)
        if async_op:
            return request
        request.wait()
        return None


class Model:
    """The model of step(comm, model). The parent keeps the weights and checks the order of the passes."""

    def __init__(self, layout: dict[str, Any]) -> None:
        self._samples = layout.pop("samples")
        self._widths = {layer: (inputs, outputs) for layer, inputs, outputs in layout.pop("shards")}
        self.layers = list(self._widths)
        self.num_layers: int = layout["num_layers"]
        self.num_microbatches: int = layout["num_microbatches"]
        vars(self).update(layout)

    def __getattr__(self, name: str) -> NoReturn:
        known = sorted(key for key in [*vars(self), *vars(Model)] if not key.startswith("_"))
        raise AttributeError(f"model has no {name}; it has {', '.join(known)}")

    def input_shape(self, layer: int) -> tuple[int, int]:
        return self._samples, self._widths[self._own(layer)][0]

    def output_shape(self, layer: int) -> tuple[int, int]:
        return self._samples, self._widths[self._own(layer)][1]

    def input(self, microbatch: int = 0) -> Any:
        return self._call(INPUT, 0, microbatch).reshape(self._samples, -1)

    def forward(self, layer: int, x: Any, microbatch: int = 0) -> Any:
        shape = self.input_shape(layer)
        values = self._values(x, shape, f"the input of layer {layer}")
        return self._call(FORWARD, layer, microbatch, values).reshape(self._samples, -1)

    def loss(self, output: Any, microbatch: int = 0) -> Any:
        shape = self.output_shape(self.num_layers - 1)
        return self._call(LOSS, 0, microbatch, self._values(output, shape, "the model's output")).reshape(shape)

    def backward(self, layer: int, grad: Any, microbatch: int = 0) -> Any:
        return self._backward(BACKWARD, layer, grad, microbatch)

    def backward_input(self, layer: int, grad: Any, microbatch: int = 0) -> Any:
        return self._backward(BACKWARD_INPUT, layer, grad, microbatch)

    def backward_weight(self, layer: int, microbatch: int = 0) -> None:
        self._call(BACKWARD_WEIGHT, self._own(layer), microbatch)

    def grad(self, layer: int | None = None) -> Any:
        return self._call(GRADIENT, -1 if layer is None else self._own(layer), 0)

    def apply(self, grad: Any = None) -> None:
        parts = [] if grad is None else grad if isinstance(grad, (list, tuple)) else [grad]
        for part in parts:
            require_array(part, "the gradient")
        self._call(APPLY, 0, 0, b"".join(part.tobytes() for part in parts))

    def _backward(self, call: int, layer: int, grad: Any, microbatch: int) -> Any:
        values = self._values(grad, self.output_shape(layer), f"the output gradient of layer {layer}",
                              "; the backward pass goes from the last layer to the first")
        result = self._call(call, layer, microbatch, values)
        return result.reshape(self._samples, -1) if layer > 0 else None

    def _own(self, layer: int) -> int:
        require_integer(layer, "layer")
        if layer not in self._widths:
            raise ValueError(f"this needs layer {layer}, but this worker's model.layers are {list(self._widths)}")
        return layer

    @staticmethod
    def _values(array: Any, shape: tuple[int, int], name: str, hint: str = "") -> bytes:
        require_array(array, name)
        if array.shape != shape:
            raise ValueError(f"{name} must have the shape {shape}, not {array.shape}{hint}")
        return bytes(array.tobytes())

    def _call(self, call: int, layer: int, microbatch: int, values: bytes = b"") -> Any:
        require_integer(microbatch, "microbatch")
        if not 0 <= microbatch < self.num_microbatches:
            raise ValueError(f"microbatch is {microbatch}, but must be from 0 to {self.num_microbatches - 1}")
        tell(MODEL, values, (call, layer, microbatch))
        return np.frombuffer(listen()[-1], np.float32).copy()


class Program:
    """The user's file, and the importer of its modules. They arrive as text, so no rank reads the user's folder."""

    def __init__(self, description: dict[str, Any]) -> None:
        self.file: str = description["file"]
        self.source: str = description["source"]
        self.modules: dict[str, str] = description["modules"]
        self._imported: list[str] = []

    def load(self) -> None:
        for name in self._imported:
            sys.modules.pop(name, None)
        self._imported.clear()
        module = sys.modules["submission"] = type(sys)("submission")
        vars(module).update(__file__=os.path.abspath(self.file), __package__="submission", __path__=[])
        exec(compile(self.source, self.file, "exec", dont_inherit=True), vars(module))

    def find_spec(self, name: str, *_: Any) -> ModuleSpec | None:
        stem = name.removeprefix("submission.").replace(".", "/")
        file = next((file for file in (f"{stem}/__init__.py", f"{stem}.py") if file in self.modules), None)
        is_package = file != f"{stem}.py" and any(other.startswith(f"{stem}/") for other in self.modules)
        if not file and not is_package:
            return None
        return ModuleSpec(name, cast(Any, self), origin=file, is_package=is_package)

    def create_module(self, _: ModuleSpec) -> None:
        return None

    def exec_module(self, module: Any) -> None:
        self._imported.append(module.__name__)
        if file := module.__spec__.origin:
            module.__file__ = os.path.abspath(file)
            exec(compile(self.modules[file], file, "exec", dont_inherit=True), vars(module))


def seed_generators(rank: int) -> None:
    """NumPy's generators take their entropy from randbits when they get no seed."""
    random.seed(rank)
    np.random.seed(rank)
    vars(np.random.bit_generator).update(randbits=random.Random(rank).getrandbits)


def user_function(program: Program, rank: int, signature: str) -> Any:
    """Loads the file in step 0, so that state carries over between steps but not between tests."""
    if Request.step == 0:
        seed_generators(rank)
        program.load()
    function = getattr(sys.modules["submission"], signature.partition("(")[0], None)
    if not callable(function):
        current_line[0] = 0
        fail(f"the file must define the function {signature}")
    return function


def run(program: Program) -> bytes:
    operation, rank, size, Request.step, values = listen()
    Request.count = LimitedOutput.written = current_line[0] = 0
    sys.settrace(LineCounter(program.file, program.modules).trace)
    if operation == MODEL:
        user_function(program, rank, "step(comm, model)")(Comm(rank, [*range(size)]), Model(json.loads(values)))
        return b""
    grad = np.frombuffer(values, np.float32).copy()
    returned = user_function(program, rank, "allreduce(comm, grad)")(PointToPoint(rank, [*range(size)]), grad)
    if isinstance(returned, np.ndarray) and not np.array_equal(returned, grad):
        tell(WARNING, b"the returned array is ignored; leave the sum in grad, for example with grad[:] = result")
    return grad.tobytes()


def report(error: BaseException, program: Program) -> NoReturn:
    places = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
    text = f"{type(error).__name__}: {error}".removesuffix(": ")
    if isinstance(error, SyntaxError) and error.filename in (program.file, *program.modules):
        places.append((str(error.filename), error.lineno or 0))
        text = f"{type(error).__name__}: {error.msg}"
    places = [place for place in places if place[0] == program.file or place[0] in program.modules]
    current_line[0] = next((line for file, line in reversed(places) if file == program.file), 0)
    if places and places[-1][0] != program.file:
        text += " (at {}:{})".format(*places[-1])
    keyword = re.search(r"unexpected keyword argument '(\w+)'", text)
    if "dtype('O')" in text or "NoneType" in text:
        text += (". Note that send(), recv() and wait() return None; recv() fills the array that you pass"
                 if "allreduce" in vars(sys.modules["submission"]) else
                 ". Note that recv(), wait() and the collectives fill the array that you pass and return None, "
                 "as does backward() of layer 0")
    elif re.search(r"init_process_group|torch|mpi4py|name 'dist'", text):
        text = text.rstrip(".") + ". Use only comm and NumPy here"
    elif re.search(r"(Comm|PointToPoint)\.\w+\(\)", text):
        own_name = KEYWORDS.get(keyword[1]) if keyword else None
        text = re.sub(r"\b(Comm|PointToPoint)\.", "comm.", text).partition(". Did you mean")[0] + (
            f". Here it is called {own_name}" if own_name else
            ". Pass the array first; collectives always sum, and a group is a comm of its own. See ringside.pyi")
    elif isinstance(error, ModuleNotFoundError):
        text += ". Hand in your own modules with the file. Training, unlike check, needs all code in one file"
    elif text == "BdbQuit":
        text = "the debugger cannot read from the keyboard here; use print()"
    fail(text)


def installation() -> dict[str, Any]:
    """What a sandbox must show. Outside a virtual environment, links to the interpreter may lead through any folder."""
    return {"executable": sys.executable if sys.prefix != sys.base_prefix else os.path.realpath(sys.executable),
            "numpy_folder": os.path.dirname(os.path.dirname(np.__file__)),
            "prefixes": [sys.prefix, sys.base_prefix, os.path.realpath(sys.base_prefix)]}


def main() -> None:
    api = sys.modules["ringside"] = type(sys)("ringside")
    vars(api).update(Comm=Comm, Model=Model, Request=Request)
    vars(sys).update(stdout=LimitedOutput(), stderr=LimitedOutput())
    tell(READY, json.dumps(installation()).encode())
    description = json.loads(listen()[-1])
    if description["numpy2_promotion"] and np.__version__.startswith("1.") and "_set_promotion_state" in vars(np):
        vars(np)["_set_promotion_state"]("weak")
    program = Program(description)
    sys.meta_path.insert(0, program)
    while True:
        try:
            tell(DONE, run(program))
        except BaseException as error:
            sys.settrace(None)
            report(error, program)


if __name__ == "__main__":
    main()
