"""Compares each measured figure with the seeds."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto

from comparison import tolerances
from comparison.figures import Figure, figures_of, leader_regions
from comparison.measurement import Measurement
from comparison.prediction import Prediction
from testbed.plan import Plan


class Verdict(Enum):
    AGREES = auto()
    MISSES = auto()
    # Both sides are zero. Counting such figures would flatter the score.
    NO_HARM = auto()
    # The remaining figures are not judged.
    BUSY = auto()
    UNSTEADY = auto()
    OTHER_LEADER = auto()


@dataclass(frozen=True)
class Row:
    figure: Figure
    # The values of the seeds that are comparable with any of the runs.
    seeds: list[float | None]
    # One value and one verdict for each real run.
    real: list[float | None]
    verdicts: list[Verdict]


def judge(plan: Plan, predictions: list[Prediction], runs: list[Measurement]) -> list[Row]:
    rows = []
    for figure in figures_of(plan):
        row = Row(figure, [], [], [])
        for run in runs:
            comparable = [each for each in predictions if _is_comparable(figure, each, run, plan)]
            row.seeds.extend(each.values[figure.name] for each in comparable or predictions)
            row.real.append(run.values[figure.name])
            row.verdicts.append(_verdict(figure, comparable, run, plan))
        rows.append(row)
    return rows


def is_judged(rows: list[Row]) -> bool:
    """Returns whether any figure agrees or misses."""
    return any({Verdict.AGREES, Verdict.MISSES} & set(row.verdicts) for row in rows)


def _is_comparable(figure: Figure, seed: Prediction, run: Measurement, plan: Plan) -> bool:
    """A median depends on the leader's region, which an election leaves to chance."""
    if not figure.period:
        return True
    real = leader_regions(run.elections, figure.period, plan)
    return leader_regions(seed.elections, figure.period, plan) == real


def _verdict(figure: Figure, seeds: list[Prediction], run: Measurement, plan: Plan) -> Verdict:
    real = run.values[figure.name]
    values = [seed.values[figure.name] for seed in seeds]
    if figure.period and real is None:
        return Verdict.UNSTEADY
    if not seeds:
        return Verdict.OTHER_LEADER
    if not real and all(value == real for value in values):
        return Verdict.NO_HARM
    if tolerances.may_be_spoiled(figure, run, plan):
        return Verdict.BUSY
    return Verdict.AGREES if tolerances.agrees(figure.kind, real, values) else Verdict.MISSES
