"""Reduces the record of a real run to figures, by the definitions of fedsim's metrics."""

from __future__ import annotations

import statistics
from dataclasses import dataclass

from comparison.figures import Figure, Kind, Period, figures_of
from comparison.outages import SHORTEST_OUTAGE, Interval, Outages
from testbed.plan import Plan
from testbed.record import Delivery, Election, Record, Request

# A median needs this many samples, and at most this share of its period may be an outage.
MEDIAN_SAMPLES = 20
MEDIAN_OUTAGE_SHARE = 0.25


@dataclass(frozen=True)
class Measurement:
    # The program that sent the requests.
    client: str
    late_p90_ms: float
    late_max_ms: float
    elections: list[Election]
    # By the figure's name. None stands for no value, such as the time of an unfinished step.
    values: dict[str, float | None]


def measure(record: Record, plan: Plan) -> Measurement:
    values: dict[str, float | None] = {}
    for figure in figures_of(plan):
        value = _value(figure, record, plan)
        values[figure.name] = None if value is None else round(float(value), 2)
    elections = [Election(round(each.time, 2), each.leader) for each in record.elections]
    return Measurement("clientv3", record.late_p90_ms, record.late_max_ms, elections, values)


def _value(figure: Figure, record: Record, plan: Plan) -> float | None:
    kind = figure.kind
    if figure.operations:
        return _request_value(figure, record, plan)
    if kind in (Kind.MEDIAN_WATCH_DELAY, Kind.LONGEST_WATCH_DELAY):
        missing = _missing_events(figure.region, record, plan)
        return _delivery_value(figure, record.watch_events + missing, plan)
    if kind in (Kind.MEDIAN_LAG, Kind.LONGEST_LAG):
        sources = {load.region for load in plan.loads} - {figure.region}
        missing = _undelivered(record.mirrored_writes, sources, figure.region, record, plan)
        return _delivery_value(figure, record.mirrored_writes + missing, plan)
    if kind is Kind.STEP_TIME:
        times = [time for step, time in record.finished_steps if step == figure.subject]
        return max(times, default=None)
    counts = {
        Kind.LOST_LEASES: record.lost_leases.count(figure.region),
        Kind.RELISTS: record.relists.count(figure.region),
        Kind.UNFINISHED_STEPS: len(plan.steps) - len(record.finished_steps),
        Kind.LEADER_CHANGES: _leader_changes(record.elections, plan),
    }
    return counts[kind]


def _request_value(figure: Figure, record: Record, plan: Plan) -> float | None:
    own = [
        request
        for request in record.requests
        if request.region == figure.region and request.operation in figure.operations
    ]
    requests = [request for request in own if request.began >= plan.warmup]
    # Those of the warm-up show the typical latency, even if an outage follows at once.
    successes = [(each.began, each.ended) for each in own if each.succeeded and each.ended]
    end = max(load.stop for load in figure.loads(plan))
    outages = Outages([request.began for request in requests], successes, end)
    if figure.kind is Kind.FAILED:
        return sum(_has_failed(request, plan.duration - outages.threshold) for request in requests)
    if figure.period:
        return _steady_median(successes, outages.gaps, figure.period)
    return sum(until - since for since, until in outages.gaps)


def _has_failed(request: Request, overdue_before: float) -> bool:
    if request.ended is None:
        return request.began <= overdue_before
    return not request.succeeded


def _steady_median(samples: list[Interval], gaps: list[Interval], period: Period) -> float | None:
    times = [ended - began for began, ended in samples if period.start <= began < period.end]
    down = sum(max(0, min(until, period.end) - max(since, period.start)) for since, until in gaps)
    if len(times) < MEDIAN_SAMPLES or down > MEDIAN_OUTAGE_SHARE * (period.end - period.start):
        return None
    return statistics.median_low(times) * 1000


def _delivery_value(figure: Figure, deliveries: list[Delivery], plan: Plan) -> float | None:
    samples = [
        (delivery.began, delivery.arrived)
        for delivery in deliveries
        if delivery.region == figure.region and figure.subject in ("", delivery.writer)
    ]
    measured = [(began, arrived) for began, arrived in samples if began >= plan.warmup]
    if not figure.period:
        return max((arrived - began for began, arrived in measured), default=None)
    gaps = Outages([began for began, _ in measured], samples, plan.duration).gaps
    return _steady_median(samples, gaps, figure.period)


def _missing_events(region: str, record: Record, plan: Plan) -> list[Delivery]:
    """Returns the events for which the watchers in `region` are still waiting at the end."""
    watchers = [load for load in plan.loads if load.region == region and "watch" in load.mix]
    losses = [each for each in plan.faults if each.kind == "regionLoss" and each.target == region]
    if any(loss.end >= plan.duration for loss in losses):
        watchers = [load for load in watchers if not load.is_lost_with_region]
    watched = {name for load in watchers for name in load.key_regions}
    # A record has no keys, so a region counts only if all of its writes are watched.
    writers = [load for load in plan.loads if "put" in load.mix]
    unwatched = {load.region for load in writers if not watched.issuperset(load.key_regions)}
    sources = {load.region for load in writers} - unwatched
    missing = _undelivered(record.watch_events, sources, region, record, plan)
    return [event for event in missing if event.arrived - event.began >= SHORTEST_OUTAGE]


def _undelivered(
    deliveries: list[Delivery], sources: set[str], region: str, record: Record, plan: Plan
) -> list[Delivery]:
    """Returns the writes after the newest that `region` has got, with their delay so far."""
    newest = max((each.began for each in deliveries if each.region == region), default=0)
    writes = [each for each in record.requests if each.operation == "put" and each.succeeded]
    return [
        Delivery(region, write.region, write.began, plan.duration)
        for write in writes
        if write.region in sources and write.began > newest
    ]


def _leader_changes(elections: list[Election], plan: Plan) -> int:
    count = 0
    for group in plan.groups:
        names = [host.name for host in group.hosts]
        own = [election for election in elections if election.leader in names]
        for previous, election in zip(own, own[1:]):
            if election.time >= plan.warmup and election.leader != previous.leader:
                count += 1
    return count
