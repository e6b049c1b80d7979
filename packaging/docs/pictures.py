#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regenerates the pictures in resources/screenshots from a build. Needs Xvfb, ffmpeg, NumPy and the target gui_driver.
The tutorial's pictures also need PyTorch (packaging/install_pytorch.sh) and Chromium (packaging/test_playground.sh).

A picture that a command of the manual writes is drawn by the commands of that page. Each other picture has a function
of the same name below, which writes it to the path that it is given.
"""
import argparse
import json
import math
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from gui_driver import Gui, Pointer, open_gui, program_environment, virtual_display
from manual_commands import commands_of

ROOT = Path(__file__).resolve().parents[2]
PYTORCH = Path.home() / ".cache/ringside/pytorch/bin/python3"
MAX_BYTES = {".gif": 1_500_000, ".png": 150_000}
STRAGGLER = """--set 'cluster.stragglers=[{"kind":"fixed","worker":3,"factor":2}]'"""
FIGURE = "--size 160x90mm --dpi 150 --plain"


@dataclass
class Workspace:
    """The programs, a display and temporary directories."""
    build: Path
    display: str
    folder: Path
    shared: Path
    """Outlasts the picture, for results that several pictures show."""

    def cli(self, arguments: str, *paths: Path) -> str:
        programs = self.build / "bin"
        done = subprocess.run([programs / "ringside-cli", *shlex.split(arguments), *paths], cwd=self.folder, text=True,
                              env=program_environment(programs, self.folder), capture_output=True,
                              stdin=subprocess.DEVNULL, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"ringside-cli {arguments}: {done.stderr}")
        return done.stdout

    def record(self, arguments: str) -> Path:
        """Trains with real processes and returns the run file."""
        self.cli(f"run {arguments} --record run.ringside")
        return self.folder / "run.ringside"

    def gui(self, *arguments: str | Path) -> AbstractContextManager[Gui]:
        return open_gui(self.build / "bin", self.build, self.display, *arguments)

    @contextmanager
    def projector(self, *arguments: str | Path) -> Iterator[Gui]:
        """A GUI on a display of 1280x720, which presenting fills."""
        with virtual_display("1280x720") as display:
            with open_gui(self.build / "bin", self.build, display, *arguments) as gui:
                yield gui


def run_ffmpeg(*arguments: str | Path) -> None:
    subprocess.run(["ffmpeg", "-loglevel", "error", "-y", *arguments], check=True, stdin=subprocess.DEVNULL)


def grab(gui: Gui, path: Path, widget: str = "MainWindow") -> None:
    """Saves the widget as soon as it has stopped changing, or after 20 seconds."""
    previous = b""
    for _ in range(14):
        time.sleep(1.5)
        gui.do("grab", widget, str(path))
        if previous == (previous := path.read_bytes()):
            return


def pause_at(gui: Gui, steps: int, hops: int, finished: str = "finished in") -> None:
    """Rewinds the replay of a run of up to 20 epochs, and moves it forward by whole steps and then by hops."""
    gui.wait_for(finished)
    gui.do("click", "Step back (Left)")
    gui.ask("click", "Pause (Space)")
    back, forward = "Step back (Left)", "Step forward (Right)"
    for stride, button, count in (("epoch", back, 21), ("step", forward, steps), ("hop", forward, hops)):
        gui.do("action", f"by {stride}")
        for _ in range(count):
            gui.ask("click", button)
            time.sleep(0.1)


def run_tab(space: Workspace, path: Path) -> None:
    """A live run in real time: the ring waits for a straggler, until the pointer chooses eager-SGD."""
    clip = space.folder / "screen.mkv"
    with virtual_display("1280x720") as display, open_gui(space.build / "bin", space.build, display) as gui:
        pointer = Pointer(gui, display)
        gui.do("choose", "Workers", "8")
        gui.do("choose", "Stragglers", "one straggler × 4")
        gui.do("action", "Present")
        pointer.click("Run")
        gui.wait_for("epoch 2 ")
        command = ["ffmpeg", "-loglevel", "error", "-f", "x11grab", "-framerate", "6", "-video_size", "1280x720",
                   "-i", display, "-t", "16", "-c:v", "ffv1", str(clip)]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL):
            time.sleep(5)
            pointer.choose("Architecture", "Eager, solo", rest_s=0.5)
            pointer.move((20, 400))
    run_ffmpeg("-i", clip, "-vf",
               "split[a][b];[a]palettegen=max_colors=64[p];[b][p]paletteuse=dither=none:diff_mode=rectangle", path)


def from_page(page: Path, space: Workspace, path: Path) -> None:
    """Runs the page's commands, up to its last picture, once for all of its pictures."""
    folder, programs = space.shared / page.stem, space.build / "bin"
    if not folder.exists():
        folder.mkdir()
        commands = [command.text for command in commands_of(page.read_text())]
        last = max(index for index, text in enumerate(commands) if text.endswith(".png"))
        environment = program_environment(programs, folder) | {"PATH": f"{programs}:{os.environ['PATH']}"}
        done = subprocess.run(["sh", "-ec", "\n".join(commands[:last + 1])], cwd=folder, env=environment, text=True,
                              capture_output=True, stdin=subprocess.DEVNULL, check=False)
        if done.returncode != 0:
            raise RuntimeError(done.stderr[-1000:])
    if not (folder / path.name).exists():
        raise RuntimeError(f"The commands of {page.name} have failed.")
    shutil.copyfile(folder / path.name, path)


