# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls the user's function whenever the parent asks for it."""
import functools
import gc
import importlib.util
import json
import os
import site
import sys
from collections.abc import Callable
from types import ModuleType
from typing import Any

import numpy as np

from .channel import DONE, FORK, MODEL, READY, TRIAL, WARNING, call, current_line, fail, listen, outgoing, tell
from .comm import Comm, PointToPoint, Request
from .errors import report
from .fork_server import can_fork, fork_rank
from .limits import LimitedOutput, line_counter
from .model import Model
from .program import Program, seed_generators


def user_function(program: Program, rank: int, name: str, parameters: str) -> Any:
    """Loads the file in step 0, so that state carries over between steps but not between tests."""
    if call.step == 0:
        seed_generators(rank)
        program.load(name)
    function = getattr(sys.modules["submission"], name, None)
    if not callable(function):
        current_line[0] = 0
        fail(f"the file must define the function {name}({parameters})")
    return function


def comm_allreduce(program: Program, rank: int, size: int, grad: Any) -> Any:
    function = user_function(program, rank, program.function or "allreduce", "comm, grad")
    returned = function(PointToPoint(rank, [*range(size)]), grad)
    if isinstance(returned, np.ndarray) and not np.array_equal(returned, grad):
        tell(WARNING, b"the returned array is ignored; leave the sum in grad, for example with grad[:] = result")
    return grad


def keep_alive() -> None:
    tell(TRIAL)
    outgoing.flush()


def run(program: Program, allreduce: Callable[[int, int, Any], Any]) -> bytes:
    operation, rank, size, call.step, values = listen()
    call.number += 1
    call.requests = call.printed = current_line[0] = 0
    if operation == TRIAL:
        return json.dumps(program.notebook_plans(keep_alive)).encode()
    sys.settrace(line_counter(program.file, program.modules))
    if operation == MODEL:
        user_function(program, rank, "step", "comm, model")(Comm(rank, [*range(size)]), Model(json.loads(values)))
        return b""
    return bytes(allreduce(rank, size, np.frombuffer(values, np.float32).copy()).tobytes())


def installation() -> dict[str, Any]:
    """What a sandbox must show. Outside a virtual environment, links to the interpreter may lead through any folder."""
    torch = importlib.util.find_spec("torch")
    return {"executable": sys.executable if sys.prefix != sys.base_prefix else os.path.realpath(sys.executable),
            "numpy_folder": os.path.dirname(os.path.dirname(np.__file__)),
            "torch_folder": os.path.dirname(os.path.dirname(torch and torch.origin or "")),
            "user_site": site.getusersitepackages() if site.ENABLE_USER_SITE else "",
            "prefixes": [sys.prefix, sys.base_prefix, os.path.realpath(sys.base_prefix)]}


def await_program() -> Any:
    """Until it gets a program, an interpreter forks ranks on request. Each of them then waits here too."""
    tell(READY, json.dumps(installation() | {"fork_server_pid": os.getpid() if can_fork() else 0}).encode())
    while True:
        operation, launcher, _, _, payload = listen()
        if operation != FORK:
            return json.loads(payload)
        if fork_rank(launcher, payload):
            tell(READY)


def main(imports_torch: bool) -> None:
    if imports_torch:
        importlib.import_module("torch.distributed")
    gc.freeze()
    gc.enable()
    api = sys.modules["ringside"] = ModuleType("ringside")
    vars(api).update(Comm=Comm, Model=Model, Request=Request)
    vars(sys).update(stdout=LimitedOutput(), stderr=LimitedOutput())
    description = await_program()
    if description["numpy2_promotion"] and np.__version__.startswith("1.") and "_set_promotion_state" in vars(np):
        vars(np)["_set_promotion_state"]("weak")
    program = Program(description)
    allreduce: Callable[[int, int, Any], Any] = functools.partial(comm_allreduce, program)
    if program.library != "comm":
        from .library_allreduce import LibraryAllreduce
        allreduce = LibraryAllreduce(program)
    sys.meta_path.insert(0, program)
    while True:
        try:
            tell(DONE, run(program, allreduce))
        except BaseException as error:
            sys.settrace(None)
            report(error, program)
