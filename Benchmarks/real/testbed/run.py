"""The first process of the sandbox. It reads a plan, runs it, and writes the record."""

from __future__ import annotations

import asyncio
import contextlib
import copy
import os
import pickle
import subprocess
import sys
import time
from typing import NoReturn

from testbed.clients import Clients
from testbed.clock import Clock
from testbed.cluster import Cluster
from testbed.failure import UNAVAILABLE, Failure
from testbed.faults import inject
from testbed.lateness import Lateness
from testbed.member import DATA
from testbed.mirror import mirror
from testbed.network import Network
from testbed.plan import Plan
from testbed.record import Election, Record
from testbed.steps import Operator

BOOT_LIMIT = 90.0
# The time in which the clients start and connect.
LEAD_TIME = 1.0
PROBE_INTERVAL = 0.1
PROGRESS_INTERVAL = 10


async def _boot(plan: Plan) -> list[Cluster]:
    clusters = [Cluster(group) for group in plan.groups]
    try:
        await asyncio.wait_for(asyncio.gather(*(each.boot() for each in clusters)), BOOT_LIMIT)
    except asyncio.TimeoutError:
        message = f"etcd was not ready, with the scenario's leader, within {BOOT_LIMIT:g} s"
        raise Failure(message, UNAVAILABLE) from None
    return clusters


async def _supervise(work: asyncio.Future[list[None]], duration: float, clock: Clock) -> Lateness:
    """Waits for the end of the run, shows its progress, and raises the first error of `work`."""
    lateness = Lateness()
    next_report = 0
    await clock.wait_until(0)
    while (before := clock.now()) < duration:
        if work.done():
            work.result()
        if before >= next_report:
            print(f"  {next_report} of {duration:g} s", file=sys.stderr)
            next_report += PROGRESS_INTERVAL
        await asyncio.sleep(PROBE_INTERVAL)
        lateness.record(clock.now() - before - PROBE_INTERVAL)
    return lateness


async def _run(plan: Plan) -> Record:
    record = Record()
    network = Network(plan)
    clusters = await _boot(plan)
    clock = Clock(time.time() + LEAD_TIME)
    clients = [
        Clients(load, plan.clients_in(load.region), record, record.watch_events)
        for load in plan.loads
    ]
    # A plan with two clusters has no steps, and no faults of processes.
    operator = Operator(clusters[0], network, plan.hosts, clients)
    work = [each.run(clock) for each in clients]
    work += [cluster.compact_periodically(clock) for cluster in clusters]
    work += [mirror(source, target, plan, record, clock) for source, target in plan.mirrors]
    work += [inject(fault, network, clusters[0], clients, clock) for fault in plan.faults]
    work += [operator.run(step, record, clock) for step in plan.steps]
    timers = await _supervise(asyncio.gather(*work), plan.duration, clock)

    record.started = clock.zero
    packets_p90, packets_max = network.stop()
    record.late_p90_ms = max(timers.quantile_ms(0.9), packets_p90)
    record.late_max_ms = max(timers.quantile_ms(1), packets_max)
    for cluster in clusters:
        for host, member in cluster.members.items():
            record.logs[host.name] = member.log()
            times = member.election_times()
            record.elections += [Election(moment - clock.zero, host.name) for moment in times]
    record.elections.sort(key=lambda election: election.time)
    # The clients go on while the members are scraped, which must not change the record.
    final = copy.deepcopy(record)
    for cluster in clusters:
        for host, member in cluster.members.items():
            if scrape := await member.scrape():
                final.scrapes[host.name] = scrape
    return final


async def _main() -> NoReturn:
    if os.getpid() != 1:
        sys.exit("This module runs only in the sandbox that `compare` creates.")
    plan = pickle.load(sys.stdin.buffer)
    with contextlib.suppress(PermissionError):
        os.nice(-19)
    result: Record | Failure
    try:
        subprocess.run(["mount", "--no-mtab", "-t", "tmpfs", "testbed", DATA], check=True)
        result = await _run(plan)
    except Failure as failure:
        result = failure
    except (OSError, subprocess.SubprocessError) as error:
        result = Failure(f"the testbed cannot run on this machine: {error}", UNAVAILABLE)
    pickle.dump(result, sys.stdout.buffer)
    sys.stdout.flush()
    # The kernel now kills all other processes of the sandbox, so nothing needs an orderly end.
    os._exit(0)


if __name__ == "__main__":
    asyncio.run(_main())
