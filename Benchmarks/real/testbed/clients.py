"""Runs the client program for each load, and records what it observes."""

from __future__ import annotations

import asyncio
import dataclasses
import json
from asyncio.subprocess import PIPE, Process

from testbed.clock import Clock
from testbed.failure import Failure
from testbed.network import launch
from testbed.plan import Host, Load
from testbed.record import Delivery, Record, Request

PROGRAM = "fedsim-etcd-client"


class Clients:
    """The clients of one load in one region. Their watch events go to `deliveries`."""

    def __init__(self, load: Load, host: Host, record: Record, deliveries: list[Delivery]) -> None:
        self.load = load
        self._host = host
        self._record = record
        self._deliveries = deliveries
        self._endpoints = [member.client_url for member in load.members]
        self._in_flight: dict[int, Request] = {}
        self._process: Process | None = None
        # The number of region losses that keep the clients down.
        self._outages = 0

    async def run(self, clock: Clock) -> None:
        """Runs until it is cancelled."""
        while True:
            while self._outages:
                await asyncio.sleep(0.05)
            settings = dataclasses.asdict(self.load)
            settings.update(endpoints=self._endpoints, zero=clock.zero)
            command = [PROGRAM, json.dumps(settings)]
            self._process = await launch(self._host, command, stdin=PIPE, stdout=PIPE, stderr=None)
            assert self._process.stdout
            async for line in self._process.stdout:
                self._observe(line)
            if self._process:
                raise Failure(f"the clients of {self.load.name} in {self.load.region} exited")

    def add_endpoint(self, member: Host) -> None:
        self._endpoints.append(member.client_url)
        if self._process and self._process.stdin:
            self._process.stdin.write(f"{member.client_url}\n".encode())

    def begin_outage(self) -> None:
        self._outages += 1
        if self._process:
            self._process.kill()
            self._process = None

    def end_outage(self) -> None:
        assert self._outages > 0
        self._outages -= 1

    def _observe(self, line: bytes) -> None:
        kind, time, *details = json.loads(line)
        region = self.load.region
        if kind == "began":
            number, operation, began = details
            self._in_flight[number] = Request(region, operation, began)
            self._record.requests.append(self._in_flight[number])
        elif kind == "ended":
            number, succeeded = details
            request = self._in_flight.pop(number)
            request.ended, request.succeeded = time, succeeded
        elif kind == "event":
            began, writer = details[0].split(" ", 1)
            self._deliveries.append(Delivery(region, writer, float(began), time))
        elif kind == "relist":
            self._record.relists.append(region)
        else:
            assert kind == "leaseLost"
            self._record.lost_leases.append(region)
