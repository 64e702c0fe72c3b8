"""The messages between helper and agent: UTF-8 JSON, one object per line. Unknown types and keys are ignored."""

import json
import re
import time
from dataclasses import dataclass
from typing import Optional

MAX_LINE_BYTES = 64 * 1024
MAX_IDS = 128
MAX_ERROR_LENGTH = 256

_ID = re.compile(r"[!-~]{1,128}")
_REQUIRED_IDS = {
    "application": ("launch", "resource"),
    "desktop": ("launch", "resource"),
    "raise": ("launch", "resource"),
    "none": ("launch",),
}


@dataclass(frozen=True)
class Request:
    type: str
    launch: str = ""
    resource: str = ""
    name: str = ""
    command: str = ""
    # For the type no-launch: whether the user may have the desktop.
    desktop: bool = False
    # Whether the client tells the user of a failure, so that the helper does not.
    quiet: bool = False
    # Why the application would fail, if the broker knows: not-installed or outdated-host.
    failure_cause: str = ""


@dataclass(frozen=True)
class Failure:
    request: Request
    exit_code: Optional[int]
    error: str

    def cause(self) -> str:
        """Empty if another attempt may work. A shell exits with 127 if it does not find the program."""
        return self.request.failure_cause or ("not-installed" if self.exit_code == 127 else "")


@dataclass(frozen=True)
class State:
    display: int
    handled: Optional[str]
    starting: list[str]
    running: list[str]
    failure: Optional[Failure]
    # When the user last locked the screen, on the monotonic clock.
    locked_at: Optional[float] = None
    # Only in the last report: whether the session ends because its desktop or X server has crashed.
    crashed: bool = False


def parse_request(line: bytes) -> Optional[Request]:
    """Returns None for a line that is not a valid request of a known type."""
    try:
        fields = json.loads(line.decode())
    except (ValueError, RecursionError):
        return None
    if not isinstance(fields, dict):
        return None
    text = {key: value for key, value in fields.items() if isinstance(value, str)}
    kind = text.get("type", "")
    if kind == "no-launch":
        return Request(kind, desktop=fields["desktop"]) if isinstance(fields.get("desktop"), bool) else None
    if kind not in _REQUIRED_IDS or not all(_ID.fullmatch(text.get(key, "")) for key in _REQUIRED_IDS[kind]):
        return None
    if kind == "application" and "command" not in text:
        return None
    resource = text.get("resource", "")
    return Request(kind, text["launch"], resource, text.get("name") or resource, text.get("command", ""),
                   quiet=fields.get("quiet") is True, failure_cause=text.get("failureCause", ""))


def encode_state(state: State) -> bytes:
    failure = state.failure and {
        "launch": state.failure.request.launch,
        "resource": state.failure.request.resource,
        "exitCode": state.failure.exit_code,
        "error": _shorten(state.failure.error),
    }
    fields = {
        "type": "state",
        "display": state.display,
        "handled": state.handled,
        "starting": state.starting[:MAX_IDS],
        "running": state.running[:MAX_IDS],
        "failure": failure,
    }
    if state.locked_at is not None:
        fields["millisSinceLock"] = int((time.monotonic() - state.locked_at) * 1000)
    if state.crashed:
        fields["crashed"] = True
    return json.dumps(fields, separators=(",", ":")).encode() + b"\n"


def _shorten(error: str) -> str:
    """Makes one printable line that is within the limit also in UTF-16 units, which the agent counts."""
    printable = "".join(character if character.isprintable() else " " for character in error).strip()
    return printable.encode("utf-16-le")[:2 * MAX_ERROR_LENGTH].decode("utf-16-le", "ignore")
