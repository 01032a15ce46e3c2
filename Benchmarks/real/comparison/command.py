"""The command line of `compare`."""

from __future__ import annotations

import argparse
import signal
import sys
from pathlib import Path
from typing import NoReturn

from comparison import cases
from comparison.fedsim import Fedsim
from comparison.live import compare_live
from comparison.saved import compare_saved
from testbed.failure import USAGE, Failure

DESCRIPTION = """Simulates each scenario, runs it on a real etcd, and prints both results. A real
run needs Linux and root, and takes the scenario's duration. See Benchmarks/real/README.md."""
EXIT_CODES = """The exit code is 0 if all judged figures agree, 1 if one misses, and 4 if none
misses but the machine was busy or nothing could be judged. With --saved, it is 1 only for a miss
that is not listed as known. Errors have codes from 64."""
INTERRUPTED = 130


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise Failure(f"{message}\n{self.format_usage().rstrip()}", USAGE)


def _parse_arguments() -> argparse.Namespace:
    parser = Parser(description=DESCRIPTION, epilog=EXIT_CODES, allow_abbrev=False)
    parser.add_argument(
        "scenarios",
        nargs="*",
        metavar="SCENARIO",
        help="a scenario file or builtin:NAME; with --saved, a case's name, file or folder",
    )
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument(
        "--saved",
        action="store_true",
        help="judge saved measurements, by default all shipped ones, without etcd or root",
    )
    mode.add_argument(
        "--save", type=Path, metavar="FOLDER", help="add each real run to a case in this folder"
    )
    parser.add_argument(
        "--logs", type=Path, metavar="FOLDER", help="keep logs, metrics and requests here"
    )
    parser.add_argument(
        "--fedsim",
        metavar="PROGRAM",
        help="the program to judge (default: this checkout's release build, or else on the path)",
    )
    arguments = parser.parse_intermixed_args()
    if not arguments.scenarios and not arguments.saved:
        parser.error("name a scenario, or use --saved")
    if arguments.saved and arguments.logs:
        parser.error("--logs needs a real run, and --saved makes none")
    return arguments


def main() -> int:
    # A shell starts background jobs with this signal ignored.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        arguments = _parse_arguments()
        fedsim = Fedsim(arguments.fedsim)
        if arguments.saved:
            return compare_saved(arguments.scenarios or [str(cases.SHIPPED)], fedsim)
        return compare_live(arguments.scenarios, arguments.save, arguments.logs, fedsim)
    except Failure as failure:
        print(f"error: {failure}", file=sys.stderr)
        return failure.exit_code
    except KeyboardInterrupt:
        print("\nInterrupted. The unfinished run is discarded.", file=sys.stderr)
        return INTERRUPTED
    except BrokenPipeError:
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        return 128 + signal.SIGPIPE
