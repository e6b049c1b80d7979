# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes attention cost what a GPU's fused kernel does, and lets it take DTensors, which the CPU's kernel does not."""
from typing import Any

import torch
from torch import Tensor
from torch.distributed.tensor import DTensor

from .meter import Meter
from .operation_costs import attention_flops, tensor_bytes
from .patching import replace


def is_local(query: Any, key: Any, value: Any, mask: Any) -> bool:
    """Whether each rank has whole sequences of the same samples or heads."""
    return mask is None and all(isinstance(one, DTensor) and one.placements == query.placements
                                for one in (query, key, value)) and all(
        place.is_replicate() or place.is_shard() and place.dim < query.dim() - 2 for place in query.placements)


def install(meter: Meter) -> None:
    original = torch.nn.functional.scaled_dot_product_attention

    def attend(query: Tensor, key: Tensor, value: Tensor, attn_mask: Tensor | None = None, dropout_p: float = 0.0,
               is_causal: bool = False, **options: Any) -> Tensor:
        if is_local(query, key, value, attn_mask):
            local = attend(query.to_local(), key.to_local(), value.to_local(), None, dropout_p, is_causal, **options)
            return DTensor.from_local(local, query.device_mesh, query.placements)

        def compute() -> Tensor:
            return original(query, key, value, attn_mask, dropout_p, is_causal, **options)
        if not dropout_p or type(query) is not Tensor or query.is_meta or query.is_nested:
            return compute()
        flops, moved = attention_flops(query, key, is_causal), tensor_bytes([query, query, key, value])
        return meter.count_as_fused(compute, query, forward=(2 * flops, moved), backward=(5 * flops, 2 * moved))
    replace(torch.nn.functional, "scaled_dot_product_attention", attend)
