"""Finds the programs that a real run needs, and builds its client."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from testbed.clients import PROGRAM
from testbed.failure import UNAVAILABLE, Failure

FOLDER = Path(__file__).resolve().parent.parent
BUILD = FOLDER.parent.parent / ".build"
INSTALLED = BUILD / "real/usr"
INSTALL = "Benchmarks/real/install"

# Each program, with the command that installs it.
PROGRAMS = {
    "etcd": INSTALL,
    "etcdctl": INSTALL,
    "go": INSTALL,
    "ip": "apt-get install iproute2",
    "mount": "apt-get install mount",
    "nsenter": "apt-get install util-linux",
    "setpriv": "apt-get install util-linux",
    "unshare": "apt-get install util-linux",
}


def search_path() -> str:
    """Returns the user's path, followed by the programs that `install` has unpacked."""
    folders = [*os.get_exec_path(), str(INSTALLED / "bin")]
    return os.pathsep.join(map(os.path.abspath, folders))


def prepare() -> str:
    """Checks the programs, builds the client, and returns the version of etcd."""
    missing = [
        f"{name} is missing. Install it with: {command}"
        for name, command in PROGRAMS.items()
        if not shutil.which(name, path=search_path())
    ]
    if missing:
        raise Failure("\n".join(missing), UNAVAILABLE)
    _build_client()
    banner = subprocess.check_output(["etcd", "--version"], env={"PATH": search_path()}, text=True)
    return banner.split()[2]


def _go() -> str:
    """Returns the Go that came with the installed clientv3, which an older one cannot compile."""
    installed = INSTALLED / "bin/go"
    return str(installed) if installed.exists() else "go"


def _build_client() -> None:
    libraries = [os.environ.get("GOPATH"), str(INSTALLED / "share/gocode"), "/usr/share/gocode"]
    environment = {
        "PATH": search_path(),
        "GOPATH": os.pathsep.join(filter(None, libraries)),
        "GOCACHE": str(BUILD / "real/cache"),
        "GO111MODULE": "off",
        "CGO_ENABLED": "0",
    }
    program = INSTALLED / "bin" / PROGRAM
    if not program.exists():
        print("Building the client, which takes a minute.", file=sys.stderr)
    command = [_go(), "build", "-o", str(program)]
    with tempfile.TemporaryDirectory() as scratch:
        environment["GOTMPDIR"] = scratch
        result = subprocess.run(
            command, cwd=FOLDER / "client", env=environment, capture_output=True, text=True
        )
    if result.returncode:
        advice = f"It needs the source of clientv3. Install that with: {INSTALL}"
        raise Failure(f"the client does not build. {advice}\n{result.stderr[:600]}", UNAVAILABLE)
