"""The time of a run."""

from __future__ import annotations

import asyncio
import time
from dataclasses import dataclass


@dataclass(frozen=True)
class Clock:
    # The Unix time at which the run starts, which the clients and etcd's logs share.
    zero: float

    def now(self) -> float:
        return time.time() - self.zero

    async def wait_until(self, moment: float) -> None:
        await asyncio.sleep(moment - self.now())
