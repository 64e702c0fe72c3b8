"""The event queue. Background threads only wait and post callbacks; all state changes on the main thread."""

import queue
import threading
from typing import Callable, Optional

MAX_QUEUED = 1024

Callback = Callable[[], None]


class Events:
    def __init__(self) -> None:
        self._queue: queue.Queue[Callback] = queue.Queue(MAX_QUEUED)

    def post(self, callback: Callback) -> None:
        """Has the main thread run the callback. Must not be called on the main thread, since it may block."""
        self._queue.put(callback)

    def run_next(self, timeout: Optional[float]) -> None:
        """Runs one callback, or returns after the timeout."""
        try:
            callback = self._queue.get(timeout=timeout)
        except queue.Empty:
            return
        callback()


def in_background(work: Callback) -> threading.Thread:
    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    return thread
