#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the manual against the programs in RINGSIDE_BIN."""
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "resources/docs"
PAGES = sorted(DOCS.rglob("*.md"))
TOP = [ROOT / "README.md", ROOT / "ARCHITECTURE.md"]
BIN = os.environ["RINGSIDE_BIN"]
VIDEO_EXPORT = re.compile(r"^ringside-cli export .* --to \S+\.(?:mp4|gif)\n", re.M)


def scripts():
    """The `sh` blocks of each page."""
    return {page: "".join(re.findall(r"^```sh\n(.*?)^```", page.read_text(), re.S | re.M)) for page in PAGES + TOP}


def links(page):
    text = re.sub(r"(`+).*?\1", "", page.read_text(), flags=re.S)
    return {(page.parent / target).resolve() for target in re.findall(r"\]\((?!https:)([^)]+)\)", text)}


class Manual(unittest.TestCase):
    def shell(self, script):
        with tempfile.TemporaryDirectory() as folder:
            environment = {**os.environ, "PATH": f"{BIN}:{os.environ['PATH']}", "XDG_CACHE_HOME": folder}
            done = subprocess.run(["sh", "-exc", script], cwd=folder, env=environment, capture_output=True, text=True,
                                  stdin=subprocess.DEVNULL)
        self.assertEqual(done.returncode, 0, done.stderr[-1500:])
        return done.stdout

    def test_generated_pages_are_current(self):
        done = subprocess.run([sys.executable, "-B", ROOT / "packaging/docs/reference.py", BIN, "--check"],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_links_resolve_and_stay_within_the_offline_manual(self):
        for page in PAGES + TOP:
            for target in links(page):
                self.assertTrue(target.exists(), f"{page}: {target}")
                self.assertTrue(page in TOP or target in PAGES or target.parent.name == "screenshots", target)

    def test_every_page_is_listed(self):
        self.assertIn(DOCS / "index.md", links(TOP[0]))
        self.assertEqual(set(PAGES) - links(DOCS / "index.md") - {DOCS / "index.md"}, set())

    def test_named_fields_exist(self):
        reference = (DOCS / "reference/scenario.md").read_text()
        for page in PAGES + TOP:
            for field in re.findall(r"`((?:architecture|cluster|training)\.[a-z0-9_.]+)", page.read_text()):
                self.assertTrue(re.search(rf"`{re.escape(field)}[`.\[]", reference), f"{page}: {field}")

    def test_every_column_of_a_sweep_is_described(self):
        header = self.shell("ringside-cli sweep first-run --simulate --vary training.epochs=1,2 --out s >/dev/null;"
                            "ringside-cli export s --what chart:study --result 'Waiting of a worker' --to s.csv;"
                            "head -n 1 s/sweep.csv")
        text = (DOCS / "reference/output.md").read_text() + (DOCS / "compatibility.md").read_text()
        self.assertEqual([name for name in header.strip().split(",") if f"`{name}`" not in text], ["training.epochs"])

    def test_commands_of_the_guides_succeed(self):
        self.assertGreater(sum(map(bool, scripts().values())), 5)
        for page, script in scripts().items():
            with self.subTest(page.name):
                self.shell(VIDEO_EXPORT.sub("", script))

    @unittest.skipUnless(shutil.which("ffmpeg"), "needs ffmpeg")
    def test_video_commands_of_the_guides_succeed(self):
        """Each needs the commands before it."""
        videos = [script[:found.end()] for script in scripts().values() for found in VIDEO_EXPORT.finditer(script)]
        self.assertTrue(videos)
        for script in videos:
            self.shell(script)


if __name__ == "__main__":
    unittest.main()
