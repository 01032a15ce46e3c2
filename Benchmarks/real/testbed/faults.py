"""Injects the faults of a plan."""

from __future__ import annotations

import asyncio
import signal

from testbed.clients import Clients
from testbed.clock import Clock
from testbed.cluster import Cluster
from testbed.network import Network
from testbed.plan import Fault


async def inject(
    fault: Fault, network: Network, cluster: Cluster, clients: list[Clients], clock: Clock
) -> None:
    await clock.wait_until(fault.start)
    victims = cluster.select(fault.target)
    lost_clients = [each for each in clients if _takes_down(fault, each)]

    # A host without power sends no reset, so its links are cut before its processes are killed.
    network.begin(fault)
    for each in lost_clients:
        each.begin_outage()
    if fault.kind == "pause":
        for member in victims:
            member.pause()
    else:
        await asyncio.gather(*(member.stop(signal.SIGKILL) for member in victims))

    await clock.wait_until(fault.end)
    network.end(fault)
    for each in lost_clients:
        each.end_outage()
    for member in victims:
        if fault.kind == "pause":
            member.resume()
        else:
            await member.restart()


def _takes_down(fault: Fault, clients: Clients) -> bool:
    load = clients.load
    return fault.kind == "regionLoss" and load.is_lost_with_region and load.region == fault.target
