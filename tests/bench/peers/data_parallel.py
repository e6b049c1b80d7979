#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""PyTorch's DistributedDataParallel over gloo, on the training that peers.py gives to Ringside as well: one thread a
worker, Fashion-MNIST, plain SGD. data_parallel.py WORKERS EPOCHS BATCH LAYERS prints the seconds of each epoch."""
import gzip
import json
import os
import sys
import time

os.environ.update(OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1", MKL_NUM_THREADS="1", GLOO_SOCKET_IFNAME="lo", MASTER_ADDR="127.0.0.1")
import numpy
import torch
from torch import distributed, multiprocessing, nn

DATA = "/usr/share/datasets/fashion-mnist/train-%s-ubyte.gz"


def idx(name, header, kind):
    with gzip.open(DATA % name) as file:
        return torch.from_numpy(numpy.frombuffer(file.read(), numpy.uint8)[header:].astype(kind))


def blas():
    """The library behind PyTorch's matrix products. The reference BLAS is ten times as slow, which would be unfair."""
    if torch.backends.mkl.is_available():
        return "MKL"
    with open("/proc/self/maps") as maps:
        loaded = maps.read()
    if "/blas/libblas.so" in loaded:
        sys.exit("PyTorch computes with Debian's reference BLAS: install libopenblas0-pthread")
    return "OpenBLAS" if "openblas" in loaded else "an unknown BLAS"


def network(layers):
    parts = []
    for inputs, outputs in zip(layers, layers[1:]):
        parts += [nn.Linear(inputs, outputs), nn.ReLU()]
    return nn.Sequential(*parts[:-1])


def epoch(model, optimizer, images, labels, batch):
    order = torch.randperm(len(images))
    for first in range(0, len(order) - batch + 1, batch):
        chosen = order[first:first + batch]
        optimizer.zero_grad()
        nn.functional.cross_entropy(model(images[chosen]), labels[chosen]).backward()
        optimizer.step()


def work(rank, workers, epochs, batch, layers, port):
    torch.set_num_threads(1)
    torch.manual_seed(1)
    os.environ["MASTER_PORT"] = port
    distributed.init_process_group("gloo", rank=rank, world_size=workers)
    images = (idx("images-idx3", 16, numpy.float32) / 255).reshape(-1, layers[0])[rank::workers].contiguous()
    labels = idx("labels-idx1", 8, numpy.int64)[rank::workers].contiguous()
    model = nn.parallel.DistributedDataParallel(network(layers))
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    seconds = []
    for _ in range(epochs):
        distributed.barrier()
        begin = time.perf_counter()
        epoch(model, optimizer, images, labels, batch)
        distributed.barrier()
        seconds.append(time.perf_counter() - begin)
    if rank == 0:
        print(json.dumps({"version": torch.__version__, "blas": blas(), "epochs_s": seconds}), flush=True)
    distributed.destroy_process_group()


if __name__ == "__main__":
    workers, epochs, batch = map(int, sys.argv[1:4])
    blas()
    port = str(20000 + os.getpid() % 20000)
    multiprocessing.spawn(work, (workers, epochs, batch, json.loads(sys.argv[4]), port), nprocs=workers)
