# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs code that names CUDA devices on the CPU, by translating the devices that it passes to PyTorch."""
import inspect
import re
import weakref
from collections.abc import Callable
from typing import Any

import torch
import torch.distributed as dist
from torch.distributed import device_mesh, pipelining
from torch.distributed.fsdp import FullyShardedDataParallel
from torch.nn.parallel import DistributedDataParallel
from torch.utils import _device
from torch.utils._python_dispatch import _disable_current_modes

from .patching import is_called_by_pytorch, replace
from .session import Session

CPU = torch.device("cpu")
CUDA_NAME = re.compile(r"cuda(:\d+)?")
OTHER_FACTORIES = ("empty_like zeros_like ones_like full_like rand_like randn_like randint_like normal from_file "
                   "bartlett_window blackman_window hamming_window hann_window tril_indices triu_indices").split()
TENSOR_FACTORIES = "new_empty new_empty_strided new_full new_ones new_tensor new_zeros".split()


def copy_of(tensor: torch.Tensor) -> torch.Tensor:
    """Transfers between host and device are not counted."""
    with _disable_current_modes():
        return tensor.clone()


class DeviceTranslation:
    def __init__(self, session: Session, gpus: int) -> None:
        self._session, self._gpus = session, gpus
        self.current = 0
        self._on_host: weakref.WeakValueDictionary[int, Any] = weakref.WeakValueDictionary()  # by id; not all of them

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
        self._translate_copies()
        self._translate_class("Generator", lambda device="cpu": [self.on_cpu(device)])
        self._translate_class("device", lambda *args: ["cuda", *args] if args and type(args[0]) is int else args)

    def _no_devices(self, devices: Any) -> None:
        for device in devices or ():
            self.index_of(device)

    def _location(self, location: Any) -> Any:
        """Checkpoints that were saved on a GPU load too."""
        return self.on_cpu(location) if isinstance(location, (str, torch.device)) else "cpu"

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

        def on_host_by_default(original: Any) -> Any:
            translated = factory(original)

            def call(*args: Any, **kwargs: Any) -> Any:
                result = translated(*args, **kwargs)
                return result if "device" in kwargs or is_called_by_pytorch() else self._mark_on_host(result)
            return call

        # `with torch.device()` looks for the originals in this cached set, so it must be built first.
        names = {function.__name__ for function in _device._device_constructors()} | {*OTHER_FACTORIES}
        for name in names & vars(torch).keys():
            replace(torch, name, (factory if name.endswith("_like") else on_host_by_default)(getattr(torch, name)))
        for name in TENSOR_FACTORIES:
            replace(torch.Tensor, name, factory(getattr(torch.Tensor, name)))
        for owner in (torch.Tensor, torch.nn.Module):
            replace(owner, "to", move(owner.to))
        replace(torch.Tensor, "pin_memory", lambda tensor, *_, **__: tensor)
        replace(torch.Tensor, "record_stream", lambda *_: None)
        for kind in ("Float", "Double", "Half", "BFloat16", "Long", "Int", "Short", "Char", "Byte", "Bool"):
            setattr(torch.cuda, f"{kind}Tensor", getattr(torch, f"{kind}Tensor"))

    def _translate_copies(self) -> None:
        """A tensor's way back to the host makes a copy. Most tensors of a script for GPUs are on one."""
        original_cpu, original_to, original_type = torch.Tensor.cpu, torch.Tensor.to, torch.Tensor.type
        original_index = torch.Tensor.get_device

        def to_host(tensor: Any, moved: Any) -> Any:
            if not self._session.uses_gpus or id(tensor) in self._on_host:
                return moved
            return self._mark_on_host(copy_of(tensor) if moved is tensor else moved)

        def cpu(tensor: Any, *args: Any, **kwargs: Any) -> Any:
            moved = original_cpu(tensor, *args, **kwargs)
            return moved if is_called_by_pytorch() else to_host(tensor, moved)

        def to(tensor: Any, *args: Any, **kwargs: Any) -> Any:
            moved, target = original_to(tensor, *args, **kwargs), kwargs.get("device", args[0] if args else None)
            if isinstance(target, str) and target == "cpu" and not is_called_by_pytorch():
                return to_host(tensor, moved)
            is_upload = moved is tensor and id(tensor) in self._on_host and self.index_of(target) is not None
            return copy_of(tensor) if is_upload else moved

        def convert(tensor: Any, *args: Any, **kwargs: Any) -> Any:
            names = (one.replace("torch.cuda.", "torch.") if isinstance(one, str) else one for one in args)
            return original_type(tensor, *names, **kwargs)

        def index(tensor: Any) -> Any:
            return self.current if self._session.uses_gpus and not is_called_by_pytorch() else original_index(tensor)

        for name, function in (("cpu", cpu), ("to", to), ("type", convert), ("get_device", index)):
            replace(torch.Tensor, name, function)
        replace(torch.Tensor, "cuda", lambda tensor, device=None, *_, **__: to(tensor, device or 0))

    def _mark_on_host(self, tensor: Any) -> Any:
        self._on_host[id(tensor)] = tensor
        return tensor

    @staticmethod
    def _translate_class(name: str, arguments: Callable[..., Any]) -> None:
        """These classes cannot be changed, so a stand-in creates their instances and recognizes them."""
        original = getattr(torch, name)

        class StandIn(type):
            def __call__(cls, *args: Any, **kwargs: Any) -> Any:
                args += (kwargs.pop("device"),) if "device" in kwargs else ()
                return original(*arguments(*args), **kwargs)

            def __instancecheck__(cls, value: Any) -> bool:
                return isinstance(value, original)

            def __eq__(cls, other: Any) -> bool:
                return other is cls or other is original

            def __hash__(cls) -> int:
                return hash(original)
        setattr(torch, name, StandIn(name, (), {"__module__": "torch"}))
