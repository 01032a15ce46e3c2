"""The hold model in SimPy, with one process per pending event. Usage: hold_simpy.py PENDING"""
import sys
import time

import simpy

STEPS = 2_000_000


def delay(number):
    """Returns the delay that hold.h draws at that turn."""
    mask = 2**64 - 1
    z = number * 0x9E3779B97F4A7C15 & mask
    z = (z ^ z >> 30) * 0xBF58476D1CE4E5B9 & mask
    z = (z ^ z >> 27) * 0x94D049BB133111EB & mask
    return (z ^ z >> 31) >> 44


def hold():
    for duration in delays:
        yield environment.timeout(duration)


pending = int(sys.argv[1])
# The delays are drawn beforehand, so that Python's arithmetic does not count against SimPy.
delays = iter([delay(number) for number in range(1, pending + STEPS + 1)])
environment = simpy.Environment()
for _ in range(pending):
    environment.process(hold())
for _ in range(pending):
    environment.step()
start = time.process_time()
for _ in range(STEPS):
    environment.step()
print((time.process_time() - start) * 1e9 / STEPS, environment.now)
