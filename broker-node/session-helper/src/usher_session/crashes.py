"""Tells a crash of the desktop or of the X server from an orderly end."""

import contextlib
import logging
import os
import signal
import socket
import struct
from pathlib import Path

# The out-of-memory killer sends SIGKILL. An exit code says nothing: desktops also fail when their X server ends.
_FATAL_SIGNALS = (
    signal.SIGSEGV, signal.SIGBUS, signal.SIGILL, signal.SIGFPE, signal.SIGABRT, signal.SIGTRAP, signal.SIGSYS,
    signal.SIGKILL)
_CREDENTIALS = struct.Struct("3i")
_LOG_TAIL_BYTES = 4096


def is_crash(exit_code: int) -> bool:
    return exit_code - 128 in _FATAL_SIGNALS


class XServer:
    """Only sesman gets the server's exit status, so this goes by what the server leaves behind."""

    def __init__(self, display: int) -> None:
        self._socket = Path(f"/tmp/.X11-unix/X{display}")
        self._pid = 0
        self._logs: list[str] = []
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.setblocking(False)
                connection.connect(str(self._socket))
                peer = connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, _CREDENTIALS.size)
            pid = _CREDENTIALS.unpack(peer)[0]
            files = _open_files(pid)
        except OSError as error:
            logging.info("a crash of the X server will not be noticed: %s", error)
            return
        self._pid = pid
        self._logs = [file for file in files if file.endswith(f".{display}.log")]

    def has_crashed(self) -> bool:
        # A server that was killed has not removed its socket. One that has caught its own fault has.
        was_killed = self._pid > 0 and not self._is_running() and self._socket.exists()
        return was_killed or any(b"Server terminated with error" in _tail(log) for log in self._logs)

    def _is_running(self) -> bool:
        """A process loses its command line before its connections close."""
        try:
            return bool(Path(f"/proc/{self._pid}/cmdline").read_bytes())
        except (FileNotFoundError, ProcessLookupError):
            return False


def _open_files(pid: int) -> list[str]:
    files = []
    for link in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):  # A client has left meanwhile.
            files.append(os.readlink(link))
    return files


def _tail(path: str) -> bytes:
    with contextlib.suppress(OSError), open(path, "rb") as file:  # The user may have deleted it.
        file.seek(max(0, file.seek(0, os.SEEK_END) - _LOG_TAIL_BYTES))
        return file.read()
    return b""
