# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the Python with PyTorch for the tests that need it."""
import os
import shutil
import subprocess
import unittest
from pathlib import Path

INSTALLED = Path(os.environ.get("HOME", "/")) / ".cache/ringside/pytorch/bin/python3"
PROBE = "import importlib.metadata as m; exit([int(n) for n in m.version('torch').split('.')[:2]] < [2, 10])"


def has_pytorch(python):
    if Path(python) == INSTALLED and (INSTALLED.parents[1] / "packages.txt").exists():  # marks a finished installation
        return True
    return subprocess.run([python, "-c", PROBE], capture_output=True).returncode == 0


def find_python():
    """$RINGSIDE_TEST_PYTORCH, that of packaging/install_pytorch.sh, or python3."""
    for python in (os.environ.get("RINGSIDE_TEST_PYTORCH"), INSTALLED, "python3"):
        path = python and shutil.which(python)
        if path and has_pytorch(path):
            return path
    if os.environ.get("RINGSIDE_REQUIRE_TOOLS"):
        raise SystemExit("PyTorch is required: run packaging/install_pytorch.sh")
    return None


TORCH_PYTHON = find_python()
needs_pytorch = unittest.skipUnless(TORCH_PYTHON, "needs PyTorch; packaging/install_pytorch.sh installs it")
