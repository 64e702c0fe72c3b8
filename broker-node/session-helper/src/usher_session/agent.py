"""The connection to the agent, which is opened again for as long as the session lasts."""

import contextlib
import logging
import socket
import time
from functools import partial
from typing import Callable, Optional

from .events import Events, in_background
from .protocol import MAX_LINE_BYTES, Request, State, encode_state, parse_request

RECONNECT_INTERVAL = 1.0


class Agent:
    def __init__(self, path: str, events: Events, on_request: Callable[[Request], None]) -> None:
        self._path = path
        self._events = events
        self._on_request = on_request
        self._connection: Optional[socket.socket] = None
        self._last_sent: Optional[State] = None
        self._closed = False
        # None while connected.
        self.absent_since: Optional[float] = time.monotonic()

    def start(self) -> None:
        in_background(self._keep_connected)

    def report(self, state: State) -> None:
        """Sends the state unless this connection already has it. Never blocks."""
        if self._connection is None or state == self._last_sent:
            return
        self._last_sent = state
        line = encode_state(state)
        try:
            if self._connection.send(line, socket.MSG_DONTWAIT) == len(line):
                return
        except OSError as error:
            logging.info("cannot write to the agent: %s", error)
        # Nothing is lost: the next connection starts with the whole state.
        self._disconnect()

    def close(self) -> None:
        self._closed = True
        self._disconnect()

    def _disconnect(self) -> None:
        if self._connection is not None:
            with contextlib.suppress(OSError):  # The agent may have closed it first.
                self._connection.shutdown(socket.SHUT_RDWR)
            self._connection = None
            self.absent_since = time.monotonic()

    def _connected(self, connection: socket.socket) -> None:
        self._connection = connection
        self._last_sent = None
        self.absent_since = None

    def _lost(self, connection: socket.socket) -> None:
        self._disconnect()
        connection.close()

    def _keep_connected(self) -> None:
        while not self._closed:
            connection = socket.socket(socket.AF_UNIX)
            if connection.connect_ex(self._path) == 0 and not self._closed:
                self._events.post(partial(self._connected, connection))
                try:
                    self._read_requests(connection)
                except OSError as error:
                    logging.info("cannot read from the agent: %s", error)
                self._events.post(partial(self._lost, connection))
            else:
                connection.close()
            time.sleep(RECONNECT_INTERVAL)

    def _read_requests(self, connection: socket.socket) -> None:
        with connection.makefile("rb") as lines:
            too_long = False
            while line := lines.readline(MAX_LINE_BYTES + 1):
                if not line.endswith(b"\n"):
                    too_long = True
                    continue
                request = None if too_long else parse_request(line)
                too_long = False
                if request is None:
                    logging.info("ignored a line from the agent that is not a known request")
                else:
                    self._events.post(partial(self._on_request, request))
