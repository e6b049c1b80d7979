# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs code that names CUDA devices on the CPU, by translating the devices that it passes to PyTorch."""
import functools
import inspect
import re
from collections.abc import Callable
from typing import Any

import torch
import torch.distributed as dist
from torch.distributed import device_mesh, pipelining
from torch.distributed.fsdp import FullyShardedDataParallel
from torch.nn.parallel import DistributedDataParallel
from torch.utils import _device

from .patching import replace
from .session import Session

CPU = torch.device("cpu")
CUDA_NAME = re.compile(r"cuda(:\d+)?")
OTHER_FACTORIES = ("empty_like zeros_like ones_like full_like rand_like randn_like randint_like normal from_file "
                   "bartlett_window blackman_window hamming_window hann_window tril_indices triu_indices").split()
TENSOR_FACTORIES = "new_empty new_empty_strided new_full new_ones new_tensor new_zeros".split()


class DeviceTranslation:
    def __init__(self, session: Session, gpus: int) -> None:
        self._session, self._gpus = session, gpus

    def index_of(self, device: Any) -> int | None:
        """None unless it is a GPU. As on a cluster, the node must have that GPU."""
        if isinstance(device, str) and CUDA_NAME.fullmatch(device):
            device = torch.device(device)
        if isinstance(device, torch.device) and device.type == "cuda":
            device = device.index or 0
        if type(device) is not int:
            return None
        if not 0 <= device < self._gpus:
            raise RuntimeError(f"invalid device ordinal {device}: a node has {self._gpus} emulated GPUs. Use "
                               "LOCAL_RANK rather than the global rank, or raise --gpus-per-node")
        self._session.use_gpus()
        return device

    def on_cpu(self, device: Any) -> Any:
        if self.index_of(device) is None:
            return device
        return "cpu" if isinstance(device, str) else CPU

    def install(self) -> None:
        self._translate_tensors()
        self._translate(torch.nn.Module, "to_empty", device=self.on_cpu)
        self._translate(_device.DeviceContext, "__init__", device=self.on_cpu)
        self._translate(torch, "load", map_location=self._location)
        self._translate(torch, "get_device_module", device=self.on_cpu)
        self._translate(torch.amp.GradScaler, "__init__", device=self.on_cpu)
        self._translate(torch.utils.data.DataLoader, "__init__", pin_memory=lambda _: False)
        self._translate(torch.random, "fork_rng", devices=lambda _: [])
        self._translate(DistributedDataParallel, "__init__", device_ids=self._no_devices,
                        output_device=lambda _: None)
        self._translate(FullyShardedDataParallel, "__init__", device_id=lambda _: CPU)
        self._translate(pipelining.PipelineStage, "__init__", device=self.on_cpu)
        self._translate(device_mesh.DeviceMesh, "__init__", device_type=self.on_cpu)
        for owner in (dist, dist.distributed_c10d):
            self._translate(owner, "init_process_group", device_id=lambda device: self._no_devices([device]))
            self._translate(owner, "new_group", device_id=lambda _: None)
            self._translate(owner, "barrier", device_ids=self._no_devices)
        for owner in (dist, device_mesh, dist.tensor):
            self._translate(owner, "init_device_mesh", device_type=self.on_cpu)
        self._translate_autocast()
        self._translate_generators()

    def _no_devices(self, devices: Any) -> None:
        for device in devices or ():
            self.index_of(device)

    def _location(self, location: Any) -> Any:
        """Checkpoints that were saved on a GPU load too."""
        return "cpu" if location is None or isinstance(location, dict) else self.on_cpu(location)

    def _translate(self, owner: Any, name: str, **changes: Callable[[Any], Any]) -> None:
        """Changes the named arguments of a Python function, also where they have their default."""
        original = getattr(owner, name)
        signature = inspect.signature(original)

        def call(*args: Any, **kwargs: Any) -> Any:
            try:
                bound = signature.bind(*args, **kwargs)
            except TypeError:
                return original(*args, **kwargs)  # for PyTorch's own message
            for key in changes.keys() & signature.parameters.keys():
                if key in bound.arguments or key in ("device_id", "map_location") or name == "__init__":
                    bound.arguments[key] = changes[key](bound.arguments.get(key, signature.parameters[key].default))
            return original(*bound.args, **bound.kwargs)
        replace(owner, name, call)

    def _translate_tensors(self) -> None:
        def factory(original: Any) -> Any:
            def call(*args: Any, **kwargs: Any) -> Any:
                if "device" in kwargs:
                    kwargs["device"] = self.on_cpu(kwargs["device"])
                kwargs.pop("pin_memory", None)
                return original(*args, **kwargs)
            return call

        def move(original: Any) -> Any:
            translated = factory(original)
            return lambda value, *args, **kwargs: translated(value, *map(self.on_cpu, args[:1]), *args[1:], **kwargs)

        def cuda(tensor: Any, device: Any = None, *_: Any, **__: Any) -> Any:
            self.index_of(device or 0)
            return tensor

        # `with torch.device()` looks for the originals in this cached set, so it must be built first.
        names = {function.__name__ for function in _device._device_constructors()} | {*OTHER_FACTORIES}
        for name in names & vars(torch).keys():
            replace(torch, name, factory(getattr(torch, name)))
        for name in TENSOR_FACTORIES:
            replace(torch.Tensor, name, factory(getattr(torch.Tensor, name)))
        for owner in (torch.Tensor, torch.nn.Module):
            replace(owner, "to", move(owner.to))
        replace(torch.Tensor, "cuda", cuda)
        replace(torch.Tensor, "pin_memory", lambda tensor, *_, **__: tensor)
        replace(torch.Tensor, "record_stream", lambda *_: None)
        for kind in ("Float", "Double", "Half", "BFloat16", "Long", "Int", "Short", "Char", "Byte", "Bool"):
            setattr(torch.cuda, f"{kind}Tensor", getattr(torch, f"{kind}Tensor"))

    def _translate_autocast(self) -> None:
        original = torch.autocast.__init__

        def init(autocast: Any, device_type: str, dtype: Any = None, *args: Any, **kwargs: Any) -> None:
            if device_type == "cuda" and self._session.uses_gpus:
                device_type, dtype = "cpu", dtype or torch.float16  # the CPU's default is bfloat16
            original(autocast, device_type, dtype, *args, **kwargs)
        replace(torch.autocast, "__init__", init)

    def _translate_generators(self) -> None:
        original, on_cpu = torch.Generator, self.on_cpu

        class GeneratorType(type(original)):  # type: ignore[misc]
            def __call__(cls, device: Any = "cpu") -> Any:
                return original(on_cpu(device))

            def __instancecheck__(cls, value: Any) -> bool:
                return isinstance(value, original)
        torch.Generator = functools.update_wrapper(GeneratorType("Generator", (original,), {}), original, updated=())
