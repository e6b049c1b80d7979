#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs the Python package and a folder made by bundle.sh --headless into a wheel. Nothing is compiled."""
import argparse
import base64
import csv
import hashlib
import io
import platform
import stat
import subprocess
import sys
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
PYTHON = HERE.parents[1] / "resources/python"
ENTRY_POINTS = "[console_scripts]\nringside-cli = ringside.__main__:main\n"
PLATFORM = f"manylinux_2_28_{platform.machine()}"  # bundle.sh asserts this version of glibc


def files_in(folder: Path) -> dict[str, Path]:
    return {str(file.relative_to(folder)): file for file in sorted(folder.rglob("*"))
            if file.is_file() and "__pycache__" not in file.parts}


def contents(bundle: Path, info: str, version: str, tag: str) -> dict[str, bytes]:
    files = {f"ringside/{name}": file for name, file in files_in(PYTHON / "package/ringside").items()}
    files["ringside/_interface.pyi"] = PYTHON / "ringside.pyi"
    files["ringside/pytorch-tutorial.ipynb"] = PYTHON.parent / "tutorial/pytorch-tutorial.ipynb"
    files |= {f"ringside/_bundle/{name}": file for name, file in files_in(bundle).items()}
    files[f"{info}/licenses/LICENSE"] = bundle / "LICENSE"
    texts = {"METADATA": (HERE / "METADATA.in").read_text().replace("@VERSION@", version),
             "WHEEL": f"Wheel-Version: 1.0\nGenerator: ringside\nRoot-Is-Purelib: false\nTag: {tag}\n",
             "entry_points.txt": ENTRY_POINTS}
    return ({name: file.read_bytes() for name, file in files.items()}
            | {f"{info}/{name}": text.encode() for name, text in texts.items()})


def record(entries: dict[str, bytes], own_name: str) -> bytes:
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    for name, data in entries.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")
        writer.writerow([name, f"sha256={digest}", len(data)])
    writer.writerow([own_name, "", ""])
    return text.getvalue().encode()


def write_archive(path: Path, entries: dict[str, bytes]) -> None:
    partial = path.with_suffix(".part")
    try:
        with zipfile.ZipFile(partial, "w") as archive:
            for name, data in entries.items():
                entry = zipfile.ZipInfo(name)
                is_program = name.startswith("ringside/_bundle/bin/ringside")
                entry.external_attr = (stat.S_IFREG | (0o755 if is_program else 0o644)) << 16
                archive.writestr(entry, data, zipfile.ZIP_DEFLATED)
        partial.replace(path)
    finally:
        partial.unlink(missing_ok=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bundle", type=Path)
    parser.add_argument("out", type=Path, help="the folder to write the wheel to")
    arguments = parser.parse_args()
    bundle = arguments.bundle.resolve()
    version = subprocess.check_output([bundle / "bin/ringside-cli", "--version"], text=True).split()[-1]
    tag, info = f"py3-none-{PLATFORM}", f"ringside_sim-{version}.dist-info"
    entries = contents(bundle, info, version, tag)
    entries[f"{info}/RECORD"] = record(entries, f"{info}/RECORD")
    wheel = arguments.out / f"ringside_sim-{version}-{tag}.whl"
    write_archive(wheel, entries)
    print(f"ringside: wrote {wheel} ({wheel.stat().st_size / 1e6:.0f} MB)", file=sys.stderr)


if __name__ == "__main__":
    main()
