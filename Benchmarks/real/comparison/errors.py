"""How far the median seed lies from etcd. The tolerances are much wider than the typical error."""

from __future__ import annotations

import math
import statistics
from collections.abc import Iterator

from comparison.figures import Kind
from comparison.judgment import Row, Verdict

# The testbed adds about 1.5 ms to a request, which would dominate the error of a smaller median.
SMALLEST_MEDIAN_MS = 10
# A downtime is close if it lies within this share of etcd's, or within this many seconds.
CLOSE_SHARE = 0.3
CLOSE_SECONDS = 1

# The simulated and the real value of a figure.
Pair = tuple[float, float]


def _pairs(rows: list[Row]) -> list[Pair]:
    """Returns a pair for each real value that was judged and has a simulated counterpart."""
    pairs = []
    for row in rows:
        seeds = [value for value in row.seeds if value is not None]
        for real, verdict in zip(row.real, row.verdicts):
            if seeds and real is not None and verdict in (Verdict.AGREES, Verdict.MISSES):
                pairs.append((statistics.median_low(seeds), real))
    return pairs


def _relative_error(simulated: float, real: float) -> float:
    """Harm that only the simulation has counts as 100%, as does harm that only etcd has."""
    return abs(simulated - real) / real if real else float(simulated > 0)


def _percentiles(pairs: list[Pair]) -> str:
    errors = sorted(_relative_error(*pair) for pair in pairs)
    median, p90 = (errors[math.ceil(share * len(errors)) - 1] for share in (0.5, 0.9))
    return f"median error {median:.0%}, p90 {p90:.0%}"


def describe(rows: list[Row]) -> Iterator[str]:
    medians = _pairs([row for row in rows if row.figure.period])
    if large := [pair for pair in medians if pair[1] >= SMALLEST_MEDIAN_MS]:
        yield f"{len(large)} medians from {SMALLEST_MEDIAN_MS} ms: {_percentiles(large)}"
    if downtimes := _pairs([row for row in rows if row.figure.kind is Kind.DOWNTIME]):
        close = sum(
            abs(a - real) <= max(CLOSE_SHARE * real, CLOSE_SECONDS) for a, real in downtimes
        )
        within = f"{close} within {CLOSE_SHARE:.0%} or {CLOSE_SECONDS} s"
        yield f"{len(downtimes)} downtimes: {_percentiles(downtimes)}; {within}"
    if failures := _pairs([row for row in rows if row.figure.kind is Kind.FAILED]):
        yield f"{len(failures)} counts of failed requests: {_percentiles(failures)}"
