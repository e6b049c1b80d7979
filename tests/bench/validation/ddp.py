# SPDX-License-Identifier: GPL-3.0-or-later
"""Records one DDP job, predicts five changes from its traces, and runs each change."""

import json
import statistics
from pathlib import Path
from typing import Any

from pytorch_installs import PyTorch
from ringside_runs import Table, settings

from .load import OtherLoad
from .model import Fields, Model
from .network import Unavailable, shaped_network
from .ranks import run_ranks
from .report import heading, signed

RECORDED = {"workers": 4, "mbit": 50, "slowdown": 1, "bucket_mb": 1}
CHANGES: dict[str, dict[str, int]] = {
    "as recorded": {},
    "25 Mbit/s": {"mbit": 25},
    "100 Mbit/s": {"mbit": 100},
    "2 workers": {"workers": 2},
    "one worker half as fast": {"slowdown": 2},
    "8 MiB buckets": {"bucket_mb": 8},
}


def measure(torch: PyTorch, folder: Path, steps: int) -> None:
    if torch.release < (2, 0):
        raise Unavailable(f"traces with tensor sizes need PyTorch 2; found {torch.version}")
    traces = folder / "ddp-traces"
    traces.mkdir(exist_ok=True)
    load = OtherLoad()
    cases = []
    for seed, (name, change) in enumerate(CHANGES.items()):
        job = {**RECORDED, **change}
        with shaped_network(job["workers"], job["mbit"]) as (_, hosts):
            step_s = run_ranks(
                torch.python, hosts, "ddp", bucket_mb=job["bucket_mb"], slowdown=job["slowdown"],
                steps=steps, seed=seed, traces=None if change else str(traces),
            )
        cases.append({"name": name, **job, "step_s": step_s})
    result = {"pytorch": torch.version, "other_load": load.cores(), "cases": cases}
    (folder / "ddp.json").write_text(json.dumps(result) + "\n")


def what_if(recorded: dict[str, Any], case: dict[str, Any], imported_bandwidth: float) -> Fields:
    """The scenario fields for what differs between the two jobs."""
    slow = {"kind": "fixed", "worker": case["workers"] - 1, "factor": case["slowdown"]}
    fields = {
        "mbit": ("cluster.bandwidth_bits_per_s", imported_bandwidth * case["mbit"] / recorded["mbit"]),
        "workers": ("cluster.workers", case["workers"]),
        "slowdown": ("cluster.stragglers", [slow]),
        "bucket_mb": ("architecture.bucket_bytes", case["bucket_mb"] << 20),
    }
    return dict(field for key, field in fields.items() if case[key] != recorded[key])


def evaluate(model: Model, folder: Path) -> None:
    run = json.loads((folder / "ddp.json").read_text())
    scenario = model.scratch / "imported.json"
    model.call("import", folder / "ddp-traces", "--to", scenario)
    bandwidth = json.loads(scenario.read_text())["cluster"]["bandwidth_bits_per_s"]
    heading(f"What-ifs from one DDP trace (PyTorch {run['pytorch']}, other load {run['other_load']} cores)")
    table = Table("job", "measured (ms)", "simulated (ms)", "error")
    recorded = run["cases"][0]
    steps = len(recorded["step_s"])
    for case in run["cases"]:
        fields = what_if(recorded, case, bandwidth) | {"training.steps": steps}
        simulated = model.call("simulate", scenario, *settings(fields))["cluster_s"] / steps
        measured = statistics.mean(case["step_s"])
        table.row(case["name"], f"{1000 * measured:.0f}", f"{1000 * simulated:.0f}", signed(simulated / measured - 1))
