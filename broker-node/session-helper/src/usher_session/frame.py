"""The window manager and task bar of a session without a desktop."""

import logging
import shutil
import time
from functools import partial

from . import FOLDER
from .events import Callback, Events
from .processes import Environment, Process, output_of, stop

# A program that ends more often than this within the period is not started again.
MAX_RESTARTS = 5
RESTART_PERIOD = 60.0
BACKGROUND_COLOR = "#3b4a5c"

_WINDOW_MANAGER = "openbox"
_COMMANDS = {
    _WINDOW_MANAGER: ["openbox", "--sm-disable", "--config-file", str(FOLDER / "openbox.xml")],
    "tint2": ["tint2", "-c", str(FOLDER / "tint2rc")],
}


class Frame:
    def __init__(self, events: Events, environment: Environment, on_window_manager_exit: Callback) -> None:
        self._events = events
        # openbox looks for themes in these folders.
        data = environment.variables.get("XDG_DATA_DIRS") or "/usr/local/share:/usr/share"
        self._environment = environment.plus({"XDG_DATA_DIRS": f"{FOLDER}:{data}"})
        self._on_window_manager_exit = on_window_manager_exit
        self._processes: dict[str, Process] = {}
        self._exits: dict[str, list[float]] = {name: [] for name in _COMMANDS}
        self._start(_WINDOW_MANAGER)

    def start_task_bar(self) -> None:
        """To be called once the window manager is ready."""
        self._start("tint2")
        if shutil.which("xsetroot"):
            output_of(["xsetroot", "-solid", BACKGROUND_COLOR])

    def close(self) -> None:
        processes, self._processes = self._processes, {}
        stop(processes.values())

    def _start(self, name: str) -> None:
        # The user's profile may have set a PATH without these programs.
        program, *arguments = _COMMANDS[name]
        try:
            self._processes[name] = Process([shutil.which(program) or program, *arguments], self._environment)
        except OSError as error:
            logging.error("cannot start %s: %s", name, error)
            return
        self._processes[name].on_exit(self._events, partial(self._exited, name))

    def _exited(self, name: str, exit_code: int, error: str) -> None:
        if self._processes.pop(name, None) is None:
            return
        logging.warning("%s exited with code %d: %s", name, exit_code, error)
        now = time.monotonic()
        self._exits[name] = [earlier for earlier in self._exits[name] if now - earlier < RESTART_PERIOD] + [now]
        if name == _WINDOW_MANAGER:
            self._on_window_manager_exit()
        if len(self._exits[name]) <= MAX_RESTARTS:
            self._start(name)
        else:
            logging.error("%s keeps exiting and is not started again", name)
