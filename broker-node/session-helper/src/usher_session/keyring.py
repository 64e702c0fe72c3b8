"""Makes a new login keyring usable.

Defect: when PAM creates it at a user's first logon, gnome-keyring does not put it on the bus, so programs fail or ask
for a new one. Remove when it does.
"""

import logging
import socket
import struct

from .processes import COMMAND_TIMEOUT, output_of
from .user_files import runtime_folder

_READ_LOGIN_KEYRING = [
    "busctl", "--user", "get-property", "org.freedesktop.secrets", "/org/freedesktop/secrets/collection/login",
    "org.freedesktop.Secret.Collection", "Locked"]
_UNLOCK = 1


def publish_login_keyring(password: bytes) -> None:
    if not password or output_of(_READ_LOGIN_KEYRING) is not None:
        return
    if output_of(["systemctl", "--user", "restart", "gnome-keyring-daemon.service"]) is None:
        logging.warning("cannot restart gnome-keyring")
        return
    try:
        _unlock(password)
    except OSError as error:
        logging.warning("cannot unlock the login keyring: %s", error)


def _unlock(password: bytes) -> None:
    """As its PAM module does: a byte that carries the credentials, then length, operation and password."""
    with socket.socket(socket.AF_UNIX) as control:
        control.settimeout(COMMAND_TIMEOUT)
        control.connect(str(runtime_folder() / "keyring/control"))
        control.sendall(b"\0" + struct.pack(">III", 12 + len(password), _UNLOCK, len(password)) + password)
        if control.recv(8, socket.MSG_WAITALL)[4:] != bytes(4):
            raise OSError("gnome-keyring has refused the password")
