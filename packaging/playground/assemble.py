#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Joins the WebAssembly engine, the player and the playground's scripts into one HTML file."""
import argparse
import base64
import gzip
import hashlib
import html
import json
import re
import subprocess
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]
PLAYER = [f"page/{name}.js" for name in
          ("scene", "run", "clock", "pens", "timeline", "panel", "charts", "descriptions", "stage_card",
           "diagrams", "player", "controls")]
LAB = ["page/learning_player.js", "page/epochs_chart.js", "page/chart_tabs.js"] + [
    f"playground/lab/{name}.js" for name in ("curve_chart", "curve_view", "scenario_controls", "layouts_view",
                                             "headline_view", "tried_list", "files", "price_view", "lab_view", "lab")]
LESSON = ["page/learning_player.js", "page/lesson_chart.js", "page/lesson_answers.js", "page/lesson_hand_in.js",
          "playground/lesson/lesson_host.js", "page/lesson.js"]
SHELL = [f"playground/{name}.js" for name in ("engine_worker", "answer_storage", "boot")]
# The engine answers these while the page is built, so that the first picture need not wait for its compilation.
START_REQUESTS = {"frame": {"op": "frame"}, "scenario": {"op": "edit", "scenario": "first-run"},
                  "run": {"op": "run", "scenario": "first-run", "effort": "quick"}}
ASK_ENGINE = """
const { readFileSync } = require('fs'), { language, catalog, request } = JSON.parse(readFileSync(0));
const module = new WebAssembly.Module(readFileSync('engine.wasm'));
const instantiateWasm = (imports, done) => { done(new WebAssembly.Instance(module, imports)); };
require('./engine.js')({ instantiateWasm }).then(engine => {
  const text = engine.stringToNewUTF8;
  engine._start(text(language), text(JSON.stringify(catalog)), engine.addFunction(() => {}, 'vd'));
  console.log(engine.UTF8ToString(engine._answer(text(JSON.stringify(request)))));
});
"""


def read(*names: str) -> str:
    return "".join((ROOT / "resources" / name).read_text(encoding="utf-8") for name in names)


def catalog(language: str, module: bytes) -> dict[str, list[str]]:
    """The translations of the texts that the engine contains, by context and source text."""
    entries = {}
    for context in ElementTree.parse(ROOT / f"translations/ringside_{language}.ts").iter("context"):
        for message in context.iter("message"):
            source = message.findtext("source", "")
            forms = [form.text or "" for form in message.iter("numerusform")] or [message.findtext("translation", "")]
            # Scenario notes are embedded as JSON strings.
            spellings = (source + "\0", json.dumps(source, ensure_ascii=False))
            if all(forms) and any(spelling.encode() in module for spelling in spellings):
                entries[f"{context.findtext('name')}\n{source}"] = forms
    return entries


def ask(build: Path, request: dict[str, str], language: str, texts: dict[str, list[str]]) -> dict[str, Any]:
    question = json.dumps({"language": language, "catalog": texts, "request": request}).encode()
    output = subprocess.check_output(["node", "-e", ASK_ENGINE], input=question, cwd=build)
    answer: dict[str, Any] = json.loads(output)
    if "error" in answer:
        raise SystemExit(f"The engine refused {request}: {answer['error']}")
    return answer


def embedded_json(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c")


def packed(data: bytes) -> str:
    return base64.b64encode(gzip.compress(data, mtime=0)).decode()


def style(build: Path) -> str:
    colors: dict[str, str] = ask(build, {"op": "colors"}, "en", {})
    player = re.sub(r"{{(\w+)}}", lambda name: colors[name[1]], read("page/style.css"))
    return player + read("page/lesson.css", "playground/playground.css")


def script() -> str:
    """Each kind of page runs the player in a scope of its own."""
    scopes = ", ".join(f"(page, shell) => {{\n{read(*PLAYER, *own)}}}" for own in (LAB, LESSON))
    return f"'use strict';\n{read(*SHELL)}boot({scopes});\n"


def licences(emscripten: Path) -> str:
    sources = {"Fashion-MNIST": ROOT / "resources/data/fashion-mini.LICENSE", "Emscripten": emscripten / "LICENSE",
               "musl": emscripten / "system/lib/libc/musl/COPYRIGHT",
               "LLVM libc++": emscripten / "system/lib/libcxx/LICENSE.TXT", "Ringside": ROOT / "LICENSE"}
    texts = [f"== {name} ==\n\n{path.read_text(encoding='utf-8')}" for name, path in sources.items() if path.exists()]
    return "\n".join([read("playground/libraries.txt"), *texts])


def policy_hash(text: str) -> str:
    return "sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()


def page(build: Path, emscripten: Path) -> str:
    module = (build / "engine.wasm").read_bytes()
    catalogs = {language: catalog(language, module) for language in ("en", "de")}
    start = {language: {name: ask(build, request, language, texts) for name, request in START_REQUESTS.items()}
             for language, texts in catalogs.items()}
    parts = {
        "style": style(build), "script": script(), "player": read("page/player.html"),
        "side": read("page/side.html"), "licences": html.escape(licences(emscripten)),
        "catalogs": packed(embedded_json(catalogs).encode()), "start": embedded_json(start),
        "worker": f"{(build / 'engine.js').read_text()}\n{read('playground/worker.js')}serveRequests(createEngine);",
        "module": packed(module),
    }
    for name in ("script", "worker"):
        if re.search("</script|<!--", parts[name], re.IGNORECASE):
            raise SystemExit(f"The {name} contains text that would end its HTML element.")
    parts |= {f"{name}-hash": policy_hash(parts[name]) for name in ("style", "script")}
    return re.sub(r"@([a-z-]+)@", lambda name: parts[name[1]], read("playground/playground.html"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the folder with engine.js and engine.wasm")
    parser.add_argument("emscripten", type=Path, help="Emscripten's root folder, for its licences")
    parser.add_argument("output", type=Path)
    options = parser.parse_args()
    options.output.write_text(page(options.build, options.emscripten), encoding="utf-8")


if __name__ == "__main__":
    main()
