"""Child processes: long-running ones that report their exit, and short commands."""

import contextlib
import logging
import os
import re
import signal
import subprocess
import time
from dataclasses import dataclass
from typing import IO, Callable, Iterable, Optional, Sequence

from .events import Events, in_background

MAX_STDERR_BYTES = 8192
COMMAND_TIMEOUT = 5.0
STOP_TIMEOUT = 2.0
# Standard error stays open after an exit if the process has left children behind.
STDERR_TIMEOUT = 0.2

_TERMINAL_ESCAPE = re.compile(r"\x1b\[[0-9;]*[A-Za-z]")


@dataclass(frozen=True)
class Environment:
    variables: dict[str, str]
    # -1 keeps the helper's own.
    umask: int = -1

    def plus(self, variables: dict[str, str]) -> "Environment":
        return Environment({**self.variables, **variables}, self.umask)


class Process:
    """A child in a process group of its own. Its standard error is always drained, and only the end is kept."""

    def __init__(self, command: Sequence[str], environment: Environment, stdin: Optional[IO[bytes]] = None) -> None:
        self._child = subprocess.Popen(
            command, env=environment.variables, umask=environment.umask, start_new_session=True,
            stdin=stdin or subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, bufsize=0)
        self._stderr = b""
        self._reader = in_background(self._drain)

    def on_exit(self, events: Events, callback: Callable[[int, str], None]) -> None:
        """Posts the exit code (128 + N after signal N, as in a shell) and the last line of standard error."""
        def wait() -> None:
            status = self._child.wait()
            self._reader.join(STDERR_TIMEOUT)
            events.post(lambda: callback(status if status >= 0 else 128 - status, self._last_line()))
        in_background(wait)

    def send_signal(self, number: int) -> None:
        # Once the child has been reaped, its id may belong to another process.
        if self._child.returncode is None:
            with contextlib.suppress(ProcessLookupError, PermissionError):
                os.killpg(self._child.pid, number)

    def wait(self, timeout: float) -> bool:
        try:
            self._child.wait(timeout)
        except subprocess.TimeoutExpired:
            return False
        return True

    def _drain(self) -> None:
        assert self._child.stderr is not None
        with self._child.stderr as pipe:
            while chunk := pipe.read(65536):
                self._stderr = (self._stderr + chunk)[-MAX_STDERR_BYTES:]

    def _last_line(self) -> str:
        lines = _TERMINAL_ESCAPE.sub("", self._stderr.decode(errors="replace")).strip().splitlines()
        return lines[-1] if lines else ""


def stop(processes: Iterable[Process]) -> None:
    """Asks the processes to end, and kills those that do not."""
    remaining = list(processes)
    for number in (signal.SIGTERM, signal.SIGKILL):
        for process in remaining:
            process.send_signal(number)
        deadline = time.monotonic() + STOP_TIMEOUT
        remaining = [process for process in remaining if not process.wait(max(0.0, deadline - time.monotonic()))]


def output_of(command: Sequence[str], variables: Optional[dict[str, str]] = None) -> Optional[str]:
    """Runs a short command. Returns None if it fails."""
    try:
        result = subprocess.run(
            command, env=variables, stdin=subprocess.DEVNULL, capture_output=True, timeout=COMMAND_TIMEOUT)
    except (OSError, subprocess.TimeoutExpired) as error:
        logging.warning("cannot run %s: %s", command[0], error)
        return None
    return result.stdout.decode(errors="replace") if result.returncode == 0 else None