def page_pictures() -> dict[str, Callable[[Workspace, Path], None]]:
    """The pictures that a page both shows and writes."""
    return {name: partial(from_page, page) for page in sorted((ROOT / "resources/docs").rglob("*.md"))
            for name in re.findall(r"--to (\S+\.png)", page.read_text()) if f"screenshots/{name}" in page.read_text()}


def replay_frame(space: Workspace, kind: str, step: int, share: float, size: str, path: Path) -> None:
    """Saves the frame that lies `share` of the way through the replay of one step."""
    space.cli(f"simulate first-run --architecture {kind} --set steps=8 {STRAGGLER} --record {kind}.ringside")
    space.cli(f"export {kind}.ringside --what animation --rounds {step} --size {size}px --fps 4 --to {kind}.gif")
    run_ffmpeg("-i", space.folder / f"{kind}.gif", "-vsync", "0", space.folder / f"{kind}-%03d.png")
    frames = sorted(space.folder.glob(f"{kind}-???.png"))
    shutil.copyfile(frames[int(share * len(frames))], path)


def animation_families(space: Workspace, path: Path) -> None:
    inputs: list[str | Path] = []
    for kind, step, share in (("ps", 3, 0.72), ("eager-solo", 3, 0.6), ("pipeline", 3, 0.3), ("sharded", 3, 0.6)):
        replay_frame(space, kind, step, share, "700x400", space.folder / f"{kind}.png")
        inputs += ["-i", space.folder / f"{kind}.png"]
    run_ffmpeg(*inputs, "-filter_complex",
               "xstack=inputs=4:fill=white:layout=0_0|w0_0|0_h0+30|w0_h0+30", path)


def window(space: Workspace, path: Path) -> None:
    """The numbers are those of guide/gui.md."""
    plain = space.folder / "plain.png"
    with space.gui(space.record("first-run --architecture ps --set training.epochs=3")) as gui:
        pause_at(gui, 5, 2)
        grab(gui, plain)
    places = ((770, 72), (680, 104), (110, 330), (1120, 190), (860, 450), (520, 686), (480, 506), (30, 350))
    run_ffmpeg("-i", plain, "-vf", ",".join(
        f"drawtext=text={number}:x={x}:y={y}:fontsize=24:fontcolor=white:box=1:boxcolor=0xC8400A:boxborderw=7"
        for number, (x, y) in enumerate(places, 1)), path)


