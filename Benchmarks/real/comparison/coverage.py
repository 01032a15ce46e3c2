"""Finds the parts of a scenario that the testbed cannot run."""

from __future__ import annotations

from collections.abc import Iterator

from comparison.fedsim import Json, optional_seconds, seconds

# The keys of each object that the testbed follows, or that `adaptation` replaces on both sides.
KEYS = {
    "": "format title question published duration warmup seed regions matrix network links groups "
    "load federation faults steps expect suppressWarnings",
    "regions": "name near rtt latitude longitude zones zoneNames interZone intraZone",
    "network": "jitter loss",
    "links": "between from to rtt oneWay jitter loss",
    "groups": "name members perRegion regions learners leader version disk heartbeat "
    "electionTimeout preVote snapshotEvery snapshotCatchUpEntries compactEvery quota",
    "load": "name from members arrivals clients during split operation mix keys objects valueSize "
    "timeout keepAlive lostWithRegion lease watch",
    "load.keys": "count",
    "load.lease": "ttl keys",
    "load.watch": "processing requireLeader",
    "federation": "preset",
    "faults": "kind id at for every times target group restartAfter region isolate from to "
    "between oneWay rtt loss",
    "steps": "do id at timeout target group region startsAfter downFor",
}
REQUESTS = ["put", "linearizableGet", "serializableGet"]
STREAMS = ["watch", "lease"]
NETWORK_FAULTS = ["partition", "linkDelay", "linkLoss"]
PROCESS_FAULTS = ["crash", "pause", "regionLoss"]
STEPS = (
    "addLearner addMember promoteMember removeMember replaceMember transferLeader restart "
    "defragment disarmAlarm destroy"
).split()
# gRPC sends at most one ping in 10 s, and the clients wait 10 s for its response.
SHORTEST_KEEP_ALIVE = 20


def step_kind(name: str) -> str:
    """Returns today's name of a step. Results and resolved scenarios keep a former one."""
    return "destroy" if name == "loseForever" else name


def request_gap(load: Json) -> float:
    """Returns the mean time between the requests of a resolved load; 0 if it has `clients`."""
    arrivals = load["arrivals"]
    if "poisson" in arrivals:
        return seconds(arrivals["poisson"]["meanGap"])
    return seconds(arrivals["fixed"]["gap"]) if "fixed" in arrivals else 0


def size_problems(resolved: Json) -> Iterator[str]:
    """Yields what is too large for one machine. This needs no simulation."""
    if resolved.get("kubernetes"):
        yield "kubernetes: only etcd is run"
        return
    loads = resolved["load"]
    gaps = filter(None, map(request_gap, loads))
    sizes = [
        ("duration", seconds(resolved["duration"]), 1800, "seconds"),
        ("regions", len(resolved["regions"]), 9, "regions"),
        ("groups", sum(len(group["members"]) for group in resolved["groups"]), 15, "members"),
        ("load", len(loads), 64, "loads over all regions"),
        ("load.arrivals", sum(1 / gap for gap in gaps), 1000, "requests a second"),
        ("load.clients", sum(load["arrivals"].get("clients", 0) for load in loads), 500, "clients"),
        ("load.valueSize", max((load["valueSize"] for load in loads), default=0), 10**6, "bytes"),
    ]
    for key, size, limit, unit in sizes:
        if round(size) > limit:
            yield f"{key}: {size:,.0f} {unit} are too many; the limit is {limit:,}"


def problems(document: Json, resolved: Json) -> Iterator[str]:
    for index, group in enumerate(document["groups"]):
        for member in group.get("members", []):
            if isinstance(member, dict) and "electionTimeout" in member:
                yield f"groups.{index}.members.electionTimeout: set it for the whole cluster"
    for index, fault in enumerate(document.get("faults", [])):
        yield from _choice(f"faults.{index}.kind", fault["kind"], NETWORK_FAULTS + PROCESS_FAULTS)
    for index, step in enumerate(document.get("steps", [])):
        yield from _choice(f"steps.{index}.do", step_kind(step["do"]), STEPS)
    for index, load in enumerate(document.get("load", [])):
        policies = ["nearestOnly", "roundRobin", "nearest"]
        if load.get("members") == "leader":
            yield from _choice(f"load.{index}.members", "leader", policies)
    for load in resolved["load"]:
        yield from _load_problems(load)
    if resolved["federation"]:
        yield from _mirror_problems(resolved)
    elif len(resolved["groups"]) > 1:
        yield "groups: use one cluster, or two with the federation preset make-mirror"
    yield from _unknown_keys(document, section="", path="")


def _choice(path: str, value: str, allowed: list[str]) -> Iterator[str]:
    if value not in allowed:
        yield f"{path}: {value} is not covered; the choices are: {', '.join(allowed)}"


def _unknown_keys(value: object, section: str, path: str) -> Iterator[str]:
    if isinstance(value, list):
        for index, element in enumerate(value):
            yield from _unknown_keys(element, section, f"{path}{index}.")
    elif isinstance(value, dict) and section in KEYS:
        for key, child in value.items():
            if key in KEYS[section].split():
                yield from _unknown_keys(child, f"{section}.{key}".lstrip("."), f"{path}{key}.")
            elif not key.startswith(("x-", "$")):
                advice = "use at" if key == "when" else "remove it"
                yield f"{path}{key}: this key is not covered; {advice}"


def _load_problems(load: Json) -> Iterator[str]:
    path = f"load.{load['name']}"
    for operation in load["mix"]:
        yield from _choice(f"{path}.operation", operation, REQUESTS + STREAMS)
        if operation in REQUESTS and not request_gap(load):
            yield f"{path}.clients: a closed loop would measure this machine; use arrivals"
        if operation in STREAMS and isinstance(load["during"], list):
            yield f"{path}.during: watchers and lease holders last for the whole run"
        if operation in REQUESTS and load["lostWithRegion"]:
            yield f"{path}.lostWithRegion: only watchers and lease holders go down with a region"
        if operation == "watch":
            yield from _choice(f"{path}.objects", load["objects"], ["own", "any"])
    keep_alive = optional_seconds(load["keepAlive"])
    if keep_alive and keep_alive < SHORTEST_KEEP_ALIVE:
        yield f"{path}.keepAlive: gRPC's pings need at least {SHORTEST_KEEP_ALIVE} s"


def _mirror_problems(resolved: Json) -> Iterator[str]:
    if resolved["federation"]["preset"] != "make-mirror":
        yield "federation: only the preset make-mirror is covered"
        return
    places = [sorted({each["region"] for each in group["members"]}) for group in resolved["groups"]]
    regions = [[region["name"]] for region in resolved["regions"]]
    if len(regions) != 2 or sorted(places) != sorted(regions):
        yield "groups: make-mirror needs two regions, with one cluster in each"
    if resolved["steps"]:
        yield "steps: they are not covered with make-mirror"
    for fault in resolved["faults"]:
        yield from _choice("faults.kind, with make-mirror", fault["kind"], NETWORK_FAULTS)
    for load in resolved["load"]:
        if "put" in load["mix"]:
            path = f"load.{load['name']}.objects, with make-mirror"
            yield from _choice(path, load["objects"], ["own"])
