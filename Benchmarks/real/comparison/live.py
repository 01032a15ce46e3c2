"""Compares fedsim with new runs of a real etcd."""

from __future__ import annotations

import sys
from pathlib import Path

from comparison import cases, logs, report
from comparison.fedsim import Fedsim
from comparison.judgment import Row, Verdict, is_judged, judge
from comparison.measurement import measure
from comparison.prediction import SEEDS, predict
from comparison.scenario import Scenario, read_document
from testbed import sandbox, tools

UNDECIDED = 4


def compare_live(
    sources: list[str], folder: Path | None, log_folder: Path | None, fedsim: Fedsim
) -> int:
    """Checks all scenarios before it runs the first. Returns the exit code."""
    documents = [read_document(source, fedsim) for source in sources]
    sandbox.require_root()
    version = tools.prepare()
    names = [Path(source.removeprefix("builtin:")).stem for source in sources]
    scenarios = [Scenario(name, each, version, fedsim) for name, each in zip(names, documents)]
    if folder:
        for scenario in scenarios:
            _case(scenario, folder)
    if log_folder:
        logs.prepare(log_folder)

    results = [_compare(scenario, folder, log_folder, fedsim) for scenario in scenarios]
    rows = [row for result in results for row in result]
    if len(scenarios) > 1:
        print(f"In all: {report.score(rows)}")
    verdicts = {verdict for row in rows for verdict in row.verdicts}
    if Verdict.MISSES in verdicts:
        return 1
    is_decided = all(map(is_judged, results)) and Verdict.BUSY not in verdicts
    return 0 if is_decided else UNDECIDED


def _case(scenario: Scenario, folder: Path) -> cases.Case:
    path = folder / (scenario.name + cases.SUFFIX)
    return cases.prepare(path, scenario.original, scenario.version)


def _compare(
    scenario: Scenario, folder: Path | None, log_folder: Path | None, fedsim: Fedsim
) -> list[Row]:
    print(f"{scenario.name}: simulating {SEEDS} seeds", file=sys.stderr)
    predictions = predict(scenario, fedsim)
    print(f"{scenario.name}: starting etcd {scenario.version}", file=sys.stderr)
    record = sandbox.run(scenario.plan)
    run = measure(record, scenario.plan)
    rows = judge(scenario.plan, predictions, [run])
    print(*report.describe(scenario, [run], rows), "", sep="\n", flush=True)
    if folder:
        case = _case(scenario, folder)
        case.runs.append(run)
        cases.write(case)
    if log_folder:
        kept = logs.keep(record, scenario.name, log_folder)
        print(f"{scenario.name}: the logs and requests are in {kept}", file=sys.stderr)
    return rows
