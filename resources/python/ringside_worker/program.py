# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads a user's files."""
import json
import os
import random
import sys
from collections.abc import Callable
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, cast

import numpy as np
from ringside_source.source import Source, error_text
from ringside_source.trial import notebook_plans

from .channel import DOUBT, tell


class Program:
    """The user's file, and the importer of its modules. They arrive as text, so no rank reads the user's folder."""

    def __init__(self, description: dict[str, Any]) -> None:
        self.file: str = description["file"]
        self.source: str = description["source"]
        self.modules: dict[str, str] = description["modules"]
        self.function: str = description["function"]
        self.library: str = description["library"]
        self._plan: dict[str, Any] | None = json.loads(description["notebook_plan"] or "null")
        self._sources: dict[str, Source] = {}
        self._imported: list[str] = []
        self._module: ModuleType | None = None

    def parsed(self, file: str) -> Source:
        if file not in self._sources:
            self._sources[file] = Source(self.source if file == self.file else self.modules[file], file)
            if self._plan and file == self.file:
                self._sources[file].follow(self._plan)
        return self._sources[file]

    def load(self, root: str) -> ModuleType:
        """Runs the file, which should define `root`."""
        if self._module and self._plan and self._plan["loads_once"]:
            return self._module
        for name in self._imported:
            sys.modules.pop(name, None)
        self._imported.clear()
        module = self._module = sys.modules["submission"] = ModuleType("submission")
        vars(module).update(__file__=os.path.abspath(self.file), __package__="submission", __path__=[])
        tracer = sys.gettrace()
        sys.settrace(None if self._plan else tracer)  # the trial has shown that these statements end
        self._run(self.file, module, [root])
        sys.settrace(tracer)
        self.parsed(self.file).require(root, vars(module))
        return module

    def notebook_plans(self, keep_alive: Callable[[], None]) -> list[dict[str, Any]]:
        roots = [self.function or "allreduce", "step"]
        return notebook_plans(self.parsed(self.file), roots, lambda: self.load(roots[0]), keep_alive)

    def explanation(self, error: BaseException) -> str:
        """Why a name is undefined; empty if no statement has failed to set it."""
        causes = (source.cause_of(error) for source in self._sources.values())
        return next((error_text(cause) for cause in causes if cause is not error), "")

    def _run(self, file: str, module: ModuleType, roots: list[str] | None = None) -> None:
        source = self.parsed(file)
        source.run(vars(module), roots or ())
        if doubt := source.doubt(roots, vars(module)):
            tell(DOUBT, doubt[:500].encode(errors="replace"))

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
            self._run(file, module)


def seed_generators(rank: int) -> None:
    """NumPy's generators take their entropy from randbits when they get no seed."""
    random.seed(rank)
    np.random.seed(rank)
    vars(np.random.bit_generator).update(randbits=random.Random(rank).getrandbits)
