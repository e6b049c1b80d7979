# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy on each source alone, with flags taken from a unity build with precompiled headers."""
import hashlib
import json
import os
import re
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path


def preprocessor_flags(command: str) -> list[str]:
    """Keeps the flags that affect parsing, except the precompiled header."""
    arguments = shlex.split(command)
    return [argument for previous, argument in zip(arguments, arguments[1:])
            if previous == "-isystem" or argument.startswith(("-isystem", "-I", "-D", "-U", "-std=", "-fPI", "-m"))]


def compile_commands(build: Path) -> dict[Path, str]:
    """The command of each C++ source, including those inside unity files."""
    commands = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        file = Path(entry["file"])
        sources = re.findall(r'#include "(.+)"', file.read_text()) if file.parent.name == "Unity" else [file]
        commands.update({Path(source).resolve(): entry["command"] for source in sources})
    return {source: command for source, command in commands.items() if source.suffix == ".cpp"}


def cache_directory() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ringside"


@cache
def digest(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()


class ClangTidy:
    """Lints files relative to the working directory.

    Clean results are cached by the tool's version, its configuration and flags, and the content of the file and of
    every header that it includes. Paths in the key are relative, so that clones share the cache.
    """

    def __init__(self, program: str, build: Path) -> None:
        self.program = program
        self.commands = compile_commands(build)
        self.cache = cache_directory() / "clang-tidy-results"
        self.cache.mkdir(parents=True, exist_ok=True)
        self.version = subprocess.check_output([program, "--version"], text=True)

    def flags_for(self, file: Path) -> list[str]:
        """A file that the build does not list borrows the longest command of the nearest directory."""
        path = file.resolve()
        # The playground's Qt subset is built without Qt, which the sources beside it need.
        usable = {source: command for source, command in self.commands.items()
                  if source == path or "qt-subset.dir" not in command}
        for scope in (path, *path.parents):
            if found := [command for source, command in usable.items() if source.is_relative_to(scope)]:
                return ["-xc++", f"-I{Path.cwd()}", *preprocessor_flags(max(found, key=len))]
        raise SystemExit("lint: compile_commands.json lists no C++ source")

    def includes(self, file: Path) -> list[Path]:
        """The file and all headers that it includes; empty if preprocessing fails."""
        done = subprocess.run(["c++", "-M", *self.flags_for(file), str(file)], capture_output=True, text=True)
        names = [] if done.returncode else shlex.split(done.stdout.replace("\\\n", " "))[1:]
        return [Path(name).resolve() for name in names]

    def cache_key(self, file: Path, arguments: list[str], includes: list[Path]) -> str:
        configurations = [path for folder in file.parents if (path := folder / ".clang-tidy").exists()]
        inputs = [self.version, *arguments, *(f"{path} {digest(path)}" for path in configurations + includes)]
        return hashlib.sha256("\0".join(inputs).replace(str(Path.cwd()), ".").encode()).hexdigest()

    def check(self, file: Path, headers: list[Path]) -> str:
        """Diagnostics in `file` and in those of `headers` that it includes."""
        includes = self.includes(file)
        reported = "|".join(re.escape(str(header)) for header in headers if header.resolve() in includes)
        arguments = ["--quiet", "--warnings-as-errors=*",
                     f"--header-filter=/({reported})$" if reported else "--header-filter=^$",
                     str(file), "--", *self.flags_for(file), "-w"]
        stamp = self.cache / self.cache_key(file, arguments, includes)
        if includes and stamp.exists():
            return ""
        done = subprocess.run([self.program, *arguments], capture_output=True, text=True)
        if done.returncode:
            return done.stdout or f"{file}: clang-tidy failed\n{done.stderr}"
        stamp.touch()
        return ""

    def check_all(self, files: list[Path], jobs: int) -> str:
        """A header is linted through its source file, or alone if it has none among `files`."""
        def has_source(header: Path) -> bool:
            source = header.with_suffix(".cpp")
            return source in files and f'{header.name}"' in source.read_text()

        headers = [file for file in files if file.suffix == ".h"]
        units = [file for file in files if file not in headers or not has_source(file)]
        with ThreadPoolExecutor(jobs) as pool:
            return "".join(pool.map(lambda file: self.check(file, headers), units))
