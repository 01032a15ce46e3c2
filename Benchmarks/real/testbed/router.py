"""A process that delays and drops IP packets between TUN devices, since many kernels lack netem.

Its arguments are the devices' descriptors, in the order of the hosts. Each line of input is a JSON
matrix with the delay and the loss between all hosts. At the end of its input, it prints how late
its packets were.
"""

from __future__ import annotations

import contextlib
import heapq
import json
import os
import random
import select
import signal
import sys
import time

from testbed.lateness import Lateness

MAX_PACKET_BYTES = 2048
MAX_QUEUED_PACKETS = 200_000
# The offset of the last byte of the destination address in an IPv4 header.
DESTINATION_OFFSET = 19


class Router:
    def __init__(self, devices: list[int]) -> None:
        self.lateness = Lateness()
        self._devices = devices
        self._links = [[(0.0, 1.0) for _ in devices] for _ in devices]
        self._last_due = [[0.0 for _ in devices] for _ in devices]
        # A heap of the packets in flight, each with its due time, source and destination.
        self._queue: list[tuple[float, int, int, bytes]] = []
        self._input = b""

    def run(self) -> None:
        control = sys.stdin.fileno()
        while True:
            self._deliver_due_packets()
            wait = max(0, self._queue[0][0] - time.monotonic()) if self._queue else None
            # Unlike poll, select accepts a timeout below a millisecond.
            readable, _, _ = select.select([control, *self._devices], [], [], wait)
            for descriptor in readable:
                if descriptor != control:
                    self._receive(self._devices.index(descriptor))
                elif not self._read_links(control):
                    return

    def _read_links(self, control: int) -> bool:
        """Applies the newest complete line of input. Returns false at the end of the input."""
        chunk = os.read(control, 65_536)
        *lines, self._input = (self._input + chunk).split(b"\n")
        if lines:
            self._links = json.loads(lines[-1])
        return bool(chunk)

    def _receive(self, source: int) -> None:
        packet = os.read(self._devices[source], MAX_PACKET_BYTES)
        is_ipv4 = packet[0] >> 4 == 4
        destination = packet[DESTINATION_OFFSET] - 1
        if not is_ipv4 or not 0 <= destination < len(self._devices):
            return
        delay, loss = self._links[source][destination]
        if random.random() < loss or len(self._queue) >= MAX_QUEUED_PACKETS:
            return
        # Packets keep their order even when the delay shrinks.
        due = max(time.monotonic() + delay, self._last_due[source][destination] + 1e-6)
        self._last_due[source][destination] = due
        heapq.heappush(self._queue, (due, source, destination, packet))

    def _deliver_due_packets(self) -> None:
        while self._queue and self._queue[0][0] <= time.monotonic():
            due, source, destination, packet = heapq.heappop(self._queue)
            _, loss = self._links[source][destination]
            # A cut also destroys the packets in flight.
            if loss < 1:
                self.lateness.record(time.monotonic() - due)
                os.write(self._devices[destination], packet)


def main() -> None:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    with contextlib.suppress(PermissionError):
        os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    router = Router([int(argument) for argument in sys.argv[1:]])
    router.run()
    print(json.dumps([router.lateness.quantile_ms(0.9), router.lateness.quantile_ms(1)]))


if __name__ == "__main__":
    main()
