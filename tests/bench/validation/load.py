# SPDX-License-Identifier: GPL-3.0-or-later
"""How much CPU time other programs use during a measurement."""

import os
import time
from pathlib import Path


def other_user_seconds() -> float:
    """User time only: the kernel forwards our packets without charging them to our processes."""
    user, nice = map(int, Path("/proc/stat").read_text().split()[1:3])
    ours = os.times()
    return (user + nice) / os.sysconf("SC_CLK_TCK") - ours.user - ours.children_user


class OtherLoad:
    def __init__(self) -> None:
        self.start = time.monotonic()
        self.used = other_user_seconds()

    def cores(self) -> float:
        """The mean since construction. Call it after all child processes have been waited for."""
        return round(max(0.0, other_user_seconds() - self.used) / (time.monotonic() - self.start), 2)
