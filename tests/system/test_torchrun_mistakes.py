# SPDX-License-Identifier: GPL-3.0-or-later
"""Typical mistakes in PyTorch scripts, and what ringside-cli torchrun says about them."""
import json
import os
import unittest

from pytorch_support import needs_pytorch
from torchrun_support import HEAD, ScriptTest

TRAIN = """
    model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(4, 4))
    optimizer = torch.optim.SGD(model.parameters(), lr=1)
    for step in range({steps}):
        model(torch.ones({width})).sum().backward()
        optimizer.step()
"""
SPAWN = """
    def work(rank):
        dist.init_process_group("gloo", rank={rank}, world_size={size})
        dist.barrier(); 1 / (rank - 1)
    torch.multiprocessing.spawn(work, nprocs=2)
"""
PLAIN = "import os, torch\nimport torch.distributed as dist\n"
NCCL = HEAD.replace("gloo", "nccl")


@needs_pytorch
class Mistakes(ScriptTest):
    def explain(self, body, *fragments, ranks=2, head=HEAD, options=()):
        done = self.cli("torchrun", "--json", "--nproc-per-node", ranks, *options, self.write(body, head))
        self.assertEqual(done.returncode, 1, done.stderr)
        reason = json.loads(done.stdout)["outcome"]["reason"]
        if os.environ.get("SHOW_MESSAGES"):
            print(reason)
        for fragment in fragments:
            self.assertIn(fragment, reason)
        self.assertIn(reason, done.stderr)
        return done.stderr

    def test_everyone_sends_first(self):
        self.explain("dist.send(torch.ones(1), (rank + 1) % size)\ndist.recv(torch.ones(1), (rank - 1) % size)",
                     "deadlock: rank 0 at train.py:3 waits to send to rank 1; rank 1", "and so on", "isend", ranks=6)

    def test_different_tags(self):
        self.explain("dist.recv(torch.ones(1), 0, tag=1) if rank else dist.send(torch.ones(1), 1, tag=2)",
                     "rank 1 at train.py:3 has tag 1, not 2")

    def test_collective_on_one_rank(self):
        self.explain("if rank == 0:\n    dist.all_reduce(torch.ones(1))",
                     "rank 0 at train.py:4 waits in all_reduce for rank 1, which has exited", "Every rank")

    def test_uneven_batches(self):
        self.explain(TRAIN.format(steps="3 + rank", width=4),
                     "rank 1 at train.py:6 waits in all_reduce for rank 0, which has exited after 3 steps", "join()")

    def test_different_order(self):
        self.explain("x = torch.ones(1)\nif rank: dist.broadcast(x, 0)\ndist.all_reduce(x)",
                     "rank 0 at train.py:5 calls all_reduce, but rank 1 at train.py:4 calls broadcast")

    def test_different_shapes(self):
        self.explain("dist.all_reduce(torch.ones(2, 3 + (rank == 2)))",
                     "rank 0 at train.py:3 passes [2, 3], but rank 2 at train.py:3 passes [2, 4]", ranks=4)

    def test_different_types(self):
        self.explain("dist.recv(torch.ones(2), 0) if rank else dist.send(torch.arange(2), 1)",
                     "rank 0 at train.py:3 passes int64, but rank 1 at train.py:3 passes float32")

    def test_different_roots(self):
        self.explain("dist.broadcast(torch.ones(1), rank)", "broadcast has different roots", "the same src")

    def test_groups_in_different_order(self):
        self.explain("rank and dist.new_group([1])\ndist.barrier(dist.new_group([0, 1]))", "new_group for every group")

    def test_exception_on_one_rank(self):
        output = self.explain(TRAIN.format(steps=5, width="4 + (rank == 1 and step == 2)"),
                              "rank 1 at train.py:6: RuntimeError: ", ranks=3)
        self.assertEqual(output.count("Traceback"), 1)
        self.assertNotIn("ringside_script", output)

    def test_exception_in_a_spawned_rank(self):
        self.explain(SPAWN.format(rank="rank", size=2), "rank 1 at train.py:5: ZeroDivisionError", head=PLAIN)

    def test_world_size_above_the_processes(self):
        self.explain(SPAWN.format(rank="rank", size=3), "rank 2, which never calls init_process_group", ranks=1,
                     head=PLAIN)

    def test_same_rank_twice(self):
        self.explain(SPAWN.format(rank=0, size=2), "two processes call init_process_group with rank 0", head=PLAIN)

    def test_syntax_error(self):
        self.explain("x = (", "train.py:3: SyntaxError")

    def test_crash(self):
        self.use_real_interpreter()
        self.explain("dist.barrier(); rank and os.kill(os.getpid(), 9)\ndist.barrier()",
                     "rank 1: crashed or was killed", "train.py:3")

    def test_endless_loop(self):
        self.use_real_interpreter()
        self.explain("while rank: pass", "raise --timeout", options=["--timeout", 2])

    def test_cuda(self):
        self.explain("torch.ones(1).cuda()", "rank 0 at train.py:3: not supported", "needs a GPU",
                     options=["--cpu-only"])

    def test_nccl(self):
        self.explain("dist.init_process_group('nccl')", "train.py:3: not supported", "Use gloo", head=PLAIN,
                     options=["--cpu-only"])

    def test_custom_kernels(self):
        self.explain("import flash_attn", "train.py:3: not supported: flash_attn has its own GPU kernels")

    def test_global_rank_as_device(self):
        self.explain("torch.ones(1).to(rank)", "rank 2 at train.py:3", "LOCAL_RANK", options=["--nnodes", 2])

    def test_two_ranks_on_one_gpu(self):
        self.explain("dist.all_reduce(torch.ones(1, device=min(rank, 1)))", "rank 1 at train.py:3 and rank 2",
                     "GPU 1 of their node", ranks=3, head=NCCL)

    def test_host_tensor_under_nccl(self):
        self.explain("dist.all_reduce(torch.tensor(1.0))", "train.py:3", "on the host, which NCCL refuses", head=NCCL)

    def test_everyone_sends_first_under_nccl(self):
        output = self.explain("dist.send(torch.ones(1, device=rank), 1 - rank)", "batch_isend_irecv", head=NCCL)
        self.assertNotRegex(output, r"\bisend")

    def test_two_world_sizes(self):
        self.explain("""
            def work(rank, size):
                dist.init_process_group("gloo", rank=rank, world_size=size); dist.barrier()
            for size in (2, 3):
                torch.multiprocessing.spawn(work, (size,), nprocs=size)
        """, "not supported", "one world size per run", ranks=1, head=PLAIN)

    def test_errors_of_the_emulation_do_not_blame_the_script(self):
        """One run shows one error, so the script collects the wording of the others."""
        self.explain("""
            x, session = torch.ones(1, device=rank), dist.group.WORLD._session
            from ringside_script.emulation_errors import explain
            for case, start in ((lambda: torch.cuda.current_stream().cuda_stream, "not supported"),
                                (lambda: torch.cuda.get_device_properties(0).uuid, "not supported"),
                                (lambda: torch.cuda.utilization(), "not supported"),
                                (lambda: torch.linalg.cholesky(x[None].half()), "not supported"),
                                (lambda: x @ torch.ones(2), "RuntimeError"),
                                (lambda: dist.all_reduce(x.expand(2, 2)[:, 0]), "ValueError")):
                try:
                    case()
                except Exception as error:
                    text = explain(error, f"{type(error).__name__}: {error}", session.placement)
                    assert text.startswith(start) and "Ringside may" not in text, text
            assert x.device == torch.device("cuda", rank)
        """, "train.py:16: not supported: this checks a tensor's device", ranks=1, head=NCCL)

    def test_collective_after_training_is_not_blamed_on_batches(self):
        output = self.explain("""
            from torch.distributed.fsdp import fully_shard
            model = fully_shard(torch.nn.Linear(4, 4))
            model(torch.ones(4)).sum().backward()
            torch.optim.SGD(model.parameters(), lr=1).step()
            rank or model.state_dict()["weight"].full_tensor()
        """, "must call each of its collectives")
        self.assertNotIn("batches", output)

    def test_refused_calls_are_named(self):
        """One run shows one error, so the script checks the others."""
        self.explain("""
            import torch.distributed.rpc as rpc
            x, world = torch.ones(1), dist.group.WORLD
            for case, kind, text in ((lambda: dist.broadcast(torch.ones(3, 2)[:, 0], 0), "ValueError", "wrong elem"),
                                     (lambda: rpc.init_rpc("a"), "Unsupported", "rpc"),
                                     (lambda: dist.all_gather_coalesced([[x]], [x]), "Unsupported", "gather_coalesced"),
                                     (lambda: world.register_pre_hook(1, print), "Unsupported", "register_pre_hook"),
                                     (lambda: world.register_post_hook(1, print), "Unsupported", "register_post_hook"),
                                     (lambda: world.gather_single(x, x, 0), "RuntimeError", "gather_single")):
                try:
                    case()
                except Exception as error:
                    assert type(error).__name__ == kind and text in str(error), error
                else:
                    raise AssertionError(text)
            dist.recv(x)
        """, "train.py:17: not supported: recv needs a src", ranks=1)

    def test_missing_wait_is_a_warning(self):
        done = self.cli("torchrun", "--nproc-per-node", 2, self.write("dist.all_reduce(torch.ones(1), async_op=True)"))
        self.assertEqual(done.returncode, 0)
        self.assertIn("rank 0 at train.py:3: wait() is never called for this all_reduce", done.stderr)


if __name__ == "__main__":
    unittest.main()
