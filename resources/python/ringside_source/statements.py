# SPDX-License-Identifier: GPL-3.0-or-later
"""Splits Python source into top-level statements, and finds the global names that each reads and writes."""
import __future__

import ast
import dis
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from types import CodeType

CELL_MARKER = "# %% cell "  # as engine/submissions/notebook.cpp writes it
LAZY_ANNOTATIONS = __future__.annotations.compiler_flag
MUTATORS = {"append", "extend", "insert", "add", "update", "setdefault"}


def instructions_in(code: CodeType) -> Iterator[dis.Instruction]:
    yield from dis.get_instructions(code)
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from instructions_in(constant)


class Statement:
    def __init__(self, node: ast.stmt, file: str, cell: int = 0, flags: int = 0) -> None:
        self.node, self.file, self.cell, self.flags = node, file, cell, flags
        self.is_import = isinstance(node, (ast.Import, ast.ImportFrom))
        self.is_definition = isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef))
        self.syntax_error: SyntaxError | None = None
        try:
            self.code = self.compiled(flags)
        except SyntaxError as error:  # such as a return outside a function
            self.syntax_error, self.code = error, compile("", file, "exec")

    def compiled(self, flags: int) -> CodeType:
        code: CodeType = compile(ast.Module([self.node], []), self.file, "exec", flags, dont_inherit=True)
        return code

    def _names(self, instructions: Iterable[dis.Instruction], *operations: str) -> set[str]:
        return {item.argval for item in instructions if item.opname in operations} - {"__annotations__"}

    @cached_property
    def reads(self) -> set[str]:
        """Also in the functions that it defines."""
        return self._names(instructions_in(self.code), "LOAD_NAME", "LOAD_GLOBAL")

    @cached_property
    def binds(self) -> set[str]:
        """A star import binds the name "*"."""
        if isinstance(self.node, ast.ImportFrom) and self.node.names[0].name == "*":
            return {"*"}
        if isinstance(self.node, (ast.FunctionDef, ast.ClassDef)):
            return {self.node.name}
        return self._names(dis.get_instructions(self.code), "STORE_NAME", "STORE_GLOBAL")

    @cached_property
    def modifies(self) -> set[str]:
        """The variables whose items or attributes it visibly changes, and those that its functions assign."""
        names = {part.value.id for part in ast.walk(self.node)
                 if isinstance(part, (ast.Attribute, ast.Subscript)) and isinstance(part.value, ast.Name)
                 and (isinstance(part.ctx, ast.Store) or getattr(part, "attr", "") in MUTATORS)}
        return names & self.reads | self._names(instructions_in(self.code), "STORE_GLOBAL")

    @cached_property
    def writes(self) -> set[str]:
        """When it runs, without the effects of the functions that it calls."""
        return self.binds if self.is_definition else self.binds | self.modifies


def cells_of(source: str) -> list[str]:
    """Each is padded with blank lines, so that its line numbers are those of the whole source."""
    starts = [match.start() for match in re.finditer(rf"(?m)^{CELL_MARKER}\d+$", source)]
    return ["\n" * source.count("\n", 0, start) + source[start:end]
            for start, end in zip(starts, [*starts[1:], len(source)])]


def single_imports(node: ast.stmt) -> list[ast.stmt]:
    """One statement per imported name, so that a missing one does not affect the others."""
    if isinstance(node, ast.Import):
        return [ast.copy_location(ast.Import([name]), node) for name in node.names]
    if isinstance(node, ast.ImportFrom):
        return [ast.copy_location(ast.ImportFrom(node.module, [name], node.level), node) for name in node.names]
    return [node]


def invalid_cell(text: str, error: SyntaxError, file: str, cell: int) -> Statement:
    statement = Statement(ast.Pass(lineno=error.lineno or 1, col_offset=0), file, cell)
    statement.syntax_error = error
    statement.binds = set(re.findall(r"(?m)^(?:def|class) +(\w+)", text))
    return statement


def parse_statements(source: str, file: str) -> list[Statement]:
    """Raises SyntaxError, except for a notebook, where an invalid cell becomes one statement with the error."""
    is_notebook = source.startswith(CELL_MARKER)
    statements, flags = [], 0
    for cell, text in enumerate(cells_of(source) if is_notebook else [source]):
        try:
            body = ast.parse(text, file).body
        except SyntaxError as error:
            if not is_notebook:
                raise
            statements.append(invalid_cell(text, error, file, cell))
            continue
        for node in (part for whole in body for part in single_imports(whole)):
            statements.append(Statement(node, file, cell, flags))
            if isinstance(node, ast.ImportFrom) and (node.module, node.names[0].name) == ("__future__", "annotations"):
                flags = LAZY_ANNOTATIONS
    return statements


def dependencies(writes: dict[Statement, set[str]], roots: Iterable[str]) -> set[str]:
    """The names that the roots depend on, including themselves."""
    needed = set(roots)
    while added := {name for statement, names in writes.items() if names & needed for name in statement.reads} - needed:
        needed |= added
    return needed
