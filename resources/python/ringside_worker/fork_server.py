# SPDX-License-Identifier: GPL-3.0-or-later
"""Forks ranks from an interpreter that has done the imports and has seen no user code.

Each rank is forked twice, so that the launcher adopts it and sees how it ends."""
import importlib.util
import mmap
import os
import signal
import time

from .channel import DONE, current_line, tell

PR_SET_PDEATHSIG, MAP_FIXED = 1, 0x10
REQUEST_SOCKET, LINE_FILE, DESCRIPTORS = 3, 4, 6


def can_fork() -> bool:
    return importlib.util.find_spec("_ctypes") is not None


def fork_rank(launcher: int, folder: bytes) -> bool:
    """Returns True in the new rank, and False in the server, which has then reported the rank's process ID."""
    importlib.import_module("numpy.random")  # NumPy 2 loads it on first use, and every rank seeds it
    descriptors = receive_descriptors()
    reader, writer = os.pipe()
    if (intermediate := os.fork()) == 0:
        intermediate = os.getpid()
        if rank := os.fork():
            os.write(writer, b"%d" % rank)
            os._exit(0)
        os.close(reader)
        os.close(writer)
        while os.getppid() == intermediate:
            time.sleep(0.0005)
        become_rank(launcher, folder, descriptors)
        return True
    os.close(writer)
    os.waitpid(intermediate, 0)
    tell(DONE, arguments=(int(os.read(reader, 32)), 0, 0))
    for descriptor in (reader, *descriptors):
        os.close(descriptor)
    return False


def receive_descriptors() -> list[int]:
    import socket
    with socket.socket(fileno=os.dup(REQUEST_SOCKET)) as channel:
        return socket.recv_fds(channel, 1, DESCRIPTORS)[1]


def become_rank(launcher: int, folder: bytes, descriptors: list[int]) -> None:
    """Does what engine/python/rank_process.cpp does for an interpreter that it executes."""
    import ctypes
    libc = ctypes.CDLL(None)
    os.setsid()
    if libc.prctl(PR_SET_PDEATHSIG, ctypes.c_ulong(signal.SIGKILL)) != 0 or os.getppid() != launcher:
        os._exit(127)
    os.chdir(folder)
    for target, descriptor in enumerate(descriptors):
        os.dup2(descriptor, target)
        os.close(descriptor)
    # Other modules hold current_line, so the rank's own file is mapped at the same address.
    address = ctypes.addressof(ctypes.c_int.from_buffer(current_line))
    libc.mmap.restype = ctypes.c_void_p
    if libc.mmap(ctypes.c_void_p(address), ctypes.c_size_t(current_line.nbytes), mmap.PROT_READ | mmap.PROT_WRITE,
                 mmap.MAP_SHARED | MAP_FIXED, LINE_FILE, ctypes.c_long(0)) != address:
        os._exit(127)
