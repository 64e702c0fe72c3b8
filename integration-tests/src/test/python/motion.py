"""Keeps the X screen moving 60 times a second, for scripts/bench --tab.

The file "motion" in the working directory says how: "picture" pans the whole background, "text" scrolls a terminal.
With --window the picture is in a window instead, since a desktop covers the background.
"""

import subprocess
import sys
import time
from ctypes import CDLL, c_long, c_ulong, c_void_p
from math import sin, tau
from pathlib import Path

SIDE = 512
Z_PIXMAP = 2
FILL_TILED = 1
OVERRIDE_REDIRECT = 1 << 9
SCROLL = """
import base64, os, time
while True:
    time.sleep(1 / 60)
    print(base64.b64encode(os.urandom(72)).decode())
"""


def plasma():
    wave = [sin(tau * n / SIDE) for n in range(SIDE)]
    return bytes(
        int(128 + 70 * wave[(x + shift + int(60 * wave[2 * y % SIDE])) % SIDE] + 50 * wave[(3 * y - x - shift) % SIDE])
        for y in range(SIDE) for x in range(SIDE) for shift in (0, 170, 340, 0))


def frames_of(kind):
    while Path("motion").read_text() == kind:
        time.sleep(1 / 60)
        yield int(60 * time.monotonic())


def open_window():
    """No window manager places it. The twelfth word of the attributes is the one that says so."""
    window = c_ulong(xlib.XCreateSimpleWindow(display, root, 0, 260, 1280, 444, 0, 0, 0))
    xlib.XChangeWindowAttributes(display, window, OVERRIDE_REDIRECT, (c_long * 14)(*[0] * 11, 1))
    xlib.XMapWindow(display, window)
    return window


xlib = CDLL("libX11.so.6")
xlib.XOpenDisplay.restype = xlib.XCreateGC.restype = xlib.XCreateImage.restype = c_void_p
display = c_void_p(xlib.XOpenDisplay(None))
root = c_ulong(xlib.XDefaultRootWindow(display))
context = c_void_p(xlib.XCreateGC(display, root, 0, None))
tile = c_ulong(xlib.XCreatePixmap(display, root, SIDE, SIDE, 24))
pixels = plasma()
image = c_void_p(xlib.XCreateImage(display, None, 24, Z_PIXMAP, 0, pixels, SIDE, SIDE, 32, 0))
xlib.XPutImage(display, tile, context, image, 0, 0, 0, 0, SIDE, SIDE)
xlib.XSetTile(display, context, tile)
xlib.XSetFillStyle(display, context, FILL_TILED)

while True:
    # A busy browser may release a key so late that it repeats. Each connection may reset this.
    xlib.XAutoRepeatOff(display)
    xlib.XSync(display, False)
    if Path("motion").read_text() == "picture":
        target = open_window() if "--window" in sys.argv else root
        for frame in frames_of("picture"):
            xlib.XSetTSOrigin(display, context, 3 * frame % SIDE, frame % SIDE)
            xlib.XFillRectangle(display, target, context, 0, 0, 8192, 8192)
            xlib.XSync(display, False)
        if target is not root:
            xlib.XDestroyWindow(display, target)
    if Path("motion").read_text() == "text":
        with subprocess.Popen([*"xterm -fa Monospace -fs 12 -geometry 100x16+60+380 -e python3 -c".split(),
                               SCROLL]) as terminal:
            list(frames_of("text"))
            terminal.terminate()
    time.sleep(0.1)
