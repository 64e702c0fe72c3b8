"""Loads xrdp's module into the sound server. A desktop does that itself, through XDG autostart."""

import logging
import os
from pathlib import Path
from typing import Optional

from .events import Events
from .processes import Environment, Process

_AUTOSTART_ENTRIES = ("pipewire-xrdp.desktop", "pulseaudio-xrdp.desktop")


def start_sound(events: Events, environment: Environment) -> list[Process]:
    """Does not wait: the sound server moves a stream that is already playing to the new output."""
    loaders = []
    for entry in _AUTOSTART_ENTRIES:
        try:
            if command := _autostart_command(entry, environment.variables):
                # PipeWire's loader leaves a process behind. Its group can be stopped only while the leader lives.
                loaders.append(Process(["/bin/sh", "-c", f"{command} && exec sleep infinity"], environment))
                loaders[-1].on_exit(events, _report_failure)
        except (OSError, ValueError) as error:
            logging.warning("cannot start %s: %s", entry, error)
    return loaders


def _report_failure(exit_code: int, error: str) -> None:
    logging.warning("the loader of xrdp's sound module exited with code %d: %s", exit_code, error)


def _autostart_command(entry: str, variables: dict[str, str]) -> Optional[str]:
    """The user's entry overrides the system's, and can turn it off."""
    own = variables.get("XDG_CONFIG_HOME") or os.path.expanduser("~/.config")
    for folder in [own, *(variables.get("XDG_CONFIG_DIRS") or "/etc/xdg").split(":")]:
        file = Path(folder, "autostart", entry)
        if file.is_file():
            pairs = (line.partition("=") for line in file.read_text().splitlines())
            keys = {key.strip(): value.strip() for key, _, value in pairs}
            return None if keys.get("Hidden") == "true" else keys.get("Exec")
    return None
