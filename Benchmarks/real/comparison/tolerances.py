"""The rules by which every figure is judged. Never loosen one because a figure has missed."""

from __future__ import annotations

from dataclasses import dataclass

from comparison.figures import Figure, Kind
from comparison.measurement import Measurement
from testbed.plan import Plan


@dataclass(frozen=True)
class Tolerance:
    """Widens the range of the seeds by two factors or by a margin, whichever allows more."""

    kinds: tuple[Kind, ...]
    factors: tuple[float, float]
    # In the figure's unit.
    margin: float
    reason: str


TOLERANCES = [
    Tolerance(
        (Kind.MEDIAN_LATENCY, Kind.MEDIAN_WATCH_DELAY, Kind.MEDIAN_LAG),
        factors=(0.9, 1.1),
        margin=10,
        reason="All hosts share one machine, which adds a few milliseconds to each request.",
    ),
    Tolerance(
        (Kind.DOWNTIME, Kind.LONGEST_WATCH_DELAY, Kind.LONGEST_LAG, Kind.STEP_TIME),
        factors=(0.85, 1.15),
        margin=1.5,
        reason="One more election, retry or retransmission takes a second or longer.",
    ),
    Tolerance(
        (Kind.FAILED,),
        factors=(0.8, 1.2),
        margin=3,
        reason="Failures follow the downtime, and a few requests are in flight at each end of it.",
    ),
    Tolerance(
        (Kind.LOST_LEASES,),
        factors=(1 / 3, 3),
        margin=1,
        reason="Each loss is a race. Two real runs of one scenario lost 5 and 15 of 16 leases.",
    ),
    Tolerance(
        (Kind.RELISTS, Kind.LEADER_CHANGES, Kind.UNFINISHED_STEPS),
        factors=(1, 1),
        margin=0,
        reason="These are outcomes, which the seeds must include.",
    ),
]

# No harm never agrees with at least this much in every seed, whatever the margin.
CLEAR_HARM = 2
# A machine is busy if a tenth of its timers or packets are later than this. Such runs have added up
# to 23 ms to a median, and 3 s to the start of a member.
BUSY_P90_MS = 2
# Beyond either of these, the machine itself can cause queues and elections.
OVERLOADED_P90_MS = 20
OVERLOADED_MAX_MS = 500
# The faults and steps after which a member's process starts.
STARTING = ("crash", "regionLoss", "restart", "addLearner", "addMember", "replaceMember")


def agrees(kind: Kind, real: float | None, seeds: list[float | None]) -> bool:
    if real is None:
        return None in seeds
    values = [value for value in seeds if value is not None]
    if not values:
        return False
    low, high = min(values), max(values)
    if real == 0 and low >= CLEAR_HARM:
        return False
    tolerance = next(each for each in TOLERANCES if kind in each.kinds)
    lowest = min(low * tolerance.factors[0], low - tolerance.margin)
    highest = max(high * tolerance.factors[1], high + tolerance.margin)
    return lowest <= real <= highest


def may_be_spoiled(figure: Figure, run: Measurement, plan: Plan) -> bool:
    """Decides from the measurement alone whether a busy machine may have changed `figure`."""
    if run.late_p90_ms > OVERLOADED_P90_MS or run.late_max_ms > OVERLOADED_MAX_MS:
        return True
    if run.late_p90_ms <= BUSY_P90_MS:
        return False
    events = [fault.kind for fault in plan.faults] + [step.kind for step in plan.steps]
    starts_member = any(kind in STARTING for kind in events)
    depends_on_start = figure.kind.unit == "s" or figure.kind is Kind.FAILED
    return figure.period is not None or (starts_member and depends_on_start)
