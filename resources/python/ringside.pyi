# SPDX-License-Identifier: GPL-3.0-or-later
"""Types for editors. Keep this file beside your code; Ringside supplies the module itself."""
import numpy as np
import numpy.typing as npt

class Request:
    def wait(self) -> None:
        """Blocks until the message has left this worker (isend), or has filled the array (irecv)."""

class Comm:
    rank: int
    """This worker's number, from 0 to size - 1."""
    size: int
    """The number of workers."""

    def isend(self, array: npt.NDArray[np.float32], dst: int, tag: int = 0) -> Request:
        """Starts sending the array to rank dst. Do not change it before wait()."""

    def irecv(self, array: npt.NDArray[np.float32], src: int, tag: int = 0) -> Request:
        """Starts receiving from rank src. The array holds the message after wait()."""

    def send(self, array: npt.NDArray[np.float32], dst: int, tag: int = 0) -> None:
        """The same as isend(...).wait()."""

    def recv(self, array: npt.NDArray[np.float32], src: int, tag: int = 0) -> None:
        """The same as irecv(...).wait()."""
