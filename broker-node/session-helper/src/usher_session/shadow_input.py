"""Plays a helper's keyboard and mouse on a display that has the key codes of XFree86, as those of xorgxrdp have.

FreeRDP's shadow server (2.11, 3.15) always sends the key codes of evdev, so that Left would be AltGr there. Other
scancodes cannot make up for that: none gives the code of End. The mouse takes the same way as the keys, to keep the
order of the two. This module can go when the shadow server looks at the display's key codes.
"""

import struct

from .shared_display import SharedDisplay

TPKT_VERSION = 3
XK_LEFT = 0xFF51

# Fast-path input events (MS-RDPBCGR 2.2.8.1.2.2), and the size of each kind after its first byte.
SCANCODE, MOUSE, EXTENDED_MOUSE, SYNCHRONIZE, UNICODE, RELATIVE_MOUSE, TIMESTAMP = range(7)
EVENT_SIZES = {SCANCODE: 1, MOUSE: 6, EXTENDED_MOUSE: 6, SYNCHRONIZE: 0, UNICODE: 2, RELATIVE_MOUSE: 6, TIMESTAMP: 4}
KEY_RELEASED = 1
KEY_EXTENDED = 2
BUTTON_DOWN = 0x8000
WHEEL_FLAGS = 0x0700
# The buttons of X by the flags of RDP.
BUTTONS = {MOUSE: {0x1000: 1, 0x4000: 2, 0x2000: 3}, EXTENDED_MOUSE: {1: 8, 2: 9}}
WHEEL_BUTTONS = {0x0200: 4, 0x0300: 5, 0x0400: 6, 0x0500: 7}

# By scancode; see xkb/keycodes/xfree86.
KEYCODES = {
    **{scancode: scancode + 8 for scancode in range(0x01, 0x59)},  # Escape to F12
    0xE048: 98, 0xE04B: 100, 0xE04D: 102, 0xE050: 104,  # Up, Left, Right, Down
    0xE047: 97, 0xE04F: 103, 0xE049: 99, 0xE051: 105,  # Home, End, Page Up, Page Down
    0xE052: 106, 0xE053: 107, 0xE037: 111, 0xE046: 110,  # Insert, Delete, Print, Pause
    0xE01D: 109, 0xE038: 113, 0xE05B: 115, 0xE05C: 116, 0xE05D: 117,  # right Ctrl and Alt, both Windows keys, Menu
    0xE045: 77, 0xE01C: 108, 0xE035: 112, 0x59: 126, 0x7E: 134,  # the keypad's Num Lock, Enter, slash, equals, comma
    0x70: 208, 0x73: 211, 0x79: 129, 0x7B: 131, 0x7D: 133,  # Kana, Ro, Henkan, Muhenkan, Yen
    0x72: 121, 0x71: 122,  # Hangul, Hanja
}
# Shift, Ctrl, Alt and Windows, left and right, and Caps Lock.
MODIFIERS = {KEYCODES[scancode] for scancode in (0x2A, 0x36, 0x1D, 0xE01D, 0x38, 0xE038, 0xE05B, 0xE05C, 0x3A)}


def has_xfree86_keycodes(display: SharedDisplay) -> bool:
    return display.keycode(XK_LEFT) == KEYCODES[0xE04B]


class InputPlayer:
    def __init__(self, display: SharedDisplay) -> None:
        self._display = display
        self._unfinished = b""

    def filter(self, data: bytes) -> bytes:
        """Takes the client's next bytes, plays the fast-path input among them, and returns the other packets."""
        rest = self._unfinished + data
        passed = b""
        while (packet := _first_packet(rest)):
            rest = rest[len(packet):]
            if packet[0] == TPKT_VERSION:
                passed += packet
            else:
                self._play(packet)
        self._unfinished = rest
        return passed

    def _play(self, packet: bytes) -> None:
        has_count_byte = packet[0] & 0x3C == 0
        events = packet[(3 if packet[1] & 0x80 else 2) + has_count_byte:]
        while events:
            kind, flags = divmod(events[0], 0x20)
            if kind not in EVENT_SIZES or len(events) <= EVENT_SIZES[kind]:
                raise ConnectionRefusedError("expected an input event")
            # The shadow server ignores lock states and Unicode, too.
            if kind == SCANCODE:
                self._key(flags, events[1])
            elif kind in BUTTONS:
                self._mouse(kind, *struct.unpack_from("<HHH", events, 1))
            events = events[1 + EVENT_SIZES[kind]:]

    def _key(self, flags: int, scancode: int) -> None:
        keycode = KEYCODES.get(0xE000 | scancode if flags & KEY_EXTENDED else scancode)
        down = not flags & KEY_RELEASED
        if keycode and keycode in MODIFIERS:
            self._display.key(keycode, down)
        elif keycode and down:
            # The X server would repeat a key whose release the network delays. The client repeats one that is held.
            self._display.tap(keycode)

    def _mouse(self, kind: int, flags: int, x: int, y: int) -> None:
        wheel = WHEEL_BUTTONS.get(flags & WHEEL_FLAGS)
        if wheel:
            self._display.button(wheel, True)
            self._display.button(wheel, False)
            return
        self._display.move(x, y)
        for flag, button in BUTTONS[kind].items():
            if flags & flag:
                self._display.button(button, bool(flags & BUTTON_DOWN))


def _first_packet(data: bytes) -> bytes:
    """Returns nothing while the packet is incomplete."""
    header = 4 if data[:1] == bytes([TPKT_VERSION]) else 3
    if len(data) < header:
        return b""
    if data[0] == TPKT_VERSION:
        length = int.from_bytes(data[2:4], "big")
    else:
        length = int.from_bytes(data[1:3], "big") & 0x7FFF if data[1] & 0x80 else data[1]
    if length < header:
        raise ConnectionRefusedError("expected a packet that is as long as its header")
    return data[:length] if length <= len(data) else b""
