"""Carries out an operator's steps with etcdctl and signals."""

from __future__ import annotations

import asyncio
import contextlib
import math
import signal
from dataclasses import dataclass

from testbed.clients import Clients
from testbed.clock import Clock
from testbed.cluster import RETRY_PAUSE, Cluster, is_healthy
from testbed.member import Member, Refused
from testbed.network import Network
from testbed.plan import Fault, Host, Step, paths_around
from testbed.record import Record


@dataclass(frozen=True)
class Operator:
    cluster: Cluster
    network: Network
    hosts: list[Host]
    clients: list[Clients]

    async def run(self, step: Step, record: Record, clock: Clock) -> None:
        await clock.wait_until(step.start)
        with contextlib.suppress(asyncio.TimeoutError):
            await asyncio.wait_for(self._perform(step), step.timeout)
            record.finished_steps.append((step.kind, clock.now() - step.start))

    async def _perform(self, step: Step) -> None:
        cluster = self.cluster
        targets = [member for name in step.targets for member in cluster.select(name)]
        present = [member for member in targets if member.host in cluster.membership]
        if step.kind in ("addLearner", "addMember"):
            await self._add(step, is_learner=step.kind == "addLearner")
        elif step.kind == "promoteMember":
            await cluster.promote(targets[0])
        elif step.kind == "removeMember":
            await cluster.remove(targets[0])
        elif step.kind == "replaceMember":
            await cluster.remove(targets[0])
            learner = await self._add(step, is_learner=True)
            await asyncio.sleep(RETRY_PAUSE)
            await cluster.promote(learner)
        elif step.kind == "transferLeader":
            await cluster.move_leader(targets[0])
        elif step.kind == "disarmAlarm":
            await cluster.command("alarm", "disarm")
        elif step.kind == "destroy":
            await self._destroy(present, step)
        elif step.kind == "defragment":
            for member in present:
                await _defragment(member)
        else:
            assert step.kind == "restart"
            for member in present:
                # The step's timeout must not leave the member down.
                await asyncio.shield(_restart(member, step.down_for))

    async def _add(self, step: Step, is_learner: bool) -> Member:
        assert step.new_member
        await self.cluster.add(step.new_member, is_learner, step.starts_after)
        for clients in self.clients:
            if clients.load.is_round_robin:
                clients.add_endpoint(step.new_member)
        return self.cluster.members[step.new_member]

    async def _destroy(self, members: list[Member], step: Step) -> None:
        paths = paths_around([member.host for member in members], self.hosts)
        self.network.begin(Fault("partition", step.start, math.inf, "", paths, None, loss=1))
        await asyncio.gather(*(member.stop(signal.SIGKILL) for member in members))


async def _defragment(member: Member) -> None:
    while True:
        with contextlib.suppress(Refused):
            await member.etcdctl("defrag", "--command-timeout=1m")
            return
        await asyncio.sleep(RETRY_PAUSE)


async def _restart(member: Member, down_for: float) -> None:
    await member.stop(signal.SIGTERM)
    await asyncio.sleep(down_for)
    await member.restart()
    while not await is_healthy(member):
        continue
