"""Decides which applications are starting and running, from their windows and exit codes. No I/O and no clock.

An application runs while it has a window. Most windows are identified by a variable in their process's environment.
The others are guessed: many programs ask a process that is already running for a window, and exit.
"""

import enum
import os
import re
from dataclasses import dataclass, field
from typing import Optional

from .display import Window
from .protocol import MAX_IDS, Failure, Request

# The time for the first window. Until it is over, guesses can be corrected.
START_TIMEOUT = 60.0
# The broker frees the licence for good, so an application counts as closed only after this long without a window.
CLOSE_DELAY = 4.0
# The same while the command still runs, if the window may have been a splash screen or a login dialog.
LOADING_DELAY = 20.0
# A program that opens at most this long before its launcher closes takes the launcher's place.
HANDOVER_TIME = 5.0
# A command that exits with 0 and causes no new window in this time may have opened a tab in an existing one.
REUSE_DELAY = 3.0


class Phase(enum.Enum):
    STARTING = enum.auto()
    RUNNING = enum.auto()
    CLOSED = enum.auto()


@dataclass(eq=False)
class _Application:
    request: Request
    started_at: float
    phase: Phase = Phase.STARTING
    exited: bool = False
    # The names of its first window, by which further processes of the same program are recognized.
    names: tuple[str, ...] = ()
    reuse_at: Optional[float] = None
    reused: Optional["_Entry"] = None
    empty_since: Optional[float] = None
    may_be_loading: bool = False

    def is_new(self, now: float) -> bool:
        return now < self.started_at + START_TIMEOUT

    def is_loading(self) -> bool:
        return self.empty_since is not None and self.may_be_loading and not self.exited

    def awaits_window(self, now: float) -> bool:
        return self.phase is Phase.STARTING or (self.reused is not None and self.is_new(now))

    def is_named_like(self, window: Window) -> bool:
        words = (os.path.basename(word) for word in re.findall(r"[\w./+-]{3,}", self.request.command.lower()))
        return any(word and name.startswith(word) for word in words for name in window.names)

    def deadline(self) -> Optional[float]:
        if self.phase is Phase.STARTING:
            return self.started_at + START_TIMEOUT
        if self.empty_since is None:
            return None
        return self.empty_since + (LOADING_DELAY if self.is_loading() else CLOSE_DELAY)


@dataclass(eq=False)
class _Entry:
    window: Window
    opened_at: float
    owner: Optional[_Application]
    # A launch that waited when the window appeared, and is assumed to have caused it. It comes before the owner.
    borrower: Optional[_Application] = None

    def user(self) -> Optional[_Application]:
        return self.borrower or self.owner


@dataclass
class Changes:
    failures: list[Failure] = field(default_factory=list)
    # The first windows of launches, which belong in front.
    first_windows: list[int] = field(default_factory=list)


