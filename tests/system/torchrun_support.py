# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs small PyTorch scripts under ringside-cli torchrun and under the real torchrun."""
import functools
import json
import os
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path

from preloaded_python import preloaded_python
from pytorch_support import TORCH_PYTHON

CLI = os.environ["RINGSIDE_CLI"]
HEAD = ("import os, torch, torch.distributed as dist\n"
        "dist.init_process_group('gloo'); rank, size = dist.get_rank(), dist.get_world_size()\n")


@functools.cache
def shared_python():
    """Imports PyTorch once for all tests of a module."""
    unittest.addModuleCleanup(shared_python.cache_clear)
    return unittest.enterModuleContext(preloaded_python(TORCH_PYTHON)) if TORCH_PYTHON else ""


class ScriptTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {**os.environ, "RINGSIDE_PYTHON": shared_python(), "SCRIPT_TEST": str(self.folder)}

    def tearDown(self):
        self.assertEqual(self.processes(), [])

    def use_real_interpreter(self):
        """For tests of start-up, exit, signals and limits. processes() cannot see preloaded interpreters."""
        self.environment["RINGSIDE_PYTHON"] = TORCH_PYTHON

    def processes(self):
        """Those that this test has started."""
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            try:
                if f"SCRIPT_TEST={self.folder}".encode() in (process / "environ").read_bytes():
                    found.append(process.name)
            except OSError:
                pass
        return found

    def write(self, body, head=HEAD, name="train.py"):
        """The body starts on line 3."""
        (self.folder / name).write_text(head + textwrap.dedent(body).lstrip("\n"))
        return name

    def cli(self, *words, **variables):
        return subprocess.run([CLI, *map(str, words)], cwd=self.folder, env={**self.environment, **variables},
                              capture_output=True, text=True, timeout=300, stdin=subprocess.DEVNULL)

    def result(self, *words, **variables):
        done = self.cli(words[0], "--json", *words[1:], **variables)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def gloo(self, ranks, *words):
        command = [shared_python(), "-c", "from torch.distributed.run import main; main()", "--standalone",
                   "--local-addr", "127.0.0.1", "--start-method", "fork", "--run-path",
                   "--nproc-per-node", str(ranks), *map(str, words)]
        done = subprocess.run(command, cwd=self.folder, env={**self.environment, "GLOO_SOCKET_IFNAME": "lo"},
                              capture_output=True, text=True, timeout=600)
        self.assertEqual(done.returncode, 0, done.stderr[-3000:])
        return done.stdout
