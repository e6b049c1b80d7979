# SPDX-License-Identifier: GPL-3.0-or-later
"""The solution of the assignment ring-allreduce. It is not part of the installed programs."""
import numpy as np
import numpy.typing as npt

from ringside import Comm


def allreduce(comm: Comm, grad: npt.NDArray[np.float32]) -> None:
    """Replaces grad by the elementwise sum of all workers' grad."""
    rank, size = comm.rank, comm.size
    chunks = np.array_split(grad, size)  # views: changing a chunk in place changes grad
    for hop in range(2 * (size - 1)):
        mine = chunks[(rank - hop - 1) % size]
        received = np.empty_like(mine)
        sent = comm.isend(chunks[(rank - hop) % size], (rank + 1) % size)
        comm.recv(received, (rank - 1) % size)
        sent.wait()
        if hop < size - 1:
            mine += received  # reduce-scatter
        else:
            mine[:] = received  # allgather
