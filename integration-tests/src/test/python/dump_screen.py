"""Prints the width and height of the X screen, and its BGRX pixels in base64.

xwd will not do: if windows differ in depth, it assembles a picture of its own instead of the compositor's.
"""

from base64 import b64encode
from ctypes import CDLL, POINTER, Structure, c_int, c_ulong, c_void_p, string_at

ALL_PLANES = c_ulong(-1)
Z_PIXMAP = 2


class XImage(Structure):
    _fields_ = [("size_and_format", c_int * 4), ("data", c_void_p)]


xlib = CDLL("libX11.so.6")
xlib.XOpenDisplay.restype = c_void_p
xlib.XGetImage.restype = POINTER(XImage)
display = c_void_p(xlib.XOpenDisplay(None))
width, height = xlib.XDisplayWidth(display, 0), xlib.XDisplayHeight(display, 0)
image = xlib.XGetImage(display, c_ulong(xlib.XDefaultRootWindow(display)), 0, 0, width, height, ALL_PLANES, Z_PIXMAP)
print(width, height, b64encode(string_at(image.contents.data, 4 * width * height)).decode())
