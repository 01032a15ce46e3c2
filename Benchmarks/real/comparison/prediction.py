"""Simulates a scenario with several seeds, and reads its figures from the result."""

from __future__ import annotations

from dataclasses import dataclass

from comparison.fedsim import Fedsim, Json
from comparison.figures import Figure, Kind, Period, figures_of, periods
from comparison.scenario import Scenario
from testbed.plan import Plan
from testbed.record import Election

# One more sample lies outside the range of twenty with a chance of 2 in 21.
SEEDS = 20

LATENCY_METRICS = {
    "put": "client.write.latency",
    "linearizableGet": "client.read.latency",
    "serializableGet": "client.staleRead.latency",
}


@dataclass(frozen=True)
class Prediction:
    """The result of one seed, with the same meanings as in a measurement."""

    elections: list[Election]
    values: dict[str, float | None]


def predict(scenario: Scenario, fedsim: Fedsim) -> list[Prediction]:
    plan = scenario.plan
    result = fedsim.simulate({**scenario.adapted, "expect": _recording_rules(plan)}, SEEDS)

    predictions = {seed: Prediction([], {}) for seed in result["plan"]["seeds"]}
    for event in result["timeline"]:
        if event["kind"] == "leaderElected":
            leader = f"{event['cluster']}/{event['node']}"
            predictions[event["seed"]].elections.append(Election(event["tNs"] / 1e9, leader))
    for figure in figures_of(plan):
        entries = _entries(figure, result, plan)
        for seed, prediction in predictions.items():
            own = [entry for entry in entries if entry["seed"] == seed]
            prediction.values[figure.name] = _value(figure, own)
    return list(predictions.values())


def _window(period: Period) -> list[int]:
    return [round(period.start * 1e9), round(period.end * 1e9)]


def _recording_rules(plan: Plan) -> list[Json]:
    """Returns expectations that always hold. fedsim records the periods and labels they name."""
    subjects: list[Json] = [
        {"metric": "client.failed", "where": {"load": load.name}} for load in plan.loads[:1]
    ]
    if plan.mirrors:
        subjects.append({"metric": "federation.syncLag", "stat": "count"})
    rules = list(subjects)
    for period in periods(plan):
        during = [f"{moment}ns" for moment in _window(period)]
        rules += [{**subject, "during": during} for subject in subjects]
    return [{**rule, "atLeast": 0} for rule in rules]


def _metric(figure: Figure) -> tuple[str, dict[str, str]]:
    """Returns the metric of `figure`, and the labels that select it."""
    region, subject = figure.region, figure.subject
    if figure.kind is Kind.MEDIAN_LATENCY:
        return LATENCY_METRICS[figure.operations[0]], {"region": region}
    metrics: dict[Kind, tuple[str, dict[str, str]]] = {
        Kind.MEDIAN_WATCH_DELAY: ("client.watch.delay", {"from": subject, "to": region}),
        Kind.LONGEST_WATCH_DELAY: ("client.watch.delay", {"to": region}),
        Kind.MEDIAN_LAG: ("federation.syncLag", {"to": region}),
        Kind.LONGEST_LAG: ("federation.syncLag", {"to": region}),
        Kind.DOWNTIME: ("client.unserved", {"region": region, "operation": subject}),
        Kind.FAILED: ("client.failed", {"region": region}),
        Kind.LOST_LEASES: ("client.lease.lost", {"region": region}),
        Kind.RELISTS: ("client.watch.relists", {"region": region}),
        Kind.LEADER_CHANGES: ("raft.leaderChanges", {}),
        Kind.STEP_TIME: ("operator.step", {"kind": subject}),
        Kind.UNFINISHED_STEPS: ("operator.failed", {}),
    }
    return metrics[figure.kind]


def _entries(figure: Figure, result: Json, plan: Plan) -> list[Json]:
    """Returns the scalars or histograms of all seeds that belong to `figure`."""
    name, labels = _metric(figure)
    window = _window(figure.period) if figure.period else None
    metrics = [
        metric
        for metric in result["metrics"]
        if (metric["id"], metric["window"]) == (name, window)
        and labels.items() <= metric["labels"].items()
    ]
    if figure.kind in (Kind.MEDIAN_LATENCY, Kind.FAILED):
        loads = [load.name for load in figure.loads(plan)]
        metrics = [metric for metric in metrics if metric["labels"].get("load") in loads]
    return [entry for metric in metrics for entry in metric["perSeed"]]


def _value(figure: Figure, entries: list[Json]) -> float | None:
    if not entries:
        return None
    if figure.period:
        return _median_ms(entries)
    if "max" in entries[0]:
        return max((entry["max"] / 1e9 for entry in entries if entry["count"]), default=None)
    total: float = sum(entry["value"] for entry in entries)
    return total / 1e9 if figure.kind.unit == "s" else total


def _median_ms(histograms: list[Json]) -> float | None:
    buckets = sorted(bucket for each in histograms for bucket in each["buckets"]["nonZero"])
    remaining = sum(count for _, count in buckets) / 2
    for nanoseconds, count in buckets:
        remaining -= count
        if remaining <= 0:
            return float(nanoseconds / 1e6)
    return None
