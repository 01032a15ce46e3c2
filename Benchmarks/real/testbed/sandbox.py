"""Runs a plan in new PID, mount and network namespaces.

The sandbox has no route to the machine's network. When its first process ends, for whatever reason,
the kernel removes its other processes, its data and the namespaces of its hosts.
"""

from __future__ import annotations

import os
import pickle
import subprocess
import sys
from pathlib import Path

from testbed.failure import NO_PERMISSION, UNAVAILABLE, Failure
from testbed.plan import Plan
from testbed.record import Record
from testbed.run import BOOT_LIMIT
from testbed.tools import search_path

# The sandbox ends with this process, even if that is killed. It needs its own /proc, in which etcd
# finds the start time of its process.
ENTER = "setpriv --pdeathsig KILL unshare --net --mount-proc --pid --kill-child".split()


def require_root() -> None:
    hint = "'compare --saved' needs neither."
    if sys.platform != "linux":
        raise Failure(f"a real run needs Linux and root. {hint}", UNAVAILABLE)
    if os.geteuid() != 0:
        message = f"a real run needs Linux and root, to create network namespaces. Use sudo; {hint}"
        raise Failure(message, NO_PERMISSION)


def run(plan: Plan) -> Record:
    # etcd would read proxies and its own settings from other variables.
    environment = {"PATH": search_path(), "TZ": "UTC"}
    probe = subprocess.run([*ENTER, "true"], env=environment, capture_output=True, text=True)
    if probe.returncode:
        message = f"{probe.stderr.strip()}. A container needs --privileged to create namespaces."
        raise Failure(message, NO_PERMISSION)
    try:
        output = subprocess.check_output(
            [*ENTER, sys.executable, "-B", "-m", "testbed.run"],
            input=pickle.dumps(plan),
            cwd=Path(__file__).parent.parent,
            env=environment,
            timeout=BOOT_LIMIT + plan.duration + 60,
            # Ctrl-C then reaches only this process, which kills the sandbox.
            start_new_session=True,
        )
    except subprocess.SubprocessError as error:
        raise Failure(f"the real run failed: {error}") from None
    result: Record | Failure = pickle.loads(output)
    if isinstance(result, Failure):
        raise result
    return result
