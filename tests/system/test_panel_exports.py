#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Slides, the timeline and the contribution matrix on the command line, and charts of very many workers."""

import re
import shutil
import subprocess
import unittest

from test_architectures import Case

STRAGGLER = 'cluster.stragglers=[{"kind":"fixed","worker":3,"factor":2}]'


class PanelExports(Case):
    def test_slides_have_one_vector_page_per_stop(self):
        self.cli("simulate first-run --set steps=4 --record ring.ringside")
        self.cli("export ring.ringside --what animation --rounds 2..3 --timeline --to slides.pdf")
        slides = (self.folder / "slides.pdf").read_bytes()
        self.assertEqual(len(re.findall(rb"/Type /Page\b", slides)), 2 * 8)  # computing, six hops, the sum
        sizes = re.findall(rb"/Subtype /Image\s+/Width (\d+)\s+/Height (\d+)", slides)
        self.assertEqual(set(sizes), {(b"14", b"14")})  # only the images of the batches

    def test_slides_of_two_runs_stop_for_both(self):
        self.cli("simulate first-run --set steps=2 --record ring.ringside")
        self.cli("simulate first-run --set steps=2 --set bandwidth=1Gbit/s --record fast.ringside")
        self.cli("export ring.ringside fast.ringside --what animation --to slides.pdf")
        pages = len(re.findall(rb"/Type /Page\b", (self.folder / "slides.pdf").read_bytes()))
        self.assertEqual(pages, 1 + 2 * 7)  # both compute at the same time

    @unittest.skipUnless(shutil.which("pdftotext"), "needs pdftotext")
    def test_presented_slides_of_gossip_show_computing_sending_and_the_outcome(self):
        self.cli("simulate first-run --architecture gossip --set epochs=1 -o gossip.ringside")
        slides = self.slides("gossip.ringside --presented")
        self.assertGreater(len(slides), 3)
        for slide, caption in zip(slides, ("compute their gradients", "two neighbours", "still differ")):
            self.assertIn(caption, slide.replace("\N{LATIN SMALL LIGATURE FF}", "ff"))

    @unittest.skipUnless(shutil.which("pdftotext"), "needs pdftotext")
    def test_a_picture_of_some_classes_says_so(self):
        rows = "".join(f"{i % 20 % 5},{i % 20 // 5},c{i % 20}\n" for i in range(1000))
        (self.folder / "t.csv").write_text("x,y,label\n" + rows)
        self.cli("simulate t.csv --architecture local-sgd --set deal=by_class --set period=32 --set epochs=20 "
                 "--set lr=0.2 -o t.ringside")
        self.assertIn("12 of 20 classes", self.slides("t.ringside --price")[0])

    def slides(self, arguments):
        self.cli(f"export {arguments} --what animation --to slides.pdf")
        text = subprocess.check_output(["pdftotext", "slides.pdf", "-"], cwd=self.folder, text=True)
        return [" ".join(page.split()) for page in text.split("\f")[:-1]]

    @unittest.skipUnless(shutil.which("pdftotext"), "needs pdftotext")
    def test_presented_slides_state_the_result(self):
        setup = f"first-run --set workers=8 --set epochs=2 --set {STRAGGLER}"
        self.cli(f"simulate {setup} --record ring.ringside")
        said = self.cli(f"simulate {setup} --architecture eager-solo --record solo.ringside").stdout
        factor = re.search(r"\d\.\d× as fast as Ring", said).group()
        for files in "solo.ringside", "ring.ringside solo.ringside":
            slides = self.slides(f"{files} --presented")
            self.assertIn(len(slides), range(3, 13))
            for slide in slides:
                self.assertIn(factor, slide)
            self.assertNotIn("Step ", slides[-1].replace("Step time", ""))
            hops = self.slides(files)
            self.assertGreater(len(hops), 12)
            self.assertIn(factor, hops[0])

    @unittest.skipUnless(shutil.which("pdftotext"), "needs pdftotext")
    def test_both_sides_of_a_pair_have_their_own_name(self):
        for schedule in "gpipe", "1f1b":
            self.cli(f"simulate pipeline --set schedule={schedule} --set steps=3 -o {schedule}.ringside")
        pair = "gpipe.ringside 1f1b.ringside --presented"
        self.assertRegex(self.slides(pair)[0].partition("costing")[2], "GPipe.*1F1B")
        self.assertRegex(self.slides(f"{pair} --names Before,After")[0], "Before.*After")
        self.cli("simulate gpipe.ringside --set batch=400 -o larger.ringside")
        self.assertIn("Throughput", self.slides("gpipe.ringside larger.ringside --presented")[-1])
        self.cli("export gpipe.ringside 1f1b.ringside -o pair.html")
        self.assertRegex((self.folder / "pair.html").read_text(), "<title>[^<]*GPipe[^<]*1F1B")

    @unittest.skipUnless(shutil.which("pdftotext"), "needs pdftotext")
    def test_the_slides_of_an_asynchronous_server_follow_one_gradient(self):
        self.cli("simulate first-run --architecture ps-async --set epochs=1 -o a.ringside")
        slides = self.slides("a.ringside --presented")
        self.assertEqual(len(slides), 5)
        events = "computes", "with staleness 3", "applies the gradient", "gets the new weights"
        for slide, event in zip(slides, events):
            self.assertIn(event, slide)

    def test_presented_steps_must_share_one_result(self):
        change = 'changes=[{"at":{"cluster_s":0.1},"path":"cluster.latency_s","value":0.01}]'
        self.cli(f"simulate first-run --set steps=8 --set {change} --record ring.ringside")
        refused = self.cli("export ring.ringside --what animation --presented --rounds 2..6 --to s.pdf", 2)
        self.assertIn("no common result", refused.stderr)

    def test_epochs_are_exported_with_their_lines(self):
        self.cli("simulate first-run --set epochs=3 --record ring.ringside")
        self.cli("export ring.ringside --what chart:epochs-finished --to e.csv")
        table = (self.folder / "e.csv").read_text()
        self.assertIn("Ring: 1.35 s", table)
        self.assertIn("4.04", table)  # 150 steps of 20 ms and six hops of 1.16 ms

    def test_the_timeline_has_the_times_of_its_steps(self):
        self.cli(f"simulate first-run --set steps=6 --set {STRAGGLER} --record ring.ringside")
        caption = self.cli("export ring.ringside --what chart:timeline --rounds 2..3 --to t.svg").stdout
        self.assertIn("steps 2 to 3", caption)
        self.assertNotIn("<image", (self.folder / "t.svg").read_text())
        self.cli("export ring.ringside --what chart:timeline --rounds 2..3 --to t.csv")
        computing = [float(row["end_s"]) - float(row["start_s"]) for row in self.rows("t.csv")
                     if row["node"] == "W3" and row["state"] == "compute" and row["step"] in ("2", "3")]
        self.assertNear(sum(computing), 2 * 0.04, 1e-6)
        self.assertIn("within 1..6", self.cli("export ring.ringside --what chart:timeline --rounds 5..7 --to t.svg",
                                              2).stderr)
        self.assertIn("from its run file", self.cli("export t.svg --to again.png", 3).stderr)

    def test_the_timelines_legend_names_only_what_is_drawn(self):
        def marks(options):
            self.cli(f"export {options} --what chart:timeline --to t.svg")
            texts = re.findall(r">([^<>]+)</text>", (self.folder / "t.svg").read_text())
            return set(texts) & {"straggler", "overlapped sending", "message", "heights: shares of the time"}

        self.cli("simulate first-run --set steps=60 --record ring.ringside")
        self.cli(f"simulate first-run --set steps=20 --architecture eager-solo --set {STRAGGLER} "
                 "--record solo.ringside")
        self.assertEqual(marks("ring.ringside --rounds 2..6 --size 85mm"), set())
        self.assertEqual(marks("ring.ringside --rounds 2 --size 178mm"), {"message"})
        self.assertEqual(marks("ring.ringside --rounds 1..60 --size 85mm"), {"heights: shares of the time"})
        self.assertEqual(marks("ring.ringside solo.ringside --rounds 2..6 --size 85mm"),
                         {"straggler", "overlapped sending"})

    def test_legends_leave_out_absent_states(self):
        for setup, chart, absent in (("first-run --set workers=1", "timeline", "waiting|sending"),
                                     ("tensor-parallel", "schedule", "waiting"),
                                     ("first-run --architecture sharded", "timeline --rounds 1..6", "allgather")):
            self.cli(f"simulate {setup} --set steps=6 --record r.ringside")
            self.cli(f"export r.ringside --what chart:{chart} --size 85mm --to f.svg")
            texts = re.findall(r">([^<>]+)</text>", (self.folder / "f.svg").read_text())
            self.assertNotRegex(" ".join(texts), absent)
            (self.folder / "r.ringside").unlink()

    def test_an_interleaved_schedule_keeps_its_numbers_in_one_column(self):
        self.cli("simulate pipeline --set steps=2 --set schedule=interleaved --record p.ringside")
        self.cli("export p.ringside --what chart:schedule --size 85mm --to s.svg")
        texts = re.findall(r">([^<>]+)</text>", (self.folder / "s.svg").read_text())
        self.assertEqual(texts.count("7"), 4 * 2 * 2)  # workers, virtual stages, passes
        self.assertIn("underlined: second virtual stage", texts)

    def test_the_matrix_has_the_contributions_of_its_rounds(self):
        result = self.json(f"simulate first-run --architecture eager-solo --set steps=12 --set {STRAGGLER} "
                           "--record solo.ringside")
        self.cli("export solo.ringside --what chart:contributions --rounds 3..10 --to c.csv")
        drawn = {(int(row["round"]) - 1, int(row["worker"][1:])): int(row["gradients"]) for row in self.rows("c.csv")}
        self.assertEqual(len(drawn), 8 * 4)
        recorded = {(one["round"], part["worker"]): len(part["ages"])
                    for one in result["rounds"] for part in one["contributions"]}
        self.assertEqual(drawn, {cell: recorded.get(cell, 0) for cell in drawn})

    def test_a_chart_without_data_replaces_no_file(self):
        self.cli("simulate first-run --set steps=2 --record ring.ringside")
        (self.folder / "old.svg").write_text("earlier work")
        for chart in ("quorums", "contributions"):
            self.cli(f"export ring.ringside --what chart:{chart} --to old.svg", 2)
            self.assertEqual((self.folder / "old.svg").read_text(), "earlier work")

    def test_many_workers_are_grouped(self):
        self.cli(f"simulate resnet-50 --architecture ps --set workers=320 --set steps=1 --set {STRAGGLER} "
                 "--record big.ringside")
        self.cli("export big.ringside --what chart:blame --to blame.csv")
        self.assertEqual([next(iter(row.values())) for row in self.rows("blame.csv")][-2:], ["W310–W319", "S0"])
        self.cli("export big.ringside --what chart:waiting --to waiting.csv")
        self.assertEqual([next(iter(row.values())) for row in self.rows("waiting.csv")][:3], ["W0–W2", "W3", "W4–W9"])


if __name__ == "__main__":
    unittest.main()
