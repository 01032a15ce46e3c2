"""Changes a scenario into the one that the testbed really runs, so that fedsim simulates that."""

from __future__ import annotations

import copy

from comparison.fedsim import Json, optional_seconds, seconds

# The time after which Linux gives up a connection, which ends it if the client sends no pings.
WITHOUT_PINGS = "900s"
# fedsim treats a longer `keepAlive` as a client without pings.
LONGEST_KEEP_ALIVE = 60
WARMUP = 3


class Adaptation:
    def __init__(self, document: Json, resolved: Json, version: str) -> None:
        self.document = copy.deepcopy(document)
        # One sentence for each change.
        self.differences: list[str] = []
        self._adapt_run(resolved)
        self._adapt_groups(resolved, version)
        self._adapt_loads(resolved)

    def _note(self, difference: str) -> None:
        if difference not in self.differences:
            self.differences.append(difference)

    def _adapt_run(self, resolved: Json) -> None:
        document = self.document
        if document.pop("expect", None):
            self._note("expect: not checked")
        if document.pop("seed", None) is not None:
            self._note("seed: not used")
        if "warmup" not in document:
            warmup = min(WARMUP, int(seconds(resolved["duration"]) / 2))
            document["warmup"] = f"{warmup}s"
            self._note(f"warmup: {warmup}s, because the real cluster starts before the run")
        network = document.setdefault("network", {})
        jitters = [link.pop("jitter", "none") for link in document.get("links", [])]
        if any(jitter != "none" for jitter in [network.get("jitter"), *jitters]):
            self._note("jitter: none, because packets get a fixed delay")
        network["jitter"] = "none"

    def _adapt_groups(self, resolved: Json, version: str) -> None:
        for group in resolved["groups"]:
            if group["version"] != version:
                self._note(f"version: {version}, the real etcd's, instead of {group['version']}")
        for group in self.document["groups"]:
            if group.get("disk") != "0s":
                self._note("disk: 0s, because the data is in memory")
            group.update(version=version, disk="0s")
        # Mirrored clusters each lie in one region, where the leader's place hardly matters.
        group = self.document["groups"][0]
        if not resolved["federation"] and "members" in group and "leader" not in group:
            group["leader"] = resolved["groups"][0]["members"][0]["name"]
            self._note(f"leader: {group['leader']}, so that both sides start alike")

    def _adapt_loads(self, resolved: Json) -> None:
        # A resolved scenario repeats each load for each of its regions.
        by_name = {load["name"]: load for load in resolved["load"]}
        for load, name in zip(self.document.get("load", []), by_name):
            load["name"] = name
            if load.get("members", "nearest") == "nearest":
                load["members"] = "nearestOnly"
                self._note(
                    "load.members: nearestOnly, without failover; clientv3 has that and roundRobin"
                )
            keep_alive = optional_seconds(by_name[name]["keepAlive"])
            has_pings = keep_alive is not None and keep_alive <= LONGEST_KEEP_ALIVE
            if not has_pings and keep_alive != seconds(WITHOUT_PINGS):
                load["keepAlive"] = WITHOUT_PINGS
                self._note(f"load.keepAlive: {WITHOUT_PINGS}, because the clients send no pings")
