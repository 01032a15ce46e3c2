"""The process of one etcd member."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sys
from asyncio.subprocess import PIPE, Process
from datetime import datetime
from pathlib import Path

from testbed.network import launch
from testbed.plan import Host

# The sandbox has a file system in memory here.
DATA = Path("/run")
# A Python program that prints the document at the URL in its argument.
FETCH = """import sys, urllib.request
print(urllib.request.urlopen(sys.argv[1], timeout=2).read().decode(), end="")"""


class Refused(Exception):
    """An error that etcdctl has printed."""


class Member:
    def __init__(self, host: Host, flags: list[str]) -> None:
        self.host = host
        # In hexadecimal, as etcdctl takes it; empty until the member has joined.
        self.id = ""
        self._flags = flags
        self._log = DATA / f"{host.label}.log"
        self._log.touch()
        self._process: Process | None = None
        self._membership_flags: list[str] = []
        # The numbers of faults and steps that keep the member down, or paused.
        self._stops = 0
        self._pauses = 0

    @property
    def is_running(self) -> bool:
        return self._process is not None and self._process.returncode is None

    async def join(self, members: list[Host], is_new_cluster: bool) -> None:
        """Starts the member for the first time."""
        peers = ",".join(f"{host.label}={host.peer_url}" for host in members)
        state = "new" if is_new_cluster else "existing"
        self._membership_flags = [f"--initial-cluster={peers}", f"--initial-cluster-state={state}"]
        await self._start_if_allowed()

    async def stop(self, how: signal.Signals) -> None:
        """Ends the process, and keeps the member down until a matching `restart`."""
        self._stops += 1
        self._send(how)
        if self._process:
            await self._process.wait()

    async def restart(self) -> None:
        assert self._stops > 0
        self._stops -= 1
        await self._start_if_allowed()

    def pause(self) -> None:
        self._pauses += 1
        self._send(signal.SIGSTOP)

    def resume(self) -> None:
        assert self._pauses > 0
        self._pauses -= 1
        if not self._pauses:
            self._send(signal.SIGCONT)

    async def etcdctl(self, *arguments: str) -> str:
        """Runs etcdctl on the member's host, with its default timeout of 5 s."""
        command = ["etcdctl", f"--endpoints={self.host.client_url}", *arguments]
        process = await launch(self.host, command, stdout=PIPE, stderr=PIPE)
        output, errors = await process.communicate()
        if process.returncode:
            raise Refused(errors.decode())
        return output.decode()

    async def header(self) -> dict[str, int]:
        """Returns a response header, with the member's ID and revision."""
        status = json.loads(await self.etcdctl("endpoint", "status", "--write-out=json"))
        return dict(status[0]["Status"]["header"])

    async def scrape(self) -> str:
        """Returns the member's metrics; nothing if it does not answer."""
        command = [sys.executable, "-c", FETCH, f"{self.host.client_url}/metrics"]
        process = await launch(self.host, command, stdout=PIPE, stderr=PIPE)
        output, _ = await process.communicate()
        return output.decode()

    def election_times(self) -> list[float]:
        """Returns the Unix times at which the member became the leader."""
        lines = [line for line in self._log_lines() if "became leader at term" in line]
        stamps = [json.loads(line)["ts"].replace("Z", "+00:00") for line in lines]
        return [datetime.fromisoformat(stamp).timestamp() for stamp in stamps]

    def reason_for_exit(self) -> str:
        # etcd names an unknown flag first, and any other error last.
        lines = self._log_lines() or ["It printed nothing."]
        return lines[-1] if lines[0].startswith("{") else lines[0]

    def log(self) -> str:
        return self._log.read_text(errors="replace")

    def _log_lines(self) -> list[str]:
        return self.log().split("\n")[:-1]

    def _send(self, number: signal.Signals) -> None:
        if self._process and self.is_running:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self._process.pid, number)

    async def _start_if_allowed(self) -> None:
        if self._stops or not self._membership_flags:
            return
        host = self.host
        command = [
            "etcd",
            "--logger=zap",
            f"--name={host.label}",
            f"--data-dir={DATA / host.label}",
            f"--listen-peer-urls={host.peer_url}",
            f"--initial-advertise-peer-urls={host.peer_url}",
            f"--listen-client-urls={host.client_url}",
            f"--advertise-client-urls={host.client_url}",
            *self._membership_flags,
            *self._flags,
        ]
        with self._log.open("a") as log:
            self._process = await launch(host, command, stdout=log.fileno(), stderr=log.fileno())
        # A fault may have begun while the process was being started.
        if self._stops:
            self._send(signal.SIGKILL)
        elif self._pauses:
            self._send(signal.SIGSTOP)
