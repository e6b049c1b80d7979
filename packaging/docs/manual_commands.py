# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the commands of a page of the manual, for its test and for its pictures.

A `sh` block is a script. In a `console` block, commands start with "$ ", and the other lines are some of the lines
that they print. There, "..." stands for any text.
"""
import re
from dataclasses import dataclass


@dataclass(frozen=True)
class Command:
    text: str
    shown: tuple[str, ...] | None = None
    """None in a `sh` block."""

    def missing_lines(self, printed: str) -> list[str]:
        """The shown lines that the command did not print."""
        lines = [" ".join(line.split()) for line in printed.splitlines()]
        patterns = {line: ".*".join(re.escape(part) for part in " ".join(line.split()).split("..."))
                    for line in self.shown or ()}
        return [line for line, pattern in patterns.items() if not any(re.fullmatch(pattern, one) for one in lines)]


def commands_of(page: str) -> list[Command]:
    """A loop is one command."""
    commands: list[Command] = []
    for kind, block in re.findall(r"(?ms)^```(sh|console)\n(.*?)^```", page):
        if kind == "sh":
            commands += map(Command, re.findall(r"(?m)^(for .*\n(?:.*\n)*?done|(?:.*\\\n)*.+)$", block))
        else:
            commands += [Command(text, tuple(shown.splitlines()))
                         for text, shown in re.findall(r"(?m)^\$ ((?:.*\\\n)*.+)\n((?:(?!\$ ).*\n)*)", block)]
    return commands
