"""One network namespace for each host. The router is their only way to each other."""

from __future__ import annotations

import asyncio
import fcntl
import json
import os
import struct
import subprocess
import sys
from asyncio.subprocess import DEVNULL, Process

from testbed.plan import Fault, Host, Path, Plan

# From linux/if_tun.h.
TUNSETIFF = 0x400454CA
IFF_TUN_WITHOUT_HEADER = 0x1001


async def launch(
    host: Host, command: list[str], stdout: int, stderr: int | None, stdin: int = DEVNULL
) -> Process:
    """Starts a program on `host`."""
    namespace = f"--net=/run/netns/{host.label}"
    return await asyncio.create_subprocess_exec(
        "nsenter", namespace, *command, stdin=stdin, stdout=stdout, stderr=stderr
    )


def _create_host(host: Host) -> int:
    """Creates the namespace of `host`, and returns the descriptor of its network device."""
    name = host.label
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN_WITHOUT_HEADER))
    commands = [
        f"netns add {name}",
        f"link set {name} netns {name}",
        f"-n {name} link set lo up",
        f"-n {name} address add {host.address}/32 dev {name}",
        f"-n {name} link set {name} up txqueuelen 10000",
        # Cubic is the default of Linux, which this machine may have changed.
        f"-n {name} route add default dev {name} congctl cubic",
    ]
    for command in commands:
        subprocess.run(["ip", *command.split()], check=True)
    return device


class Network:
    def __init__(self, plan: Plan) -> None:
        self._plan = plan
        self._faults: list[Fault] = []
        devices = [_create_host(host) for host in plan.hosts]
        self._router = subprocess.Popen(
            [sys.executable, "-B", "-m", "testbed.router", *map(str, devices)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            pass_fds=devices,
            text=True,
        )
        self._update_router()

    def begin(self, fault: Fault) -> None:
        self._faults.append(fault)
        self._update_router()

    def end(self, fault: Fault) -> None:
        self._faults.remove(fault)
        self._update_router()

    def stop(self) -> tuple[float, float]:
        """Returns how late packets were, as the 90th percentile and the maximum in milliseconds."""
        output, _ = self._router.communicate(timeout=10)
        p90, longest = json.loads(output)
        return p90, longest

    def _update_router(self) -> None:
        hosts = self._plan.hosts
        matrix = [[self._delay_and_loss((a, b)) for b in hosts] for a in hosts]
        print(json.dumps(matrix), file=self._router.stdin, flush=True)

    def _delay_and_loss(self, path: Path) -> tuple[float, float]:
        """Of overlapping faults, the latest delay and loss apply, but a cut prevails."""
        link = self._plan.links[path]
        faults = [fault for fault in self._faults if path in fault.paths]
        delays = [link.delay] + [fault.delay for fault in faults if fault.delay is not None]
        losses = [link.loss] + [fault.loss for fault in faults if fault.loss is not None]
        is_cut = any(fault.kind in ("partition", "regionLoss") for fault in faults)
        return delays[-1], 1 if is_cut else losses[-1]
