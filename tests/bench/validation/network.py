# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts in network namespaces, joined to a switch by full-duplex links that tc shapes."""

import contextlib
import os
import shutil
import subprocess
from collections.abc import Iterator

# With an MTU of 1500 and TCP timestamps. tc counts the Ethernet header, but no preamble, checksum or gap.
TCP_PAYLOAD_FRACTION = 1448 / 1514


class Unavailable(Exception):
    """This machine lacks something that a part of the validation needs."""


class Namespace:
    """An unnamed network namespace. Its holder exits when our pipe closes, so even SIGKILL leaves nothing."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        command = ["unshare", "--net", "sh", "-c", "echo ready; exec cat"]
        pipe = subprocess.PIPE
        holder = stack.enter_context(subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, text=True))
        assert holder.stdout and holder.stderr
        if not holder.stdout.readline():
            raise Unavailable(f"cannot create a network namespace: {holder.stderr.read().strip()}")
        self.pid = holder.pid
        self.prefix = ["nsenter", f"--net=/proc/{self.pid}/ns/net", "setpriv", "--pdeathsig", "KILL"]
        self.configure("ip link set lo up")

    def configure(self, *commands: str) -> None:
        for command in commands:
            done = subprocess.run([*self.prefix, "sh", "-c", command], capture_output=True, text=True)
            if done.returncode:
                raise Unavailable(f"{command}: {done.stderr.strip()}")


def require_namespaces() -> None:
    if os.geteuid() != 0:
        raise Unavailable("network namespaces need root")
    missing = [name for name in ("ip", "tc", "unshare", "nsenter", "setpriv") if not shutil.which(name)]
    if missing:
        raise Unavailable(f"{', '.join(missing)} not found; install iproute2 and util-linux")


@contextlib.contextmanager
def shaped_network(count: int, mbit: float) -> Iterator[tuple[Namespace, list[Namespace]]]:
    """Yields the switch and `count` hosts. No interface or route leads outside."""
    with contextlib.ExitStack() as stack:
        switch = Namespace(stack)
        switch.configure("ip link add br0 type bridge", "ip addr add 10.77.0.254/24 dev br0", "ip link set br0 up")
        hosts = [Namespace(stack) for _ in range(count)]
        shaper = f"root tbf rate {mbit}mbit burst 3200"
        for index, host in enumerate(hosts):
            switch.configure(
                f"ip link add port{index} type veth peer name eth0 netns {host.pid}",
                f"ip link set port{index} master br0 up",
                f"tc qdisc add dev port{index} {shaper} latency 50ms",
            )
            host.configure(
                f"ip addr add 10.77.0.{index + 1}/24 dev eth0",
                "ip link set eth0 gso_max_segs 1 up",
                "echo reno > /proc/sys/net/ipv4/tcp_congestion_control",
                f"tc qdisc add dev eth0 {shaper} limit 1500000",
            )
        yield switch, hosts
