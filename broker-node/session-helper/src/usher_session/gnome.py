"""The session helper on a GNOME host: runs the desktop, and serves the files and printouts of a tab."""

import contextlib
import logging
import os
import signal
import socket
import subprocess
import time
from pathlib import Path
from typing import BinaryIO, Optional

from . import FOLDER
from .keyring import publish_login_keyring
from .messages import language_of
from .processes import COMMAND_TIMEOUT, output_of
from .tab import Tab
from .user_files import runtime_folder

# Tells the desktop's leader that GNOME has not ended in order.
CRASHED = 70
EARLIER_DESKTOP_TIMEOUT = 15.0
PRINT_MESSAGE_SECONDS = 60

_CRASHES = ("signal", "core-dump", "oom-kill")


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


def run(listener: socket.socket, password: BinaryIO) -> int:
    """Returns the helper's exit status when the desktop has ended."""
    _await_earlier_desktop()
    with password:
        publish_login_keyring(password.read())
    _prepare_home()
    # Written by the package's addition to the unit of GNOME Shell.
    result = runtime_folder() / "usher-shell-result"
    result.unlink(missing_ok=True)
    tab = Tab(RdpServer(listener), _show_print_message, save_language=lambda code: None)
    tab.start()
    # It loads the login profile itself.
    desktop = subprocess.Popen(["gnome-session"], stdin=subprocess.DEVNULL)
    signal.signal(signal.SIGTERM, lambda _number, _frame: desktop.terminate())
    status = desktop.wait()
    tab.close()
    if result.exists() and result.read_text().strip() in _CRASHES:
        logging.warning("GNOME Shell has crashed")
        return CRASHED
    logging.info("gnome-session has exited with %d", status)
    return 0


def _await_earlier_desktop() -> None:
    """Its parts are services of the user, which stop only after it has ended, and would keep this one out."""
    deadline = time.monotonic() + EARLIER_DESKTOP_TIMEOUT
    while output_of(["systemctl", "--user", "list-jobs", "--no-legend"]) and time.monotonic() < deadline:
        time.sleep(0.1)


def _prepare_home() -> None:
    """Without GDM, GNOME says once that the screen cannot be locked, which is not so here."""
    data = Path(os.environ.get("XDG_DATA_HOME") or Path.home() / ".local/share")
    try:
        os.chdir(Path.home())
        for folder in (data, data / "gnome-shell"):
            folder.mkdir(0o700, parents=True, exist_ok=True)
        (data / "gnome-shell/lock-warning-shown").touch()
    except OSError as error:
        logging.warning("cannot prepare the home folder: %s", error)


def _show_print_message(texts: dict[str, str]) -> None:
    text = "\n" + texts[language_of(dict(os.environ))]
    try:
        subprocess.run(
            [FOLDER / "gnome/message", str(PRINT_MESSAGE_SECONDS)], input=text.encode(), timeout=2 * COMMAND_TIMEOUT,
            check=True)
    except subprocess.SubprocessError as error:
        logging.warning("cannot show a message: %s", error)
