# SPDX-License-Identifier: GPL-3.0-or-later
"""A small run of each kind of workload."""
import hashlib

TABLES = "nodes epochs rounds waits blame changes runs".split()
CHARTS = """epoch-time accuracy loss waiting epoch-history bytes throughput blame arrivals streaks longest-streak
quorums drift staleness step-times memory schedule memory-over-time""".split()

# The gradient has 1 MB, so each of four ranks sends 1.5 MB per step.
SCRIPT = """import torch
import torch.distributed as dist
dist.init_process_group("gloo")
model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(1000, 250, bias=False))
optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
for _ in range(5):
    model(torch.ones(16, 1000)).mean().backward()
    optimizer.step()
"""
EXCHANGE = """import numpy as np
def allreduce(comm, grad):
    peer, received = 1 - comm.rank, np.zeros_like(grad)
    request = comm.isend(grad.copy(), peer)
    comm.recv(received, peer)
    request.wait()
    grad += received
"""


def write_sources(folder):
    (folder / "train.py").write_text(SCRIPT)
    (folder / "exchange.py").write_text(EXCHANGE)


def record_commands(with_script):
    """By kind of workload. RECORD stands for the run file."""
    commands = {
        "mlp": "simulate first-run --train --set batch=250 --record RECORD",
        "code": "simulate first-run --python exchange.py --set workers=2 --set batch=500 --record RECORD",
        "sized": "simulate resnet-50 --set workers=4 --gpus-per-node 2 --record RECORD",
        "transformer": "simulate gpt-2-transformer --set data.samples=null --set workers=4 --gpus-per-node 2 "
                       "--record RECORD",
    }
    return commands | ({"script": "torchrun --nproc-per-node 4 --record RECORD train.py"} if with_script else {})


def trust_option(kind):
    return " --trust " + hashlib.sha256(EXCHANGE.encode()).hexdigest() if kind == "code" else ""
