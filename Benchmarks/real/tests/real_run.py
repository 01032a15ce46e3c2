"""Runs a real etcd, and asserts outcomes but no times. Only `.ci/run --full` includes this."""

from __future__ import annotations

import contextlib
import signal
import subprocess
import time
from pathlib import Path

from comparison import cases
from tests.support import COMPARE, WRITES, FolderTestCase, compare


def descendants(process: Path) -> list[Path]:
    """Returns the folders in /proc of all processes below `process`."""
    found: list[Path] = []
    with contextlib.suppress(FileNotFoundError):
        for child in (process / "task" / process.name / "children").read_text().split():
            found += [process.parent / child, *descendants(process.parent / child)]
    return found


class RealRunTests(FolderTestCase):
    def test_a_cut_off_region_fails_writes_and_loses_its_leases(self) -> None:
        holders = {"from": "everywhere", "operation": "lease", "clients": 2, "lease": {"ttl": "5s"}}
        file = self.write_scenario(
            duration="20s",
            load=[{**WRITES, "timeout": "2s"}, holders],
            steps=[{"at": "4s", "do": "transferLeader", "target": "a-b"}],
            faults=[{"at": "8s", "kind": "partition", "isolate": "b"}],
        )
        result = compare(file, "--save", str(self.folder))
        self.assertIn(result.returncode, (0, 1, 4), result.stderr)
        run = cases.read(self.folder / "test.measured").runs[0]
        self.assertIn("etcd/a-b", [each.leader for each in run.elections if each.time > 0])
        self.assertEqual(run.values["unfinished steps"], 0)
        self.assertEqual((run.values["a: lost leases"], run.values["b: lost leases"]), (0, 2))
        self.assertTrue(run.values["b: failed writes"])

    def test_no_process_outlives_the_command(self) -> None:
        file = self.write_scenario(faults=[{"at": "0s", "kind": "pause", "target": "b"}])
        for number, status in ((signal.SIGINT, 130), (signal.SIGKILL, -signal.SIGKILL)):
            with subprocess.Popen([*COMPARE, file], stderr=subprocess.PIPE, text=True) as command:
                assert command.stderr
                self.assertTrue(any("0 of 12 s" in line for line in command.stderr))
                started = descendants(Path(f"/proc/{command.pid}"))
                self.assertGreater(len(started), 5)
                command.send_signal(number)
                self.assertEqual(command.wait(), status)
            for _ in range(100):
                time.sleep(0.1)
                if not (alive := [each for each in started if (each / "exe").exists()]):
                    break
            self.assertEqual(alive, [])
