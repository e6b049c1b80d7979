# SPDX-License-Identifier: GPL-3.0-or-later
"""The solution of the assignment pipeline-1f1b. It is not part of the installed programs."""
import numpy as np
from numpy.typing import NDArray

from ringside import Comm, Model, Request

PARALLELISM = "pipeline"


def forward(comm: Comm, model: Model, microbatch: int, sends: list[Request]) -> NDArray[np.float32]:
    """Runs one micro-batch through this stage, and returns the stage's output."""
    if model.stage == 0:
        x = model.input(microbatch)
    else:
        x = np.empty(model.input_shape(model.layers[0]), np.float32)
        comm.recv(x, comm.rank - 1, tag=microbatch)
    for layer in model.layers:
        x = model.forward(layer, x, microbatch)
    if model.stage < model.num_stages - 1:
        sends.append(comm.isend(x, comm.rank + 1, tag=microbatch))
    return x


def backward(comm: Comm, model: Model, microbatch: int, output: NDArray[np.float32], sends: list[Request]) -> None:
    """Runs its gradient back through this stage, which frees its activations."""
    if model.stage == model.num_stages - 1:
        grad = model.loss(output, microbatch)
    else:
        grad = np.empty_like(output)
        comm.recv(grad, comm.rank + 1, tag=microbatch)
    for layer in reversed(model.layers):
        grad = model.backward(layer, grad, microbatch)
    if model.stage > 0:
        sends.append(comm.isend(grad, comm.rank - 1, tag=microbatch))


def step(comm: Comm, model: Model) -> None:
    """One training step with the 1F1B schedule: each backward pass runs `warmup` forward passes behind."""
    sends: list[Request] = []
    outputs = {}
    count = model.num_microbatches
    warmup = min(model.num_stages - 1 - model.stage, count)
    for turn in range(count + warmup):
        if turn < count:
            outputs[turn] = forward(comm, model, turn, sends)
        if turn >= warmup:
            backward(comm, model, turn - warmup, outputs.pop(turn - warmup), sends)
    for request in sends:
        request.wait()
    model.apply()
