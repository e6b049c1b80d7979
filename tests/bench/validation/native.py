# SPDX-License-Identifier: GPL-3.0-or-later
"""Ringside's own encrypted runs against gloo on the same shaped links, and against the prediction they print."""

import json
import random
import shlex
import statistics
from pathlib import Path
from typing import Any

from pytorch_installs import PyTorch
from ringside_runs import Table, settings

from .load import OtherLoad
from .model import Model
from .network import Namespace, shaped_network
from .ranks import run_ranks
from .report import heading, signed

INPUTS, CLASSES, BATCH = 196, 10, 4
# Workers, Mbit/s, architectures and widths of the hidden layer.
TOPOLOGIES = [(2, 20, ["ring"], [1024]), (4, 100, ["ring"], [1024, 4096]), (4, 100, ["ps", "p2p"], [1024])]


def gradient_bytes(hidden: int) -> int:
    return 4 * ((INPUTS + 1) * hidden + (hidden + 1) * CLASSES)


def train(model: Model, switch: Namespace, hosts: list[Namespace], kind: str, hidden: int, steps: int) -> Any:
    """Three epochs of about `steps` steps on random data. The last host is for a parameter server."""
    workers = len(hosts) - 1
    data, values = model.scratch / "data.csv", random.Random(1)
    with data.open("w") as file:
        for row in range(workers * BATCH * steps * 5 // 4):
            print(*(f"{values.random():.2f}" for _ in range(INPUTS)), row % CLASSES, sep=",", file=file)
    machines = hosts if kind == "ps" else hosts[:-1]
    launch = "".join(f'{shlex.join(host.prefix)} "$@" & ' for host in machines) + "wait"
    fields = {
        "architecture.kind": kind, "cluster.workers": workers, "model.layers": [INPUTS, hidden, CLASSES],
        "data.source": "csv", "data.path": str(data),
        "training.batch": BATCH, "training.epochs": 3, "training.learning_rate": 0.001,
        "training.evaluate_every_epochs": 3,  # an evaluation sends the weights over a shaped link
    }
    record = model.scratch / "native.ringside"
    record.unlink(missing_ok=True)
    return model.call(
        "run", "our-own-room", "--machines", str(len(machines)), "--launch", launch, "--record", record,
        *settings(fields), prefix=switch.prefix,
    )


def measure(model: Model, torch: PyTorch, folder: Path, steps: int) -> None:
    load = OtherLoad()
    cases: list[dict[str, Any]] = []
    for workers, mbit, kinds, widths in TOPOLOGIES:
        hidden = {gradient_bytes(width): width for width in widths}
        with shaped_network(workers + 1, mbit) as (switch, hosts):
            job = {"workers": workers, "kinds": kinds, "sizes": list(hidden), "steps": steps}
            for gloo in run_ranks(torch.python, hosts, "exchanges", **job):
                ours = train(model, switch, hosts, gloo["kind"], hidden[gloo["bytes"]], steps)
                cases.append({"workers": workers, "mbit": mbit, "gloo": gloo, "ringside": ours})
    result = {"pytorch": torch.version, "other_load": load.cores(), "cases": cases}
    (folder / "native.json").write_text(json.dumps(result) + "\n")


def evaluate(folder: Path) -> None:
    run = json.loads((folder / "native.json").read_text())
    heading(f"Encrypted native runs against gloo (PyTorch {run['pytorch']}, other load {run['other_load']} cores)")
    table = Table("architecture", "workers", "Mbit/s", "bytes", "gloo (ms)", "Ringside (ms)", "ratio", "prediction")
    for case in run["cases"]:
        gloo, ours = case["gloo"], case["ringside"]
        # The first epoch includes TCP's slow start, and the last may omit the final transfer.
        epoch_s = ours["epoch_s"][1]
        step_s, gloo_s = epoch_s * len(ours["epoch_s"]) / ours["steps"], statistics.mean(gloo["step_s"])
        table.row(
            gloo["kind"], case["workers"], case["mbit"], gloo["bytes"], f"{1000 * gloo_s:.0f}", f"{1000 * step_s:.0f}",
            f"{step_s / gloo_s:.2f}", signed(ours["predicted_epoch_s"] / epoch_s - 1),
        )
    print("\nRingside's steps include computing and applying the gradient; gloo's do not.")
