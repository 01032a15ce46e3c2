"""One etcd cluster. Its commands repeat until they succeed, so their callers set time limits."""

from __future__ import annotations

import asyncio
import contextlib
import json
import sys

from testbed.clock import Clock
from testbed.failure import UNAVAILABLE, Failure
from testbed.member import Member, Refused
from testbed.plan import LEADER, Group, Host

# As in fedsim, an operator repeats a refused command every second.
RETRY_PAUSE = 1.0
HEALTH_CHECK_PAUSE = 0.5


class Cluster:
    def __init__(self, group: Group) -> None:
        self.members = {host: Member(host, group.flags) for host in group.hosts}
        # The members that have been added and not removed.
        self.membership = list(group.voters)
        self._group = group

    async def boot(self) -> None:
        """Starts the cluster with its learners, and moves the leader to where the plan wants it."""
        voters = [self.members[host] for host in self._group.voters]
        for member in voters:
            await member.join(self.membership, is_new_cluster=True)
        for member in voters:
            await self._wait_until_started(member)
            member.id = format((await member.header())["member_id"], "x")
        for host in self._group.learners:
            await self.add(host, is_learner=True, starts_after=1)
            await self._wait_until_started(self.members[host])
        await self.move_leader(self.members[self._group.leader])

    def leader(self) -> Member:
        """Returns the member that was elected last."""
        return max(self.members.values(), key=lambda member: member.election_times()[-1:])

    def select(self, target: str) -> list[Member]:
        if target == LEADER:
            return [self.leader()]
        return [self.members[host] for host in self.members if target in (host.name, host.region)]

    async def command(self, *arguments: str, done_if: str | None = None) -> str:
        """Runs etcdctl beside the leader until it succeeds, or its error contains `done_if`."""
        reported = ""
        while True:
            try:
                return await self._contact().etcdctl(*arguments)
            except Refused as error:
                if done_if and done_if in str(error):
                    return ""
                reason = str(error).strip().rpartition("\n")[2]
                if reason != reported:
                    print(f"  repeating '{' '.join(arguments[:2])}': {reason}", file=sys.stderr)
                    reported = reason
            await asyncio.sleep(RETRY_PAUSE)

    async def add(self, host: Host, is_learner: bool, starts_after: float) -> None:
        options = [f"--peer-urls={host.peer_url}", f"--learner={is_learner}", "--write-out=json"]
        # An earlier attempt may have succeeded after its timeout.
        output = await self.command("member", "add", host.label, *options, done_if="already exist")
        listing = json.loads(output or await self.command("member", "list", "--write-out=json"))
        entry = next(entry for entry in listing["members"] if host.peer_url in entry["peerURLs"])
        self.members[host].id = format(entry["ID"], "x")
        self.membership.append(host)
        await asyncio.sleep(starts_after)
        await self.members[host].join(self.membership, is_new_cluster=False)

    async def remove(self, member: Member) -> None:
        await self.command("member", "remove", await _id_of(member), done_if="member not found")
        self.membership = [host for host in self.membership if host != member.host]

    async def promote(self, member: Member) -> None:
        await self.command("member", "promote", await _id_of(member))

    async def move_leader(self, member: Member) -> None:
        await self.command("move-leader", await _id_of(member))

    async def compact_periodically(self, clock: Clock) -> None:
        """Compacts to the revision of one period ago, as the Kubernetes API server does."""
        period = self._group.compact_every
        previous = 0
        while period:
            await clock.wait_until((max(0, clock.now()) // period + 1) * period)
            with contextlib.suppress(Refused):
                member = self._contact()
                revision, previous = previous, (await member.header())["revision"]
                if revision:
                    await member.etcdctl("compaction", str(revision))

    def _contact(self) -> Member:
        leader = self.leader()
        candidates = [leader] + [self.members[host] for host in self.membership]
        return next((member for member in candidates if member.is_running), leader)

    async def _wait_until_started(self, member: Member) -> None:
        while not await is_healthy(member):
            if not member.is_running:
                message = f"{member.host.name} did not start: {member.reason_for_exit()}"
                raise Failure(message, UNAVAILABLE)


async def is_healthy(member: Member) -> bool:
    """Pauses, and then tries a linearizable read."""
    await asyncio.sleep(HEALTH_CHECK_PAUSE)
    try:
        await member.etcdctl("get", "health")
    except Refused as error:
        return "not supported for learner" in str(error)
    return True


async def _id_of(member: Member) -> str:
    """Returns the member's ID, once another step has added the member."""
    while not member.id:
        await asyncio.sleep(RETRY_PAUSE)
    return member.id
