"""Notices changes of files by polling, which also works on network file systems."""

from collections import deque
from pathlib import Path
from typing import Optional


def modified(path: Path) -> Optional[int]:
    try:
        return path.stat().st_mtime_ns
    except OSError:
        return None


class Changes:
    """Reports each change twice, because timestamps are coarse: what follows a change closely may have the same."""

    def __init__(self) -> None:
        self._earlier: deque[object] = deque(maxlen=2)

    def is_recent(self, value: object) -> bool:
        is_settled = self._earlier.count(value) == 2
        self._earlier.append(value)
        return not is_settled
