# SPDX-License-Identifier: GPL-3.0-or-later
"""Ring allreduce, parameter server and all-to-all exchange with gloo over shaped TCP links."""

import json
import statistics
from pathlib import Path

from pytorch_installs import PyTorch
from ringside_runs import Table

from .load import OtherLoad
from .model import Model
from .network import TCP_PAYLOAD_FRACTION, shaped_network
from .ranks import run_ranks
from .report import heading, median, signed, worst

# Workers, Mbit/s and gradient sizes in bytes.
TOPOLOGIES = [(workers, 20, [212_008, 847_912]) for workers in (2, 4, 6)] + [(4, 100, [3_391_528])]


def measure(torch: PyTorch, folder: Path, steps: int) -> None:
    for workers, mbit, sizes in TOPOLOGIES:
        load = OtherLoad()
        with shaped_network(workers + 1, mbit) as (_, hosts):
            kinds = ["ring", "ps", "p2p"]
            cases = run_ranks(torch.python, hosts, "exchanges", workers=workers, kinds=kinds, sizes=sizes, steps=steps)
        result = {"workers": workers, "mbit": mbit, "pytorch": torch.version, "other_load": load.cores()}
        (folder / f"tcp-{workers}-{mbit}.json").write_text(json.dumps({**result, "cases": cases}) + "\n")


def evaluate(model: Model, folder: Path) -> None:
    """Nothing is fitted: the model gets the shaped rate less the headers, and its default latency."""
    heading(f"gloo over shaped TCP ({folder})")
    table = Table("file", "architecture", "bytes", "measured (ms)", "simulate", "predict", "other load (cores)")
    errors: dict[tuple[str, str], list[float]] = {}
    for path in sorted(folder.glob("tcp-*.json")):
        run = json.loads(path.read_text())
        for case in (case for case in run["cases"] if case["program"] == "gloo"):
            fields = {
                "architecture.kind": case["kind"],
                "cluster.workers": run["workers"],
                "cluster.gradient_bytes": case["bytes"],
                "cluster.bandwidth_bits_per_s": run["mbit"] * 1e6 * TCP_PAYLOAD_FRACTION,
            }
            measured = statistics.mean(case["step_s"])
            cells = [path.stem, case["kind"], case["bytes"], f"{1000 * measured:.0f}"]
            for method in (model.simulate, model.predict):
                error = method(fields, 20) / measured - 1
                errors.setdefault((case["kind"], method.__name__), []).append(error)
                cells.append(signed(error))
            table.row(*cells, run.get("other_load", "-"))
    print()
    table = Table("architecture", "command", "cases", "median", "worst")
    for key, values in errors.items():
        table.row(*key, len(values), median(values), worst(values))
