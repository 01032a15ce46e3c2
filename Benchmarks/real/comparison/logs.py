"""Keeps what is needed to explain a miss: the members' logs and metrics, and the requests."""

from __future__ import annotations

import csv
import itertools
import json
from datetime import datetime
from pathlib import Path

from testbed.failure import CANNOT_WRITE, Failure
from testbed.record import Record


def prepare(folder: Path) -> None:
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise Failure(f"cannot keep logs in {folder}: {error}", CANNOT_WRITE) from None


def keep(record: Record, name: str, parent: Path) -> Path:
    """Writes the run to a new folder in `parent`, and returns that. Times count from its start."""
    candidates = (parent / f"{name}-{number}" for number in itertools.count(1))
    folder = next(path for path in candidates if not path.exists())
    try:
        folder.mkdir()
        for member, log in record.logs.items():
            lines = [_with_time(line, record.started) for line in log.splitlines()]
            (folder / f"{member.replace('/', '-')}.log").write_text("\n".join(lines) + "\n")
        for member, scrape in record.scrapes.items():
            (folder / f"{member.replace('/', '-')}.txt").write_text(scrape)
        with (folder / "requests.csv").open("w", newline="") as file:
            table = csv.writer(file)
            table.writerow(["region", "operation", "began", "ended", "succeeded"])
            for each in record.requests:
                table.writerow(
                    [each.region, each.operation, each.began, each.ended, each.succeeded]
                )
    except OSError as error:
        raise Failure(f"cannot keep logs in {folder}: {error}", CANNOT_WRITE) from None
    return folder


def _with_time(line: str, started: float) -> str:
    """Puts the seconds since the start before a line of etcd's log. A panic has no time."""
    try:
        moment = datetime.fromisoformat(json.loads(line)["ts"].replace("Z", "+00:00"))
    except (ValueError, KeyError, TypeError, AttributeError):
        return line
    return f"{moment.timestamp() - started:.3f} {line}"
