"""The session helper on a GNOME host: runs the desktop, and serves the files and printouts of a tab."""

import contextlib
import logging
import os
import signal
import socket
import subprocess
from pathlib import Path
from typing import Optional

from . import FOLDER
from .messages import language_of
from .processes import COMMAND_TIMEOUT, output_of
from .tab import Tab

# Tells the desktop's leader that GNOME has not ended in order.
CRASHED = 70
PRINT_MESSAGE_SECONDS = 60

_SHELL = "org.gnome.Shell@wayland.service"


class RdpServer:
    """The tab's channel. The host's RDP server connects once for each client that has it."""

    def __init__(self, listener: socket.socket) -> None:
        listener.setblocking(False)
        self._listener = listener
        self._latest: Optional[socket.socket] = None
        self._clients = 0

    def client(self) -> int:
        with contextlib.suppress(BlockingIOError):
            while True:
                connection, _ = self._listener.accept()
                if self._latest is not None:
                    self._latest.close()
                self._latest = connection
                self._clients += 1
        return self._clients

    def open(self) -> Optional[socket.socket]:
        return self._latest and self._latest.dup()


def run(listener: socket.socket) -> int:
    """Returns the helper's exit status when the desktop has ended."""
    try:
        os.chdir(Path.home())
    except OSError as error:
        logging.warning("the desktop starts without its home folder: %s", error)
    _end_desktop()
    tab = Tab(RdpServer(listener), _show_print_message, save_language=lambda code: None)
    tab.start()
    # It loads the login profile itself.
    desktop = subprocess.Popen(["gnome-session"], stdin=subprocess.DEVNULL)
    signal.signal(signal.SIGTERM, lambda _number, _frame: desktop.terminate())
    desktop.wait()
    tab.close()
    _end_desktop()
    result = output_of(["systemctl", "--user", "show", "--value", "--property=Result", _SHELL]) or ""
    return CRASHED if result.strip() in ("signal", "core-dump", "oom-kill") else 0


def _end_desktop() -> None:
    """The desktop's parts are services of the user, which outlive gnome-session and would keep out the next one."""
    if output_of(["systemctl", "--user", "stop", "graphical-session.target", "gnome-session.target", _SHELL]) is None:
        logging.warning("could not stop GNOME's services")


def _show_print_message(texts: dict[str, str]) -> None:
    text = "\n" + texts[language_of(dict(os.environ))]
    try:
        subprocess.run(
            [FOLDER / "gnome/message", str(PRINT_MESSAGE_SECONDS)], input=text.encode(), timeout=2 * COMMAND_TIMEOUT,
            check=True)
    except subprocess.SubprocessError as error:
        logging.warning("cannot show a message: %s", error)
