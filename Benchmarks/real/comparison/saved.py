"""Compares fedsim with saved measurements."""

from __future__ import annotations

from comparison import cases, errors, report
from comparison.fedsim import Fedsim
from comparison.figures import figures_of
from comparison.judgment import Row, Verdict, judge
from comparison.prediction import predict
from comparison.scenario import Scenario
from testbed.failure import BAD_INPUT, Failure


def compare_saved(names: list[str], fedsim: Fedsim) -> int:
    """Prints the table of each named case, and a line for each in a folder. Returns the status."""
    saved = [cases.read(path) for name in names for path in cases.find(name)]
    by_folder: dict[str, list[Row]] = {}
    new_misses = 0
    for case in saved:
        rows, count = _compare(case, fedsim, shows_table=len(saved) == len(names))
        by_folder.setdefault(case.path.resolve().parent.name, []).extend(rows)
        new_misses += count
    if len(saved) > 1:
        for folder, rows in by_folder.items():
            print(f"In {folder}: {report.score(rows)}")
            for line in errors.describe(rows):
                print(f"  {line}")
    print(f"Misses that are not listed as known: {new_misses}")
    return 1 if new_misses else 0


def _compare(case: cases.Case, fedsim: Fedsim, shows_table: bool) -> tuple[list[Row], int]:
    """Returns the rows of `case`, and the number of those that miss without being known to."""
    scenario = Scenario(case.path.stem, case.scenario, case.version, fedsim)
    if {figure.name for figure in figures_of(scenario.plan)} != set(case.runs[0].values):
        message = f"{case.path} has other figures than its scenario. Remove it, and measure again."
        raise Failure(message, BAD_INPUT)
    rows = judge(scenario.plan, predict(scenario, fedsim), case.runs)
    missed = {row.figure.name for row in rows if Verdict.MISSES in row.verdicts}
    known = {name for names in case.known_misses.values() for name in names}
    notes = [f"New miss: {name}" for name in sorted(missed - known)]
    notes += [f"No longer missed; remove from knownMisses: {n}" for n in sorted(known - missed)]
    if shows_table or notes:
        reasons = [why for why, names in case.known_misses.items() if missed.intersection(names)]
        lines = [*report.describe(scenario, case.runs, rows)]
        lines += [f"Known: {reason}" for reason in reasons] + notes + [""]
    else:
        lines = [f"{scenario.name}: {report.score(rows)}"]
    print(*lines, sep="\n", flush=True)
    return rows, len(missed - known)
