"""The figures that both sides report for a plan."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum

from comparison.coverage import REQUESTS
from testbed.plan import Load, Plan
from testbed.record import Election

WRITES = ("put",)
READS = ("linearizableGet", "serializableGet")
OPERATION_NAMES = {"put": "write", "linearizableGet": "read", "serializableGet": "stale read"}


class Kind(Enum):
    """Each value is the figure's name, in which {} stands for its subject, and its unit."""

    MEDIAN_LATENCY = ("median {}", "ms")
    MEDIAN_WATCH_DELAY = ("median watch delay from {}", "ms")
    MEDIAN_LAG = ("median mirror lag", "ms")
    DOWNTIME = ("{} downtime", "s")
    LONGEST_WATCH_DELAY = ("longest watch delay", "s")
    LONGEST_LAG = ("longest mirror lag", "s")
    STEP_TIME = ("longest {} step", "s")
    FAILED = ("failed {}", "")
    LOST_LEASES = ("lost leases", "")
    RELISTS = ("relists", "")
    LEADER_CHANGES = ("leader changes", "")
    UNFINISHED_STEPS = ("unfinished steps", "")

    def __init__(self, template: str, unit: str) -> None:
        self.template = template
        self.unit = unit


@dataclass(frozen=True)
class Period:
    name: str
    start: float
    end: float


@dataclass(frozen=True)
class Figure:
    kind: Kind
    # The clients' region; empty for a figure of the whole cluster.
    region: str = ""
    # A word for the operations, the writer's region, or the kind of step.
    subject: str = ""
    operations: tuple[str, ...] = ()
    # The period in which the requests of a median began; None for all other figures.
    period: Period | None = None

    @property
    def label(self) -> str:
        text = self.kind.template.format(self.subject)
        return f"{text}, {self.period.name}" if self.period and self.period.name else text

    @property
    def name(self) -> str:
        return f"{self.region}: {self.label}" if self.region else self.label

    def loads(self, plan: Plan) -> list[Load]:
        local = [load for load in plan.loads if load.region == self.region]
        return [load for load in local if set(load.mix) & set(self.operations)]


def periods(plan: Plan) -> list[Period]:
    """Divides the measured time at the first and the last fault or step."""
    moments = [step.start for step in plan.steps]
    for fault in plan.faults:
        moments += [fault.start, min(fault.end, plan.duration)]
    if not moments:
        return [Period("", plan.warmup, plan.duration)]
    first, last = max(plan.warmup, min(moments)), max(plan.warmup, max(moments))
    candidates = [
        # The requests of the last second may still be in flight when the first fault begins.
        Period("before", plan.warmup, first - 1),
        Period("during", first, last),
        Period("after", last, plan.duration),
    ]
    return [period for period in candidates if period.end - period.start >= 1]


def leader_regions(elections: list[Election], period: Period, plan: Plan) -> set[str]:
    """Returns the regions that had a leader in `period`."""
    regions: set[str] = set()
    for group in plan.groups:
        region_of = {host.name: host.region for host in group.hosts}
        own = [election for election in elections if election.leader in region_of]
        earlier = [election for election in own if election.time <= period.start]
        within = [election for election in own if period.start < election.time < period.end]
        regions.update(region_of[election.leader] for election in earlier[-1:] + within)
    return regions


def figures_of(plan: Plan) -> Iterator[Figure]:
    for region in dict.fromkeys(host.region for host in plan.hosts):
        yield from _request_figures(plan, region)
        yield from _stream_figures(plan, region)
    yield Figure(Kind.LEADER_CHANGES)
    for kind in dict.fromkeys(step.kind for step in plan.steps if step.kind != "destroy"):
        yield Figure(Kind.STEP_TIME, subject=kind)
    if plan.steps:
        yield Figure(Kind.UNFINISHED_STEPS)


def _request_figures(plan: Plan, region: str) -> list[Figure]:
    figures = [
        Figure(Kind.MEDIAN_LATENCY, region, name, (operation,), period)
        for operation, name in OPERATION_NAMES.items()
        for period in periods(plan)
    ]
    figures.append(Figure(Kind.DOWNTIME, region, "write", WRITES))
    figures.append(Figure(Kind.DOWNTIME, region, "read", READS))
    writes = Figure(Kind.FAILED, region, "writes", WRITES)
    # fedsim counts failures by load, and so cannot divide those of a mix.
    if any(len(load.mix) > 1 for load in writes.loads(plan)):
        figures.append(Figure(Kind.FAILED, region, "requests", tuple(REQUESTS)))
    else:
        figures += [writes, Figure(Kind.FAILED, region, "reads", READS)]
    return [figure for figure in figures if figure.loads(plan)]


def _stream_figures(plan: Plan, region: str) -> Iterator[Figure]:
    writers = [load.region for load in plan.loads if "put" in load.mix]
    loads = [load for load in plan.loads if load.region == region]
    watched = {name for load in loads if "watch" in load.mix for name in load.key_regions}
    if watched:
        # Each writer's events have a delay of their own, so one writer stands for all.
        for writer in [name for name in writers if name in watched][:1]:
            for period in periods(plan):
                yield Figure(Kind.MEDIAN_WATCH_DELAY, region, writer, period=period)
        yield Figure(Kind.LONGEST_WATCH_DELAY, region)
        yield Figure(Kind.RELISTS, region)
    if any("lease" in load.mix for load in loads):
        yield Figure(Kind.LOST_LEASES, region)
    if plan.mirrors and set(writers) - {region}:
        for period in periods(plan):
            yield Figure(Kind.MEDIAN_LAG, region, period=period)
        yield Figure(Kind.LONGEST_LAG, region)
