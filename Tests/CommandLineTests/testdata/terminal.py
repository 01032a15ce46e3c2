"""Runs `fedsim play` as a foreground job on a pseudo-terminal, and prints what it observes.

Usage: terminal.py PROGRAM ENDING, where ENDING is q, ctrl-c, ctrl-z or the name of a signal.
No shell takes part, because a shell would restore the terminal's settings by itself.
"""

import fcntl
import os
import resource
import select
import signal
import struct
import subprocess
import sys
import termios
import time

ENTER, LEAVE = b"\x1b[?1049h", b"\x1b[?1049l"
program, ending = sys.argv[1:]

# Only a process that leads no group can begin a session.
if os.fork():
    sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))
os.setsid()
master, terminal = os.openpty()
fcntl.ioctl(terminal, termios.TIOCSCTTY, 0)
signal.signal(signal.SIGTTOU, signal.SIG_IGN)
usual = termios.tcgetattr(terminal)
output = b""


def resize(columns, rows):
    fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))


def become_foreground_job():
    os.setpgid(0, 0)
    os.tcsetpgrp(terminal, os.getpid())
    for number in [signal.SIGTTOU, signal.SIGTSTP, signal.SIGHUP, signal.SIGINT, signal.SIGQUIT]:
        signal.signal(number, signal.SIG_DFL)
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def read_until(is_done):
    global output
    deadline = time.monotonic() + 45
    while not is_done():
        if time.monotonic() > deadline:
            job.kill()
            sys.exit(f"timed out after: {output[-2000:]!r}")
        if select.select([master], [], [], 0.02)[0]:
            output += os.read(master, 65536)


def expect(text, after=lambda: None):
    start = len(output)
    after()
    read_until(lambda: text in output[start:])


def press(keys):
    return lambda: os.write(master, keys)


def is_stopped():
    return os.waitid(os.P_PID, job.pid, os.WSTOPPED | os.WNOHANG) is not None


def report(moment):
    read_until(lambda: not select.select([master], [], [], 0.05)[0])
    settings = "usual" if termios.tcgetattr(terminal) == usual else "changed"
    screen = "alternate" if output.rfind(ENTER) > output.rfind(LEAVE) else "normal"
    cursor = "hidden" if output.rfind(b"\x1b[?25l") > output.rfind(b"\x1b[?25h") else "visible"
    print(f"{moment}: {settings} settings, {screen} screen, {cursor} cursor", flush=True)


resize(80, 24)
job = subprocess.Popen(
    [program, "play"],
    stdin=terminal,
    stdout=terminal,
    stderr=terminal,
    env={"TERM": "xterm-256color", "NO_COLOR": "1"},
    preexec_fn=become_foreground_job,
)
expect(b"q quit")
expect(b"paused", press(b" "))
report("playing")

if ending == "q":
    expect(b"You cut ap-northeast-1 off.", press(b"\x1b[C3c"))
    expect(b"\x1b[30;1H", lambda: resize(100, 30))
    expect(b"Saved", press(b"s"))
    # The second save is still waiting for the runs when q arrives.
    os.write(master, b"csq")
elif ending == "ctrl-c":
    os.write(master, b"\x03")
elif ending == "ctrl-z":
    os.write(master, b"\x1a")
    read_until(is_stopped)
    report("suspended")
    expect(b"q quit", lambda: job.send_signal(signal.SIGCONT))
    report("resumed")
    os.write(master, b"q")
else:
    job.send_signal(signal.Signals[ending])
    # Where a toolchain is installed, the backtrace of a crash waits for a key.
    read_until(lambda: job.poll() is not None or b"any other key" in output)
    os.write(master, b"q")

read_until(lambda: job.poll() is not None)
report("ended")
print(f"status {job.returncode}")
clears = output.count(b"\x1b[2J")
colors = output.split(LEAVE)[0].count(b"\x1b[38;")
print(f"{clears} clears, {colors} colors", flush=True)
os._exit(0)
