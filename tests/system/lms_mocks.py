# SPDX-License-Identifier: GPL-3.0-or-later
"""Mock downloads of Canvas, Moodle, Gradescope and repositories, with broken hand-ins among them."""
import io
import json
import tarfile
import zipfile
from collections.abc import Iterable, Iterator
from pathlib import Path

Files = dict[str, bytes]
SYSTEMS = "canvas", "moodle", "gradescope", "github"
SOLUTION = (Path(__file__).resolve().parents[2] / "resources/python/ring_allreduce_solution.py").read_bytes()
WRONG = b"def allreduce(comm, grad):\n    raise ValueError('unfinished')\n"


def zipped(files: Files, method: int = zipfile.ZIP_DEFLATED) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", method) as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return buffer.getvalue()


def tarred(name: str, data: bytes) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:gz") as archive:
        member = tarfile.TarInfo(name)
        member.size = len(data)
        archive.addfile(member, io.BytesIO(data))
    return buffer.getvalue()


def notebook(*cells: bytes) -> bytes:
    return json.dumps({"nbformat": 4, "metadata": {}, "cells": [
        {"cell_type": "code", "metadata": {}, "outputs": [], "source": cell.decode().splitlines(True)}
        for cell in cells]}, indent=1).encode()


def hand_ins(code: bytes = SOLUTION, points: str = "10") -> list[tuple[Files, str]]:
    """Ways to hand in `code`, which earns `points`, and to fail to. Each comes with the points it should get."""
    project = {"hw/src/Ring.py": code, "hw/setup.py": b"", "hw/tests/test_ring.py": WRONG,
               "hw/env/lib/python3.11/site-packages/ring.py": WRONG, "__MACOSX/hw/._Ring.py": b"\0"}
    return [({"ring.py": code}, points), ({"ring.py": WRONG}, "0"), ({"hw.zip": zipped(project)}, points),
            ({"hw.tar.gz": tarred("./ring.py", code)}, points), ({"ring.py.txt": code}, points),
            ({"report.pdf": b"%PDF-1.4"}, ""), ({"hw.zip": zipped({"ring.py": code})[:60]}, ""),
            ({"ring.ipynb": notebook(b"!pip install x\nimport missing", code, b"allreduce(None, None)")}, points),
            ({"work.ipynb": notebook(b"%%writefile ring.py\n" + code, b"!ringside-cli check ring.py")}, points),
            ({"ring.ipynb": notebook(code)[:100]}, ""), ({"ring.py": b"#" * (2 << 20)}, ""),
            ({"ring.py": b"from helpers import allreduce\n", "helpers.py": code}, points),
            ({"ring.py": code.decode().replace("\n", "\r\n").encode("utf-16")}, points),
            ({"hw.zip": zipped({"../ring.py": code, "/ring.py": code})}, ""),
            ({"hw.zip": zipped({"a.zip": zipped({"b.zip": zipped({"c.zip": zipped({"ring.py": code})})})})}, "")]


def student_id(system: str, number: int) -> str:
    return f"zoe-{number}" if system == "github" else str(1000 + number)


def members(system: str, students: list[Files]) -> Iterator[tuple[str, bytes]]:
    metadata = "---\n"
    for number, files in enumerate(students):
        who = student_id(system, number)
        metadata += (f"submission_{number}:\n  :submitters:\n  - :name: Zoë Doe{number}\n    :sid: '{who}'\n"
                     f"    :email: zoe{number}@example.edu\n  :score: 0.0\n")
        for index, (name, data) in enumerate(files.items()):
            yield {"canvas": f"doe{number}zoë_{'LATE_' * (number % 7 == 0)}{who}_{who}{index}_{name}",
                   "moodle": f"Zoë Doe{number}_{who}_assignsubmission_file{'_' * (number % 2)}/{name}",
                   "gradescope": f"assignment_1_export/submission_{number}/{name}",
                   "github": f"ring-submissions/ring-{who}/{name}"}[system], data
        if system == "moodle" and number % 5 == 0:
            yield f"Zoë Doe{number}_{who}_assignsubmission_onlinetext/onlinetext.html", b"<p>Sorry</p>"
    if system == "gradescope":
        yield "assignment_1_export/submission_metadata.yml", metadata.encode()


def write_zip(path: Path, files: Iterable[tuple[str, bytes]]) -> None:
    with zipfile.ZipFile(path, "w") as archive:
        for name, data in files:
            archive.writestr(name, data)
