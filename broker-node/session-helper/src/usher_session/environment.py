"""The environment of applications: the login profile with a session bus, or the desktop's."""

import contextlib
import logging
import os
import select
import shutil
import signal
import subprocess
import time
from pathlib import Path
from typing import Optional

from . import FOLDER
from .processes import COMMAND_TIMEOUT, STOP_TIMEOUT, Environment, output_of
from .screen_lock import lock_command
from .xfce import adapt_xfce

PROFILE_TIMEOUT = 15.0

# Every process that the helper starts has this variable, which tells whose window a window is.
MARKER = "USHER_LAUNCH"
# The value that show-message sets.
MESSAGE_MARK = "message"
# Processes of the user's earlier sessions may still be running.
_SESSION_MARK = os.urandom(8).hex() + ":"

_BUS = "DBUS_SESSION_BUS_ADDRESS"
_DESKTOP_VARIABLES = ("SESSION_MANAGER", "XDG_CURRENT_DESKTOP", "SSH_AUTH_SOCK", _BUS)
# A session manager or systemd sets these for one process only.
_PRIVATE_PREFIXES = (
    "DESKTOP_AUTOSTART_ID", "DESKTOP_STARTUP_ID", "GIO_LAUNCHED_", "INVOCATION_ID", "JOURNAL_STREAM", "LISTEN_",
    "MANAGERPID", "NOTIFY_SOCKET", "SYSTEMD_EXEC_PID", "WATCHDOG_")


def mark(resource: str) -> dict[str, str]:
    """The variable for the processes of an application, or of the desktop if the resource is empty."""
    return {MARKER: _SESSION_MARK + resource}


def marked_resource(variables: dict[str, str]) -> Optional[str]:
    value = variables.get(MARKER, "")
    return (value.removeprefix(_SESSION_MARK) or None) if value.startswith(_SESSION_MARK) else None


def variables_of(pid: int) -> dict[str, str]:
    """The variables that a process was started with; none if it has ended or is another user's."""
    try:
        return _parse(Path(f"/proc/{pid}/environ").read_bytes())
    except OSError:
        return {}


def _parse(entries: bytes) -> dict[str, str]:
    pairs = (entry.partition("=") for entry in os.fsdecode(entries).split("\0"))
    return {name: value for name, separator, value in pairs if name and separator}


