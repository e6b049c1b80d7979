#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the text of every command and export for each kind of workload, to compare two builds.

    output_snapshot.py OLD_CLI RUNS before; output_snapshot.py NEW_CLI RUNS after; diff -r before after

The first call records the run files in the folder RUNS. The script workload needs PyTorch.
"""
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "system"))
from workload_examples import CHARTS, TABLES, record_commands, trust_option, write_sources  # noqa: E402

COMMANDS = [
    "inspect a.ringside", "inspect a.ringside --json", "simulate {run} --network ethernet-1 --record b.ringside",
    "simulate {run} --architecture ps", "compare a.ringside b.ringside", "compare a.ringside b.ringside --json",
    *(f"{command} a.ringside{form}" for command in ("predict", "advise", "layouts", "whatif", "explain")
      for form in ("", " --json")),
    "fork a.ringside --round 1 --steps 2 --simulate",
    *(f"export a.ringside --what {table} --to {table}.csv" for table in TABLES),
    "export a.ringside --what scenario --to scenario.json",
    *(f"export a.ringside --what chart:{chart} --to chart-{chart}.csv" for chart in CHARTS),
    "report a.ringside --to report", "sweep a.ringside --simulate --vary latency=10us,1ms --out sweep",
    "export sweep --what chart:study --to study.csv", "report sweep --to study",
]
VOLATILE = re.compile(r'(wall[ _]time[^,\n]*|"?wall_s"?[^\n]*|\d{4}-\d\d-\d\dT[\d:.+Z-]+|about [^\n]* left)')


def run(cli, command, folder):
    done = subprocess.run([cli, *shlex.split(command)], cwd=folder, capture_output=True, text=True)
    return f"$ {command}\n{done.stdout}{done.stderr}exit code {done.returncode}\n\n"


def main(cli, runs, out):
    runs.mkdir(exist_ok=True)
    write_sources(runs)
    for kind, record in record_commands(with_script=True).items():
        if not (runs / f"{kind}.ringside").exists():
            run(cli, f"{record.replace('RECORD', kind + '.ringside')}", runs)
        folder = out / kind
        folder.mkdir(parents=True)
        shutil.copy(runs / f"{kind}.ringside", folder / "a.ringside")
        source = "a.ringside" + trust_option(kind)
        text = "".join(run(cli, command.format(run=source), folder) for command in COMMANDS)
        (folder / "commands.txt").write_text(text)
        for file in folder.rglob("*.*"):
            if file.suffix in (".txt", ".csv", ".json", ".md"):
                file.write_text(VOLATILE.sub("", file.read_text()))
            else:
                file.unlink()


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*(Path(argument).resolve() for argument in sys.argv[1:]))