SLOW_WORKER = """--set 'stragglers=[{"kind":"fixed","worker":3,"factor":4}]'"""
# What each calculation in guide/architectures.md adds to first-run with eight workers, and how far through a step's
# replay its picture lies. --architecture supplies the racks of hierarchical and the eight layers of a split model.
WORKED_EXAMPLES = {
    "ps": ("", 0.4), "p2p": ("", 0.55), "p2p-sharded": ("", 0.7), "ring": ("", 0.55), "recursive-doubling": ("", 0.55),
    "halving-doubling": ("", 0.5), "tree": ("", 0.43), "hierarchical": ("", 0.6), "eager-solo": (SLOW_WORKER, 0.6),
    "eager-majority": (SLOW_WORKER, 0.6), "eager-quorum": (f"{SLOW_WORKER} --set quorum=7", 0.6), "ps-async": ("", 0.5),
    "gossip": ("", 0.7), "local-sgd": ("", 0.7), "sharded": ("", 0.3), "pipeline": ("--set schedule=gpipe", 0.5),
    "tensor": ("", 0.3)}


def architecture(kind: str, space: Workspace, path: Path) -> None:
    settings, share = WORKED_EXAMPLES[kind]
    start = "first-run"
    if kind == "ring":  # the server is then its baseline
        start = "ps.ringside"
        space.cli(f"simulate first-run --set workers=8 --architecture ps --record {start}")
    space.cli(f"simulate {start} --set workers=8 --architecture {kind} {settings} --record run.ringside")
    space.cli("export run.ringside --presented --fps 8 --size 1280x720px -o frame.png")
    frames = sorted(space.folder.glob("frame-*.png"))
    shutil.copyfile(frames[int(share * len(frames))], path)


def faults(space: Workspace, path: Path) -> None:
    kill = json.dumps([{"at": {"step": 6}, "node": "worker-3", "action": "kill"}])
    with space.gui(space.record("first-run --architecture eager-solo --set training.epochs=2 "
                                f"--set architecture.on_death=continue --set 'faults={kill}'")) as gui:
        pause_at(gui, 7, 2)
        grab(gui, path)


def class_step(space: Workspace, path: Path, *choices: tuple[str, str], hops: int = 2) -> None:
    """Makes the choices of the class tutorial one after the other, each of which starts a run."""
    with space.projector("--run") as gui:
        for control, choice in (("Architecture", "Parameter server"), ("Workers", "8"), *choices):
            gui.wait_for("finished in")
            gui.do("choose", control, choice)
            time.sleep(1)
        pause_at(gui, 5, hops)
        gui.do("action", "Present")
        grab(gui, path)


def class_server(space: Workspace, path: Path) -> None:
    class_step(space, path, hops=1)


def class_straggler(space: Workspace, path: Path) -> None:
    class_step(space, path, ("Architecture", "Ring"), ("Stragglers", "one straggler × 4"))


def class_eager(space: Workspace, path: Path) -> None:
    class_step(space, path, ("Architecture", "Ring"), ("Stragglers", "one straggler × 4"),
               ("Architecture", "Eager, solo"))


def class_price(space: Workspace, path: Path) -> None:
    with space.projector() as gui:
        for control, choice in (("Workers", "8"), ("Training", "momentum"), ("Stragglers", "widely varying"),
                                ("Architecture", "Eager, solo")):
            gui.do("choose", control, choice)
        gui.do("click", "Run")
        gui.wait_for("tuned rate")
        pause_at(gui, 5, 2)
        gui.do("action", "Present")
        gui.do("tab", "Accuracy")
        gui.do("click", "Enlarge or restore this panel")
        grab(gui, path)


def learning(space: Workspace, path: Path, keys: list[str], *choices: tuple[str, str]) -> None:
    """The price's picture, after these keys have paused it."""
    with space.projector() as gui:
        for control, choice in choices:
            gui.do("choose", control, choice)
        gui.do("click", "Run")
        gui.wait_for("tuned rate")
        gui.do("action", "Present")
        gui.do("action", "Learning or animation")
        while "of one run" not in gui.ask("describe", "Learning"):
            time.sleep(0.1)
        for key in keys:
            gui.do("key", "Learning", key)
        grab(gui, path)


def learning_classes(space: Workspace, path: Path) -> None:
    learning(space, path, 3 * ["Left"], ("Workers", "8"), ("Training", "non-IID"), ("Architecture", "Local SGD"))


