#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the licence of each conda package that a bundled file belongs to, and prints a line about the package."""
import argparse
import json
import sys
from pathlib import Path
from typing import Any

Package = dict[str, Any]
HEADER_ONLY = ("eigen", "nlohmann_json", "cli11", "cppzmq")  # compiled into the programs
TEXTS_ELSEWHERE = {"libfreetype6": "freetype", "libgcc": "libstdcxx"}
PUBLIC_DOMAIN = "blessing"  # of SQLite


def licence_files(environment: Path, package: Package) -> list[Path]:
    files = [*Path(package["extracted_package_dir"], "info/licenses").rglob("*"),
             *(environment / name for name in package["files"] if name.startswith("share/licenses/"))]
    return sorted(file for file in files if file.is_file())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("environment", type=Path)
    parser.add_argument("bundled", type=Path, help="a list of the files that were taken from it")
    parser.add_argument("out", type=Path)
    arguments = parser.parse_args()
    environment = arguments.environment.resolve()
    packages = {package["name"]: package
                for package in (json.loads(file.read_text()) for file in environment.glob("conda-meta/*.json"))}
    owners = {environment / file: name for name, package in packages.items() for file in package["files"]}
    used = set(HEADER_ONLY)
    for line in arguments.bundled.read_text().splitlines():
        if not (owner := owners.get(Path(line).resolve())):
            sys.exit(f"ringside: {line} belongs to no package, so its licence and source are unknown")
        used.add(owner)
    for name in sorted(used):
        package = packages[name]
        files = licence_files(environment, packages[TEXTS_ELSEWHERE.get(name, name)])
        if not files and package["license"] != PUBLIC_DOMAIN:
            sys.exit(f"ringside: the text of the licence of {name} was not found")
        texts = [f"{name} {package['version']}: {package['license']}\n".encode(), *map(Path.read_bytes, files)]
        (arguments.out / f"{name}.copyright").write_bytes(b"\n".join(texts))
        print(name, package["version"], package["url"])


if __name__ == "__main__":
    main()
