"""What happened in a real run. Moments are in seconds from its start."""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass
class Request:
    region: str
    operation: str
    began: float
    # None if the request was in flight at the end.
    ended: float | None = None
    succeeded: bool = False


@dataclass(frozen=True)
class Delivery:
    """The arrival in `region` of a write that began in the region `writer`."""

    region: str
    writer: str
    began: float
    arrived: float


@dataclass(frozen=True)
class Election:
    time: float
    # "CLUSTER/MEMBER"
    leader: str


@dataclass
class Record:
    requests: list[Request] = field(default_factory=list)
    watch_events: list[Delivery] = field(default_factory=list)
    mirrored_writes: list[Delivery] = field(default_factory=list)
    # The region of the client, once for each occurrence.
    lost_leases: list[str] = field(default_factory=list)
    relists: list[str] = field(default_factory=list)
    # The kind and the duration of each step that finished.
    finished_steps: list[tuple[str, float]] = field(default_factory=list)
    # In order of time, including those before the start.
    elections: list[Election] = field(default_factory=list)
    # By how many milliseconds timers and packets were late: the 90th percentile, and the maximum.
    late_p90_ms: float = 0
    late_max_ms: float = 0
    # The Unix time of the start, and what each member has logged, by its name.
    started: float = 0
    logs: dict[str, str] = field(default_factory=dict)
    # The metrics of each member that answered at the end, by its name.
    scrapes: dict[str, str] = field(default_factory=dict)
