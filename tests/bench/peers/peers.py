#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How fast Ringside is beside programs that people would take instead, each pair run in turn on this computer:

    tests/bench/peers/peers.py training  [--rounds 5] [--workers 1,2,4,8]   real training, against PyTorch over gloo
    tests/bench/peers/peers.py allreduce [--rounds 5] [--workers 2,4,8]     sums over sockets, against gloo and Open MPI
    tests/bench/peers/peers.py hosts     [--rounds 5] [--workers 4]         the same, each worker on a host of its own (as root)
    tests/bench/peers/peers.py simulator [--rounds 5] [--workers 64,512]    simulated messages, against SimGrid

Needs a build (build/release; --build names another) with the targets bench_allreduce and bench_simulator, and Debian's
dataset-fashion-mnist, libgloo-dev, libopenmpi-dev, openmpi-bin and libsimgrid-dev. Training runs against every PyTorch
on PATH, such as Debian's python3-torch with libopenblas0-pthread, and against conda-forge's, which micromamba installs on
first use; --python selects others. A ratio above 1 says how many times as fast Ringside is: the median of the rounds' own ratios, with their
least and greatest. Seconds alone depend on who else uses the computer; ratios less so."""
import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from pytorch_installs import find_pytorch
from ringside_runs import Runs, Table

LAYERS, BATCH, EPOCHS = [784, 300, 100, 10], 100, 2
# SimGrid's plain model: a link's latency and bandwidth, as Ringside has them.
PLAIN = ["--cfg=network/model:CM02", "--cfg=network/crosstraffic:0", "--log=root.thres:critical"]


def said(command):
    """The line of JSON that a program prints last."""
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode:
        sys.exit(f"{' '.join(map(str, command))}: {done.stderr.strip()}")
    return json.loads(done.stdout.splitlines()[-1])


def spread(ratios):
    return f"{statistics.median(ratios):.1f} ({min(ratios):.1f} to {max(ratios):.1f})"


def computer():
    model = next(line.split(":")[1].strip() for line in open("/proc/cpuinfo") if line.startswith("model name"))
    return f"{os.cpu_count()} x {model}, load {os.getloadavg()[0]:.1f}"


def training(options):
    installs = find_pytorch(options.python) or sys.exit("No Python with PyTorch was found: install micromamba or pass --python.")
    runs = Runs(options.build / "bin/ringside-cli", {
        "architecture": {"kind": "ring"}, "cluster": {"emulate": False}, "data": {"source": "fashion-mnist"},
        "model": {"layers": LAYERS}, "training": {"batch": BATCH, "epochs": EPOCHS, "learning_rate": 0.1}})
    table = Table("workers", "Ringside, s per epoch", *(f"PyTorch {install.version}" for install in installs),
                  "times as fast as the fastest", "cores busy (Ringside)")
    for workers in options.workers or [1, 2, 4, 8]:
        ours, busy, theirs = [], [], [[] for _ in installs]
        for _ in range(options.rounds):
            result = runs.measured({"cluster.workers": workers})
            ours.append(statistics.median(result["epoch_s"]))
            busy.append(result["processor_load"])
            job = [HERE / "data_parallel.py", str(workers), str(EPOCHS), str(BATCH), json.dumps(LAYERS)]
            reports = [said([install.python, *job]) for install in installs]
            for times, report in zip(theirs, reports):
                times.append(statistics.median(report["epochs_s"]))
        fastest = min(theirs, key=statistics.median)
        table.row(workers, *(f"{statistics.median(times):.2f}" for times in (ours, *theirs)),
                  spread([b / a for a, b in zip(ours, fastest)]), f"{statistics.median(busy):.2f}")
    versions = "; ".join(f"PyTorch {report['version']} with {report['blas']}" for report in reports)
    print(f"\n{versions}; gloo, one thread per worker; {LAYERS}, batch {BATCH}; {computer()}")


def against_gloo_and_mpi(options, workers, mpirun, hosts=(), ours={"": []}):
    """Some rows a size: one for each of our ways. `hosts`: the name of those that workers are on."""
    with tempfile.TemporaryDirectory() as folder:
        gloo, mpi = folder + "/gloo_allreduce", folder + "/mpi_allreduce"
        subprocess.run(["g++", "-std=c++17", "-O3", "-I", HERE.parents[2], HERE / "gloo_allreduce.cpp", "-o", gloo, "-lgloo",
                        "-lpthread"], check=True)
        subprocess.run(["mpicxx", "-std=c++17", "-O3", HERE / "mpi_allreduce.cpp", "-o", mpi], check=True)
        table = Table("bytes", "workers", "Ringside, ms", "gloo, ms", "Open MPI, ms", "times as fast as gloo", "as Open MPI")
        for size, sums in ((4 << 10, 200), (1 << 20, 50), (64 << 20, 3)):
            for count in workers:
                rows = []
                for _ in range(options.rounds):
                    work = [str(count), str(size), str(sums), *hosts]
                    commands = [[options.build / "bin/bench_allreduce", *work, *more] for more in ours.values()]
                    commands += [[gloo, *work], [*mpirun, "-np", work[0], mpi, *work[1:3]]]
                    rows.append([said(command)["seconds"] for command in commands])
                *mine, gloos, mpis = zip(*rows)
                for way, times in zip(ours, mine):
                    table.row(f"{size:,}{way}", count, *(f"{1000 * statistics.median(column):.3g}" for column in (times, gloos, mpis)),
                              *(spread([b / a for a, b in zip(times, others)]) for others in (gloos, mpis)))


MPIRUN = ["mpirun", "--allow-run-as-root", "--mca", "btl", "self,tcp"]


def allreduce(options):
    against_gloo_and_mpi(options, options.workers or [2, 4, 8], [*MPIRUN, "--oversubscribe"])
    print(f"\nOn this computer: Ringside by ZeroMQ, with values above 16 KiB in shared memory; the others by TCP; {computer()}")


def hosts(options):
    lab, name = HERE.parents[1] / "hosts/lab.sh", f"peers{os.getpid()}x"
    workers = options.workers or [4]
    addresses = ",".join(f"10.77.0.{host + 2}" for host in range(max(workers)))
    # Hosts without processors of their own: who waits must leave them to others.
    settings = {"plm_rsh_agent": f"{lab} at {name}", "plm_rsh_no_tree_spawn": "1", "btl_tcp_if_include": "eth0",
                "oob_tcp_if_include": "eth0", "mpi_yield_when_idle": "1"}
    words = [word for key, value in settings.items() for word in ("--mca", key, value)]
    subprocess.run([lab, "up", name, str(max(workers))], check=True)
    try:
        against_gloo_and_mpi(options, workers, [lab, "on", name, "0", *MPIRUN, "--host", addresses, "--bind-to", "none", *words],
                             [name], {", encrypted": [], ", in plain": ["unencrypted"]})
    finally:
        subprocess.run([lab, "down", name], check=True)
    print(f"\nAll by TCP between network namespaces of this computer; gloo and Open MPI know no encryption; {computer()}")


def simulator(options):
    with tempfile.TemporaryDirectory() as folder:
        theirs = folder + "/simgrid_steps"
        subprocess.run(["g++", "-std=c++17", "-O3", HERE / "simgrid_steps.cpp", "-o", theirs, "-lsimgrid"], check=True)
        table = Table("kind", "workers", "Ringside, messages/s", "SimGrid, messages/s", "times as fast", "same end")
        # What disturbs a ring keeps it from the shorter way that plain ones are simulated by.
        for kind in ("ring", "disturbed-ring", "ps"):
            for workers in options.workers or [64, 512]:
                ours, others = [], []
                for _ in range(options.rounds):
                    one = said([options.build / "bin/bench_simulator", kind, str(workers), "10"])
                    other = said([theirs, kind.split("-")[-1], str(workers), "1", *PLAIN])
                    ours.append(one["messages_per_s"])
                    others.append(other["messages_per_s"])
                step = said([options.build / "bin/bench_simulator", kind, str(workers), "1"])
                same = abs(step["simulated_s"] / other["simulated_s"] - 1)
                table.row(kind, workers, f"{statistics.median(ours):,.0f}", f"{statistics.median(others):,.0f}",
                          spread([a / b for a, b in zip(ours, others)]), f"within {100 * same:.2g} %")
    version = subprocess.run(["dpkg-query", "-W", "-f", "${Version}", "libsimgrid-dev"], capture_output=True, text=True)
    print(f"\nSimGrid {version.stdout}, network model CM02; {computer()}")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["training", "allreduce", "hosts", "simulator"])
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--workers", type=lambda text: [int(word) for word in text.split(",")])
    parser.add_argument("--build", type=pathlib.Path, default=HERE.parents[2] / "build/release")
    parser.add_argument("--python", action="append", help="a Python with PyTorch; can be repeated")
    chosen = parser.parse_args()
    {"training": training, "allreduce": allreduce, "hosts": hosts, "simulator": simulator}[chosen.what](chosen)
