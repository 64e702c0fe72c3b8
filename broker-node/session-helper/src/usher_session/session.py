"""The main loop: carries out the agent's requests, reports the state, and decides when the session ends."""

import logging
import signal
import time
from collections import deque
from functools import partial
from types import FrameType
from typing import NoReturn, Optional

from .agent import Agent
from .applications import Applications, Phase
from .chansrv import Chansrv
from .crashes import XServer, is_crash
from .display import WindowWatcher, activate, active_window, display_number
from .environment import mark
from .events import Callback, Events
from .language import save_portal_language
from .messages import Messages, language_of
from .processes import Process
from .protocol import MAX_IDS, Failure, Request, State
from .screen_lock import ScreenLock
from .tab import Tab
from .workspace import Workspace

# A session that has started nothing becomes a desktop after this long without an agent, or without a request.
AGENT_TIMEOUT = 5.0
REQUEST_TIMEOUT = 30.0
# A session without a desktop ends this long after its last window.
END_DELAY = 5.0
RECHECK_INTERVAL = 1.0
PRINT_MESSAGE_TIMEOUT = 60.0
MAX_REMEMBERED_LAUNCHES = 1024

_END_SIGNALS = (signal.SIGTERM, signal.SIGHUP, signal.SIGINT)


class Session:
    def __init__(self, socket_path: str, desktop_script: str) -> None:
        self._display = display_number()
        self._x_server = XServer(self._display)
        self._events = Events()
        self._agent = Agent(socket_path, self._events, self._handle)
        self._watcher = WindowWatcher(self._events, partial(_end, "the X server has ended"))
        self._workspace = Workspace(self._events, desktop_script, self._watcher.distrust_list)
        self._applications = Applications()
        self._messages = Messages(self._events)
        self._tab = Tab(
            Chansrv.of_display(self._display),
            lambda texts: self._events.post(partial(self._show_print_message, texts)), save_portal_language)
        self._screen_lock = ScreenLock(self._events, self._report)
        self._launches: deque[str] = deque(maxlen=MAX_REMEMBERED_LAUNCHES)
        self._handled: Optional[str] = None
        self._failure: Optional[Failure] = None
        # The desktop's resource ids, each with its latest request.
        self._desktops: dict[str, Request] = {}
        # What waits for the window manager.
        self._deferred: list[Callback] = []
        self._has_started = False
        self._has_crashed = False
        self._was_busy_before_desktop = False
        self._last_request_at = time.monotonic()
        self._end_at: Optional[float] = None
        self._recheck_at: Optional[float] = None

    def run(self) -> None:
        try:
            for number in _END_SIGNALS:
                signal.signal(number, _on_signal)
            self._screen_lock.start()
            self._agent.start()
            self._tab.start()
            while True:
                self._step()
        finally:
            self._has_crashed |= self._x_server.has_crashed()
            if self._has_crashed:
                logging.warning("the session has crashed")
                self._report()
            # First, so that the agent keeps any launch that is not acknowledged for the user's next session.
            self._agent.close()
            for number in _END_SIGNALS:
                signal.signal(number, signal.SIG_IGN)
            self._messages.close()
            self._workspace.close()
            self._watcher.close()
            self._tab.close()

    def _step(self) -> None:
        try:
            deadline = self._next_deadline()
            self._events.run_next(None if deadline is None else max(0.0, deadline - time.monotonic()))
            self._advance()
        except (OSError, RuntimeError):
            # The user is out of processes, threads or files. Exiting would end the session with its unsaved work.
            logging.exception("out of system resources")
            time.sleep(RECHECK_INTERVAL)

    def _handle(self, request: Request) -> None:
        self._last_request_at = time.monotonic()
        if request.type == "no-launch":
            self._start_without_launch(request.desktop)
            return
        self._handled = request.launch
        if request.launch in self._launches:
            return
        self._launches.append(request.launch)
        if request.type == "desktop":
            self._request_desktop(request)
        elif request.type == "application" and self._applications.launch(request, time.monotonic()):
            # Acknowledge first: loading the profile can take seconds.
            self._report()
            self._dismiss_messages(request.resource)
            self._when_ready(partial(self._run_command, request))
        elif request.type != "none" and (window := self._applications.main_window(request.resource)) is not None:
            activate(window)

    def _start_without_launch(self, desktop: bool) -> None:
        if self._has_started:
            return
        if desktop:
            self._start_desktop()
        else:
            self._when_ready(lambda: self._messages.show_nothing_to_open(self._workspace.environment()))

    def _request_desktop(self, request: Request) -> None:
        if len(self._desktops) < MAX_IDS:
            self._desktops[request.resource] = request
        self._report()
        self._dismiss_messages(request.resource)
        if not self._workspace.is_desktop():
            self._start_desktop()

    def _dismiss_messages(self, resource: str) -> None:
        """A new launch outdates the failure of the last one, and the message that there is nothing to open."""
        self._messages.dismiss(resource)
        self._messages.dismiss("")

    def _start_desktop(self) -> None:
        self._has_started = True
        self._was_busy_before_desktop = self._applications.is_busy()
        # The next window manager stacks the windows in an order of its own.
        in_front = active_window() if self._workspace.is_ready() else None
        self._workspace.start_desktop(self._desktop_exited)
        if in_front is not None:
            self._deferred.insert(0, partial(activate, in_front))

    def _desktop_exited(self, exit_code: int, error: str, was_ready: bool) -> None:
        # The desktop's own windows do not count: the user may log off before the window manager has been noticed.
        has_applications = self._was_busy_before_desktop or self._applications.in_phase(Phase.STARTING)
        # Xfce also exits with 0, before any window, if its user is logged on elsewhere on this host.
        had_window = self._watcher.has_seen_window or self._workspace.has_shown_window
        if was_ready or (exit_code == 0 and had_window and not has_applications):
            self._has_crashed = is_crash(exit_code)
            _end(f"the desktop exited with code {exit_code}")
        # A desktop that cannot start must not cost the user the open applications.
        logging.warning("the desktop did not start (exit code %d): %s", exit_code, error)
        for request in self._desktops.values():
            self._failure = Failure(request, exit_code, error)
        resource = next(reversed(self._desktops), "")
        if resource and self._desktops[resource].quiet:
            self._workspace.prepare()
        else:
            self._show_failure(resource, "Desktop")
        self._desktops.clear()

    def _when_ready(self, action: Callback) -> None:
        self._has_started = True
        self._workspace.prepare()
        self._deferred.append(action)

    def _run_command(self, request: Request) -> None:
        def exited(exit_code: Optional[int], error: str) -> None:
            self._applications.exited(request, exit_code, error, time.monotonic())

        environment = self._workspace.environment().plus(mark(request.resource))
        try:
            Process(["/bin/sh", "-c", request.command], environment).on_exit(self._events, exited)
        except (OSError, ValueError) as error:
            exited(None, str(error))

    def _show_failure(self, resource: str, name: str, cause: str = "") -> None:
        self._when_ready(lambda: self._messages.show_failure(resource, name, cause, self._workspace.environment()))

    def _show_print_message(self, texts: dict[str, str]) -> None:
        environment = self._workspace.environment()
        text = texts[language_of(environment.variables)]
        self._messages.show(text, text, environment, PRINT_MESSAGE_TIMEOUT)

    def _advance(self) -> None:
        now = time.monotonic()
        fallback_at = self._fallback_at()
        if fallback_at is not None and now >= fallback_at:
            logging.info("no request from the agent; starting the desktop")
            self._start_desktop()
        self._workspace.poll(now)
        self._messages.expire(now)
        self._run_deferred()
        self._update_applications(now)
        self._run_deferred()
        self._report()
        self._end_if_empty(time.monotonic())

    def _run_deferred(self) -> None:
        while self._deferred and self._workspace.is_ready():
            self._deferred.pop(0)()

    def _update_applications(self, now: float) -> None:
        if self._recheck_at is not None and now >= self._recheck_at:
            self._watcher.recheck()
            self._recheck_at = None
        if self._recheck_at is None and self._watcher.has_unlisted():
            self._recheck_at = now + RECHECK_INTERVAL
        self._applications.update(self._watcher.windows(), now)
        changes = self._applications.take_changes()
        for window in changes.first_windows:
            activate(window)
        for failure in changes.failures:
            logging.warning("%s did not start (exit code %s): %s", failure.request.resource, failure.exit_code,
                            failure.error)
            self._failure = failure
            # Each failure is reported, even if the next one replaces it at once.
            self._report()
            if not failure.request.quiet:
                self._show_failure(failure.request.resource, failure.request.name, failure.cause())

    def _report(self) -> None:
        running = [*self._desktops, *self._applications.in_phase(Phase.RUNNING)]
        starting = self._applications.in_phase(Phase.STARTING)
        self._agent.report(State(
            self._display, self._handled, starting, running, self._failure, self._screen_lock.locked_at,
            self._has_crashed))

    def _end_if_empty(self, now: float) -> None:
        if not self._has_started or self._workspace.is_desktop() or self._applications.is_busy() or self._deferred:
            self._end_at = None
        elif self._end_at is None:
            self._end_at = now + END_DELAY
        elif now >= self._end_at and self._messages.next_deadline() is None:
            _end("the last window has closed")

    def _fallback_at(self) -> Optional[float]:
        if self._has_started:
            return None
        deadline = self._last_request_at + REQUEST_TIMEOUT
        absent_since = self._agent.absent_since
        return deadline if absent_since is None else min(deadline, absent_since + AGENT_TIMEOUT)

    def _next_deadline(self) -> Optional[float]:
        deadlines = [
            self._fallback_at(), self._workspace.poll_at, self._recheck_at, self._applications.next_deadline(),
            self._messages.next_deadline() or self._end_at]
        return min((deadline for deadline in deadlines if deadline is not None), default=None)


def _end(reason: str) -> NoReturn:
    logging.info("ending the session: %s", reason)
    raise SystemExit(0)


def _on_signal(_number: int, _frame: Optional[FrameType]) -> NoReturn:
    # An exception also interrupts whatever the main thread is waiting for.
    raise SystemExit(0)
