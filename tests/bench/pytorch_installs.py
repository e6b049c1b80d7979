# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds Python interpreters that have PyTorch, and installs conda-forge's current version."""

import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

ENVIRONMENT = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ringside-bench/pytorch"
PROBE = """
import torch, torch.distributed
assert torch.distributed.is_gloo_available()
print(torch.__version__, torch.__file__, sep="\\n")
"""


@dataclass(frozen=True)
class PyTorch:
    python: str
    version: str
    package: str

    @property
    def release(self) -> tuple[int, ...]:
        return tuple(int(part) for part in self.version.split(".")[:2])


def probe(python: str) -> PyTorch | None:
    try:
        done = subprocess.run([python, "-c", PROBE], capture_output=True, text=True, check=True)
    except (OSError, subprocess.CalledProcessError):
        return None
    return PyTorch(python, *done.stdout.splitlines()[-2:])


def conda_forge() -> PyTorch | None:
    """Creates ENVIRONMENT on first use. Delete that folder to get a newer version."""
    python = str(ENVIRONMENT / "bin/python")
    if found := probe(python):
        return found
    if not shutil.which("micromamba"):
        print("conda-forge's PyTorch is not used: install micromamba, or pass --python.", file=sys.stderr)
        return None
    print(f"Installing conda-forge's PyTorch in {ENVIRONMENT}", file=sys.stderr)
    options = ["--yes", "--quiet", "--prefix", str(ENVIRONMENT), "--override-channels", "--channel", "conda-forge"]
    subprocess.run(["micromamba", "create", *options, "pytorch-cpu", "numpy"], stdout=sys.stderr)
    if not (found := probe(python)):
        print("conda-forge's PyTorch is not used: the installation failed.", file=sys.stderr)
    return found


def find_pytorch(pythons: list[str] | None = None) -> list[PyTorch]:
    """The distinct installations, oldest first. With `pythons`, only those are used and nothing is installed."""
    if pythons:
        found = [probe(python) or sys.exit(f"{python} is not a Python with PyTorch and gloo.") for python in pythons]
    else:
        folders = {Path(folder).resolve() for folder in [*os.get_exec_path(), "/usr/bin"]}
        candidates = sorted({sys.executable, *(str(folder / "python3") for folder in folders)})
        found = [install for install in [*map(probe, candidates), conda_forge()] if install]
    return sorted({install.package: install for install in found}.values(), key=lambda install: install.release)
