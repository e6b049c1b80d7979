# SPDX-License-Identifier: GPL-3.0-or-later
"""Published training throughput, predicted from the one-GPU step time and nominal bandwidths."""

import json
import math
import re
from pathlib import Path
from typing import Any

from ringside_runs import Table

from .model import Fields, Model
from .report import heading, median, signed, worst

BUCKET_BYTES = 25 << 20  # DDP's default
# NCCL's ring latencies for NVLink and the network: https://github.com/NVIDIA/nccl/blob/master/src/graph/tuning.cc
INSIDE_NODE_S, BETWEEN_NODES_S = 0.6e-6, 2.7e-6
VARIANTS = [(kind, overlap) for overlap in (False, True) for kind in ("ring", "hierarchical")]


def network_bandwidth(table: dict[str, Any]) -> float:
    if "bits_per_s_between_nodes" not in table and (rate := re.search(r"([\d.]+) Gbit/s", table.get("hardware", ""))):
        return float(rate[1]) * 1e9
    return float(table["bits_per_s_between_nodes"])


def fields_of(table: dict[str, Any], workers: int, compute_s: float, kind: str, overlap: bool) -> Fields:
    fields = {
        "architecture.kind": "ring",
        "cluster.workers": workers,
        "cluster.gradient_bytes": table["gradient_bytes"],
        "cluster.compute.seconds": compute_s,
        "cluster.bandwidth_bits_per_s": table["assumed_bits_per_s_inside_node"],
        "cluster.latency_s": INSIDE_NODE_S,
    }
    if workers > table["workers_per_node"]:
        fields["architecture.kind"] = kind
        fields["cluster.gpus_per_node"] = table["workers_per_node"]
        fields["cluster.between_racks.bandwidth_bits_per_s"] = network_bandwidth(table)
        fields["cluster.between_racks.latency_s"] = BETWEEN_NODES_S
    if overlap:
        fields["architecture.overlap"] = "within_step"
        fields["architecture.buckets"] = math.ceil(table["gradient_bytes"] / BUCKET_BYTES)
    return fields


def evaluate(model: Model, folder: Path) -> None:
    heading("Training scaling: error of the step time")
    names = [f"{kind}, overlap" if overlap else kind for kind, overlap in VARIANTS]
    output = Table("table", "workers", *names, "free communication")
    points, multi_node = [], []
    for path in sorted(folder.glob("scaling-*.json")):
        table = json.loads(path.read_text())
        step_s = {workers: workers * table["batch_per_worker"] / rate for workers, rate in table["rows"]}
        if 1 not in step_s:
            raise RuntimeError(f"{path} has no row for one worker.")
        compute_s = step_s.pop(1)
        for workers, measured in step_s.items():
            times = [model.simulate(fields_of(table, workers, compute_s, *variant), 1) for variant in VARIANTS]
            errors = [seconds / measured - 1 for seconds in [*times, compute_s]]
            output.row(path.stem, workers, *map(signed, errors))
            points.append(errors)
            if workers > table["workers_per_node"]:
                multi_node.append(errors)
    for name, rows, statistic in (
        ("median", points, median), ("median, several nodes", multi_node, median), ("worst", points, worst)
    ):
        output.row(name, f"{len(rows)} points", *(statistic(list(column)) for column in zip(*rows)))
