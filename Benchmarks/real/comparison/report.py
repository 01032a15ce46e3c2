"""Writes a comparison as text."""

from __future__ import annotations

import statistics
from collections import Counter
from collections.abc import Iterator

from comparison.judgment import Row, Verdict
from comparison.measurement import MEDIAN_SAMPLES, Measurement
from comparison.prediction import SEEDS
from comparison.scenario import Scenario

# The mark of each verdict that has one, and its explanation.
MARKS = {
    Verdict.MISSES: ("*", "Outside the tolerance."),
    Verdict.BUSY: ("?", "Not judged, because the machine was busy."),
    Verdict.OTHER_LEADER: ("~", "Not judged, because no seed had its leaders in the same regions."),
    Verdict.UNSTEADY: ("-", "No median, because of an outage or too few samples."),
}

OMITTED = {
    Verdict.NO_HARM: "figures that are zero or absent on both sides",
    Verdict.UNSTEADY: f"medians of an outage, or of fewer than {MEDIAN_SAMPLES} samples",
}


def score(rows: list[Row]) -> str:
    counts = Counter(verdict for row in rows for verdict in row.verdicts)
    judged = counts[Verdict.AGREES] + counts[Verdict.MISSES]
    unjudged = counts[Verdict.BUSY] + counts[Verdict.OTHER_LEADER]
    if not judged:
        return "no figure could be judged"
    text = f"{counts[Verdict.MISSES]} of {judged} figures missed"
    return f"{text}, {unjudged} not judged" if unjudged else text


def describe(scenario: Scenario, runs: list[Measurement], rows: list[Row]) -> Iterator[str]:
    yield f"{scenario.name} on etcd {scenario.version}: {score(rows)}"
    if scenario.differences:
        yield "Changed on both sides:"
        yield from (f"  {difference}" for difference in scenario.differences)
    yield ""
    shown = [row for row in rows if not set(row.verdicts) <= set(OMITTED)]
    if shown:
        yield from _table(shown, len(runs))
        yield ""
    for verdict, (mark, explanation) in MARKS.items():
        if any(verdict in row.verdicts for row in shown):
            yield f"{mark} {explanation}"
    for verdict, description in OMITTED.items():
        if count := sum(set(row.verdicts) == {verdict} for row in rows):
            yield f"Not shown: {description} ({count})."
    for number, run in enumerate(runs, start=1):
        lateness = f"{run.late_p90_ms:g} ms at p90, and {run.late_max_ms:g} ms at most"
        yield f"Run {number} used {run.client}. Timers were late by {lateness}."


def _table(rows: list[Row], run_count: int) -> Iterator[str]:
    titles = [f"etcd {number + 1}" for number in range(run_count)] if run_count > 1 else ["etcd"]
    lines = [["", "fedsim", f"{SEEDS} seeds", *(f"{title}  " for title in titles)]]
    region = None
    for row in rows:
        if row.figure.region != region:
            region = row.figure.region
            lines.append([region or "The cluster"] + [""] * (run_count + 2))
        lines.append(_cells(row))
    widths = [max(map(len, column)) for column in zip(*lines)]
    for label, *cells in lines:
        padded = [cell.rjust(width + 2) for cell, width in zip(cells, widths[1:])]
        yield (label.ljust(widths[0]) + "".join(padded)).rstrip()


def _cells(row: Row) -> list[str]:
    unit = row.figure.kind.unit
    values = [value for value in row.seeds if value is not None]
    typical, spread = None, ""
    if values:
        typical = statistics.median_low(values)
        low, high = _number(min(values), unit), _number(max(values), unit)
        spread = low if low == high else f"{low} to {high}"
    cells = [f"  {row.figure.label}", _quantity(typical, unit), spread]
    for value, verdict in zip(row.real, row.verdicts):
        mark, _ = MARKS.get(verdict, (" ", ""))
        is_absent = verdict is Verdict.UNSTEADY
        cells.append(f"{mark}  " if is_absent else f"{_quantity(value, unit)} {mark}")
    return cells


def _number(value: float, unit: str) -> str:
    return f"{value:.1f}" if unit and value < 100 else f"{value:.0f}"


def _quantity(value: float | None, unit: str) -> str:
    return "none" if value is None else f"{_number(value, unit)} {unit}".rstrip()
