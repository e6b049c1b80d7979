# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes seeded random calls of torch.distributed on three ranks, and writes each rank's results to PREFIX-RANK.json.

Usage: random_calls.py PREFIX COUNT [REFERENCE]. With the prefix of an earlier run, it omits the calls that raised
there, because gloo may hang or corrupt memory in them.
"""
import json
import random
import sys
from pathlib import Path

import torch
import torch.distributed as dist

dist.init_process_group("gloo")
rank, size, group = dist.get_rank(), dist.get_world_size(), dist.group.WORLD
TYPES = [torch.float32, torch.float64, torch.float16, torch.bfloat16, torch.int8, torch.uint8, torch.int32, torch.int64]
REDUCTIONS = ["SUM", "PRODUCT", "MIN", "MAX", "BAND", "BOR", "BXOR"]
LAYOUTS = {"contiguous": lambda base: base, "transposed": lambda base: base.t().contiguous().t(),
           "offset": lambda base: torch.cat([base, base])[len(base):],
           "gaps": lambda base: torch.stack([base, base + 1], -1)[..., 0]}


def calls(x, y, many, whole, op, root):
    """Each returns a request or None. `many` has one tensor like x per rank, and `whole` is their concatenation."""
    at_root = many if rank == root else None
    options = dist.AllreduceOptions()
    options.reduceOp = op
    return {
        "all_reduce": lambda: dist.all_reduce(x, op, async_op=True),
        "group.allreduce(list, op)": lambda: group.allreduce([x], op),
        "group.allreduce(tensor, op=)": lambda: group.allreduce(x, op=op),
        "group.allreduce(list, options)": lambda: group.allreduce([x], options),
        "all_reduce_coalesced": lambda: dist.all_reduce_coalesced([x, y], op),
        "broadcast": lambda: dist.broadcast(x, root),
        "group.broadcast": lambda: group.broadcast(x, root),
        "reduce": lambda: dist.reduce(x, root, op),
        "group.reduce": lambda: group.reduce(x, root, op),
        "all_gather": lambda: dist.all_gather(many, x),
        "group.allgather": lambda: group.allgather(many, x),
        "all_gather_into_tensor": lambda: dist.all_gather_into_tensor(whole, x),
        "gather": lambda: dist.gather(x, at_root, root),
        "group.gather": lambda: group.gather(at_root or [], x, root),
        "scatter": lambda: dist.scatter(x, at_root, root),
        "group.scatter": lambda: group.scatter(x, at_root or [], root),
        "reduce_scatter": lambda: dist.reduce_scatter(x, many, op),
        "group.reduce_scatter": lambda: group.reduce_scatter(x, many, op),
        "reduce_scatter_tensor": lambda: dist.reduce_scatter_tensor(x, whole, op),
        "all_to_all_single": lambda: dist.all_to_all_single(whole, torch.cat(many)),
        "all_to_all": lambda: dist.all_to_all(many, [x, y, x + y]),
    }


def result_of(seed, omitted):
    shared, own = random.Random(seed), torch.Generator().manual_seed(seed * size + rank)
    dtype, rows, root = shared.choice(TYPES), shared.randint(2, 3), shared.randrange(size)
    reduction = shared.choice(REDUCTIONS[:4] if dtype.is_floating_point else REDUCTIONS)
    layouts = [shared.choice(["contiguous", *LAYOUTS]) for _ in range(2)]

    def tensor(layout, count=rows):
        return LAYOUTS[layout](torch.randint(0, 5, (count, 2), generator=own).to(dtype))
    x, y, many = tensor(layouts[0]), tensor("contiguous"), [tensor(layouts[1]) for _ in range(size)]
    whole = tensor(layouts[1], size * rows)
    name, call = shared.choice(list(calls(x, y, many, whole, getattr(dist.ReduceOp, reduction), root).items()))
    label = f"{seed}: {name}, {dtype}, {reduction}, {layouts}"
    if label in omitted:
        return label, None
    # Ringside may refuse a call on the root alone, which would leave the others waiting.
    if name in ("scatter", "group.scatter") and not many[0].is_contiguous() and rank != root:
        return label, None
    try:
        if work := call():
            work.wait()
    except (RuntimeError, TypeError, ValueError):
        return label, None
    is_unspecified = name in ("reduce", "group.reduce") and rank != root
    return label, [] if is_unspecified else [one.tolist() for one in (x, y, whole, *many)]


raised = {label for path in (Path().glob(f"{sys.argv[3]}-*.json") if sys.argv[3:] else ())
          for label, value in json.loads(path.read_text()).items() if value is None}
results = dict(result_of(seed, raised) for seed in range(int(sys.argv[2])))
Path(f"{sys.argv[1]}-{rank}.json").write_text(json.dumps(results))
