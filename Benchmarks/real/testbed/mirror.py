"""Copies one region's keys to another cluster with etcdctl make-mirror."""

from __future__ import annotations

from asyncio.subprocess import DEVNULL

from testbed.clients import Clients
from testbed.clock import Clock
from testbed.network import launch
from testbed.plan import Group, Load, Plan
from testbed.record import Record


async def mirror(
    source: Group, destination: Group, plan: Plan, record: Record, clock: Clock
) -> None:
    """Runs the mirror beside its destination, where a watcher records each copy."""
    origin, target = source.voters[0], destination.voters[0]
    host = plan.clients_in(target.region)
    options = [f"--endpoints={origin.client_url}", f"--prefix=/{origin.region}/"]
    command = ["etcdctl", "make-mirror", *options, target.client_url]
    await launch(host, command, stdout=DEVNULL, stderr=DEVNULL)
    watcher = Load("the mirror", target.region, {"watch": 1}, [target], [origin.region], timeout=5)
    await Clients(watcher, host, record, record.mirrored_writes).run(clock)
