"""Calls the fedsim program."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

from testbed.failure import UNAVAILABLE, Failure
from testbed.tools import BUILD

Json = dict[str, Any]

UNITS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}
# The exit codes with which a result is valid: success, and failed or undecided expectations.
VERDICTS = (0, 1, 4)


def optional_seconds(text: str) -> float | None:
    """Reads a duration of a resolved scenario. Returns None for a phrase such as "never"."""
    match = re.fullmatch(r"([\d.]+)(ns|us|ms|s|m|h)", text)
    return float(match[1]) * UNITS[match[2]] if match else None


def seconds(text: str) -> float:
    value = optional_seconds(text)
    assert value is not None, f"{text} is not a duration"
    return value


class Fedsim:
    """Its methods take a scenario as a file name, a template's name or a document."""

    def __init__(self, program: str | None) -> None:
        candidates = [program] if program else [str(BUILD / "release/fedsim"), "fedsim"]
        found = next(filter(None, map(shutil.which, candidates)), None)
        if not found:
            advice = "Build it with: swift build -c release --product fedsim"
            raise Failure(f"{program or 'fedsim'} is missing. {advice}", UNAVAILABLE)
        self._program = found

    def resolve(self, scenario: str | Json) -> Json:
        """Returns the scenario with its defaults, round trips and repeated faults filled in."""
        return self._call("validate", scenario, "--print-resolved")

    def simulate(self, scenario: str | Json, seeds: int) -> Json:
        return self._call("run", scenario, "--seeds", f"1..{seeds}", "--format", "json")

    def document(self, scenario: str) -> Json:
        """Returns the keys that the scenario sets, whatever its syntax. Only a result has them."""
        document: Json = json.loads(self.simulate(scenario, seeds=1)["scenario"]["document"])
        if "matrix" in document:
            document["matrix"] = os.path.abspath(Path(scenario).parent / document["matrix"])
        return document

    def _call(self, command: str, scenario: str | Json, *options: str) -> Json:
        name, text = (scenario, "") if isinstance(scenario, str) else ("-", json.dumps(scenario))
        result = subprocess.run(
            [self._program, command, name, *options], input=text, capture_output=True, text=True
        )
        if result.returncode not in VERDICTS:
            message = f"'fedsim {command}' exits with {result.returncode}:\n{result.stderr}"
            raise Failure(message.rstrip(), result.returncode)
        return dict(json.loads(result.stdout))