class Environments:
    def __init__(self) -> None:
        # Not os.environ, to which Python adds LC_CTYPE in the C locale.
        self._original = Environment(variables_of(os.getpid()) or dict(os.environ))
        self._login: Optional[Environment] = None
        self._bus: Optional[subprocess.Popen[bytes]] = None
        self._bus_variables: dict[str, str] = {}

    def for_desktop(self) -> Environment:
        """Without the profile, which the desktop's script loads itself, but on the bus of running applications."""
        folders = self._original.variables.get("XDG_CONFIG_DIRS") or "/etc/xdg"
        defaults = {"XDG_CONFIG_DIRS": f"{FOLDER / 'xdg'}:{folders}", **lock_command()}
        desktop = self._original.plus(self._bus_variables).plus(defaults).plus(mark(""))
        _stop_xfconfd(desktop)
        desktop = desktop.plus(adapt_xfce(desktop.variables))
        # The bus starts Xfce's settings daemon, and Xfce 4.18 does not pass the variable on by itself.
        _pass_to_bus(desktop, "XDG_CONFIG_DIRS")
        return desktop

    def login(self) -> Environment:
        """Loads the profile on first use, so that a session that starts as a desktop does not run it twice."""
        if self._login is None:
            profile = _load_profile(self._original)
            self._bus_variables = self._find_bus(profile)
            self._login = profile.plus(self._bus_variables)
        return self._login

    def on_desktop(self) -> Environment:
        """The environment of the desktop's oldest process among those that know the most about the session."""
        best: tuple[int, int] = (0, 0)
        found: Optional[Environment] = None
        for pid in (int(name) for name in os.listdir("/proc") if name.isdigit()):
            variables = variables_of(pid)
            if variables.get(MARKER) != _SESSION_MARK:
                continue
            try:
                start_time, umask = _start_time_and_umask(pid)
            except (OSError, IndexError):  # It has just ended.
                continue
            rank = (sum(name in variables for name in _DESKTOP_VARIABLES), -start_time)
            if rank > best:
                shared = {name: value for name, value in variables.items() if not name.startswith(_PRIVATE_PREFIXES)}
                best, found = rank, Environment(shared, umask)
        return found or self.login()

    def close(self) -> None:
        if self._bus is not None:
            self._bus.terminate()

    def _find_bus(self, profile: Environment) -> dict[str, str]:
        address = _bus_address(profile)
        if not address:
            return self._start_private_bus(profile)
        # Some applications are started by the bus, which does not know this display yet.
        _pass_to_bus(profile, "DISPLAY", "XAUTHORITY")
        return {_BUS: address}

    def _start_private_bus(self, profile: Environment) -> dict[str, str]:
        if shutil.which("dbus-daemon") is None:
            logging.warning("applications have no session bus: dbus-daemon is not installed")
            return {}
        reader, writer = os.pipe()
        self._bus = subprocess.Popen(
            ["dbus-daemon", "--session", "--nofork", f"--print-address={writer}"], pass_fds=[writer],
            env=profile.variables, umask=profile.umask,
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        os.close(writer)
        with open(reader, "rb") as pipe:
            readable, _, _ = select.select([pipe], [], [], COMMAND_TIMEOUT)
            address = os.fsdecode(pipe.readline()).strip() if readable else ""
        if not address:
            logging.warning("applications have no session bus: dbus-daemon did not start")
            return {}
        return {_BUS: address}


def _bus_address(environment: Environment) -> Optional[str]:
    user_bus = os.path.join(environment.variables.get("XDG_RUNTIME_DIR") or f"/run/user/{os.getuid()}", "bus")
    return environment.variables.get(_BUS) or ("unix:path=" + user_bus if os.path.exists(user_bus) else None)


def _pass_to_bus(environment: Environment, *names: str) -> None:
    """Gives variables to the programs that the session bus starts, if there is a bus."""
    address = _bus_address(environment)
    update = ["dbus-update-activation-environment", "--systemd", *names]
    if address and output_of(update, {**environment.variables, _BUS: address}) is None:
        logging.warning("could not pass %s to the session bus", " and ".join(names))


def _stop_xfconfd(environment: Environment) -> None:
    """Xfce's settings daemon can outlive a session, and reads its files only once. The bus starts it again."""
    address = _bus_address(environment)
    if not address or shutil.which("dbus-send") is None:
        return
    answer = output_of(
        ["dbus-send", "--session", "--print-reply=literal", "--dest=org.freedesktop.DBus", "/",
         "org.freedesktop.DBus.GetConnectionUnixProcessID", "string:org.xfce.Xfconf"],
        {**environment.variables, _BUS: address})
    if not answer:
        return
    pid = int(answer.split()[-1])
    deadline = time.monotonic() + STOP_TIMEOUT
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, signal.SIGTERM)
    # It saves pending changes first.
    while variables_of(pid) and time.monotonic() < deadline:
        time.sleep(0.02)


def _load_profile(original: Environment) -> Environment:
    # Not a pipe: a program that the profile leaves running would keep it open.
    with open(os.memfd_create("profile"), "w+b") as output:
        try:
            subprocess.run(
                ["/bin/sh", str(FOLDER / "print-profile")], env=original.variables, stdin=subprocess.DEVNULL,
                stdout=output, timeout=PROFILE_TIMEOUT)
        except subprocess.TimeoutExpired:
            logging.warning("the login profile did not finish within %d seconds", PROFILE_TIMEOUT)
        output.seek(0)
        umask, _, entries = output.read().partition(b"\0")
    variables = _parse(entries)
    if not variables or not umask.isdigit():
        logging.warning("applications start without the login profile, which could not be loaded")
        return original
    # Some profiles set DISPLAY=:0, where the helper would never see the windows.
    return Environment({**variables, "DISPLAY": os.environ["DISPLAY"]}, int(umask, 8))


def _start_time_and_umask(pid: int) -> tuple[int, int]:
    start_time = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()[19]
    umask = Path(f"/proc/{pid}/status").read_bytes().partition(b"\nUmask:")[2].split()[0]
    return int(start_time), int(umask, 8)
