# SPDX-License-Identifier: GPL-3.0-or-later
"""One PyTorch rank: torch_rank.py JOB ARGUMENTS_AS_JSON FOLDER RANK WORLD_SIZE. Started by ranks.py."""

import contextlib
import json
import random
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist


def time_steps(step: Callable[[], None], warmup: int, steps: int) -> list[float]:
    """A step ends when its last rank ends. All namespaces share one clock."""
    dist.barrier()
    ends = []
    for _ in range(warmup + steps):
        step()
        ends.append(time.monotonic())
    latest = torch.tensor(ends, dtype=torch.float64)
    dist.all_reduce(latest, dist.ReduceOp.MAX)
    return list(latest.diff()[-steps:].tolist())


def wait_all(requests: list[Any]) -> None:
    for request in requests:
        request.wait()


def exchanges(workers: int, kinds: list[str], sizes: list[int], steps: int) -> list[dict[str, Any]]:
    """Communication without computation. The rank after the last worker is the parameter server."""
    rank, server = dist.get_rank(), workers
    group = dist.new_group(list(range(workers)))
    peers = [(rank + offset) % workers for offset in range(1, workers)]

    def ring() -> None:
        if rank != server:
            dist.all_reduce(values, group=group)

    def ps() -> None:
        if rank == server:
            wait_all([dist.irecv(received[worker], worker) for worker in range(workers)])
            wait_all([dist.isend(values, worker) for worker in range(workers)])
        else:
            dist.send(values, server)
            dist.recv(values, server)

    def p2p() -> None:
        if rank != server:
            receives = [dist.irecv(received[peer], peer) for peer in peers]
            wait_all(receives + [dist.isend(values, peer) for peer in peers])

    cases = []
    for size in sizes:
        values = torch.zeros(size // 4)
        received = [values.clone() for _ in range(workers)]
        for kind in kinds:
            step_s = time_steps({"ring": ring, "ps": ps, "p2p": p2p}[kind], 2, steps)
            cases.append({"program": "gloo", "kind": kind, "bytes": size, "step_s": step_s})
    return cases


class Sleep(torch.autograd.Function):
    """Stands in for an accelerator, so that ranks do not compete for cores."""

    seconds = 0.0

    @staticmethod
    def forward(context: Any, values: Any) -> Any:
        time.sleep(Sleep.seconds)
        return values.clone()

    @staticmethod
    def backward(context: Any, gradient: Any) -> Any:
        time.sleep(2 * Sleep.seconds)
        return gradient


class Layer(torch.nn.Linear):
    def forward(self, values: Any) -> Any:
        return Sleep.apply(super().forward(values).relu())


def ddp(bucket_mb: float, slowdown: float, steps: int, seed: int, traces: str | None) -> list[float]:
    """DistributedDataParallel with a 4.2 MB gradient and 0.6 s of compute. `slowdown` applies to the last rank."""
    rank, width, warmup = dist.get_rank(), 362, 3
    jitter = random.Random(1000 * seed + rank)
    factor = slowdown if rank == dist.get_world_size() - 1 else 1
    layers = torch.nn.Sequential(*[Layer(width, width) for _ in range(8)])
    model = torch.nn.parallel.DistributedDataParallel(layers, bucket_cap_mb=bucket_mb)
    optimizer = torch.optim.SGD(model.parameters(), 0.01)
    profiler = None
    if traces:
        profiler = torch.profiler.profile(
            schedule=torch.profiler.schedule(wait=warmup - 1, warmup=1, active=steps, repeat=1), record_shapes=True
        )
    started = False

    def step() -> None:
        nonlocal started
        # Advancing here keeps the processing of the finished trace out of the last timed step.
        if profiler and started:
            profiler.step()
        started = True
        Sleep.seconds = 0.025 * factor * jitter.uniform(0.8, 1.2)
        optimizer.zero_grad()
        model(torch.randn(4, width)).sum().backward()
        optimizer.step()

    with profiler or contextlib.nullcontext():
        step_s = time_steps(step, warmup, steps + 1)[:-1]
    if profiler:
        profiler.export_chrome_trace(f"{traces}/rank-{rank}.json")
    return step_s


def main(job: str, arguments: str, folder: str, rank: str, size: str) -> None:
    dist.init_process_group("gloo", init_method=f"file://{folder}/store", rank=int(rank), world_size=int(size))
    jobs: dict[str, Callable[..., Any]] = {"exchanges": exchanges, "ddp": ddp}
    result = jobs[job](**json.loads(arguments))
    if dist.get_rank() == 0:
        Path(folder, "result.json").write_text(json.dumps(result))
    dist.barrier()
    dist.destroy_process_group()


if __name__ == "__main__":
    main(*sys.argv[1:])
