# SPDX-License-Identifier: GPL-3.0-or-later
"""The floating-point operations and memory traffic of PyTorch's operators, from their shapes alone."""
import math
from collections.abc import Callable
from typing import Any, NamedTuple

import torch
from torch.utils.flop_counter import flop_registry

from .operator_names import FREE, LOOKUPS, MEMORY_BOUND, NORMALIZATIONS, UPDATES

Formula = Callable[[tuple[Any, ...], dict[str, Any], Any], float]  # of arguments, keywords and result

FREE_NAMESPACES = {"c10d", "_c10d_functional", "_c10d_functional_autograd", "c10d_functional", "profiler", "prim"}


class Cost(NamedTuple):
    flops: Formula | None
    reads_inputs: bool = True
    is_complete: bool = True  # otherwise its arithmetic may matter, and is not counted
    is_update: bool = False  # of a part of its first argument


def tensor_bytes(values: Any) -> int:
    if isinstance(values, torch.Tensor):
        return int(values.nbytes) if values.layout is torch.strided else 0
    if isinstance(values, (tuple, list)):
        return sum(map(tensor_bytes, values))
    return 0


def attention_flops(query: torch.Tensor, key: torch.Tensor, causal: bool) -> float:
    """Of one matrix product. The forward pass has two. The backward pass has four, and repeats one."""
    return float(2 * query.numel() * key.shape[-2] / (2 if causal else 1))


def attention(products: int, first: int) -> Formula:
    return lambda args, kwargs, _: products * attention_flops(
        args[first], args[first + 1], kwargs.get("is_causal", any(argument is True for argument in args)))


def convolution_backward(args: tuple[Any, ...], *_: Any) -> float:
    """The gradients of the input and of the weight each take as much as the forward pass, also with groups."""
    gradient, source, weight = args[:3]
    is_transposed, wanted = args[7], args[10]
    return float(2 * (source if is_transposed else gradient).numel() * math.prod(weight.shape[1:]) * sum(wanted[:2]))


def trilinear(args: tuple[Any, ...], *_: Any) -> float:
    """A sum over the product of three tensors, each with new dimensions at the listed places."""
    shapes = [list(tensor.shape) for tensor in args[:3]]
    for shape, places in zip(shapes, args[3:6]):
        for place in sorted(places):
            shape.insert(place, 1)
    return float(2 * math.prod(map(max, *shapes)))


def recurrent(passes: int) -> Formula:
    """One direction of one layer: two matrix products per time step."""
    return lambda args, *_: 2 * passes * math.prod(args[0].shape[:-1]) * (args[1].numel() + args[2].numel())


def encoder_attention(args: tuple[Any, ...], *_: Any) -> float:
    """Fused self-attention for inference: four projections, and the two products of the scores."""
    tokens = args[0]
    return float(0 if tokens.is_nested else tokens.numel() * (8 * tokens.shape[-1] + 4 * tokens.shape[-2]))


FORMULAS: dict[str, Formula] = {
    "_scaled_dot_product_flash_attention_for_cpu": attention(2, 0),
    "_scaled_dot_product_flash_attention_for_cpu_backward": attention(5, 1),
    "_native_multi_head_attention": encoder_attention,
    "_transformer_encoder_layer_fwd": lambda args, *_: encoder_attention(args) * (
        1 + args[14].shape[0] / (2 * args[1] + args[0].size(-2)) if not args[0].is_nested else 0),
    "mkldnn_rnn_layer": recurrent(1),
    "mkldnn_rnn_layer_backward": recurrent(2),
    "convolution_backward": convolution_backward,
    "_trilinear": trilinear,
    "dot": lambda args, *_: 2 * args[0].numel(),
    "mv": lambda args, *_: 2 * args[0].numel(),
    "addmv": lambda args, *_: 2 * args[1].numel(),
    "addmm_": lambda args, *_: 2 * args[1].numel() * args[2].shape[-1],
}


def is_pointwise(name: str) -> bool:
    packet = getattr(torch.ops.aten, name, None)
    return packet is not None and any(torch.Tag.pointwise in getattr(packet, overload).tags
                                      for overload in packet.overloads() if overload in ("default", "Tensor"))


def cost_of(operator: Any) -> Cost | None:
    """None for views, allocations and communication."""
    packet = getattr(operator, "overloadpacket", operator)
    name, namespace = packet.__name__, getattr(operator, "namespace", "")
    if getattr(operator, "is_view", False) or name in FREE or namespace in FREE_NAMESPACES:
        return None
    if name in FORMULAS:
        return Cost(FORMULAS[name])
    if registered := flop_registry.get(packet):
        return Cost(lambda args, kwargs, result: float(registered(*args, **kwargs, out_val=result)))
    if namespace != "aten":
        return Cost(None, is_complete=namespace == "fsdp")  # FSDP copies into and out of its buffers
    stem = name if name.endswith("__") else name.removeprefix("_foreach_").removesuffix("_").removesuffix("_backward")
    if stem in NORMALIZATIONS:  # mean, variance, scale and shift; their gradients take twice as many
        return Cost(lambda args, *_: args[0].numel() * (16 if name.endswith("_backward") else 8))
    is_simple = (stem in MEMORY_BOUND or name in LOOKUPS or torch.Tag.pointwise in getattr(operator, "tags", ())
                 or is_pointwise(stem))
    overwrites = name in LOOKUPS or name.endswith("_like") or name.startswith("new_")
    return Cost(None, not overwrites, is_simple, name in UPDATES)


def is_composite(operator: Any) -> bool:
    """Autograd replaces these by other operators, except under inference_mode."""
    has_kernel = torch._C._dispatch_has_kernel_for_dispatch_key
    return getattr(operator, "namespace", "") == "aten" and has_kernel(operator.name(), "CompositeImplicitAutograd") \
        and not has_kernel(operator.name(), "CPU")
