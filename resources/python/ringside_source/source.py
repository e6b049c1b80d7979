# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a file or a notebook statement by statement, and carries on where this machine lacks something."""
import builtins
import contextlib
import io
from collections.abc import Callable, Iterable
from typing import Any

from .statements import CELL_MARKER, LAZY_ANNOTATIONS, Statement, dependencies, parse_statements

Namespace = dict[str, Any]


class DiscardedOutput(io.StringIO):
    def write(self, text: str) -> int:
        return len(text)


def error_text(error: BaseException) -> str:
    return f"{type(error).__name__}: {error.msg if isinstance(error, SyntaxError) else error}".removesuffix(": ")


def is_missing_resource(error: BaseException) -> bool:
    """Whether a library, a file or the network is absent, which says nothing about the code."""
    return isinstance(error, (ImportError, OSError))


class Source:
    """A statement is skipped if it lacks a library, a file or the result of another skipped one. After any other error,
    the rest of that cell only defines functions, classes and new names. A file counts as one cell once it has defined
    what is to be tested; an error before that ends it."""

    def __init__(self, text: str, file: str) -> None:
        self.is_notebook = text.startswith(CELL_MARKER)
        self.statements = parse_statements(text, file)
        self.omitted: dict[Statement, str] = {}  # with the reason; they are not even started
        self.on_statement: Callable[[Statement | None], None] = lambda _: None  # None marks the end of one
        # Of the latest run:
        self.unset: dict[str, BaseException] = {}  # why a statement did not set a name
        self._skipped: dict[Statement, BaseException] = {}

    def follow(self, plan: dict[str, Any]) -> None:
        """`plan` is one of trial.notebook_plans()."""
        self.omitted = {self.statements[index]: reason for index, reason in plan["omitted"]}

    def run(self, namespace: Namespace, roots: Iterable[str] = ()) -> None:
        self.unset, self._skipped = {}, {}
        failed_cell = None
        with contextlib.ExitStack() as stack:
            if self.is_notebook:
                stack.enter_context(contextlib.redirect_stdout(DiscardedOutput()))
                stack.enter_context(contextlib.redirect_stderr(DiscardedOutput()))
            for statement in self.statements:
                if statement.cell == failed_cell and not statement.is_definition and (
                        not statement.binds or statement.binds & namespace.keys()):
                    continue
                if not (error := self._error_of(statement, namespace)):
                    continue
                if is_missing_resource(error) or self._follows_from_skipped(error):
                    self._skipped[statement] = self.cause_of(error)
                    if (statement.is_definition or statement.is_import) and statement not in self.omitted:
                        for name in statement.binds:  # an earlier version must not stand in for it
                            namespace.pop(name, None)
                elif self.is_notebook or namespace.keys() & roots:
                    failed_cell = statement.cell
                else:
                    raise error
                self.unset |= dict.fromkeys(statement.binds, self.cause_of(error))

    def cause_of(self, error: BaseException) -> BaseException:
        """For an undefined name, the error of the statement that would have set it."""
        if isinstance(error, NameError):
            return self.unset.get(error.name or "") or self.unset.get("*") or error
        return error

    def require(self, name: str, namespace: Namespace) -> None:
        """Raises the error that has left the name undefined, if there was one."""
        if name not in namespace and name in self.unset:
            raise self.unset[name]

    def needed_names(self, roots: Iterable[str]) -> set[str]:
        return dependencies({statement: statement.writes for statement in self.statements}, roots)

    def doubt(self, roots: Iterable[str] | None, namespace: Namespace) -> str:
        """Why a failure of the roots, by default all functions and classes, may not be the author's fault. Empty if
        they depend on no skipped statement."""
        if not self._skipped:
            return ""
        definitions = (name for one in self.statements if one.is_definition for name in one.binds)
        needed = self.needed_names(roots or definitions)
        lacks_root = roots and not namespace.keys() & roots
        if needed - namespace.keys() - vars(builtins).keys():
            needed.add("*")
        return next((f"{statement.file}:{statement.node.lineno} cannot run here ({error_text(error)})"
                     for statement, error in self._skipped.items() if lacks_root or statement.writes & needed), "")

    def _follows_from_skipped(self, error: BaseException) -> bool:
        return isinstance(error, NameError) and self.cause_of(error) in self._skipped.values()

    def _error_of(self, statement: Statement, namespace: Namespace) -> BaseException | None:
        if statement in self.omitted:
            return TimeoutError(self.omitted[statement])
        if statement.syntax_error:
            return statement.syntax_error
        self.on_statement(statement)
        try:
            try:
                exec(statement.code, namespace)
            except NameError as error:
                if not statement.is_definition or not self._follows_from_skipped(error):
                    raise
                exec(statement.compiled(LAZY_ANNOTATIONS), namespace)  # the name may be only in a type hint
        except BaseException as error:
            return error
        finally:
            self.on_statement(None)
        return None
