#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes optimizers.json: the weights of a small MLP after 20 steps of single-process PyTorch."""
import json
from pathlib import Path
from typing import Any

import torch

LAYERS = [6, 8, 8, 8, 4]
SAMPLES, GLOBAL_BATCH, STEPS, SEED = 96, 24, 20, 1
STEPS_PER_EPOCH = SAMPLES // GLOBAL_BATCH
# The keys are those of a scenario's "training" object.
CASES: dict[str, dict[str, Any]] = {
    "adam": {"optimizer": "adam", "learning_rate": 0.01},
    "adam, L2 penalty": {"optimizer": "adam", "learning_rate": 0.01, "weight_decay": 0.05},
    "adam, other constants": {"optimizer": "adam", "learning_rate": 0.003, "adam_beta1": 0.8,
                              "adam_beta2": 0.95, "adam_epsilon": 1e-4},
    "adamw": {"optimizer": "adamw", "learning_rate": 0.01, "weight_decay": 0.1},
    "adamw, cosine": {"optimizer": "adamw", "learning_rate": 0.01, "weight_decay": 0.1,
                      "learning_rate_schedule": "cosine"},
    "adamw, warm-up, cosine": {"optimizer": "adamw", "learning_rate": 0.01, "weight_decay": 0.1,
                               "learning_rate_schedule": "cosine", "warmup_epochs": 1},
    "sgd, momentum, cosine": {"optimizer": "sgd", "learning_rate": 0.1, "momentum": 0.9,
                              "learning_rate_schedule": "cosine"},
}
MASK = 2**64 - 1


def splitmix64(state: int) -> tuple[int, int]:
    """Returns the output and the next state."""
    state = (state + 0x9E3779B97F4A7C15) & MASK
    z = ((state ^ (state >> 30)) * 0xBF58476D1CE4E5B9) & MASK
    z = ((z ^ (z >> 27)) * 0x94D049BB133111EB) & MASK
    return z ^ (z >> 31), state


def sample_order(samples: int, epoch: int) -> list[int]:
    """The permutation of engine/data/sampler.cpp."""
    state, permutation_purpose = SEED, 2
    for key in (permutation_purpose, epoch, 0):
        state = splitmix64(splitmix64(state)[0] ^ (key * 0xD1B54A32D192ED03 & MASK))[0]
    order = list(range(samples))
    for last in range(samples, 1, -1):
        draw, state = splitmix64(state)
        other = draw * last >> 64
        order[last - 1], order[other] = order[other], order[last - 1]
    return order


def make_optimizer(model: torch.nn.Module, case: dict[str, Any]) -> Any:
    options = {"lr": case["learning_rate"], "weight_decay": case.get("weight_decay", 0)}
    if case["optimizer"] == "sgd":
        return torch.optim.SGD(model.parameters(), momentum=case["momentum"], **options)
    kind = torch.optim.AdamW if case["optimizer"] == "adamw" else torch.optim.Adam
    return kind(model.parameters(), betas=(case.get("adam_beta1", 0.9), case.get("adam_beta2", 0.999)),
                eps=case.get("adam_epsilon", 1e-8), **options)


def make_scheduler(optimizer: Any, case: dict[str, Any]) -> Any:
    schedulers = torch.optim.lr_scheduler
    if case.get("learning_rate_schedule") != "cosine":
        return schedulers.LambdaLR(optimizer, lambda _: 1)
    warmup = case.get("warmup_epochs", 0) * STEPS_PER_EPOCH
    if not warmup:
        return schedulers.CosineAnnealingLR(optimizer, STEPS)
    phases = [schedulers.LambdaLR(optimizer, lambda step: (step + 1) / warmup),
              schedulers.CosineAnnealingLR(optimizer, STEPS - warmup)]
    return schedulers.SequentialLR(optimizer, phases, [warmup])


def make_model() -> torch.nn.Module:
    torch.manual_seed(SEED)
    modules: list[torch.nn.Module] = []
    for inputs, outputs in zip(LAYERS, LAYERS[1:]):
        modules += [torch.nn.Linear(inputs, outputs), torch.nn.ReLU()]
    return torch.nn.Sequential(*modules[:-1])


def floats(tensor: torch.Tensor) -> list[float]:
    return [float(f"{value:.9g}") for value in tensor.flatten().tolist()]


def weights_of(model: torch.nn.Module) -> list[float]:
    return floats(torch.nn.utils.parameters_to_vector(model.parameters()))


def train(case: dict[str, Any], inputs: torch.Tensor, labels: torch.Tensor) -> list[float]:
    model = make_model()
    optimizer = make_optimizer(model, case)
    scheduler = make_scheduler(optimizer, case)
    for step in range(STEPS):
        epoch, index = divmod(step, STEPS_PER_EPOCH)
        batch = sample_order(SAMPLES, epoch)[index * GLOBAL_BATCH:(index + 1) * GLOBAL_BATCH]
        optimizer.zero_grad()
        torch.nn.functional.cross_entropy(model(inputs[batch]), labels[batch]).backward()
        optimizer.step()
        scheduler.step()
    return weights_of(model)


def main() -> None:
    torch.manual_seed(SEED + 1)
    inputs = (torch.randn(SAMPLES, LAYERS[0]) * 16).round() / 16
    labels = (inputs @ torch.randn(LAYERS[0], LAYERS[-1])).argmax(1)
    content = {"pytorch": torch.__version__, "layers": LAYERS, "seed": SEED, "steps": STEPS,
               "global_batch": GLOBAL_BATCH, "inputs": floats(inputs), "labels": labels.tolist(),
               "initial_weights": weights_of(make_model()),
               "cases": {name: {"training": case, "weights": train(case, inputs, labels)}
                         for name, case in CASES.items()}}
    lines = [f"{json.dumps(key)}: {json.dumps(value)}" for key, value in content.items()]
    Path(__file__).with_name("optimizers.json").write_text("{" + ",\n".join(lines) + "}\n")


if __name__ == "__main__":
    main()
