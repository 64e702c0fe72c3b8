"""gnome-remote-desktop for one client. A second client of the same one would become a second monitor."""

import contextlib
import ctypes
import fcntl
import grp
import os
import secrets
import select
import shutil
import signal
import socket
import struct
import subprocess
from pathlib import Path

from login import Login

FOLDER = Path(__file__).resolve().parent.parent
RDP_SERVER = "usher-rdp"
STOP_TIMEOUT = 2.0

_CLONE_NEWNET = 0x40000000
_SIOCSIFFLAGS = 0x8914
_LOOPBACK_UP = struct.pack("16sH22x", b"lo", 1)


class Screen:
    def __init__(self, folder: Path, login: Login, agent: socket.socket, layout: int) -> None:
        secret = secrets.token_hex(16)
        self._agent = agent
        self._socket = folder / "screen"
        agent.sendall(secret.encode() + b"\n")
        with listen(self._socket) as listener:
            self._process = subprocess.Popen(
                [f"{FOLDER}/screen", f"{layout & 0xffffffff:08x}"], stdin=listener.fileno(), stdout=agent.fileno(),
                env={**login.variables, "USHER_SECRET": secret}, preexec_fn=lambda: _isolate(login))
        # Either is readable when the screen is no longer of use.
        self.ends = [agent.fileno(), os.pidfd_open(self._process.pid)]

    def close(self) -> None:
        self._socket.unlink()
        stop(self._process, STOP_TIMEOUT, is_group=True)
        os.close(self.ends[1])
        with self._agent, contextlib.suppress(OSError):  # The agent may have closed it first.
            self._agent.shutdown(socket.SHUT_RDWR)


def _isolate(login: Login) -> None:
    """gnome-remote-desktop listens on all addresses, so it gets a network that has nothing but loopback."""
    if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot create a network namespace")
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, _SIOCSIFFLAGS, _LOOPBACK_UP)
    # If it could open the TPM, it would look for its secret there.
    with contextlib.suppress(KeyError):
        os.setgroups(list(set(os.getgroups()) - {grp.getgrnam("tss").gr_gid}))
    login.become_user()


def listen(path: Path, owner: str = RDP_SERVER) -> socket.socket:
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(str(path))
    path.chmod(0o600)
    shutil.chown(path, owner)
    listener.listen()
    return listener


def stop(process: subprocess.Popen[bytes], timeout: float, is_group: bool = False) -> None:
    """Asks a child to end, and kills it if it does not."""
    if process.returncode is not None:
        return
    # Until it is waited for, its id and its group's are its own.
    send = os.killpg if is_group else os.kill
    send(process.pid, signal.SIGTERM)
    exited = os.pidfd_open(process.pid)
    select.select([exited], [], [], timeout)
    os.close(exited)
    send(process.pid, signal.SIGKILL)
    process.wait()
