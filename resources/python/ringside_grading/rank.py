# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a submission as one rank, for one case after the other."""
import contextlib
import importlib
import io
import os
import random
import re
import sys
import tempfile
import traceback
from collections.abc import Iterator, Sequence
from pathlib import Path
from types import ModuleType
from typing import Any, NoReturn
from unittest import mock

import torch
import torch.distributed as dist
from ringside_script import torch_hooks
from ringside_script.channel import Channel
from ringside_script.rank_processes import rank_variables
from ringside_script.session import Session, flush_output
from ringside_source.source import Source, error_text
from ringside_source.trial import notebook_plans
from torch.utils._python_dispatch import _disable_current_modes

from .case import Case, encode_result, load_module

CASES_FILE = "<cases.py>"  # with this name, errors are attributed to the submission's lines
FOLDER_PREFIX = "submission-"


def deserialized(data: bytes) -> Any:
    with _disable_current_modes():
        return torch.load(io.BytesIO(data), weights_only=False)


def refuse_in_cell(*_: Any, **__: Any) -> NoReturn:
    raise ConnectionError("while a notebook is graded, its cells cannot communicate or replace the process group")


class GradedSession(Session):
    """Also says which libraries stand between the submission and each of its requests."""

    runs_cells = False

    def start(self, call: dict[str, Any], data: Sequence[memoryview], work: Any) -> tuple[int, bool]:
        if self.runs_cells:
            refuse_in_cell()
        modules: dict[str, None] = {}
        for frame, _ in traceback.walk_stack(sys._getframe()):
            file = frame.f_code.co_filename
            if file == CASES_FILE or self.places.is_own(file):
                break
            if not file.startswith("<"):
                modules[frame.f_globals.get("__name__", "")] = None
        for module in modules:
            self.send({"op": "caller", "module": module, "place": self.places.current().text})
        return super().start(call, data, work)

    @staticmethod
    def _traceback(error: BaseException) -> str:
        return re.sub(f'File "[^"]*/{FOLDER_PREFIX}[^/"]*/', 'File "', Session._traceback(error))


class Rank:
    def __init__(self, channel: Channel, first_command: dict[str, Any]) -> None:
        self._channel = channel
        self._folder = tempfile.mkdtemp(prefix=FOLDER_PREFIX, dir=os.getcwd())
        for name, source in first_command["files"].items():
            Path(self._folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(self._folder, name).write_text(source, encoding="utf-8")
        self._file = os.path.join(self._folder, first_command["file"])
        self._session = GradedSession(self._file, channel)
        torch_hooks.install(self._session)
        sys.path.append(self._folder)
        importlib.invalidate_caches()
        vars(os).update(_exit=lambda code: self._session.fail(SystemExit(code)))  # Ringside would take it for a kill
        self._source: Source | None = None
        self._module: ModuleType | None = None

    def handle(self, command: dict[str, Any], data: bytes) -> None:
        case = Case(command["workers"], command["options"], command["rank"])
        self._session.restart(self._channel)
        os.environ.update(rank_variables(command["rank"], case.workers, case.workers))
        torch.manual_seed(command["rank"])
        random.seed(command["rank"])
        dist.init_process_group("gloo")
        if command["op"] == "trial":
            return self._try_notebook(command)
        try:
            cases = load_module("ringside_cases", command["cases"], CASES_FILE)
            with self._session.meter:
                result = cases.run(case, self._load_submission(command), deserialized(data), self._batches())
            self._session.meter.flush()
            self._channel.send({"op": "result", "reported": case.reported}, [memoryview(encode_result(result))])
            dist.destroy_process_group()
        except BaseException as error:
            if isinstance(error, ModuleNotFoundError):
                self._doubt(f"{self._session.places.of_error(error).text} cannot run here ({error_text(error)})")
            self._session.fail(error)
        flush_output()
        self._channel.send({"op": "exit", "stopped": False, "uncounted": {}})
        self._channel.flush()

    def _parsed(self, command: dict[str, Any]) -> Source:
        self._source = self._source or Source(command["files"][command["file"]], self._file)
        return self._source

    def _try_notebook(self, command: dict[str, Any]) -> None:
        def load() -> None:
            self._session.restart(None)
            self._load_submission(command)
        plans = notebook_plans(self._parsed(command), [command["defines"]], load)
        dist.destroy_process_group()
        self._channel.send({"op": "plans", "plans": plans})
        self._channel.flush()

    def _doubt(self, text: str) -> None:
        if text:
            self._session.send({"op": "doubt", "text": text.replace(self._folder + "/", "")[:500]})

    def _load_submission(self, command: dict[str, Any]) -> ModuleType:
        """Again for each case, so that none depends on those before it."""
        source, root = self._parsed(command), command["defines"]
        if plan := command.get("notebook_plan"):
            source.follow(plan)
            if self._module and plan["loads_once"]:
                return self._module
        for name in command["files"]:
            name = name.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
            if (getattr(sys.modules.get(name), "__file__", None) or "").startswith(self._folder):
                del sys.modules[name]
        module = self._module = sys.modules["submission"] = ModuleType("submission")
        module.__file__ = self._file
        with contextlib.ExitStack() as stack:
            if source.is_notebook:
                stack.enter_context(mock.patch.object(self._session, "runs_cells", True))
                stack.enter_context(mock.patch.multiple(dist, init_process_group=refuse_in_cell,
                                                        destroy_process_group=refuse_in_cell))
            source.run(vars(module), [root])
        self._doubt(source.doubt([root], vars(module)))
        source.require(root, vars(module))
        if not hasattr(module, root):
            raise NameError(f"{command['file']} must define {command['defines']}")
        return module

    def _batches(self) -> Iterator[Any]:
        """Asking for a batch ends the step before it."""
        while True:
            self._session.mark_step()
            self._channel.send({"op": "batch"})
            if not (data := self._channel.receive()):
                return
            yield deserialized(data)
