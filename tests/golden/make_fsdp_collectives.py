#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes fsdp_collectives.json: the collectives of one step of PyTorch's fully_shard on gloo."""
import json
import tempfile
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist
import torch.multiprocessing as mp
from torch.distributed.device_mesh import DeviceMesh, init_device_mesh
from torch.distributed.fsdp import fully_shard
from torch.profiler import ProfilerActivity, profile

LAYERS, WIDTH, RANKS = 8, 16, 2


def count_collectives(mesh: DeviceMesh, batches: int, reshard: bool) -> dict[str, Any]:
    """Each layer is an FSDP unit. Gradients are synchronized only in the last batch."""
    model = torch.nn.Sequential(*(torch.nn.Linear(WIDTH, WIDTH) for _ in range(LAYERS)))
    for layer in model:
        fully_shard(layer, mesh=mesh, reshard_after_forward=reshard)
    fully_shard(model, mesh=mesh)
    with profile(activities=[ProfilerActivity.CPU]) as trace:
        for batch in range(batches):
            model.set_requires_gradient_sync(batch == batches - 1)
            model(torch.ones(4, WIDTH)).sum().backward()
    calls = [event.name for event in trace.events() if event.name.startswith("c10d::")]
    return {"batches": batches, "reshard_after_forward": reshard,
            "allgathers": sum("allgather" in name for name in calls),
            "reduce_scatters": sum("reduce_scatter" in name for name in calls)}


def run_rank(rank: int, folder: str) -> None:
    dist.init_process_group("gloo", init_method=f"file://{folder}/store", rank=rank,
                            world_size=RANKS)
    mesh = init_device_mesh("cpu", (RANKS,))
    cases = [count_collectives(mesh, batches, reshard)
             for reshard in (True, False) for batches in (1, 4)]
    dist.destroy_process_group()
    if rank == 0:
        result = {"torch": torch.__version__, "layers": LAYERS, "ranks": RANKS, "cases": cases}
        Path(__file__).with_name("fsdp_collectives.json").write_text(
            json.dumps(result, indent=1) + "\n", encoding="utf-8")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        mp.spawn(run_rank, args=(temporary,), nprocs=RANKS)
