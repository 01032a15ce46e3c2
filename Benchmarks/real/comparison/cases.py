"""Saved cases. NAME.json is a scenario, and NAME.measured holds its real runs as JSON."""

from __future__ import annotations

import json
import os
from dataclasses import dataclass, field
from pathlib import Path

from comparison.fedsim import Json
from comparison.measurement import Measurement
from testbed.failure import BAD_INPUT, CANNOT_WRITE, NO_INPUT, Failure
from testbed.record import Election
from testbed.tools import FOLDER

SHIPPED = FOLDER / "cases"
FORMAT = "fedsim.measured/1"
SUFFIX = ".measured"


@dataclass
class Case:
    path: Path
    scenario: Json
    version: str
    runs: list[Measurement] = field(default_factory=list)
    # The names of the figures that are known to miss, by the reason.
    known_misses: dict[str, list[str]] = field(default_factory=dict)


def find(name: str) -> list[Path]:
    """Returns the cases in a folder, the case of a file, or the shipped case with this name."""
    for path in (Path(name), SHIPPED / name):
        if path.is_dir():
            found = sorted(path.rglob(f"*{SUFFIX}"))
        else:
            found = [each for each in [path.with_suffix(SUFFIX)] if each.is_file()]
        if found:
            return found
    found = [path for path in SHIPPED.rglob(f"*{SUFFIX}") if path.stem == name]
    if not found:
        raise Failure(f"{name} has no saved measurement. 'compare --saved' lists them.", NO_INPUT)
    return found


def read(path: Path) -> Case:
    try:
        saved = json.loads(path.read_text())
        if saved["format"] != FORMAT:
            raise ValueError(f"the format must be {FORMAT}")
        scenario = json.loads(path.with_suffix(".json").read_text())
        runs = [_read_run(saved, index) for index in range(len(saved["runs"]))]
        if not runs:
            raise ValueError("it has no runs")
        return Case(path, scenario, saved["etcd"], runs, dict(saved["knownMisses"]))
    except KeyError as error:
        raise Failure(f"{path}: the key {error} is missing", BAD_INPUT) from None
    except (OSError, ValueError, TypeError, IndexError, AttributeError) as error:
        raise Failure(f"{path}: cannot read this case: {error}", BAD_INPUT) from None


def _read_run(saved: Json, index: int) -> Measurement:
    run = saved["runs"][index]
    values = {name: by_run[index] for name, by_run in saved["figures"].items()}
    return Measurement(
        client=run["client"],
        late_p90_ms=float(run["lateP90Ms"]),
        late_max_ms=float(run["lateMaxMs"]),
        elections=[Election(float(time), leader) for time, leader in run["elections"]],
        values={name: None if value is None else float(value) for name, value in values.items()},
    )


def prepare(path: Path, scenario: Json, version: str) -> Case:
    """Returns the case to which a new run can be added. It never replaces another scenario."""
    case = read(path) if path.exists() else Case(path, scenario, version)
    scenario_file = path.with_suffix(".json")
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        is_other = scenario_file.exists() and json.loads(scenario_file.read_text()) != scenario
    except (OSError, ValueError) as error:
        raise Failure(f"cannot save {scenario_file}: {error}", CANNOT_WRITE) from None
    if is_other or case.version != version:
        conflict = "is another scenario" if is_other else f"was measured on etcd {case.version}"
        raise Failure(f"{scenario_file} {conflict}. Save to another folder.", CANNOT_WRITE)
    return case


def write(case: Case) -> None:
    runs = [
        {
            "client": run.client,
            "lateP90Ms": run.late_p90_ms,
            "lateMaxMs": run.late_max_ms,
            "elections": [[election.time, election.leader] for election in run.elections],
        }
        for run in case.runs
    ]
    figures = {name: [run.values[name] for run in case.runs] for name in case.runs[0].values}
    saved: Json = {"format": FORMAT, "etcd": case.version, "runs": runs, "figures": figures}
    scenario_file = case.path.with_suffix(".json")
    if not scenario_file.exists():
        _replace(scenario_file, case.scenario)
    _replace(case.path, {**saved, "knownMisses": case.known_misses})


def _replace(path: Path, document: Json) -> None:
    """Writes the file as a whole or not at all."""
    entries = [f"  {json.dumps(key)}: {_rows(value)}" for key, value in document.items()]
    temporary = path.with_suffix(".partial")
    try:
        temporary.write_text("{\n" + ",\n".join(entries) + "\n}\n")
        os.replace(temporary, path)
    except OSError as error:
        raise Failure(f"cannot save {path}: {error}", CANNOT_WRITE) from None
    finally:
        temporary.unlink(missing_ok=True)


def _rows(value: object) -> str:
    """Returns `value` as JSON, with one line for each child unless it is short."""
    text = json.dumps(value)
    if len(text) < 80 or not isinstance(value, (dict, list)):
        return text
    if isinstance(value, dict):
        rows = [f"    {json.dumps(key)}: {json.dumps(child)}" for key, child in value.items()]
    else:
        rows = [f"    {json.dumps(child)}" for child in value]
    return text[0] + "\n" + ",\n".join(rows) + "\n  " + text[-1]
