#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates profiler traces of a DDP job with known timing. For large ones: ddp_traces.py FOLDER MB_PER_RANK."""
import json
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Event = dict[str, Any]
FORWARD, BACKWARD, OPTIMIZER = 20_000, 5_000, 3_000  # microseconds; BACKWARD is per parameter
ELEMENTS, BATCH = 1 << 18, 24  # each parameter has 1 MiB
ACCUMULATE = "torch::autograd::AccumulateGrad"


def event(name: str, begin: float, duration: float, args: Event | None = None, category: str = "cpu_op") -> Event:
    return {"ph": "X", "cat": category, "name": name, "pid": 1, "tid": 1, "ts": begin, "dur": duration,
            "args": args or {}}


def tensor(*shape: int, dtype: str = "float") -> Event:
    return {"Input Dims": [shape], "Input type": [dtype]}


@dataclass
class Job:
    workers: int = 3
    steps: int = 4
    bandwidth: float = 1e9
    buckets: tuple[int, ...] = (2, 2, 2, 2)  # parameters in each
    slowdown: float = 1  # of the last rank
    nccl: bool = False
    dtype: str = "float"

    def ready(self, rank: int, parameters: int) -> float:
        return (FORWARD + parameters * BACKWARD) * (self.slowdown if rank == self.workers - 1 else 1)

    def allreduce_ends(self) -> list[float]:
        """A ring allreduce starts when the slowest rank is ready and the previous one has ended."""
        ends = [0.0]
        for index, count in enumerate(self.buckets):
            bits = count * ELEMENTS * (32 if self.dtype == "float" else 16)
            hop = 1e6 * bits / self.workers / self.bandwidth + (2 if self.nccl else 50)
            ready = self.ready(self.workers - 1, sum(self.buckets[:index + 1]))
            ends.append(max(ends[-1], ready) + 2 * (self.workers - 1) * hop)
        return ends

    def step_seconds(self) -> float:
        return (self.allreduce_ends()[-1] + OPTIMIZER) / 1e6

    def step_events(self, rank: int, step: int) -> Iterator[Event]:
        ends, period = self.allreduce_ends(), 1e6 * self.step_seconds()
        start = step * period

        def host(time: float) -> float:
            return (start + time) * (0.25 if self.nccl else 1)  # with NCCL, the host runs far ahead of the GPU

        def kernel(name: str, launch: float, begin: float, end: float) -> Iterator[Event]:
            if self.nccl:
                link = {"correlation": round(launch * 10) + 1}
                yield event("cudaLaunchKernel", launch, 0, link, "cuda_runtime")
                yield event(name, start + begin, end - begin, dict(link), "kernel")

        yield event(f"ProfilerStep#{step}", host(0), host(period) - host(0), category="user_annotation")
        yield event("DistributedDataParallel.forward", host(0), 100)
        yield event("aten::linear", host(10), 10, tensor(BATCH, 512))
        yield from kernel("gemm", host(10), 2.5, FORWARD)
        done = 0
        for index, count in enumerate(self.buckets):
            for _ in range(count):
                done += 1
                ready = self.ready(rank, done)
                yield from kernel("gemm", host(ready) - 20, ready - BACKWARD, ready)
                yield event("autograd::engine::evaluate_function: " + ACCUMULATE, host(ready) - 10, 20)
                yield event(ACCUMULATE, host(ready) - 5, 5, tensor(512, 512))
            size, begin = tensor(count * ELEMENTS, dtype=self.dtype), max(ready, ends[index])
            yield event("c10d::allreduce_", host(ready), 8)
            if self.nccl:
                yield event("nccl:all_reduce", host(ready) + 1, 5, size)
                yield from kernel("ncclDevKernel_AllReduce_Sum_f32_RING_LL", host(ready) + 2, begin, ends[index + 1])
                yield event("nccl:all_reduce", start + begin, ends[index + 1] - begin, {}, "gpu_user_annotation")
            else:
                yield event("gloo:all_reduce", start + begin, ends[index + 1] - begin, size)
        yield event("Optimizer.step#SGD.step", host(ends[-1]), host(period) - host(ends[-1]))
        yield from kernel("sgd", host(ends[-1]), ends[-1], period)
        if self.nccl:
            yield event(f"ProfilerStep#{step}", start, period, category="gpu_user_annotation")

    def trace(self, rank: int) -> Event:
        return {"distributedInfo": {"rank": rank, "world_size": self.workers},
                "traceEvents": [item for step in range(self.steps) for item in self.step_events(rank, step)]}


def write_large(folder: Path, megabytes: float) -> None:
    """Two NCCL ranks, padded with operators, launches and kernels in equal numbers."""
    folder.mkdir(parents=True, exist_ok=True)
    link = {"correlation": "ID", "External id": "ID", "stream": 7, "grid": [128, 1, 1]}
    padding = json.dumps([event("aten::add_", 50, 1, tensor(BATCH, 64, 56, 56)),
                          event("cudaLaunchKernel", 50, 1, link, "cuda_runtime"),
                          event("void at::native::vectorized_elementwise_kernel<4>", 60, 1, link, "kernel")])[1:-1]
    for rank in range(2):
        with (folder / f"rank-{rank}.json").open("w") as file:
            file.write(json.dumps(Job(workers=2, nccl=True).trace(rank))[:-2])
            for index in range(int(megabytes * 1e6 / len(padding))):
                file.write(",\n" + padding.replace('"ID"', str(10**7 + index)))
            file.write("]}")


if __name__ == "__main__":
    write_large(Path(sys.argv[1]), float(sys.argv[2]))
