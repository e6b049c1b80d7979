# SPDX-License-Identifier: GPL-3.0-or-later
"""The solution of the assignment megatron-mlp. It is not part of the installed programs."""
from ringside import Comm, Model

PARALLELISM = "tensor"


def step(comm: Comm, model: Model) -> None:
    """One training step of an MLP whose pairs of layers are split as in Megatron-LM."""
    x = model.input()
    for layer in model.layers:
        x = model.forward(layer, x)
        if layer % 2 == 1:  # each rank has one term of the output
            comm.all_reduce(x)
    grad = model.loss(x)
    for layer in reversed(model.layers):
        grad = model.backward(layer, grad)
        if layer % 2 == 0 and layer > 0:  # each rank has one term of the input gradient
            comm.all_reduce(grad)
    model.apply()
