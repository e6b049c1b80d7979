# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports Ringside's packages from source text, because the program embeds them and installs no files."""
import sys
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any


class Importer:
    def __init__(self, sources: dict[str, str]) -> None:
        self._sources = {name.removesuffix(".__init__"): text for name, text in sources.items()}

    def find_spec(self, name: str, *_: Any) -> ModuleSpec | None:
        loader: Any = self
        return ModuleSpec(name, loader, is_package="." not in name) if name in self._sources else None

    def create_module(self, _: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        exec(compile(self._sources[module.__name__], f"<{module.__name__}>", "exec"), vars(module))


def install(sources: dict[str, str]) -> None:
    """`sources` has the text of each module, by its full name."""
    finder: Any = Importer(sources)
    sys.meta_path.insert(0, finder)
