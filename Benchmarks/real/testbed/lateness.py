"""Measures how busy the machine is."""

from __future__ import annotations

from collections import Counter


class Lateness:
    """A histogram of how late timers have fired, in tenths of a millisecond."""

    def __init__(self) -> None:
        self._counts: Counter[int] = Counter()

    def record(self, seconds: float) -> None:
        self._counts[round(seconds * 10_000)] += 1

    def quantile_ms(self, share: float) -> float:
        remaining = share * sum(self._counts.values())
        for tenths, count in sorted(self._counts.items()):
            remaining -= count
            if remaining <= 0:
                return tenths / 10
        return 0