def learning_stale(space: Workspace, path: Path) -> None:
    learning(space, path, ["Space"], ("Workers", "16"), ("Training", "momentum"), ("Architecture", "Asynchronous"))


def class_coat(space: Workspace, path: Path) -> None:
    learning(space, path, ["Left"], ("Workers", "8"), ("Training", "non-IID"), ("Stragglers", "one straggler × 4"),
             ("Architecture", "Eager, solo"))


def why(space: Workspace, path: Path) -> None:
    straggler = json.dumps([{"kind": "fixed", "worker": 3, "factor": 2}])
    with space.gui(space.record(f"first-run --set training.epochs=2 --set 'stragglers={straggler}'")) as gui:
        pause_at(gui, 6, 2)
        gui.do("click", "Why?")
        gui.do("key", "Calculation", "Right")
        grab(gui, path)


def one_step(space: Workspace, path: Path) -> None:
    run = space.record("first-run --architecture halving-doubling --set workers=8 --set latency=5ms --set epochs=6")
    with space.gui(run) as gui:
        pause_at(gui, 5, 3)
        gui.do("action", "Details")
        grab(gui, path)


def side_by_side(space: Workspace, path: Path) -> None:
    scenario = space.folder / "short.json"
    scenario.write_text(space.cli("scenario show first-run --set training.epochs=3"))
    with space.gui(scenario) as gui:
        gui.wait_for("per epoch")
        gui.do("action", "Side by side")
        gui.do("choose", "Stragglers", "one straggler × 4")
        gui.do("choose", "Architecture", "Eager, solo")
        gui.wait_for("as fast as Ring")
        gui.wait_for("tuned rate")
        gui.ask("click", "Pause")
        gui.do("slide", "Cluster time", 0.05)
        grab(gui, path)


def seeds(space: Workspace, path: Path) -> None:
    with space.gui() as gui:
        gui.do("action", "Side by side")
        gui.do("choose", "Stragglers", "one straggler × 4")
        gui.do("choose", "Architecture", "Eager, solo")
        gui.do("action", "Simulated, with real gradients")
        gui.do("choose", "Seeds", "5")
        gui.do("click", "Start")
        gui.wait_for("New sweep")
        gui.wait_for("10 of 10 runs")
        grab(gui, path)


def measured(space: Workspace, path: Path) -> None:
    with space.gui("--run") as gui:
        gui.wait_for("per epoch")
        gui.do("tab", "Scaling")
        time.sleep(2)
        gui.do("click", "Measure")
        gui.wait_for("Model error:")
        gui.do("click", "Close")
        grab(gui, path)


def lessons(space: Workspace, path: Path) -> None:
    with space.gui() as gui:
        gui.do("action", "Lessons tab")
        grab(gui, path)


def collectives(space: Workspace, path: Path) -> None:
    """The last lesson, on its page after the prediction."""
    with space.gui() as gui:
        gui.do("action", "Lessons tab")
        gui.do("key", "Lessons", "End")
        for button in "Start", "Next", "Skip the question":
            gui.do("click", button)
        gui.wait_for("Inspect the run")
        gui.do("key", "Learning", "Left")
        gui.do("key", "Learning", "Right")
        grab(gui, path, "LearningView")


def values(space: Workspace, path: Path) -> None:
    space.cli("simulate first-run --architecture ps --record ps.ringside")
    space.cli("simulate ps.ringside --architecture ring --record run.ringside")
    space.cli("export run.ringside --what animation --rounds 2 --fps 8 --size 960x520px -o frame.png")
    frames = sorted(space.folder.glob("frame-*.png"))
    shutil.copyfile(frames[int(0.43 * len(frames))], path)


def what_if(space: Workspace, path: Path) -> None:
    with space.gui() as gui:
        gui.do("action", "What if tab")
        gui.do("choose", "Question", "At what latency")
        gui.wait_for("upwards")
        gui.wait_for("less time")
        grab(gui, path)


def scaling(space: Workspace, path: Path) -> None:
    with space.gui("--scenario", "resnet-50") as gui:
        gui.do("action", "What if tab")
        gui.do("choose", "Question", "ResNet-50")
        gui.wait_for("either will do")
        gui.wait_for("less time")
        grab(gui, path)


