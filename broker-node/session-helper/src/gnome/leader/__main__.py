"""The process of root that holds one GNOME desktop, from the password to the log-off. The agent starts it as a unit.

Its folder, which systemd removes with the unit, has:
  control  a socket for the agent. A request is a line with a keyboard layout and a length, and in the first one the
           password. The answer is a line: the secret of a new screen, or why there is no desktop. The screen adds a
           byte when it is ready, and lasts as long as the connection.
  screen   a socket for the RDP server, to gnome-remote-desktop
  helper   a socket for the RDP server, to the session helper
  lock     a pipe for the user. Any byte in it locks the screen
  locked   the seconds since boot of the latest lock
  desktop  this process's id, the seconds since boot, and the user's id, group and name, once the desktop runs
Of the user's processes it reads nothing but the exit status.
"""

import os
import pwd
import resource
import select
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path
from types import FrameType
from typing import NoReturn, Optional

from login import Login, Refusal
from screen import FOLDER, Screen, listen, stop

REQUEST_TIMEOUT = 10.0
LOG_OFF_TIMEOUT = 10.0
# As in the session helper.
CRASHED = 70
END_SIGNALS = (signal.SIGTERM, signal.SIGHUP)


def next_request(control: socket.socket) -> tuple[socket.socket, int, bytes]:
    agent, _ = control.accept()
    with agent.makefile("rb") as request:
        layout, length = (int(word) for word in request.readline().split())
        return agent, layout, request.read(length)


def publish(file: Path, text: str) -> None:
    """The agent sees all of it or nothing."""
    partial = file.with_suffix(".partial")
    partial.write_text(text, "utf-8")
    partial.rename(file)


def since_boot() -> str:
    return f"{time.clock_gettime(time.CLOCK_BOOTTIME):.3f}"


def start_helper(folder: Path, login: Login) -> subprocess.Popen[bytes]:
    reader, writer = os.pipe()
    with open(writer, "wb") as pipe:
        pipe.write(login.take_password())
    with listen(folder / "helper") as listener, open(reader, "rb"):
        return subprocess.Popen(
            [sys.executable, "-ISBXutf8", str(FOLDER.parent), "--gnome", str(reader)],
            stdin=listener.fileno(), pass_fds=[reader], preexec_fn=login.become_user,
            env={**login.variables, "USHER_LOCK": str(folder / "lock")})


def open_lock(file: Path, login: Login) -> int:
    os.mkfifo(file, 0o200)
    os.chown(file, login.account.pw_uid, -1)
    # Also for writing, or it would end with its first writer.
    return os.open(file, os.O_RDWR)


def serve(folder: Path, control: socket.socket, login: Login, helper: int, first: Screen) -> None:
    """Returns when the helper has exited."""
    lock = open_lock(folder / "lock", login)
    screen: Optional[Screen] = first
    try:
        while True:
            ready, _, _ = select.select([helper, lock, control, *(screen.ends if screen else [])], [], [])
            if helper in ready:
                return
            if lock in ready:
                os.read(lock, 4096)
                # First, because the gateway asks the agent as soon as the connection has ended.
                publish(folder / "locked", since_boot())
            if screen:
                screen.close()
                screen = None
            if control in ready:
                screen = next_screen(folder, control, login)
    finally:
        if screen:
            screen.close()


def next_screen(folder: Path, control: socket.socket, login: Login) -> Optional[Screen]:
    try:
        agent, layout, _ = next_request(control)
        return Screen(folder, login, agent, layout)
    except (OSError, ValueError, subprocess.SubprocessError) as error:
        # The agent has gone, or the user is out of processes. Exiting would end the desktop with its unsaved work.
        print("cannot start a screen:", error, file=sys.stderr)
        return None


def run(folder: Path, control: socket.socket, login: Login, agent: socket.socket, layout: int) -> None:
    helper = start_helper(folder, login)
    try:
        account = login.account
        publish(folder / "desktop", f"{os.getpid()} {since_boot()} {account.pw_uid} {account.pw_gid} {account.pw_name}")
        serve(folder, control, login, os.pidfd_open(helper.pid), Screen(folder, login, agent, layout))
        if helper.wait() in (CRASHED, -signal.SIGKILL):
            folder.with_suffix(".crashed").touch()
    finally:
        for number in END_SIGNALS:
            signal.signal(number, signal.SIG_IGN)
        control.close()
        stop(helper, LOG_OFF_TIMEOUT)


def on_signal(_number: int, _frame: Optional[FrameType]) -> NoReturn:
    raise SystemExit(0)


def main(service: str, name: str) -> None:
    # A core file would hold the password.
    resource.setrlimit(resource.RLIMIT_CORE, (0, resource.getrlimit(resource.RLIMIT_CORE)[1]))
    folder = Path(os.environ["RUNTIME_DIRECTORY"])
    for number in END_SIGNALS:
        signal.signal(number, on_signal)
    with listen(folder / "control", owner="root") as control:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"].replace("@", "\0", 1))
        control.settimeout(REQUEST_TIMEOUT)
        agent, layout, password = next_request(control)
        try:
            login = Login(service, pwd.getpwnam(name), password)
        except Refusal as refusal:
            print(f"no desktop for {name}: {refusal}", file=sys.stderr)
            agent.sendall(refusal.word + b"\n")
            return
        del password
        try:
            run(folder, control, login, agent, layout)
        finally:
            login.close()


main(*sys.argv[1:])
