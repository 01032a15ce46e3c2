"""A small scenario, and the ways in which tests run it."""

from __future__ import annotations

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from comparison.fedsim import Fedsim, Json
from comparison.scenario import Scenario
from testbed.tools import FOLDER

COMPARE = [str(FOLDER / "compare"), "--fedsim", "fedsim"]
WRITES: Json = {"name": "writes", "from": "b", "arrivals": {"every": "100ms"}}
BASE: Json = {
    "duration": "12s",
    "regions": ["a", {"name": "b", "rtt": {"a": "40ms"}}],
    "groups": [{"name": "etcd", "members": {"a": 2, "b": 1}, "leader": "a"}],
    "load": [WRITES],
}


def scenario(**keys: object) -> Scenario:
    return Scenario("test", {**BASE, **keys}, "3.5.30", Fedsim("fedsim"))


def compare(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([*COMPARE, *arguments], capture_output=True, text=True, timeout=900)


class FolderTestCase(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def write_scenario(self, **keys: object) -> str:
        path = self.folder / "test.json"
        path.write_text(json.dumps({**BASE, **keys}))
        return str(path)
