"""Relays one RDP connection to FreeRDP's shadow server, and refuses a client that could take control.

The option -may-interact only sets where a client begins: the server grants control to any client that asks for it on
the channel "encomsp" (MS-RDPEMC). A client names its channels in its first packet inside TLS, so TLS ends here.
"""

import contextlib
import re
import select
import socket
import ssl
import struct
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Optional

from .shadow_input import TPKT_VERSION, InputPlayer
from .shared_display import Monitor, SharedDisplay

CONTROL_CHANNEL = b"encomsp"
# The client's core data, up to and including the desktop's width and height (MS-RDPBCGR 2.2.1.3.2).
DESKTOP_SIZE = re.compile(rb"(Duca..\x01\xc0.{6}).{4}", re.DOTALL)
TPKT_HEADER = 4
# More than a TLS record holds, so that nothing stays in a buffer that select cannot see.
CHUNK = 64 * 1024
SIZE_CHECK_INTERVAL = 0.25
CLOSE_TIMEOUT = 10.0


@contextlib.contextmanager
def connect(listener: socket.socket, server_socket: Path,
            certificate: Path) -> Iterator[tuple[socket.socket, socket.socket]]:
    """Accepts a client, and yields the TLS connections to it and to the server."""
    client = listener.accept()[0]
    server = socket.socket(socket.AF_UNIX)
    server.connect(str(server_socket))
    server.sendall(_packet(client))
    client.sendall(_packet(server))

    as_server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    as_server.load_cert_chain(certificate, certificate.with_suffix(".key"))
    # The server is a child of this process, at a socket in a private directory.
    as_client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    as_client.check_hostname = False
    as_client.verify_mode = ssl.CERT_NONE
    with as_server.wrap_socket(client, server_side=True) as client, as_client.wrap_socket(server) as server:
        yield client, server


def relay(client: socket.socket, server: socket.socket, display: SharedDisplay, player: Optional[InputPlayer]) -> None:
    """Returns when either connection has ended, or when the screen has another size, which IronRDP cannot follow."""
    connect_initial = _packet(client)
    if CONTROL_CHANNEL in connect_initial.lower():
        raise ConnectionRefusedError("the client asks for the channel that grants control")
    # The server may crash when the screen shrinks while it reads it.
    with contextlib.suppress(OSError):
        server.sendall(_with_size(connect_initial, display.monitor))
        _splice(client, server, display, player)


def await_close(client: socket.socket) -> None:
    """Discards the client's input. Closing first would tell the agent that the sharing is over."""
    deadline = time.monotonic() + CLOSE_TIMEOUT
    client.settimeout(CLOSE_TIMEOUT)
    while client.recv(CHUNK) and time.monotonic() < deadline:
        pass


def _with_size(connect_initial: bytes, monitor: Monitor) -> bytes:
    """Asks for the size that the screen has, which a client cannot know.

    FreeRDP 3 accepts any other size and then changes it, but IronRDP 0.7.0 only follows changes that it has asked for.
    """
    size = struct.pack("<HH", monitor.width, monitor.height)
    return DESKTOP_SIZE.sub(lambda found: found[1] + size, connect_initial, count=1)


def _splice(client: socket.socket, server: socket.socket, display: SharedDisplay,
            player: Optional[InputPlayer]) -> None:
    while True:
        readable = select.select([client, server], [], [], SIZE_CHECK_INTERVAL)[0]
        if display.is_resized():
            return
        for source in readable:
            data = source.recv(CHUNK)
            if not data:
                return
            if source is server:
                client.sendall(data)
            else:
                server.sendall(player.filter(data) if player else data)


def _packet(source: socket.socket) -> bytes:
    header = _exactly(source, TPKT_HEADER)
    if header[0] != TPKT_VERSION:
        raise ConnectionRefusedError("expected a TPKT packet")
    return header + _exactly(source, int.from_bytes(header[2:], "big") - TPKT_HEADER)


def _exactly(source: socket.socket, count: int) -> bytes:
    data = b""
    while len(data) < count:
        more = source.recv(count - len(data))
        if not more:
            raise ConnectionResetError("the connection ended within a packet")
        data += more
    return data
