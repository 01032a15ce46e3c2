"""A scenario that both fedsim and the testbed can run."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from comparison import coverage
from comparison.adaptation import Adaptation
from comparison.fedsim import Fedsim, Json
from comparison.translation import Translation
from testbed.failure import BAD_INPUT, USAGE, Failure


def read_document(source: str, fedsim: Fedsim) -> Json:
    """Returns the keys of a scenario file or a template, or refuses those that are not covered."""
    if source == "-" or Path(source).is_dir():
        raise Failure(f"{source}: name scenario files, or templates as builtin:NAME", USAGE)
    resolved = fedsim.resolve(source)
    _refuse(source, coverage.size_problems(resolved))
    document = fedsim.document(source)
    _refuse(source, coverage.problems(document, resolved))
    return document


def _refuse(source: str, problems: Iterable[str]) -> None:
    lines = [f"\n  {problem}" for problem in dict.fromkeys(problems)]
    if lines:
        raise Failure(f"{source} cannot run on a real etcd:{''.join(lines)}", BAD_INPUT)


class Scenario:
    def __init__(self, name: str, document: Json, version: str, fedsim: Fedsim) -> None:
        adaptation = Adaptation(document, fedsim.resolve(document), version)
        self.name = name
        self.version = version
        self.original = document
        self.adapted = adaptation.document
        self.differences = adaptation.differences
        self.plan = Translation(fedsim.resolve(self.adapted)).plan()
