# SPDX-License-Identifier: GPL-3.0-or-later
"""SyncBatchNorm for CPU tensors, with the messages of PyTorch's own: an allgather forward, an allreduce backward."""
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor
from torch.nn.modules.batchnorm import _BatchNorm
from torch.nn.parallel import DistributedDataParallel

from .patching import replace


def other_dimensions(values: Tensor) -> list[int]:
    return [0, *range(2, values.dim())]


def by_channel(statistic: Tensor, values: Tensor) -> Tensor:
    return statistic.view(-1, *[1] * (values.dim() - 2))


def global_statistics(values: Tensor, group: Any) -> tuple[Tensor, Tensor, Tensor]:
    """The mean, the biased variance and the number of values of each channel on all ranks."""
    channels = values.shape[1]
    variance, mean = torch.var_mean(values, other_dimensions(values), correction=0)
    own = torch.cat([mean, variance, values.new_full([1], values.numel() // channels)]).nan_to_num()
    gathered = [torch.empty_like(own) for _ in range(dist.get_world_size(group))]
    dist.all_gather(gathered, own, group)
    means, variances, counts = torch.stack(gathered).split([channels, channels, 1], dim=1)
    count = counts.sum()
    mean = (means * counts).sum(0) / count
    return mean, ((variances + (means - mean).square()) * counts).sum(0) / count, count


class Normalize(torch.autograd.Function):
    @staticmethod
    def forward(context: Any, values: Tensor, mean: Tensor, scale: Tensor, count: Tensor, group: Any) -> Tensor:
        normalized = (values - by_channel(mean, values)) * by_channel(scale, values)
        context.save_for_backward(normalized.clone(), scale, count)
        context.group = group
        return normalized

    @staticmethod
    def backward(context: Any, gradient: Tensor) -> tuple[Tensor | None, ...]:
        normalized, scale, count = context.saved_tensors
        dimensions = other_dimensions(gradient)
        sums = torch.stack([gradient.sum(dimensions), (gradient * normalized).sum(dimensions)])
        dist.all_reduce(sums, group=context.group)
        shift, slope = (by_channel(part / count, gradient) for part in sums)
        return (gradient - shift - normalized * slope) * by_channel(scale, gradient), None, None, None, None


def forward(layer: Any, values: Tensor) -> Tensor:
    if not (layer.training and dist.is_initialized() and dist.get_world_size(layer.process_group) > 1):
        return _BatchNorm.forward(layer, values)
    exact = values.to(torch.promote_types(values.dtype, torch.float32))
    with torch.no_grad():
        mean, variance, count = global_statistics(exact, layer.process_group)
        if layer.track_running_stats:
            layer.num_batches_tracked.add_(1)
            weight = 1 / int(layer.num_batches_tracked) if layer.momentum is None else layer.momentum
            layer.running_mean.lerp_(mean.to(layer.running_mean.dtype), weight)
            layer.running_var.lerp_((variance * count / (count - 1)).to(layer.running_var.dtype), weight)
    result = Normalize.apply(exact, mean, (variance + layer.eps).rsqrt(), count, layer.process_group)
    if layer.weight is not None:
        result = result * by_channel(layer.weight, values)
    if layer.bias is not None:
        result = result + by_channel(layer.bias, values)
    return result.to(values.dtype)


def install() -> None:
    replace(torch.nn.SyncBatchNorm, "forward", forward)
    replace(DistributedDataParallel, "_passing_sync_batchnorm_handle", lambda *_: None)  # it only refuses the CPU
