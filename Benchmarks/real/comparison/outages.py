"""Finds outages as fedsim's metric client.unserved defines them."""

from __future__ import annotations

Interval = tuple[float, float]

SHORTEST_OUTAGE = 1.0


class Outages:
    """The long gaps from the first request after a success until the next success, or `end`."""

    def __init__(self, starts: list[float], successes: list[Interval], end: float) -> None:
        self.gaps: list[Interval] = []
        self._waiting_since: float | None = None
        # An estimate of the median, which moves in small steps.
        self._typical_latency = 0.0
        events: list[tuple[float, float | None]] = [(moment, None) for moment in starts]
        events += [(ended, ended - began) for began, ended in successes if ended < end]
        for moment, latency in sorted(events, key=lambda event: event[0]):
            if latency is not None:
                self._record_success(moment, latency)
            elif self._waiting_since is None:
                self._waiting_since = moment
        self._end_gap(end)

    @property
    def threshold(self) -> float:
        """The shortest wait that counts as an outage, in seconds."""
        return max(SHORTEST_OUTAGE, 3 * self._typical_latency)

    def _record_success(self, moment: float, latency: float) -> None:
        self._typical_latency = self._typical_latency or latency
        self._end_gap(moment)
        step = self._typical_latency / 32
        self._typical_latency += step if latency > self._typical_latency else -step

    def _end_gap(self, moment: float) -> None:
        if self._waiting_since is not None and moment - self._waiting_since >= self.threshold:
            self.gaps.append((self._waiting_since, moment))
        self._waiting_since = None
