"""The X display that is being shared, through libraries that FreeRDP's shadow server depends on."""

import os
import subprocess
import threading
from ctypes import CDLL, POINTER, Structure, byref, c_int, c_short, c_ubyte, c_ulong, c_void_p
from typing import NamedTuple

# The id that every X server gives to the device from which simulated keys come.
_XTEST_KEYBOARD = "5"
_NO_DELAY = c_ulong(0)


class Monitor(NamedTuple):
    x: int
    y: int
    width: int
    height: int


class _XineramaScreenInfo(Structure):
    _fields_ = [("number", c_int), ("x", c_short), ("y", c_short), ("width", c_short), ("height", c_short)]


class SharedDisplay:
    """Input may come from one thread while another calls `end_input`."""

    def __init__(self) -> None:
        self._xlib = CDLL("libX11.so.6")
        self._xtest = CDLL("libXtst.so.6")
        self._xlib.XOpenDisplay.restype = c_void_p
        self._xlib.XKeysymToKeycode.restype = c_ubyte
        self._display = c_void_p(self._xlib.XOpenDisplay(None))
        if not self._display:
            raise OSError("the user's display could not be opened")
        # Window managers grab the server while a window is dragged, until the button is released.
        self._xtest.XTestGrabControl(self._display, True)
        self._lock = threading.RLock()
        self._held: set[tuple[str, int]] = set()
        self._takes_input = True
        self.monitor = self._first_monitor()

    def is_resized(self) -> bool:
        with self._lock:
            return self._first_monitor() != self.monitor

    def restart(self) -> None:
        """Prepares for another connection, at the present size."""
        with self._lock:
            self.monitor = self._first_monitor()
            self._held.clear()
            self._takes_input = True

    def keycode(self, keysym: int) -> int:
        return int(self._xlib.XKeysymToKeycode(self._display, c_ulong(keysym)))

    def adopt_layout(self) -> None:
        """Gives simulated keys the user's layout. xorgxrdp copies only part of it, without what AltGr types."""
        name = os.environ["DISPLAY"]
        layout = subprocess.check_output(["xkbcomp", name, "-"], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        subprocess.run(["xkbcomp", "-i", _XTEST_KEYBOARD, "-", name], input=layout, capture_output=True, check=True)

    def key(self, keycode: int, down: bool) -> None:
        self._press("XTestFakeKeyEvent", keycode, down)

    def tap(self, keycode: int) -> None:
        self._send("XTestFakeKeyEvent", (keycode, True), (keycode, False))

    def button(self, number: int, down: bool) -> None:
        self._press("XTestFakeButtonEvent", number, down)

    def move(self, x: int, y: int) -> None:
        self._send("XTestFakeMotionEvent", (0, self.monitor.x + x, self.monitor.y + y))

    def end_input(self) -> None:
        """Releases what the helper still holds down, which would stay pressed for the user."""
        with self._lock:
            for function, code in self._held:
                self._send(function, (code, False))
            self._takes_input = False

    def _press(self, function: str, code: int, down: bool) -> None:
        with self._lock:
            (self._held.add if down else self._held.discard)((function, code))
            self._send(function, (code, down))

    def _send(self, function: str, *events: tuple[int, ...]) -> None:
        with self._lock:
            if self._takes_input:
                for arguments in events:
                    getattr(self._xtest, function)(self._display, *arguments, _NO_DELAY)
                self._xlib.XSync(self._display, True)

    def _first_monitor(self) -> Monitor:
        """The part of the display that the shadow server shows."""
        query = CDLL("libXinerama.so.1").XineramaQueryScreens
        query.restype = POINTER(_XineramaScreenInfo)
        screens = query(self._display, byref(c_int()))
        if not screens:
            # XDisplayWidth would give the size at the time of connecting.
            width, height, unused = c_int(), c_int(), byref(c_ulong())
            root = c_ulong(self._xlib.XDefaultRootWindow(self._display))
            self._xlib.XGetGeometry(
                self._display, root, unused, unused, unused, byref(width), byref(height), unused, unused)
            return Monitor(0, 0, width.value, height.value)
        first = Monitor(screens[0].x, screens[0].y, screens[0].width, screens[0].height)
        self._xlib.XFree(screens)
        return first
