# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the class of resources/docs/guide/class-tutorial.md with real X input, in the real GUI."""
import base64
import json
import os
import re
import shutil
import sys
import tempfile
import time
import unittest
from pathlib import Path

from tiers import not_in_quick_tier

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "packaging/docs"))
from gui_driver import TIMEOUT_S, Pointer, open_gui, virtual_display  # noqa: E402

PROGRAMS = Path(os.environ["RINGSIDE_CLI"]).parent
BUILD = Path(os.environ.get("RINGSIDE_BUILD", PROGRAMS.parent))
HAS_TOOLS = bool(os.environ.get("RINGSIDE_REQUIRE_TOOLS") or (shutil.which("Xvfb") and shutil.which("xdotool")))
TOOLTIP_S = 1.0  # long enough for a tooltip to appear


@unittest.skipUnless(HAS_TOOLS, "needs Xvfb and xdotool")
class Lecture(unittest.TestCase):
    def setUp(self):
        self.display = self.enterContext(virtual_display("1280x720"))
        self.home = self.enterContext(tempfile.TemporaryDirectory())
        self.start()

    def start(self):
        self.gui = self.enterContext(open_gui(PROGRAMS, BUILD, self.display, home=self.home))
        self.pointer = Pointer(self.gui, self.display)

    def until(self, condition):
        deadline = time.monotonic() + TIMEOUT_S
        while not condition():
            self.assertLess(time.monotonic(), deadline, self.results())
            time.sleep(0.2)

    def results(self):
        headline = [found[0] for text in self.gui.ask("texts") if (found := re.match(r"[\d.]+ m?s per .*?\)", text))]
        return [headline, self.chart("Tried", "TriedPanel"), self.chart("Scaling", "Epoch time")]

    def chart(self, tab, name):
        self.gui.ask("tab", tab)
        return self.gui.ask("describe", name) or ""

    def wait_for_steps(self, row):
        """The headline appears before the run has steps, and its row in Tried after that."""
        self.until(lambda: row in self.chart("Tried", "TriedPanel"))

    def rest_on(self, first, second):
        (x0, y0), (x1, y1) = self.pointer.locate("Animation", first), self.pointer.locate("Animation", second)
        self.pointer.move(((x0 + x1) // 2 + 1, (y0 + y1) // 2), rest_s=0, steps=1)
        self.pointer.move(((x0 + x1) // 2, (y0 + y1) // 2), rest_s=1, steps=1)

    def click_in_popover(self, name):
        self.pointer.click(name, steps=1)

    def shows(self, pattern):
        deadline = time.monotonic() + 2 * TIMEOUT_S  # a price needs ten trainings
        while True:
            texts = self.gui.ask("texts")
            if any(re.search(pattern, text) for text in texts):
                return
            for offer in (text for text in texts if text.startswith("Compare what they learn")):
                if re.search("ccuracy|tuned", pattern):  # on a slow processor, the price is a button
                    self.gui.ask("click", offer)
                    self.gui.ask("tab", "Tried")
            self.assertLess(time.monotonic(), deadline, f"{pattern!r} is not among {texts}")
            time.sleep(0.2)

    def test_the_class_tutorial_answers_its_five_questions(self):
        pointer = self.pointer
        pointer.click("Run")
        pointer.press("F11")
        if self.gui.ask("locate", "Show tabs and setup"):  # as the tutorial of earlier releases says
            pointer.click("Show tabs and setup")
        pointer.choose("Architecture", "Parameter server", TOOLTIP_S)
        self.shows(r"2\.6\d s per epoch")
        self.wait_for_steps("2.66 s")
        pointer.choose("Workers", "8 workers", TOOLTIP_S)
        self.shows(r"2\.15 s per epoch")
        pointer.choose("Architecture", "Ring allreduce", TOOLTIP_S)
        self.shows("721 ms per epoch")
        self.wait_for_steps("721 ms")
        for key in ("Prior", "Next", "Next", "Next"):
            pointer.press(key)
        self.shows(r"Resume \(Space\)")
        pointer.choose("Stragglers", "one straggler × 4", TOOLTIP_S)
        self.shows(r"2\.21 s per epoch")
        self.wait_for_steps("2.21 s")
        pointer.press("space")  # the keyboard is back at the picture
        self.shows(r"Resume \(Space\)")
        self.shows(r"^2\.21 s per epoch: 3\.1× as long")
        pointer.choose("Architecture", "Eager, solo", TOOLTIP_S)
        self.shows(r"^7\d\d ms per epoch: 2\.8× as fast as Ring")
        self.shows(r"^Reaches [78]\d % accuracy about (2\.5|3|3\.5)× as fast, with no clear difference at the end")
        pointer.click("Compare two", rest_s=TOOLTIP_S)
        self.shows(r"2\.8\d? ?(×|times)")
        pointer.press("alt+1")
        pointer.click("BaselineButton")
        pointer.click("always Ring", rest_s=0.5)
        pointer.choose("Stragglers", "widely varying times")
        self.shows(r"^\d+ ms per epoch: 2\.0× as fast as Ring")
        self.shows(r"(about 1\.[1-7]× as fast|in the time to reach).*\(tuned rate 0\.4\)")
        pointer.choose("Training", "momentum 0.9")
        self.shows(r"^Ends [345] percentage points lower, and takes .* accuracy \(tuned rate 0\.03 against 0\.12\)")
        pointer.choose("Architecture", "Eager, majority")
        self.shows(r"per epoch: 1\.4× as fast as Ring")
        self.wait_for_steps("798 ms")  # its name is listed before it has steps
        self.resume_after_a_crash()

    @not_in_quick_tier
    def test_the_class_tutorial_ends_with_a_fading_class(self):
        pointer = self.pointer
        pointer.click("Run")
        pointer.press("F11")
        for control, entry in (("Workers", "8 workers"), ("Stragglers", "one straggler × 4"), ("Training", "non-IID"),
                               ("Architecture", "Eager, solo")):
            pointer.choose(control, entry)
        self.shows("tuned rate")
        pointer.press("F8")
        self.until(lambda: re.search(r"“Coat”, they recognise [2-5]\d\s% and [6-8]\d\s%",
                                     self.gui.ask("describe", "Learning") or ""))
        pointer.choose("Architecture", "Local SGD")  # it stays open through further choices
        pointer.choose("Workers", "4 workers")
        self.until(lambda: re.search(r"W3 alone: [^W]*$", self.gui.ask("describe", "Learning") or ""))
        pointer.press("F8")
        self.until(lambda: not self.gui.ask("locate", "Learning"))

    @not_in_quick_tier
    def test_a_lecture_on_real_models_starts_with_memory(self):
        pointer = self.pointer
        pointer.click("Run")
        pointer.press("F11")
        pointer.choose("Model", "Llama 3 8B")
        self.shows(r"^4\d\d,000 tokens/s")
        for stage, answer in (2, "Memory is tight"), (1, "^Out of memory"):
            pointer.choose("ZeRO stage", f"ZeRO stage {stage}")
            self.shows(answer)
        pointer.choose("Architecture", "Ring allreduce")
        self.shows("^Out of memory: needs 175 GiB, and a GPU has 80 GiB")
        self.until(lambda: "DDP (64 full copies) needs 175 GiB" in (self.gui.ask("describe", "Animation") or ""))
        self.gui.do("tab", "Memory")
        self.until(lambda: re.search("DDP.*ZeRO-3", self.gui.ask("describe", "Memory per GPU") or "", re.DOTALL))
        pointer.choose("Model", "ResNet-50")
        pointer.choose("Architecture", "Ring allreduce")
        pointer.choose("Workers", "1024 workers")
        self.shows(r"^3\.\d+ s per epoch: 16× as fast as with 64 workers")
        self.shows("The picture shows a smaller cluster")
        self.wait_for_steps("1024 workers")

    def has_saved(self, architecture):
        settings = json.loads(Path(self.home, ".config/ringside/ringside.json").read_text())
        row = json.loads(Path(self.home, ".local/share/ringside/tried.json").read_text())["rows"][-1]
        scenarios = base64.b64decode(settings["window/setup"].removeprefix("base64:")), row["settings"]["scenario"]
        return all(json.loads(scenario)["architecture"]["kind"] == architecture for scenario in scenarios)

    def resume_after_a_crash(self):
        self.pointer.press("shift+F5")
        self.until(lambda: self.gui.ask("enabled", "Run"))
        self.until(lambda: self.has_saved("eager-majority"))
        before = self.results()
        self.assertTrue(all(before), before)
        self.gui.process.kill()
        self.start()
        self.pointer.press("F11")

        def is_restored():
            """The chart's last point is a mean of random steps, up to a second before the crash."""
            *answer, chart = self.results()
            point = re.search(r"majority, (?:this run|emulated): ([\d.]+) at 8", chart)
            return answer == before[:2] and point and abs(float(point[1]) / 0.798 - 1) < 0.05

        self.until(is_restored)
        self.pointer.click("Menu")
        self.pointer.click("Clear Tried")
        self.until(lambda: not self.results()[0] and "Ring" not in self.results()[1])
        self.pointer.click("Undo")
        self.until(is_restored)
        self.pointer.send("key", "ctrl+q")
        self.assertEqual(self.gui.process.wait(TIMEOUT_S), 0)
        for file in Path(self.home).rglob("*.ringside"):
            file.unlink()
        self.start()
        self.until(lambda: self.results()[0] == before[0] and self.results()[1] == before[1])

    @not_in_quick_tier
    def test_what_a_class_calls_out_works_from_the_picture(self):
        pointer = self.pointer
        pointer.choose("Architecture", "Parameter server")
        pointer.click("Run")
        pointer.press("F4")
        pointer.press("F11")
        self.shows(r"^2\.6\d s per epoch")
        pointer.click("Why?")
        pointer.press("space")
        self.shows(r"Resume \(Space\)")
        pointer.press("Escape")
        x, y = pointer.locate("Animation", 4)
        pointer.move((x - 170, y), rest_s=1)
        self.click_in_popover("Link of S0: 1 Gbit/s")
        self.shows(r"^1\.4\d s per epoch: .* as with equal links")  # 50 × (20 ms + 2 × 4.3 ms)
        pointer.choose("Architecture", "Gossip")
        self.shows(r"s per epoch: .* Ring")
        self.wait_for_steps("Gossip")
        self.shows("tuned rate")  # the picture moves when the price arrives
        self.rest_on(1, 1)
        self.click_in_popover("Freeze")
        self.until(lambda: re.search(r"in (\S+\s\S+) after.*\sW0: \1\sW1: frozen",
                                     self.gui.ask("describe", "WorkerPanel")))
        self.click_in_popover("Resume")
        pointer.press("Escape")
        self.assertFalse(self.gui.ask("locate", "ClusterControls"))
        self.assertTrue(self.gui.ask("locate", "Menu"))
        self.rest_on(2, 2)
        pointer.send("click", 3)
        pointer.click("Kill (the others continue", rest_s=0.5)
        self.shows(r"s per epoch: 1\.3× as long as with 4 workers")  # 4 / 3

    @not_in_quick_tier
    def test_a_series_is_stopped_and_a_quit_is_no_crash(self):
        self.pointer.press("F11")
        self.pointer.press("ctrl+F5")
        self.shows(r"^run \d+ of")
        self.pointer.click("Stop")
        self.until(lambda: not self.gui.ask("enabled", "Stop"))
        self.pointer.press("ctrl+F5")
        self.shows(r"^run [2-9] of")
        self.pointer.send("key", "ctrl+q")
        self.assertEqual(self.gui.process.wait(TIMEOUT_S), 0)
        self.start()
        time.sleep(2)
        self.assertNotIn("terminated", " ".join(self.gui.ask("texts")))

    @not_in_quick_tier
    def test_an_architecture_is_compared_on_the_same_racks_and_layers(self):
        self.pointer.choose("Workers", "8 workers")
        self.pointer.click("Run")
        for entry, headline in [
                ("Hierarchical", r"1\.73 s per epoch: 1\.4× as fast as Ring, 2 racks \(2\.36 s\)"),
                ("Ring allreduce", r"2\.36 s per epoch: 1\.4× as long as Hierarchical, 2 racks \(1\.73 s\)")]:
            self.pointer.choose("Architecture", entry)
            self.shows(headline)
        self.pointer.choose("Network", "100 Mbit/s")
        for entry, seconds in [("Pipeline", "2.29"), ("Fully sharded", "2.64"), ("Tensor", "2.79")]:
            self.pointer.choose("Architecture", entry)
            self.shows(rf"^{seconds} s per epoch: .* Ring, 8 layers \(2\.01 s\)")
            self.pointer.press("ctrl+z")

    @not_in_quick_tier
    def test_a_link_is_cut_after_resting_on_it(self):
        pointer = self.pointer
        pointer.click("Run")
        self.shows("per epoch")
        pointer.press("F4")
        (x0, y0), (x1, y1) = pointer.locate("Animation", 0), pointer.locate("Animation", 1)
        pointer.move(((x0 + x1) // 2 + 1, (y0 + y1) // 2), rest_s=0, steps=1)
        pointer.move(((x0 + x1) // 2, (y0 + y1) // 2), rest_s=2, steps=1)
        pointer.click("Cut", rest_s=0.6)
        self.shows("link.* cut|cut.* link")


if __name__ == "__main__":
    unittest.main()
