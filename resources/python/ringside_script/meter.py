# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts a rank's work, so that its compute time does not depend on the machine."""
from collections import Counter
from collections.abc import Callable
from typing import Any

import torch
from torch._subclasses.fake_tensor import FakeTensor
from torch.utils._python_dispatch import TorchDispatchMode

from .operation_costs import Cost, cost_of, tensor_bytes
from .places import Places

PLAIN_TENSORS = {torch.Tensor, torch.nn.Parameter, FakeTensor}
FLOPS_PER_BYTE = 10  # only to find the line of a segment's largest operation


class Meter(TorchDispatchMode):
    """Adds up operations into segments, which end when the phase changes and at every flush()."""

    supports_higher_order_operators = True

    def __init__(self, places: Places, emit: Callable[[dict[str, Any]], None]) -> None:
        super().__init__()
        self._places, self._emit = places, emit
        self._costs: dict[Any, Cost | None] = {}
        self.reset()

    @classmethod
    def _should_skip_dynamo(cls) -> bool:
        return False  # compilation is off, so the wrapper would only cost time

    def reset(self) -> None:
        self.phase = "compute"
        self.optimizer_depth = self.operations = 0
        self.uncounted: Counter[str] = Counter()
        self._flops = self._bytes = self._largest = 0.0
        self._line = 0

    def flush(self) -> None:
        if self._flops or self._bytes:
            self._emit({"op": "compute", "kind": self.phase, "line": self._line, "flops": self._flops,
                        "memory_bytes": self._bytes})
        self._flops = self._bytes = self._largest = 0.0

    def __torch_dispatch__(self, func: Any, types: Any, args: tuple[Any, ...] = (), kwargs: Any = None) -> Any:
        if not PLAIN_TENSORS.issuperset(types):
            return NotImplemented  # a DTensor unwraps itself first, or its global shape would be counted
        kwargs = kwargs or {}
        result = func(*args, **kwargs)
        try:
            cost = self._costs[func]
        except KeyError:
            cost = self._costs[func] = cost_of(func)
        output = result[0] if isinstance(result, (tuple, list)) and result else result
        if cost and not (isinstance(output, FakeTensor) or getattr(output, "is_meta", False)):
            self._count(func, cost, args, kwargs, result)
        return result

    def _count(self, func: Any, cost: Cost, args: tuple[Any, ...], kwargs: dict[str, Any], result: Any) -> None:
        if (phase := self._phase_of(args)) != self.phase:
            self.flush()
            self.phase = phase
        flops = cost.flops(args, kwargs, result) if cost.flops else 0
        written = tensor_bytes(args[:1] if result is None else result)
        moved = written + (tensor_bytes(args) if cost.reads_inputs else written)
        self.operations += 1
        self._flops += flops
        self._bytes += moved
        if flops + FLOPS_PER_BYTE * moved > self._largest:
            self._largest = flops + FLOPS_PER_BYTE * moved
            self._line = self._places.script_line()
        if not cost.is_complete:
            self.uncounted[str(getattr(func, "overloadpacket", func)).removeprefix("aten.")] += 1

    def _phase_of(self, args: tuple[Any, ...]) -> str:
        if torch._C._current_graph_task_id() != -1:
            return "backward"
        if self.optimizer_depth:
            return "apply"
        if self.phase == "forward" or (
                torch.is_grad_enabled() and any(getattr(argument, "requires_grad", False) for argument in args)):
            return "forward"
        return "compute"
