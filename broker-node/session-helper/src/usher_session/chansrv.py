"""Opens the RDP channel "usher" at the API socket of xrdp-chansrv. As a program, tries that with the installed xrdp.

libxrdpapi speaks the same protocol, but hides its socket, and leaks it whenever a client lacks the channel.
"""

import logging
import os
import socket
import struct
import subprocess
import sys
import time
from pathlib import Path
from typing import Optional

from .changes import modified
from .user_files import runtime_folder

SOCKET_TIMEOUT = 10.0

_NAME = b"usher"
# Before xrdp 0.10.5: size, version, the name with its length, and no flags, which means a static channel.
_SHORT_REQUEST = struct.pack("<III", 16 + len(_NAME), 0, len(_NAME)) + _NAME + bytes(4)
# Since then: version, no private channel, no flags and the name, in a fixed size.
_LONG_REQUEST = (struct.pack("=III", 1, 0, 0) + _NAME).ljust(384, b"\0")
_PEER = struct.Struct("iII")


class Chansrv:
    def __init__(self, path: Path) -> None:
        self._path = path
        self._request: Optional[bytes] = None

    @staticmethod
    def of_display(display: int) -> "Chansrv":
        sockets = os.environ.get("XRDP_SOCKET_PATH") or runtime_folder()
        return Chansrv(Path(sockets, f"xrdpapi_{display}"))

    def client(self) -> Optional[int]:
        """chansrv replaces sockets in its folder for each client."""
        return modified(self._path.parent)

    def open(self) -> Optional[socket.socket]:
        self._request = self._request or self._find_request()
        connection = self._connect()
        try:
            connection.sendall(self._request)
            if receive(connection, 4) == bytes(4):
                return connection.dup()
            return None
        finally:
            connection.close()

    def _find_request(self) -> bytes:
        """Neither version answers the other's request, and the long one makes an old chansrv spin for good.

        The installed version says nothing about a session from before an upgrade. So this sends the short request and
        hangs up, which makes a new chansrv hang up too, instead of waiting for more.
        """
        with self._connect() as connection:
            connection.sendall(_SHORT_REQUEST)
            connection.shutdown(socket.SHUT_WR)
            return _SHORT_REQUEST if connection.recv(4) else _LONG_REQUEST

    def _connect(self) -> socket.socket:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(SOCKET_TIMEOUT)
            connection.connect(str(self._path))
            # With xrdp 0.9 all users share the folder, so another user could have created the socket.
            _, user, _ = _PEER.unpack(connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, _PEER.size))
            if user != os.getuid():
                logging.warning("%s belongs to another user", self._path)
                raise PermissionError("not the session's chansrv")
            return connection.dup()


def receive(connection: socket.socket, length: int) -> bytes:
    data = b""
    while len(data) < length:
        if not (part := connection.recv(length - len(data))):
            raise EOFError
        data += part
    return data


def _check() -> None:
    """Needs a /run/xrdp of its own. Without a client the channel stays closed, but chansrv has to say so."""
    sockets = Path("/run/xrdp")
    for folder in (sockets, sockets / "sockdir"):
        (folder / str(os.getuid())).mkdir(parents=True)
    variables = {**os.environ, "DISPLAY": ":10", "HOME": str(sockets)}
    silent = subprocess.DEVNULL
    with subprocess.Popen(["xrdp-chansrv"], env=variables, stdout=silent, stderr=silent) as chansrv:
        try:
            while chansrv.poll() is None:
                try:
                    Chansrv(next(sockets.rglob("xrdpapi_10"))).open()
                    return
                except (StopIteration, ConnectionRefusedError):  # It does not listen yet.
                    time.sleep(0.02)
            sys.exit(f"xrdp-chansrv ended with status {chansrv.returncode}")
        except (OSError, EOFError) as error:
            sys.exit(f"xrdp-chansrv does not answer the request for a channel: {error!r}")
        finally:
            chansrv.kill()


if __name__ == "__main__":
    _check()
