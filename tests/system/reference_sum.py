# SPDX-License-Identifier: GPL-3.0-or-later
"""Exits with 0 if the allreduce on standard input equals NumPy's sum. It uses nothing of Ringside."""
import queue
import sys
import threading

import numpy as np


class ThreadComm:
    """Buffered messages between threads."""

    def __init__(self, rank, queues):
        self.rank, self.size, self.queues = rank, len(queues), queues

    def isend(self, array, dst):
        self.queues[dst][self.rank].put(array.copy())
        return self

    def wait(self):
        pass

    def recv(self, array, src):
        array[...] = self.queues[self.rank][src].get(timeout=60)


def sums_correctly(source):
    """Against NumPy's sum, with other inputs, lengths and numbers of workers than the checker's."""
    sys.modules.setdefault("ringside", type(sys)("ringside")).Comm = ThreadComm
    module, generator = {}, np.random.default_rng(1)
    exec(source, module)
    for workers in 1, 2, 3, 5, 11:
        for inputs in generator.normal(size=(workers, 503)), generator.integers(-2, 3, (workers, 77)) * 1e6:
            grads = inputs.astype(np.float32)
            queues = [[queue.Queue() for _ in grads] for _ in grads]
            threads = [threading.Thread(target=module["allreduce"], args=(ThreadComm(rank, queues), grad))
                       for rank, grad in enumerate(grads)]
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
            if not np.allclose(grads, inputs.sum(0), rtol=0, atol=1e-5):
                return False
    return True


if __name__ == "__main__":
    sys.exit(0 if sums_correctly(sys.stdin.read()) else 1)
