"""The helper's own messages to the user, in English or German."""

import logging
import os
import signal
import time
from functools import partial
from typing import Optional

from . import FOLDER
from .events import Events
from .processes import Environment, Process

FAILURE_TIMEOUT = 300.0
NOTHING_TO_OPEN_TIMEOUT = 15.0
MAX_MESSAGES = 8

# The texts are ASCII, so that xmessage can show them too.
_FAILURE = {"en": "{name} could not be started.", "de": "{name} konnte nicht gestartet werden."}
_ADVICE = {
    "": {
        "en": "Try again. If that does not help, contact your help desk.",
        "de": "Versuchen Sie es noch einmal. Wenn das nicht hilft, wenden Sie sich an Ihren Helpdesk.",
    },
    "not-installed": {
        "en": "It is not installed on this computer. Contact your help desk.",
        "de": "Das Programm ist auf diesem Computer nicht installiert. Wenden Sie sich an Ihren Helpdesk.",
    },
    "outdated-host": {
        "en": "This computer does not have it yet. Save your work and log off to get it.",
        "de": "Auf diesem Computer fehlt das Programm noch. Speichern Sie Ihre Arbeit, und melden Sie sich ab, "
              "um es zu erhalten.",
    },
}
_NOTHING_TO_OPEN = {
    "en": "There is no application to open, so this session will end.\n\nStart the application again from the portal.",
    "de": "Es gibt keine Anwendung zu starten, daher wird diese Sitzung beendet.\n\n"
          "Starten Sie die Anwendung erneut im Portal.",
}


def locale_of(variables: dict[str, str]) -> str:
    return variables.get("LC_ALL") or variables.get("LC_MESSAGES") or variables.get("LANG") or "C"


def language_of(variables: dict[str, str]) -> str:
    locale = locale_of(variables)
    # As in gettext, LANGUAGE comes first except in the C locale.
    preferred = locale if locale in ("C", "POSIX") else variables.get("LANGUAGE") or locale
    return "de" if preferred[:3] in ("de", "de_", "de.", "de:") else "en"


def failure_text(name: str, cause: str, language: str) -> str:
    return _FAILURE[language].format(name=name) + "\n\n" + _ADVICE.get(cause, _ADVICE[""])[language]


class Messages:
    """At most one window for each resource. A window closes by itself after a timeout."""

    def __init__(self, events: Events) -> None:
        self._events = events
        self._open: dict[str, tuple[Process, float]] = {}

    def show_failure(self, resource: str, name: str, cause: str, environment: Environment) -> None:
        text = failure_text(name, cause, language_of(environment.variables))
        self.show(resource, text, environment, FAILURE_TIMEOUT)

    def show_nothing_to_open(self, environment: Environment) -> None:
        self.show("", _NOTHING_TO_OPEN[language_of(environment.variables)], environment, NOTHING_TO_OPEN_TIMEOUT)

    def next_deadline(self) -> Optional[float]:
        """None if no message is open."""
        return min((deadline for _, deadline in self._open.values()), default=None)

    def expire(self, now: float) -> None:
        for resource in [resource for resource, (_, deadline) in self._open.items() if now >= deadline]:
            self.dismiss(resource)

    def dismiss(self, resource: str) -> None:
        if resource in self._open:
            self._open.pop(resource)[0].send_signal(signal.SIGTERM)

    def close(self) -> None:
        for resource in list(self._open):
            self.dismiss(resource)

    def show(self, resource: str, text: str, environment: Environment, timeout: float) -> None:
        self.dismiss(resource)
        if len(self._open) >= MAX_MESSAGES:
            self.dismiss(next(iter(self._open)))
        # The user's profile may have set a PATH without the programs that show-message needs.
        environment = environment.plus({"PATH": os.environ.get("PATH", os.defpath)})
        try:
            with open(os.memfd_create("message"), "w+b") as stdin:
                stdin.write(text.encode(errors="replace"))
                stdin.seek(0)
                process = Process([str(FOLDER / "show-message"), "Usher"], environment, stdin)
        except OSError as error:
            logging.error("cannot show a message: %s", error)
            return
        self._open[resource] = (process, time.monotonic() + timeout)
        process.on_exit(self._events, partial(self._exited, resource, process))

    def _exited(self, resource: str, process: Process, exit_code: int, error: str) -> None:
        if resource in self._open and self._open[resource][0] is process:
            del self._open[resource]
            if exit_code != 0:
                logging.info("show-message exited with code %d: %s", exit_code, error)