def layouts(space: Workspace, path: Path) -> None:
    with space.gui("--scenario", "llama-3-8b") as gui:
        gui.do("action", "What if tab")
        gui.do("tab", "Layouts")
        gui.wait_for("safe fit")
        grab(gui, path)


def transformer(space: Workspace, path: Path) -> None:
    with space.projector("--scenario", "llama-3-8b", "--run") as gui:
        gui.do("action", "Present")
        gui.wait_for("tokens/s")
        for choice, answer in ("Ring", "Out of memory"), ("Fully sharded", "Fits"):
            time.sleep(3)
            gui.do("choose", "Architecture", choice)
            gui.wait_for(answer)
        time.sleep(5)
        grab(gui, path)


def python(space: Workspace, path: Path) -> None:
    """The manual's wasteful allreduce. The ring would be the solution of an assignment."""
    page = (ROOT / "resources/docs/guide/python.md").read_text()
    (space.folder / "ring.py").write_text(page.split("```python\n")[1].split("```")[0])
    space.cli("simulate first-run --python ring.py --set training.epochs=1 --record run.ringside")
    with space.gui(space.folder / "run.ringside") as gui:
        pause_at(gui, 5, 2)
        grab(gui, path)


def table_preview(space: Workspace, path: Path) -> None:
    points = [(math.sin(7 * i) / 2 + 0.5, math.cos(3 * i) / 2 + 0.5) for i in range(600)]
    table = space.folder / "points.csv"
    table.write_text("id,x,y,side\n" + "".join(f"{i + 1},{x:.3f},{y:.3f},{'below' if x > y else 'above'}\n"
                                               for i, (x, y) in enumerate(points)))
    with space.gui(table) as gui:
        grab(gui, path, "TablePreview")


def playground(space: Workspace, path: Path) -> None:
    page, tests = ROOT / "build/dist/playground.html", ROOT / "tests/playground"
    if not page.exists() or not (tests / "node_modules").exists():
        raise RuntimeError(f"Run packaging/playground.sh and packaging/test_playground.sh on {page} first.")
    script = f"""import {{ launch, Tab }} from './browser.mjs';
        const browser = await launch();
        const tab = await Tab.open(browser, '', {{ width: 1366, height: 768 }}), {{ page }} = tab;
        for (const [list, entry, result] of [['stragglers', '× 4', '4.34 s'], ['architecture', 'solo', 'skipped']]) {{
          await tab.choose(`#control-${{list}}`, entry);
          await tab.waitForText('#said', result);
        }}
        await page.click('#play');
        await tab.waitForText('#price', 'tuned rate');
        await page.screenshot({{ path: {json.dumps(str(path))} }});
        await browser.close();"""
    subprocess.run(["node", "--input-type=module", "-e", script], cwd=tests, check=True,
                   env=os.environ | {"RINGSIDE_PLAYGROUND": str(page)})


def memory(space: Workspace, path: Path) -> None:
    for stage in (1, 2, 3):
        space.cli(f"simulate zero-adam --set architecture.zero_stage={stage} --set steps=2 --record {stage}.ringside")
    space.cli(f"export 1.ringside 2.ringside 3.ringside --what chart:memory {FIGURE} --to", path)


def paper_models_measured(space: Workspace, path: Path) -> None:
    print(space.cli("sweep paper-models-measured --out sweep"))  # the manual quotes these times
    space.cli(f"export sweep --equation {FIGURE} --to", path)


def record_tutorial(space: Workspace, arguments: str) -> None:
    shutil.copy(ROOT / "resources/tutorial/train.py", space.folder)
    space.cli(f"torchrun --nproc-per-node 4 --record run.ringside train.py {arguments}")


