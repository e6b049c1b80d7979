# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the allreduce in a file that was not written for Ringside, and the statements that it needs."""
import ast
import re
from dataclasses import dataclass

from ringside_source.statements import Statement, dependencies

from .channel import fail

# A parameter's role, by its name in lower case without underscores.
ROLES = {"comm": r"(mpi)?comm(unicator|world)?|dist", "group": r"(process)?group|pg",
         "rank": r"(my|local|world|global|proc|node|worker)?(rank|id)|r|me|pid",
         "size": r"(world|comm|group|ring)?size|world|ws?|p|(n|num)(of)?(ranks?|procs?|processes|workers|nodes|gpus?)",
         "op": r"(reduce)?(op|operator|operation|func|fn)", "device": "device", "dtype": "dtype",
         "datatype": r"(mpi|data)d?type", "length": r"count|length|numel|(array|tensor|data|vector)(size|len|length)",
         "left": r"(left|prev|previous)(rank|neighbou?r)?", "right": r"(right|next)(rank|neighbou?r)?", "tag": "tag",
         "output": r"(recv|receive|out|res|dst|dest|rbuf|target|global|reduced|total)\w*"}
ALLREDUCE = re.compile(r"all_?reduce|ring_?(reduce|sum|avg|average|mean)", re.IGNORECASE)
DRIVER = re.compile(r"(^|_)(test|run|bench|benchmark|check|verify|demo|main|time|measure|worker|init|plot)(_|$)")
SENDS = {"send", "isend", "ssend", "issend", "sendrecv", "sendrecv_replace", "batch_isend_irecv"}


def role_of(parameter: str) -> str | None:
    name = parameter.replace("_", "").lower()
    return next((role for role, pattern in ROLES.items() if re.fullmatch(pattern, name)), None)


def called_names(node: ast.AST) -> set[str]:
    """Methods and functions of modules have a leading dot."""
    callees = (call.func for call in ast.walk(node) if isinstance(call, ast.Call))
    return {f".{callee.attr}" if isinstance(callee, ast.Attribute) else getattr(callee, "id", "") for callee in callees}


@dataclass
class Function:
    node: ast.FunctionDef
    owner: str = ""  # the class of a method

    @property
    def name(self) -> str:
        return f"{self.owner}.{self.node.name}".lstrip(".")

    @property
    def parameters(self) -> list[str]:
        arguments = self.node.args
        return [item.arg for item in (*arguments.posonlyargs, *arguments.args, *arguments.kwonlyargs)
                if item.arg not in ("self", "cls")]

    def takes_array(self) -> bool:
        return any(role_of(name) in (None, "output") for name in self.parameters)

    def sends(self) -> bool:
        return any(name.lstrip(".").lower() in SENDS for name in called_names(self.node))

    def is_wrapper(self) -> bool:
        """Of the library's own allreduce."""
        return bool(called_names(self.node) & {".all_reduce", ".Allreduce", ".allreduce"}) and not self.sends()


def functions_in(statements: list[Statement]) -> list[Function]:
    found: dict[tuple[str, str], Function] = {}
    for statement in (one.node for one in statements):
        owner, nodes = (statement.name, statement.body) if isinstance(statement, ast.ClassDef) else ("", [statement])
        found |= {(owner, node.name): Function(node, owner) for node in nodes if isinstance(node, ast.FunctionDef)}
    return list(found.values())


def choose_function(statements: list[Statement], wanted: str) -> Function:
    functions = functions_in(statements)
    for one in statements:
        if one.syntax_error and any(map(ALLREDUCE.search, one.binds - {item.name for item in functions})):
            raise one.syntax_error
    if wanted:
        chosen = ([item for item in functions if item.name == wanted]
                  or [item for item in functions if item.node.name == wanted])
        if not chosen:
            fail(f"the file defines no function {wanted}, only {', '.join(item.name for item in functions) or 'none'}")
    else:
        functions = [item for item in functions if item.takes_array() and not DRIVER.search(item.node.name)]
        chosen = ([item for item in functions if ALLREDUCE.search(item.name) and ALLREDUCE.search(item.node.name)]
                  or [item for item in functions if ALLREDUCE.search(item.name) and item.node.name[0] != "_"]
                  or [item for item in functions if item.sends()])
        if not chosen:
            fail("the file must define a function with allreduce in its name that takes an array, or name another "
                 "one with --function")
        chosen = [item for item in chosen if not item.is_wrapper()] or chosen
        helpers = {name.lstrip(".") for item in chosen for name in called_names(item.node) - {item.node.name}}
        chosen = [item for item in chosen if re.search(r"(^|[_.])ring|Ring", item.name)] or chosen
        chosen = [item for item in chosen if item.node.name not in helpers] or chosen
    if len(chosen) > 1:
        fail(f"the file has several allreduces: {', '.join(item.name for item in chosen)}. Name one with --function")
    return chosen[0]


def is_main_block(node: ast.stmt) -> bool:
    return isinstance(node, ast.If) and bool(re.fullmatch(r"__name__ == '__main__'|'__main__' == __name__",
                                                          ast.unparse(node.test)))


def required_statements(statements: list[Statement], root: str) -> list[Statement]:
    """Leaves out tests, plots and the imports for them. Of a __main__ block, it keeps only assignments and imports of
    global variables that the function needs and that nothing else sets."""
    writes = {one: set(one.writes) for one in statements if not is_main_block(one.node)}
    for one, names in writes.items():
        decorators = getattr(one.node, "decorator_list", [])
        called = one.reads if isinstance(one.node, ast.Expr) else {
            part.id for decorator in decorators for part in ast.walk(decorator) if isinstance(part, ast.Name)}
        names.update(*(other.modifies for other in statements
                       if other.is_definition and other.binds & called - {root}))
    defined = set().union(*writes.values())
    for block in statements:
        for node in block.node.body if isinstance(block.node, ast.If) and is_main_block(block.node) else ():
            if isinstance(node, (ast.Assign, ast.Import, ast.ImportFrom)):
                inner = Statement(node, block.file, block.cell, block.flags)
                writes[inner] = inner.writes - defined
    needed = dependencies(writes, [root]) | {"*"}
    return sorted((one for one, names in writes.items() if names & needed),
                  key=lambda one: (one.node.lineno, one.node.col_offset))
