"""What the testbed runs. Times are in seconds, and moments count from the start of the run."""

from __future__ import annotations

from dataclasses import dataclass

# The target that stands for the member which leads when a fault or step begins.
LEADER = "the/current/leader"


@dataclass(frozen=True)
class Host:
    """The machine of one member, or of the clients of one region."""

    # "CLUSTER/MEMBER", or the region's name for its clients.
    name: str
    region: str
    zone: int
    number: int

    @property
    def address(self) -> str:
        return f"10.77.9.{self.number + 1}"

    @property
    def label(self) -> str:
        """The name of the host's network namespace, its device and its files."""
        return f"host{self.number}"

    @property
    def client_url(self) -> str:
        return f"http://{self.address}:2379"

    @property
    def peer_url(self) -> str:
        return f"http://{self.address}:2380"


Path = tuple[Host, Host]


@dataclass(frozen=True)
class Link:
    """One direction between two hosts. A loss of 1 is a cut."""

    delay: float
    loss: float


@dataclass(frozen=True)
class Group:
    voters: list[Host]
    learners: list[Host]
    # All members, including those that steps add.
    hosts: list[Host]
    leader: Host
    flags: list[str]
    compact_every: float | None


@dataclass(frozen=True)
class Load:
    """The clients of one load in one region."""

    name: str
    region: str
    # The weight of each operation.
    mix: dict[str, int]
    members: list[Host]
    # The regions whose keys the clients use.
    key_regions: list[str]
    timeout: float
    # Whether the clients also use the members that steps add.
    is_round_robin: bool = False
    is_lost_with_region: bool = False
    clients: int = 1
    # The mean time between two requests; 0 for watchers and lease holders.
    gap: float = 0
    is_poisson: bool = False
    start: float = 0
    stop: float = 0
    # The time after which pings close a silent connection; 0 without pings.
    keep_alive: float = 0
    key_count: int = 1
    value_size: int = 0
    ttl: int = 0
    lease_keys: int = 0
    # The time that a watcher spends on each event.
    processing: float = 0
    require_leader: bool = True


@dataclass(frozen=True)
class Fault:
    kind: str
    start: float
    end: float
    # The member or region whose processes it hits, or LEADER; empty for a network fault.
    target: str
    paths: frozenset[Path]
    # The delay and the loss on those paths; None leaves one unchanged.
    delay: float | None
    loss: float | None


@dataclass(frozen=True)
class Step:
    kind: str
    start: float
    timeout: float
    # The members or regions that it applies to, or LEADER.
    targets: list[str]
    new_member: Host | None
    starts_after: float
    down_for: float


@dataclass(frozen=True)
class Plan:
    duration: float
    warmup: float
    hosts: list[Host]
    links: dict[Path, Link]
    # One cluster, or two that mirror each other.
    groups: list[Group]
    loads: list[Load]
    faults: list[Fault]
    steps: list[Step]

    @property
    def mirrors(self) -> list[tuple[Group, Group]]:
        """The source and the destination of each make-mirror."""
        return [(a, b) for a in self.groups for b in self.groups if a is not b]

    def clients_in(self, region: str) -> Host:
        return next(host for host in self.hosts if host.name == region)


def paths_around(isolated: list[Host], hosts: list[Host]) -> frozenset[Path]:
    """Returns all paths that begin or end at an isolated host."""
    return frozenset((a, b) for a in hosts for b in hosts if a in isolated or b in isolated)
