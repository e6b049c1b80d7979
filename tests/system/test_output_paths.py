#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every command refuses an output that it cannot write before it starts its work."""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

CLI = os.environ["RINGSIDE_CLI"]
READ_ONLY = "/proc"  # a folder in which not even root can create a file
ENDLESS = ["first-run", "--set", "epochs=10000"]


class OutputPaths(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def cli(self, *arguments):
        return subprocess.run([CLI, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=300,
                              stdin=subprocess.DEVNULL, env=os.environ | {"XDG_CACHE_HOME": str(self.folder / "cache")})

    def assert_refused(self, name, *arguments, after=()):
        for folder in (READ_ONLY, f"{READ_ONLY}/missing"):
            with self.subTest(arguments=arguments, folder=folder):
                done = self.cli(*arguments, f"{folder}/{name}", *after)
                self.assertEqual(done.returncode, 3, done.stderr)
                self.assertIn(folder, done.stderr)
                self.assertNotRegex(done.stdout, r"\d")

    def test_training_does_not_start(self):
        self.assert_refused("r.ringside", "run", *ENDLESS, "--record")
        self.assert_refused("r.ringside", "simulate", *ENDLESS, "--train", "--record")
        self.assert_refused("sweep", "sweep", *ENDLESS, "--vary", "workers=2,4", "--out")
        self.assert_refused("l.html", "lesson", "page", "race", "--to")

    def test_code_does_not_run(self):
        mark = self.folder / "mark"
        (self.folder / "class").mkdir()
        (self.folder / "class/ring.py").write_text(f"open({str(mark)!r}, 'w')\ndef allreduce(comm, grad): pass\n")
        self.assert_refused("r.ringside", "torchrun", "--nproc-per-node", "2", "--record", after=["class/ring.py"])
        self.assert_refused("g.csv", "assignment", "grade", "ring-allreduce", "class", "--run-code", "--to")
        self.assertFalse(mark.exists())

    def test_the_machine_is_not_measured(self):
        self.assert_refused("c.json", "calibrate", "first-run", "--out")
        self.assertEqual([path for path in self.folder.rglob("*") if path.is_file()], [])

    def test_inputs_are_not_read(self):
        """Reading these would give another error."""
        (self.folder / "damaged.ringside").write_text("not a run file")
        (self.folder / "damaged.json").write_text('{"traceEvents": [')
        self.assert_refused("s.json", "import", "damaged.json", "--to")
        self.assert_refused("f.ringside", "fork", "damaged.ringside", "--round", "1", "--record")
        self.cli("simulate", "first-run", "--set", "steps=2", "--record", "good.ringside")
        self.assert_refused("report", "report", "good.ringside", "damaged.ringside", "--to")
        for what, name in {"events": "e.csv", "weights": "w.safetensors", "chart:loss": "l.svg", "page": "p.html",
                           "animation": "a.png"}.items():
            self.assert_refused(name, "export", "damaged.ringside", "--what", what, "--to")


if __name__ == "__main__":
    unittest.main()
