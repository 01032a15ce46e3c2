"""Turns a resolved scenario into a plan for the testbed."""

from __future__ import annotations

import math

from comparison.adaptation import LONGEST_KEEP_ALIVE
from comparison.coverage import request_gap, step_kind
from comparison.fedsim import Json, optional_seconds, seconds
from testbed.plan import LEADER, Fault, Group, Host, Link, Load, Path, Plan, Step, paths_around

DEFAULT_CATCH_UP_ENTRIES = 5000
# How a resolved scenario writes the two policies of clientv3.
IS_ROUND_ROBIN = {"all that answer, in turn": True, "the nearest only": False}


class Translation:
    def __init__(self, resolved: Json) -> None:
        self._resolved = resolved
        self._duration = seconds(resolved["duration"])
        places = [
            (f"{group['name']}/{member['name']}", member["region"], member["zone"])
            for group in resolved["groups"]
            for member in group["members"]
        ]
        places += [(region["name"], region["name"], 0) for region in resolved["regions"]]
        self._hosts = [Host(*place, number) for number, place in enumerate(places)]
        self._groups = [self._group(group) for group in resolved["groups"]]

    def plan(self) -> Plan:
        resolved = self._resolved
        faults = [self._fault(fault) for fault in resolved["faults"]]
        steps = [self._step(step) for step in resolved["steps"]]
        return Plan(
            duration=self._duration,
            warmup=seconds(resolved["warmup"]),
            hosts=self._hosts,
            links={(a, b): self._link(a, b) for a in self._hosts for b in self._hosts},
            groups=self._groups,
            loads=[self._load(load) for load in resolved["load"]],
            faults=[fault for fault in faults if fault.start < self._duration],
            steps=[step for step in steps if step.start < self._duration],
        )

    def _select(self, names: str | list[str]) -> list[Host]:
        wanted = [names] if isinstance(names, str) else names
        return [host for host in self._hosts if host.name in wanted or host.region in wanted]

    def _link(self, a: Host, b: Host) -> Link:
        if a.region == b.region:
            region = next(each for each in self._resolved["regions"] if each["name"] == a.region)
            round_trip = seconds(region["intraZone" if a.zone == b.zone else "interZone"])
            return Link(round_trip / 2, loss=0)
        for link in self._resolved["links"]:
            is_between = set(link.get("between", [])) == {a.region, b.region}
            if is_between or (link.get("from"), link.get("to")) == (a.region, b.region):
                return Link(seconds(link["oneWay"]), link["lossPpm"] / 1e6)
        raise AssertionError(f"there is no link from {a.region} to {b.region}")

    def _group(self, group: Json) -> Group:
        prefix = group["name"] + "/"
        members = {self._select(prefix + each["name"])[0]: each for each in group["members"]}
        founders = [host for host in members if not members[host]["joinsLater"]]
        voters = [host for host in founders if not members[host]["learner"]]
        wanted = self._select([group["leader"], f"{prefix}{group['leader']}"])
        return Group(
            voters=voters,
            learners=[host for host in founders if host not in voters],
            hosts=list(members),
            leader=next((host for host in voters if host in wanted), voters[0]),
            flags=_flags(group),
            compact_every=optional_seconds(group["compactEvery"]),
        )

    def _load(self, load: Json) -> Load:
        clients = next(host for host in self._hosts if host.name == load["from"])
        founders = [host for group in self._groups for host in group.voters + group.learners]
        nearest = min(founders, key=lambda host: self._link(clients, host).delay)
        index = next(i for i, group in enumerate(self._groups) if nearest in group.hosts)
        group = self._groups[index]
        default_timeout = seconds(self._resolved["groups"][index]["requestTimeout"]) + 2
        is_round_robin = IS_ROUND_ROBIN[load["member"]]
        keep_alive = seconds(load["keepAlive"])
        start, stop = 0.0, self._duration
        if isinstance(load["during"], list):
            start, stop = map(seconds, load["during"])
        return Load(
            name=load["name"],
            region=load["from"],
            mix=load["mix"],
            members=group.voters + group.learners if is_round_robin else [nearest],
            key_regions=self._key_regions(load),
            timeout=optional_seconds(load["timeout"]) or default_timeout,
            is_round_robin=is_round_robin,
            is_lost_with_region=load["lostWithRegion"],
            clients=load["arrivals"].get("clients", 1),
            gap=request_gap(load),
            is_poisson="poisson" in load["arrivals"],
            start=start,
            stop=min(stop, self._duration),
            keep_alive=keep_alive if keep_alive <= LONGEST_KEEP_ALIVE else 0,
            key_count=load["keys"]["count"],
            value_size=load["valueSize"],
            ttl=int(seconds(load["lease"]["ttl"])),
            lease_keys=load["lease"]["keys"],
            processing=seconds(load["watch"]["processing"]),
            require_leader=load["watch"]["requireLeader"],
        )

    def _key_regions(self, load: Json) -> list[str]:
        """As in fedsim, a load uses its own region's keys if no other region qualifies."""
        owners = {each["from"] for each in self._resolved["load"] if each["objects"] == "own"}
        choices = {"own": set(), "any": owners, "others": owners - {load["from"]}}
        return sorted(choices[load["objects"]]) or [load["from"]]

    def _fault(self, fault: Json) -> Fault:
        start = seconds(fault["start"]["at"])
        loss = fault["lossPpm"] / 1e6 if "lossPpm" in fault else None
        return Fault(
            kind=fault["kind"],
            start=start,
            end=start + (optional_seconds(fault["for"]) or math.inf),
            target=self._target(fault.get("target") or fault.get("region", "")),
            paths=self._paths(fault),
            delay=seconds(fault["oneWay"]) if fault["kind"] == "linkDelay" else None,
            loss=1 if fault["kind"] in ("partition", "regionLoss") else loss,
        )

    def _paths(self, fault: Json) -> frozenset[Path]:
        if fault["kind"] == "regionLoss":
            # As in fedsim, the region's clients can still reach the other regions.
            members = [host for host in self._groups[0].hosts if host.region == fault["region"]]
            return paths_around(members, self._hosts)
        if "from" not in fault:
            return frozenset()
        paths = {(a, b) for a in self._select(fault["from"]) for b in self._select(fault["to"])}
        if fault["bothWays"]:
            paths |= {(b, a) for a, b in paths}
        return frozenset(paths)

    def _step(self, step: Json) -> Step:
        # A resolved step writes the leader as an empty list of members.
        targets = [self._target(step["target"])] if "target" in step else step.get("members")
        new_member = step.get("member") or step.get("by")
        return Step(
            kind=step_kind(step["do"]),
            start=seconds(step["start"]["at"]),
            timeout=seconds(step["patience"]),
            targets=targets or [LEADER],
            new_member=self._select(new_member)[0] if new_member else None,
            starts_after=seconds(step["startsAfter"]),
            down_for=seconds(step.get("downFor", "0s")),
        )

    def _target(self, text: str) -> str:
        cluster = self._resolved["groups"][0]["name"]
        if text == f"leader of {cluster}":
            return LEADER
        target = text.removesuffix(f" of {cluster}")
        assert not target or self._select(target), f"{text} names no host"
        return target


def _flags(group: Json) -> list[str]:
    flags = [
        f"--heartbeat-interval={round(seconds(group['heartbeat']) * 1000)}",
        f"--election-timeout={round(seconds(group['electionTimeout']) * 1000)}",
        f"--pre-vote={group['preVote']}",
        f"--snapshot-count={group['snapshotEvery']}",
        f"--quota-backend-bytes={group['quota']}",
    ]
    # Older releases lack this flag.
    if group["snapshotKeep"] != DEFAULT_CATCH_UP_ENTRIES:
        flags.append(f"--experimental-snapshot-catchup-entries={group['snapshotKeep']}")
    return flags
