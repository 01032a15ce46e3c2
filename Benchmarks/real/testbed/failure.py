"""The errors that end the command with a message."""

from __future__ import annotations

# The exit codes of sysexits.h, as fedsim uses them.
USAGE = 64
BAD_INPUT = 65
NO_INPUT = 66
UNAVAILABLE = 69
INTERNAL = 70
CANNOT_WRITE = 73
NO_PERMISSION = 77


class Failure(Exception):
    def __init__(self, message: str, exit_code: int = INTERNAL) -> None:
        super().__init__(message)
        self.exit_code = exit_code
