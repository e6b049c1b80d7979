# SPDX-License-Identifier: GPL-3.0-or-later
"""A RINGSIDE_PYTHON for tests, whose processes are forks of one that has imported PyTorch. Each start saves 3 s.

It supports only `-c CODE [ARGUMENTS]`, and does not work in a sandbox or inherit resource limits."""
import atexit
import contextlib
import gc
import importlib
import json
import os
import select
import signal
import socket
import subprocess
import sys
import tempfile
import traceback
from collections.abc import Iterator
from pathlib import Path
from typing import NoReturn

MODULES = "torch._dynamo", "torch.distributed.fsdp", "torch.distributed.rpc", "torch.nn.attention.flex_attention"
VARIABLES = {"PYTHONHASHSEED": "0", "OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1", "MKL_NUM_THREADS": "1",
             "CUDA_VISIBLE_DEVICES": ""}
MAX_DESCRIPTORS = 64
CLIENT = """#!{python} -IS
import json, os, socket, sys
numbers = [n for n in range({limit}) if os.path.exists(f"/proc/self/fd/{{n}}")]
server = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
server.connect({address!r})
socket.send_fds(server, [json.dumps([sys.argv[2:], numbers, os.getcwd(), dict(os.environ)]).encode()], numbers)
for number in numbers:
    os.close(number)
os._exit(int(server.recv(8) or 1))
"""


@contextlib.contextmanager
def preloaded_python(python: str) -> Iterator[str]:
    """Yields the path of the program."""
    with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
        listener.bind(f"{folder}/socket")
        listener.listen()
        client = Path(folder, "python3")
        client.write_text(CLIENT.format(python=sys.executable, limit=MAX_DESCRIPTORS, address=f"{folder}/socket"))
        client.chmod(0o700)
        with subprocess.Popen([python, "-B", __file__, str(listener.fileno())], stdin=subprocess.PIPE,
                              pass_fds=[listener.fileno()], env=os.environ | VARIABLES):
            listener.close()
            yield str(client)


def run_code(request: bytes, descriptors: list[int]) -> NoReturn:
    (code, *arguments), numbers, folder, variables = json.loads(request)
    sys.argv = ["-c", *arguments]
    os.setsid()
    copies = [os.dup2(one, 2 * MAX_DESCRIPTORS + index) for index, one in enumerate(descriptors)]
    os.closerange(3, 2 * MAX_DESCRIPTORS)
    for copy, number in zip(copies, numbers):
        os.dup2(copy, number)
        os.close(copy)
    os.chdir(folder)
    os.environ.update(variables)
    sys.path[0] = ""
    try:
        exec(code, {})
        atexit._run_exitfuncs()
    except SystemExit as request_to_exit:
        os._exit(int(bool(request_to_exit.code)))
    except BaseException:
        traceback.print_exc()
        os._exit(1)
    os._exit(0)


def supervise(client: socket.socket) -> NoReturn:
    """Ringside kills the client to stop an interpreter."""
    request, descriptors, _, _ = socket.recv_fds(client, 1 << 20, MAX_DESCRIPTORS)
    if (child := os.fork()) == 0:
        run_code(request, descriptors)
    for descriptor in descriptors:
        os.close(descriptor)
    while not select.select([client], [], [], 0.02)[0]:
        if os.waitid(os.P_PID, child, os.WEXITED | os.WNOHANG | os.WNOWAIT):
            break
    with contextlib.suppress(OSError):
        os.killpg(child, signal.SIGKILL)
    with contextlib.suppress(OSError):
        client.send(b"1" if os.waitpid(child, 0)[1] else b"0")
    os._exit(0)


def serve(listener: socket.socket) -> None:
    """Until the standard input is closed."""
    gc.disable()
    for module in MODULES:
        importlib.import_module(module)
    while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
        with listener.accept()[0] as client:
            if os.fork() == 0:
                supervise(client)
    with contextlib.suppress(ChildProcessError):
        while True:
            os.wait()


if __name__ == "__main__":
    serve(socket.socket(fileno=int(sys.argv[1])))
    os._exit(0)  # unloading PyTorch takes a second