class Applications:
    def __init__(self) -> None:
        self._applications: dict[str, _Application] = {}
        self._entries: dict[Window, _Entry] = {}
        self._changes = Changes()

    def in_phase(self, phase: Phase) -> list[str]:
        return [resource for resource, application in self._applications.items() if application.phase is phase]

    def is_busy(self) -> bool:
        """Whether there is a window, whoever opened it, or one is expected."""
        return bool(self._entries) or any(
            application.phase is Phase.STARTING or application.is_loading()
            for application in self._applications.values())

    def main_window(self, resource: str) -> Optional[int]:
        application = self._applications.get(resource)
        windows = [entry.window for entry in self._entries_of(application)] if application else []
        candidates = [window for window in windows if window.parent is None] or windows
        return candidates[-1].id if candidates else None

    def next_deadline(self) -> Optional[float]:
        times = [time for each in self._applications.values() for time in (each.deadline(), each.reuse_at)]
        return min((time for time in times if time is not None), default=None)

    def take_changes(self) -> Changes:
        changes, self._changes = self._changes, Changes()
        return changes

    def launch(self, request: Request, now: float) -> bool:
        """Returns whether the command has to be run."""
        if request.resource in self.in_phase(Phase.STARTING) or self.main_window(request.resource) is not None:
            return False
        self._applications.pop(request.resource, None)
        if len(self._applications) >= MAX_IDS:
            closed = self.in_phase(Phase.CLOSED)
            if not closed:
                self._changes.failures.append(Failure(request, None, f"{MAX_IDS} applications are already open"))
                return False
            del self._applications[closed[0]]
        self._applications[request.resource] = _Application(request, now)
        return True

    def exited(self, request: Request, exit_code: Optional[int], error: str, now: float) -> None:
        """Records the end of a command. The exit code is None if it could not be run at all."""
        application = self._applications.get(request.resource)
        if application is None or application.request != request:
            return
        application.exited = True
        entries = self._entries_of(application)
        only_guessed = application.is_new(now) and bool(entries) and all(entry.borrower for entry in entries)
        if exit_code != 0 and (application.phase is Phase.STARTING or only_guessed):
            self._fail(application, exit_code, error)
        elif application.phase is Phase.STARTING:
            application.reuse_at = now + REUSE_DELAY

    def update(self, windows: list[Window], now: float) -> None:
        """Takes the windows that are open now, and applies timeouts."""
        for window in self._entries.keys() - set(windows):
            self._remove(self._entries.pop(window), now)
        for window in windows:
            if window not in self._entries:
                self._entries[window] = self._attribute(window, now)
                self._advance_all(now)
        self._advance_all(now)

    def _entries_of(self, application: _Application) -> list[_Entry]:
        return [
            entry for entry in self._entries.values() if entry.user() is application or entry is application.reused]

    def _remove(self, closed: _Entry, now: float) -> None:
        for application in self._applications.values():
            if application.reused is closed:
                application.reused = None
        user = closed.user()
        if user is None or self._entries_of(user):
            return
        user.may_be_loading = (user.is_new(now) or closed.window.fixed_size) and self._sibling_of(closed.window) is None
        for entry in self._entries.values():
            if entry.window.marked == user.request.resource and now - entry.opened_at <= HANDOVER_TIME:
                entry.owner = entry.owner or user

    def _sibling_of(self, window: Window) -> Optional[_Entry]:
        """Another window of the same process, preferably of the same kind."""
        same_pid = [
            entry for entry in self._entries.values() if entry.window.pid == window.pid and not entry.window.splash]
        same_kind = [entry for entry in same_pid if entry.window.names == window.names]
        candidates = same_kind or (same_pid if window.pid is not None else [])
        return candidates[-1] if candidates else None

    def _attribute(self, window: Window, now: float) -> _Entry:
        if window.splash:
            return _Entry(window, now, None)
        for entry in self._entries.values():
            if entry.window.id == window.parent:
                return _Entry(window, now, entry.owner, entry.borrower)
        marked = self._applications.get(window.marked or "")
        sibling = self._sibling_of(window)
        if marked and (marked.awaits_window(now) or marked.is_loading()):
            marked.reused = None
            return _Entry(window, now, marked)
        if marked and not sibling and (entries := self._entries_of(marked)):
            if marked.is_new(now) and all(entry.borrower for entry in entries):
                self._return_guesses(marked)
                return _Entry(window, now, marked)
            # Another program that the user opened from within the application is not that application.
            return _Entry(window, now, marked if window.names == marked.names else None)
        if sibling:
            owner = sibling.user()
        elif marked and (marked.phase is Phase.RUNNING or marked.is_new(now) or marked.names in ((), window.names)):
            owner = marked
        else:
            owner = None
        return _Entry(window, now, owner, self._choose_borrower(window, now))

    def _choose_borrower(self, window: Window, now: float) -> Optional[_Application]:
        waiting = [each for each in self._applications.values() if each.awaits_window(now)]
        if not waiting:
            return None
        chosen = max(waiting, key=lambda each: (each.phase is Phase.STARTING, each.is_named_like(window), each.exited))
        chosen.reused = None
        return chosen

    def _return_guesses(self, application: _Application) -> None:
        application.reused = None
        application.names = ()
        for entry in self._entries.values():
            if entry.borrower is application:
                entry.borrower = None

    def _advance_all(self, now: float) -> None:
        for application in self._applications.values():
            if application.reuse_at is not None and now >= application.reuse_at:
                application.reuse_at = None
                similar = (entry for entry in self._entries.values() if application.is_named_like(entry.window))
                application.reused = next((entry for entry in similar if not entry.window.splash), None)
            self._advance(application, now)

    def _advance(self, application: _Application, now: float) -> None:
        if entries := self._entries_of(application):
            if application.phase is Phase.STARTING:
                self._changes.first_windows.append(entries[-1].window.id)
            application.phase = Phase.RUNNING
            application.names = application.names or entries[-1].window.names
            application.empty_since = application.reuse_at = None
            return
        if application.phase is Phase.RUNNING and application.empty_since is None:
            application.empty_since = now
        deadline = application.deadline()
        if deadline is None or now < deadline:
            return
        if application.phase is Phase.STARTING:
            self._fail(application, None, f"no window appeared within {START_TIMEOUT:.0f} seconds")
        application.phase = Phase.CLOSED
        application.empty_since = None

    def _fail(self, application: _Application, exit_code: Optional[int], error: str) -> None:
        self._return_guesses(application)
        application.phase = Phase.CLOSED
        application.reuse_at = None
        self._changes.failures.append(Failure(application.request, exit_code, error))
