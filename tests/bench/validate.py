#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Ringside's predictions with real systems. Use an idle machine; all parts take about 15 minutes.

  tcp      gloo's ring allreduce, a parameter server and an all-to-all exchange over shaped links
  native   Ringside's encrypted runs against gloo on the same links, and the prediction they print
  ddp      a recorded DDP job and five what-ifs, each of which is also run
  script   an unchanged DDP script under ringside-cli torchrun, against gloo on shaped links
  tables   the allreduce-*.json, scaling-*.json and tcp-*.json files in TABLES

The first four need root, iproute2 and PyTorch, and are skipped without them. An error is predicted time / measured
time - 1; medians are of absolute errors.
resources/docs/reference/validation.md describes the method, README.md the files.
The exit code is 1 if a part failed or all were skipped."""

import argparse
import functools
import signal
import sys
import tempfile
from pathlib import Path

from pytorch_installs import PyTorch, find_pytorch
from validation import allreduce, ddp, native, scaling, script, tcp
from validation.model import Model
from validation.network import Unavailable, require_namespaces

BUILDS = Path(__file__).resolve().parents[2] / "build"
PARTS = ["tcp", "native", "ddp", "script", "tables"]


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tables", nargs="?", type=Path, metavar="TABLES", help="folder of published tables")
    parser.add_argument("--only", action="append", choices=PARTS, help="run this part; can be repeated")
    parser.add_argument("--cli", type=Path, help="path of ringside-cli (default: in build/release or build/ci)")
    parser.add_argument("--python", help="a Python with PyTorch (default: the newest found, or conda-forge's)")
    parser.add_argument("--steps", type=int, default=8, help="timed steps per case (default: 8)")
    parser.add_argument("--out", type=Path, default=BUILDS / "validation", help="folder for the raw measurements")
    parser.add_argument("--saved", type=Path, help="evaluate the measurements in this folder instead of measuring")
    options = parser.parse_args()
    programs = [options.cli] if options.cli else [BUILDS / name / "bin/ringside-cli" for name in ("release", "ci")]
    options.cli = next((path.resolve() for path in programs if path.is_file()), None)
    if not options.cli:
        parser.error(f"{programs[0]} not found; build it or pass --cli")
    if options.steps < 2:
        parser.error("--steps must be at least 2")
    for folder in (options.tables, options.saved):
        if folder and not folder.is_dir():
            parser.error(f"{folder} is not a folder")
    return options


@functools.cache
def installations(python: str | None) -> list[PyTorch]:
    return find_pytorch([python] if python else None)


def measure(part: str, model: Model, options: argparse.Namespace) -> None:
    require_namespaces()
    if not (found := installations(options.python)):
        raise Unavailable("no Python with PyTorch was found; install micromamba or pass --python")
    options.out.mkdir(parents=True, exist_ok=True)
    print(f"Measuring {part} with PyTorch {found[-1].version} into {options.out}", file=sys.stderr)
    if part in ("native", "script"):
        {"native": native.measure, "script": script.measure}[part](model, found[-1], options.out, options.steps)
    else:
        {"tcp": tcp.measure, "ddp": ddp.measure}[part](found[-1], options.out, options.steps)


def evaluate_tables(model: Model, folder: Path | None) -> None:
    if not folder:
        raise Unavailable("no folder of published tables was given")
    kinds = {"tcp-*.json": tcp.evaluate, "scaling-*.json": scaling.evaluate, "allreduce-*.json": allreduce.evaluate}
    present = [evaluate for pattern, evaluate in kinds.items() if any(folder.glob(pattern))]
    if not present:
        raise RuntimeError(f"{folder} contains none of {', '.join(kinds)}")
    for evaluate in present:
        evaluate(model, folder)


def run_part(part: str, model: Model, options: argparse.Namespace) -> None:
    if part == "tables":
        return evaluate_tables(model, options.tables)
    if not options.saved:
        measure(part, model, options)
    folder = options.saved or options.out
    if not any(folder.glob("tcp-*.json" if part == "tcp" else f"{part}.json")):
        raise Unavailable(f"{folder} has no measurements of this part")
    if part in ("native", "script"):
        {"native": native.evaluate, "script": script.evaluate}[part](folder)
    else:
        {"tcp": tcp.evaluate, "ddp": ddp.evaluate}[part](model, folder)


def main() -> int:
    options = parse_arguments()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    succeeded = []
    with tempfile.TemporaryDirectory() as scratch:
        model = Model(options.cli, Path(scratch))
        for part in dict.fromkeys(options.only or PARTS):
            try:
                run_part(part, model, options)
                succeeded.append(True)
            except Unavailable as reason:
                print(f"Skipped {part}: {reason}.", file=sys.stderr)
            except (RuntimeError, OSError, ValueError, KeyError) as error:
                detail = f"a file lacks the key {error}" if isinstance(error, KeyError) else error
                print(f"Failed {part}: {detail}", file=sys.stderr)
                succeeded.append(False)
    return 0 if succeeded and all(succeeded) else 1


if __name__ == "__main__":
    sys.exit(main())
