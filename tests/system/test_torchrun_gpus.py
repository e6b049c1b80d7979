# SPDX-License-Identifier: GPL-3.0-or-later
"""ringside-cli torchrun with scripts for GPUs, torchrun's options, and what its summary admits."""
import json
import re
import unittest

from pytorch_support import needs_pytorch
from test_torchrun import steps_of
from tiers import IS_FULL
from torchrun_support import ScriptTest

PLAIN = "import os, time, torch, ringside, torch.distributed as dist\nfrom torch import nn\n"
TRAIN = """
    has_gpu = torch.cuda.is_available()
    device = torch.device("cuda", int(os.environ["LOCAL_RANK"])) if has_gpu else torch.device("cpu")
    dist.init_process_group("nccl" if has_gpu else "gloo", device_id=device if has_gpu else None)
    torch.manual_seed(0)
    model = nn.parallel.DistributedDataParallel(nn.Linear(8, 8, device=device), [device] if has_gpu else None)
    optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
    generator = torch.Generator(device).manual_seed(dist.get_rank())
    for _ in range(3):
        model(torch.randn(4, 8, device=device, generator=generator)).square().mean().backward()
        optimizer.step()
    print(model.module.weight.sum().item())
"""


@needs_pytorch
class EmulatedGpus(ScriptTest):
    def setUp(self):
        super().setUp()
        if IS_FULL:  # the emulation patches modules, so the order of imports can matter
            self.use_real_interpreter()

    def run_script(self, body, *options, ranks=2):
        done = self.cli("torchrun", "--nproc-per-node", ranks, *options, self.write(body, PLAIN))
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def test_a_gpu_script_computes_what_gloo_does(self):
        done, plain = self.run_script(TRAIN, "--record", "run.ringside"), self.run_script(TRAIN, "--cpu-only")
        (self.folder / "train.py").write_text((self.folder / "train.py").read_text().replace(" ringside,", ""))
        self.assertEqual(done.stdout, plain.stdout)
        real = re.search(r"-?\d+\.\d+", self.gloo(2, "train.py"))[0]  # its ranks may print into one line
        self.assertAlmostEqual(float(done.stdout.split()[0]), float(real), places=6)
        self.assertNotRegex(plain.stderr, r"note: (?!Line \d+ costs most)")
        for summary in (done.stderr, self.cli("inspect", "run.ringside").stdout):
            self.assertIn("emulated on the CPU", summary)

    def test_the_cuda_interface(self):
        done = self.run_script("""
            dist.init_process_group("nccl"); rank = dist.get_rank(); torch.cuda.set_device(rank)
            mesh = dist.init_device_mesh("cuda", (2,))
            with torch.device("cuda"):
                model = nn.Linear(4, 4).cuda().to(rank)
            scaler, optimizer = torch.amp.GradScaler(), torch.optim.AdamW(model.parameters(), fused=True)
            start, end, stream = torch.cuda.Event(enable_timing=True), torch.cuda.Event(), torch.cuda.Stream()
            start.record()
            for x in torch.utils.data.DataLoader(torch.ones(2, 4), pin_memory=True):
                with torch.cuda.stream(stream), torch.autocast("cuda"):
                    y = model(x.pin_memory().to("cuda:0", non_blocking=True))
                scaler.scale(y.float().sum() * 1e-4).backward(); scaler.step(optimizer); scaler.update()
                dist.all_reduce(model.weight.grad, group=mesh.get_group())
            end.record(); torch.cuda.synchronize(); dist.barrier(device_ids=[rank])
            assert y.dtype == torch.float16 and scaler.get_scale() == 65536 and start.elapsed_time(end) > 0
            assert torch.cuda.current_device() == rank and isinstance(torch.default_generator, torch.Generator)
            torch.cuda.max_memory_allocated()
            torch.compile(model, fullgraph=True)(torch.ones(4))
            @torch.jit.script
            def scripted(x: torch.Tensor):
                return x + torch.zeros_like(x) + torch.ones(1)
            with torch.device("meta"):
                assert torch.empty(1).is_meta
        """)
        for note in ("streams ran one after the other", "GPU memory", "measures itself", "torch.compile is turned off"):
            self.assertIn(note, done.stderr)

    def test_values_are_those_of_a_gpu(self):
        result = json.loads(self.run_script("""
            import copy, io
            from torch.distributed.fsdp import fully_shard
            from torch.utils.checkpoint import checkpoint
            dist.init_process_group("nccl"); device = torch.device(dist.get_rank())
            assert device == copy.deepcopy(device) == torch.device(f"cuda:{dist.get_rank()}")
            host = torch.zeros(2); uploaded = host.to(device); uploaded += 1; best = uploaded.cpu(); uploaded += 1
            assert (host[0], best[0]) == (0, 1) and uploaded.cuda() is uploaded
            file = io.BytesIO(); torch.save([device, uploaded], file); file.seek(0); torch.load(file)
            x = torch.full((32, 32), 3.0, device=device, requires_grad=True)
            with torch.autocast("cuda"):
                total = checkpoint(lambda x: (x @ x).pow(2).log().sum(), x, use_reentrant=False)
                assert (x @ x).sum() == 294912 and torch.is_autocast_enabled()
            total.backward()
            torch.manual_seed(0)
            with torch.device("meta"):
                model = nn.Linear(3, 4)
            fully_shard(model).to_empty(device="cuda").reset_parameters()
            assert not torch.equal(*model.weight.full_tensor().chunk(2))
            scaler, optimizer = torch.amp.GradScaler(), torch.optim.SGD([x], lr=1)
            for _ in range(3):
                scaler.scale(x.sum() / 0).backward(); scaler.step(optimizer); scaler.update()
        """, "--json").stdout)
        self.assertEqual(result["steps"], 3)

    def test_checkpoints_profiles_and_options_for_gpus(self):
        self.environment["ONEDNN_MAX_CPU_ISA"] = "AVX2"
        done = self.run_script("""
            import torch.distributed.checkpoint as checkpoint
            from torch.distributed import fsdp
            from torch.distributed.algorithms.ddp_comm_hooks.default_hooks import bf16_compress_hook
            from torch.nn.attention import SDPBackend, sdpa_kernel
            with torch.random.fork_rng():
                dist.init_process_group("nccl"); rank = dist.get_rank(); torch.cuda.set_device(rank)
            x = torch.ones(2, 4, device="cuda"); best = x.to(torch.device("cpu")); x += 1
            assert best[0, 0] == 1 and x.to(x.device) is x
            def train(model, **options):
                optimizer = torch.optim.Adam(model.parameters(), **options)
                for _ in range(2):
                    model(x).sum().backward(); optimizer.step()
                return model
            model = nn.parallel.DistributedDataParallel(nn.Linear(4, 4).cuda())
            assert torch.version.cuda and torch.cuda.nccl.version() >= (2, 10)
            model.register_comm_hook(None, bf16_compress_hook)
            with torch.profiler.profile(activities=[torch.profiler.ProfilerActivity.CUDA,
                                                    torch.profiler.ProfilerActivity.CPU]) as profile:
                train(model, capturable=True)
            assert "addmm" in profile.key_averages().table(sort_by="cuda_time_total")
            checkpoint.save({"x": x}, checkpoint_id="saved")
            checkpoint.load(loaded := {"x": torch.zeros_like(x)}, checkpoint_id="saved")
            assert torch.equal(loaded["x"], x)
            torch.cuda.memory_stats()["allocated_bytes.all.peak"] / torch.cuda.max_memory_allocated()
            assert dist.new_subgroups()[0].size() == 2
            for options in ({"sync_module_states": True}, {"cpu_offload": fsdp.CPUOffload(True)}):
                train(fsdp.FullyShardedDataParallel(nn.Linear(4, 4), device_id=rank, **options))
            with torch.autocast(x.device.type):
                assert (x @ x.T).dtype == torch.float16
                nn.LSTM(4, 4).cuda()(x)[0].sum().backward()
                nn.functional.binary_cross_entropy(x / 4, x / 4)
            for kernel, dropout in ((SDPBackend.EFFICIENT_ATTENTION, 0.0), (SDPBackend.FLASH_ATTENTION, 0.1)):
                with sdpa_kernel(kernel):
                    nn.functional.scaled_dot_product_attention(*[x[None, None]] * 3, dropout_p=dropout)
            layer = nn.Module(); layer.register_buffer("count", torch.zeros(1)); layer.to(rank)
            with torch.device("cuda"):
                created = torch.ones(1)
            for tensor in (layer.count, created, torch.ones(1).to(x.device), torch.ones(1).type_as(x),
                           torch.as_tensor(x), torch.ones(1).cuda()):
                dist.all_reduce(tensor)
            dist.all_reduce(torch.ones(1), group=dist.new_group(backend="gloo"))
            dist.all_gather_object([None, None], rank)
            calls = [(dist.isend, x), (dist.irecv, x.clone())]
            works = [call(tensor, 1 - rank) for call, tensor in (calls[::-1] if rank else calls)]
            works += [call(tensor, 1 - rank) for call, tensor in calls]  # only this line can hang
            works += dist.batch_isend_irecv([dist.P2POp(*call, 1 - rank) for call in calls])
            for work in works:
                work.wait()
        """, "--nnodes", 1)
        for text in ("placement is unchecked", "refuses binary_cross_entropy", "all in one node"):
            self.assertIn(text, done.stderr)
        self.assertEqual(done.stderr.count("Use batch_isend_irecv"), 1, done.stderr)

    def test_one_node_holds_all_spawned_ranks(self):
        options = "--nnode=1", "--run-path", "--numa-binding", "node", "--timeout", "60s"
        done = self.cli("torchrun", *options, self.write("""
            def work(rank):
                torch.cuda.set_device(rank); dist.init_process_group("nccl", rank=rank, world_size=3)
                dist.all_reduce(torch.ones(1).cuda())
            torch.multiprocessing.spawn(work, nprocs=3)
        """, PLAIN))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stderr, "cluster: 3 x .*all in one node")

    def test_sync_batch_norm_equals_batch_norm_of_all_samples(self):
        self.run_script("""
            dist.init_process_group("nccl"); torch.manual_seed(0); torch.cuda.set_device(dist.get_rank())
            x, weights = torch.randn(7, 3, 5, requires_grad=True), torch.randn(7, 3, 5)
            own = slice(0, 3) if dist.get_rank() else slice(3, 7)
            whole, synced = nn.BatchNorm1d(3), nn.SyncBatchNorm.convert_sync_batchnorm(nn.BatchNorm1d(3)).cuda()
            expected, actual = whole(x), nn.parallel.DistributedDataParallel(synced)(x[own])
            torch.testing.assert_close(actual, expected[own])
            gradient, = torch.autograd.grad((expected * weights).sum(), x)
            (actual * weights[own]).sum().backward()
            torch.testing.assert_close(x.grad[own], gradient[own])
            torch.testing.assert_close(synced.running_var, whole.running_var)
        """)

    def test_the_command_lines_of_torchrun(self):
        self.write("print(*(os.environ[name] for name in ('RANK', 'LOCAL_RANK', 'GROUP_RANK')))", PLAIN, "job.py")
        done = self.cli("torchrun", "--nnodes", "1:2", "--nproc-per-node", "gpu", "--max-restarts", 3, "--tee", 3,
                        "-m", "job")
        self.assertEqual(sorted(done.stdout.splitlines()), ["0 0 0", "1 1 0", "2 0 1", "3 1 1"], done.stderr)
        self.assertRegex(done.stderr, "(?s)no effect.*: --max-restarts, --tee.*Nothing was trained")

    def test_the_summary_names_what_a_script_did_not_do(self):
        start = "dist.init_process_group('gloo'{}); net = nn.parallel.DistributedDataParallel(nn.Linear(2, 2))\n"
        loop = start.format("") + "for _ in range(3): {}(torch.ones(2)).sum().backward(){}"
        for body, text in (
                (loop.format("net.module", "; torch.optim.SGD(net.parameters(), lr=1).step()"), "stay apart"),
                (loop.format("net", ""), "mark_step"),
                (start.format("") + "dist.new_group([dist.get_rank()])", "different process groups"),
                (start.format(", timeout=__import__('datetime').timedelta(seconds=0.1)")
                 + "time.sleep(0.2 * dist.get_rank()); dist.barrier()", "timeout of 100 ms")):
            self.assertIn(text, self.run_script(body).stderr)

    def test_equivalent_code_takes_the_same_time(self):
        result = json.loads(self.run_script("""
            dist.init_process_group("gloo")
            x, linear, message = torch.randn(256, 256), nn.Linear(256, 256), torch.ones(400_000)
            conv, images = nn.Conv2d(8, 8, 3, groups=8, bias=False), torch.randn(2, 8, 9, 9, requires_grad=True)
            heads, table = torch.randn(1, 2, 128, 16, requires_grad=True), torch.ones(10_000, 10)
            def overlap(wrap):
                work = wrap(dist.all_reduce(message, async_op=True)); x @ x; work.wait()
            def attend(dropout):
                nn.functional.scaled_dot_product_attention(heads, heads, heads, None, dropout).sum().backward()
            class Slow(torch.utils.data.Dataset):
                __len__, __getitem__ = lambda _: 2, lambda _, index: time.sleep(0.05) or index
            for work in (dist.barrier, torch.no_grad()(lambda: linear(x)), torch.inference_mode()(lambda: linear(x)),
                         lambda: overlap(lambda work: work), lambda: overlap(lambda work: work.get_future()),
                         lambda: list(torch.utils.data.DataLoader(Slow())),
                         lambda: list(torch.utils.data.DataLoader(Slow(), num_workers=1)),
                         lambda: attend(0.0), lambda: attend(0.1), lambda: conv(images).sum().backward(),
                         lambda: nn.Bilinear(64, 64, 64)(x[:, :64], x[:, :64]),
                         lambda: table.index_add_(0, torch.tensor([1]), x[:1, :10])):
                work()
                ringside.mark_step()
        """, "--json").stdout)
        for first in (1, 3, 5):
            self.assertAlmostEqual(result["step_s"][first + 1] / result["step_s"][first], 1, delta=0.01)
        flops, moved = ([sum(call.get(key, 0) for call in step) for step in steps_of(result)]
                        for key in ("flops", "memory_bytes"))
        self.assertEqual(flops[7:9], [7 * 2 * 2 * 128 * 128 * 16] * 2)
        self.assertEqual(flops[9:11], [3 * 2 * (2 * 8 * 7 * 7) * 9, 2 * 256 * 64 ** 3])
        self.assertLess(moved[11], 1000)

    def test_a_gpu_is_faster_in_16_bits(self):
        result = json.loads(self.run_script("""
            x = torch.ones(1024, 1024); half = x.bfloat16()
            for precision, y in (("highest", x), ("highest", x), ("high", x), ("highest", half)):
                torch.set_float32_matmul_precision(precision); y @ y; ringside.mark_step()
        """, "--json", "--gpu", "a100-80", ranks=1).stdout)
        for seconds, (rate, width) in zip(result["step_s"][1:], ((19.5e12, 4), (156e12, 4), (312e12, 2))):
            self.assertAlmostEqual(seconds / (2 * 1024 ** 3 / rate + 3 * 1024 ** 2 * width / 2039e9), 1, delta=1e-3)

    def test_steps_ends_after_the_last_optimizer_of_a_step(self):
        body = """
            dist.init_process_group("gloo")
            nets = [nn.Linear(64, width) for width in (8, 512)]
            optimizers = [torch.optim.SGD(net.parameters(), lr=0.1) for net in nets]
            for _ in range(4):
                for net, optimizer in zip(nets, optimizers):
                    net(torch.ones(8, 64)).sum().backward(); optimizer.step()
        """
        whole, cut = (json.loads(self.run_script(body, "--json", *options, ranks=1).stdout)["step_s"]
                      for options in ([], ["--steps", 2]))
        self.assertEqual(cut, whole[:2])


if __name__ == "__main__":
    unittest.main()