def grab_page(space: Workspace, run: str, milliseconds: float, path: Path) -> None:
    """Saves a run's page at a time in its third step, from the animation down to the timeline."""
    tests = ROOT / "tests/playground"
    if not (tests / "node_modules").exists():
        raise RuntimeError("Run packaging/test_playground.sh first.")
    space.cli(f"export {run} --what page --rounds 3 --to run.html")
    address = f"{(space.folder / 'run.html').as_uri()}#round=3&t={milliseconds}"
    script = f"""import {{ launch }} from './browser.mjs';
        const browser = await launch(), page = await browser.newPage();
        await page.setViewport({{ width: 880, height: 900 }});
        await page.goto({json.dumps(address)});
        await new Promise(done => setTimeout(done, 1000));
        const box = async selector => (await page.$(selector)).boundingBox();
        const top = await box('#stages'), bottom = await box('.timeline');
        await page.screenshot({{ path: {json.dumps(str(path))},
                                 clip: {{ ...top, height: bottom.y + bottom.height - top.y }} }});
        await browser.close();"""
    subprocess.run(["node", "--input-type=module", "-e", script], cwd=tests, check=True)


def torchrun(space: Workspace, path: Path) -> None:
    record_tutorial(space, "--bucket-mb 1")
    with space.gui(space.folder / "run.ringside") as gui:
        pause_at(gui, 2, 8, "per step")
        grab(gui, path)


def tutorial_one_bucket(space: Workspace, path: Path) -> None:
    record_tutorial(space, "")
    grab_page(space, "run.ringside", 47, path)


def tutorial_overlap(space: Workspace, path: Path) -> None:
    record_tutorial(space, "--bucket-mb 1")
    grab_page(space, "run.ringside", 31.8, path)


def tutorial_straggler(space: Workspace, path: Path) -> None:
    record_tutorial(space, "--bucket-mb 1")
    space.cli(f"simulate run.ringside {STRAGGLER} --record slow.ringside")
    grab_page(space, "slow.ringside", 65, path)


PICTURES: dict[str, Callable[[Workspace, Path], None]] = page_pictures() | {"run-tab.gif": run_tab} | {
    f"architecture-{kind}.png": partial(architecture, kind) for kind in WORKED_EXAMPLES} | {
    make.__name__.replace("_", "-") + ".png": make
    for make in (window, one_step, faults, side_by_side, seeds, lessons, what_if, scaling, layouts, transformer, python,
                 table_preview, memory, paper_models_measured, animation_families, playground, torchrun,
                 tutorial_one_bucket, tutorial_overlap, tutorial_straggler, class_server, class_straggler, class_eager,
                 class_price, class_coat, learning_classes, learning_stale, why, measured, collectives, values)}


def reduce_colours(source: Path, target: Path) -> None:
    """A palette of 256 colours makes a screenshot about a third as large. The manual is embedded in the GUI."""
    run_ffmpeg("-i", source, "-vf",
               "format=rgb24,split[a][b];[a]palettegen=reserve_transparent=0[p];[b][p]paletteuse=dither=none",
               "-compression_level", "9", target)


def regenerate(name: str, build: Path, display: str, shared: Path, out: Path) -> None:
    with tempfile.TemporaryDirectory() as folder:
        picture = Path(folder) / name
        PICTURES[name](Workspace(build, display, Path(folder), shared), picture)
        if picture.suffix == ".png":
            reduce_colours(picture, picture := picture.with_stem("reduced"))
        if (size := picture.stat().st_size) > MAX_BYTES[picture.suffix]:
            raise RuntimeError(f"{size} bytes exceed the limit of {MAX_BYTES[picture.suffix]}.")
        shutil.copyfile(picture, out / name)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build directory")
    parser.add_argument("--only", nargs="+", choices=PICTURES, default=PICTURES, metavar="FILE")
    parser.add_argument("--out", type=Path, default=ROOT / "resources/screenshots")
    arguments = parser.parse_args()
    if PYTORCH.exists():
        os.environ.setdefault("RINGSIDE_PYTHON", str(PYTORCH))
    failed = 0
    with virtual_display() as display, tempfile.TemporaryDirectory() as shared:
        for name in arguments.only:
            start = time.monotonic()
            try:
                regenerate(name, arguments.build.resolve(), display, Path(shared), arguments.out)
                size = (arguments.out / name).stat().st_size
                print(f"{name}: {size / 1000:.0f} kB in {time.monotonic() - start:.0f} s", flush=True)
            except RuntimeError as error:
                failed += 1
                print(f"{name} was not updated: {error}", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
