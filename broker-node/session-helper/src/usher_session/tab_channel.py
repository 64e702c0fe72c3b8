"""The RDP channel "usher" to the portal's page (session-helper.js), through xrdp-chansrv or its like.

A request is kind, token, length and body. Replies, which come in order, and announcements are "USHR", length and body.
A body is a line of JSON, followed by file contents or the clipboard's text.

The gateway enforces a resource's transfer policy by the first two bytes of each RDP message, so the kinds are the
clipboard's message types with the same effect. chansrv does not pass on where a message starts, so a client could hide
a forbidden request within an allowed message. The token prevents that: it is issued only after the previous request has
been read, and no allowed message can start with it.

A token allows only one request at a time, which is too slow for files. So a transfer begins with a token, and gets a
key. Any number of requests can have that key in place of the token, but only for the same file and direction.
"""

import json
import logging
import os
import select
import socket
import struct
import time
from typing import Any, Callable, NamedTuple, Optional, Protocol

from .changes import Changes
from .chansrv import receive

# Format List, its Response, Format Data Request, File Contents Request and its Response of MS-RDPECLIP.
PASTE, CONTROL, COPY, FROM_HOST, TO_HOST = 2, 3, 4, 8, 9
MAX_REQUEST_BYTES = 1024 * 1024
# Keys expire when they are not used, since the next connection may have a stricter policy.
KEY_TIMEOUT = 120.0
MAX_KEYS = 16

_HEADER = struct.Struct("<H16sI")

Fields = dict[str, Any]
Handler = Callable[[int, Fields, bytes], tuple[Fields, bytes]]


class Grant(NamedTuple):
    kind: int
    fields: Fields
    expires: float


class Carrier(Protocol):
    """The part of an RDP server that leads to the client's channel."""

    def client(self) -> object:
        """Changes with the client."""

    def open(self) -> Optional[socket.socket]:
        """Returns a connection to the client's channel, or None if the client does not have that channel."""


class TabChannel:
    def __init__(self, carrier: Carrier, handler: Handler) -> None:
        self._carrier = carrier
        self._handler = handler
        self._token = _new_token()
        self._changes = Changes()
        self._grants: dict[bytes, Grant] = {}
        # A connection is bound to the number that the channel had when it was opened, and chansrv passes requests to
        # the oldest one with the client's number. These are the one that was last used, and the newest.
        self._connections: list[socket.socket] = []

    def announce(self, status: Fields) -> None:
        """Sends the status if it has changed, or the client has."""
        if not self._changes.is_recent((status, self._carrier.client())):
            return
        # Never on an old connection: its number may be another channel of the present client.
        connection = None
        try:
            if (connection := self._carrier.open()) is None:  # The client is not a tab.
                return
            self._send(connection, {"status": status}, b"")
        except (OSError, EOFError) as error:
            # Otherwise chansrv is not running yet, or the client has just left.
            if isinstance(error, socket.timeout):
                logging.warning("xrdp-chansrv does not answer, so a tab gets no files or printouts")
            if connection is not None:
                connection.close()
            return
        self._keep([*self._connections[:1], connection])

    def grant(self, kind: int, fields: Fields) -> str:
        """Returns a key for requests of this kind, which get these fields."""
        if len(self._grants) == MAX_KEYS:
            del self._grants[min(self._grants, key=lambda key: self._grants[key].expires)]
        key = _new_token()
        self._grants[key.encode()] = Grant(kind, fields, time.monotonic() + KEY_TIMEOUT)
        return key

    def serve(self, timeout: float) -> bool:
        """Answers one request. Returns False if nothing arrives in time."""
        ready, _, _ = select.select(self._connections, [], [], timeout)
        if not ready:
            return False
        connection = ready[0]
        try:
            self._answer(connection)
            self._keep([connection])
        except (OSError, EOFError, ValueError, RecursionError) as error:
            # chansrv closes a connection that sends while there is no client.
            if not isinstance(error, EOFError):
                logging.warning("closing the channel to the tab: %s", error)
                self._changes = Changes()
            self._keep([other for other in self._connections if other is not connection])
        return True

    def _keep(self, connections: list[socket.socket]) -> None:
        for connection in set(self._connections) - set(connections):
            connection.close()
        self._connections = connections

    def _answer(self, connection: socket.socket) -> None:
        kind, token, length = _HEADER.unpack(receive(connection, _HEADER.size))
        fields = {} if token == self._token.encode() else self._use_key(kind, token)
        if length > MAX_REQUEST_BYTES:
            raise ValueError("a request is too long")
        line, _, data = receive(connection, length).partition(b"\n")
        self._token = _new_token()
        request = json.loads(line)
        if not isinstance(request, dict):
            raise ValueError("a request is not an object")
        self._send(connection, *self._handler(kind, {**request, **fields}, data))

    def _use_key(self, kind: int, key: bytes) -> Fields:
        grant, now = self._grants.get(key), time.monotonic()
        if grant is None or grant.kind != kind or grant.expires < now:
            raise ValueError("a request is out of turn")
        self._grants[key] = grant._replace(expires=now + KEY_TIMEOUT)
        return grant.fields

    def _send(self, connection: socket.socket, fields: Fields, data: bytes) -> None:
        body = json.dumps({**fields, "token": self._token}).encode() + b"\n" + data
        connection.sendall(b"USHR" + struct.pack("<I", len(body)) + body)


def _new_token() -> str:
    return os.urandom(8).hex()
