"""The desktop's "Lock Screen": disconnects, after which portals admit only a sign-in that is newer than the lock."""

import logging
import os
import queue
import signal
import time
from typing import NoReturn, Optional

from .events import Callback, Events, in_background
from .processes import output_of


def lock_command() -> dict[str, str]:
    """The variable with the command that locks this session."""
    return {"USHER_LOCK_COMMAND": f"kill -USR1 {os.getpid()}"}


class ScreenLock:
    def __init__(self, events: Events, report: Callback) -> None:
        self._events = events
        self._report = report
        # Unlike the event queue, this one may be used in a signal handler.
        self._requests: queue.SimpleQueue[int] = queue.SimpleQueue()
        # Of the latest lock. It is never cleared: a sign-in from before it must not count later either.
        self.locked_at: Optional[float] = None

    def start(self) -> None:
        signal.signal(signal.SIGUSR1, lambda number, _frame: self._requests.put(number))
        in_background(self._forward)

    def _forward(self) -> NoReturn:
        while True:
            self._requests.get()
            self._events.post(self._lock)

    def _lock(self) -> None:
        self.locked_at = time.monotonic()
        # First, because the gateway asks the agent as soon as the connection has ended.
        self._report()
        if output_of(["xrdp-dis"]) is None:
            logging.warning("could not lock the screen: xrdp-dis failed")
