# SPDX-License-Identifier: GPL-3.0-or-later
"""Each figure in the README must equal that of a section which its paragraph, item or row links to."""
import re
from collections.abc import Iterator
from pathlib import Path

from quoted_figures import NUMBER, mismatches, read

ROOT = Path(__file__).resolve().parents[2]
GUIDE, REFERENCE = "resources/docs/guide/", "resources/docs/reference/"
NOT_FIGURES = r"arXiv [\d.]+|WSL2|ResNet-50|Llama 3|FP8|GPL-3\.0" \
    r"|^1\. Choose \*\*8 workers\*\* and \*\*one straggler × 4|\b2\. Choose"
Claim = tuple[str, str, list[float]]
"""A link, a passage of the README with {} for each figure, and the values at that link."""


def section(link: str) -> str:
    path, _, anchor = link.partition("#")
    text = (ROOT / path).read_text()
    if not anchor:
        return text
    return next(part for part in re.split(r"(?m)^## ", text)
                if re.sub(r"[^\w\- ]", "", part.partition("\n")[0].lower()).replace(" ", "-") == anchor)


def quoted(link: str, passage: str, *sources: str) -> Claim:
    return link, passage, [value for source in sources for value in read(source, section(link))]


def claims() -> Iterator[Claim]:
    link = GUIDE + "architectures.md"
    rows = re.findall(r"(?m)^\| `[a-z0-9-]+` \|", section(link))
    yield link, "one of {} architectures", [len(rows)]
    yield quoted("tests/bench/results.md#building-and-testing", "about {} minutes and the tests {} more",
                 "| Building the programs | {} |", "with installing and compiling | {} |")
    yield quoted(GUIDE + "install.md", "with GCC {} and CMake {}", "It needs GCC {} and CMake {},")
    yield quoted(GUIDE + "class-tutorial.md", "{}-minute class", "takes {} minutes")
    yield quoted(GUIDE + "gui.md#read-the-result", "takes {} ms instead of {} s", "result: {} ms", "as Ring ({} s)")
    yield quoted(GUIDE + "lecturers.md", "with {} lessons", "course of {} lessons")
    yield quoted("resources/data/fashion-mini.LICENSE", "has {} small", "{} of its")
    link = REFERENCE + "validation.md#shaped-links"
    medians = [read(f"| {name} | {{}} % |", section(link))[0] for name in ("Ring", "Peer to peer", "Parameter server")]
    yield link, "median error of {} to {} %", [min(medians), max(medians)]


def faults(readme: str) -> list[str]:
    """Wrong figures, and figures that no claim above covers."""
    prose = re.sub(r"(?s)(`+).*?\1", "", readme)
    blocks = re.split(r"\n\n|\n(?=[*|] )", prose)
    texts = [" ".join(re.sub(r"\[|\]\(.*?\)", "", block).split()) for block in blocks]
    unchecked, found = list(texts), []
    for link, passage, values in claims():
        pattern = NUMBER.join(map(re.escape, passage.split("{}")))
        places = [index for index, text in enumerate(texts)
                  if re.search(pattern, text) and f"({link})" in blocks[index]]
        if not places:
            found.append(f"{passage!r} is not beside a link to {link}")
        for index in places:
            found += mismatches(texts[index], passage, *values)
            unchecked[index] = re.sub(pattern, "", unchecked[index], count=1)
    return found + [f"No source for a figure in {text!r}" for text in unchecked
                    if re.search(r"\d", re.sub(NOT_FIGURES, "", text))]
