"""The share-screen script on a virtual X server, with the test in the roles of the agent and the helper's client."""

import contextlib
import hashlib
import re
import socket
import ssl
import struct
import subprocess
import unittest
from unittest import mock

from harness import FOLDER, TIMEOUT, DisplayTest, until
from usher_session.sharing_texts import display_name

# An X.224 connection request that offers TLS.
REQUEST = bytes([3, 0, 0, 19, 14, 0xE0, 0, 0, 0, 0, 0, 1, 0, 8, 0, 1, 0, 0, 0])
# Agrees to the question, and leaves the notice open.
AGREE = 'case "$*" in *Allow:10*) exit 10 ;; esac; exec sleep 600'


def connect_initial(channel):
    """An MCS Connect Initial with one channel (MS-RDPBCGR 2.2.1.3)."""
    core = bytes.fromhex("01c08400" "04000800" "0004" "0003" "01ca" "03aa").ljust(132, b"\0")
    blocks = core + bytes.fromhex("03c01400" "01000000") + channel.ljust(8, b"\0") + bytes.fromhex("000000c0")
    request = bytes.fromhex("000800100001c000") + b"Duca" + (0x8000 + len(blocks)).to_bytes(2, "big") + blocks
    gcc = bytes.fromhex("000500147c0001") + (0x8000 + len(request)).to_bytes(2, "big") + request
    domain = bytes.fromhex("301a" "020122" "020103" "020100" "020101" "020100" "020101" "020300fff8" "020102")
    body = bytes.fromhex("040101" "040101" "0101ff") + 3 * domain + b"\x04\x82" + len(gcc).to_bytes(2, "big") + gcc
    data = bytes.fromhex("02f080" "7f6582") + len(body).to_bytes(2, "big") + body
    return b"\x03\x00" + (4 + len(data)).to_bytes(2, "big") + data


def key(scancode, down):
    return bytes([(0 if down else 1) | (2 if scancode > 0xFF else 0), scancode & 0xFF])


def mouse(flags, x=0, y=0):
    return struct.pack("<BHHH", 0x20, flags, x, y)


def fast_path(*events):
    """An input packet (MS-RDPBCGR 2.2.8.1.2), in its short form if it can have that."""
    body = b"".join(events)
    if len(events) < 16:
        return bytes([len(events) << 2, 2 + len(body)]) + body
    return struct.pack(">BHB", 0, 0x8004 + len(body), len(events)) + body


class DisplayNameTest(unittest.TestCase):
    def test_only_a_user_gets_the_full_name_of_the_account(self):
        accounts = {"carol": mock.Mock(pw_gecos="Carol Jones,Room 4,,"), "dave": mock.Mock(pw_gecos=",,,")}
        names = {"user:carol": "Carol Jones (carol)", "user:dave": "dave", "user:eve": "eve", "cn:carol": "carol"}
        with mock.patch("pwd.getpwnam", accounts.__getitem__):
            self.assertEqual(names, {identity: display_name(identity) for identity in names})


class SharingTest(DisplayTest):
    def share(self, seconds=TIMEOUT, mode="view"):
        self.sharing = self.spawn(
            [FOLDER / "share-screen", mode, self.home, str(seconds)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, encoding="utf-8")
        self.sharing.stdin.write("Jürgen\n")
        self.sharing.stdin.flush()

    def outcome(self):
        return self.sharing.stdout.readline().strip()

    def connect(self, mode="view"):
        self.script("gxmessage", AGREE)
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.share(mode=mode)
        outcome = self.outcome()
        plain = self.enter(socket.socket(socket.AF_UNIX))
        plain.settimeout(TIMEOUT)
        plain.connect(str(self.home / "socket"))
        plain.sendall(REQUEST)
        plain.recv(len(REQUEST), socket.MSG_WAITALL)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        client = self.enter(context.wrap_socket(plain))
        self.assertEqual(f"accepted {hashlib.sha256(client.getpeercert(True)).hexdigest()}", outcome)
        return client


class ShareScreenTest(SharingTest):
    def children(self):
        return self.run_tool("pgrep", "-P", str(self.sharing.pid)).split()

    def test_a_client_is_served_until_the_agent_ends_the_sharing_and_no_program_stays(self):
        client = self.connect()
        client.sendall(connect_initial(b"cliprdr"))
        self.assertEqual(b"\x03", client.recv(1))
        children = self.children()
        self.assertEqual(2, len(children))

        self.sharing.stdin.close()

        self.assertEqual(0, self.sharing.wait(TIMEOUT))
        self.assertEqual("", self.run_tool("ps", "-o", "pid=", "-p", ",".join(children)))

    def test_a_client_that_could_ask_for_control_is_refused(self):
        client = self.connect()
        client.sendall(connect_initial(b"encomsp"))
        # With Debian 13's Python and OpenSSL, reading from the closed connection can fail instead.
        with contextlib.suppress(BrokenPipeError):
            self.assertEqual(b"", client.recv(1))
        self.assertEqual(0, self.sharing.wait(TIMEOUT))

    def test_closing_the_question_declines(self):
        self.spawn(["openbox"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        until(lambda: self.run_tool("wmctrl", "-m"), "openbox runs")
        self.share()
        self.run_tool("wmctrl", "-i", "-c", self.window("usher-message"))
        self.assertEqual("declined", self.outcome())

    def test_asks_in_the_language_of_the_session(self):
        self.spawn(["openbox"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        until(lambda: self.run_tool("wmctrl", "-m"), "openbox runs")
        self.spawn(["env", "LANG=de_DE.UTF-8", "xterm"], stderr=subprocess.DEVNULL)
        self.window("xterm")
        self.share()
        self.assertIn("Fernhilfe zulassen?", self.run_tool("xprop", "-id", self.window("usher-message"), "WM_NAME"))

    def test_silence_is_no_consent(self):
        self.share(seconds=0.2)
        self.assertEqual("unanswered", self.outcome())

    def test_a_display_that_cannot_be_opened_is_no_answer_of_the_user(self):
        self.env["DISPLAY"] = ""
        self.share()
        self.assertEqual("failed the question could not be shown on the user's display", self.outcome())

    def test_zenity_agrees_only_by_the_exit_code_that_it_was_given(self):
        self.script("freerdp-shadow-cli3", "exit 1")
        self.env["PATH"] = f"{self.home}:{self.path_with('dirname', 'python3', 'wmctrl', 'xprop')}"
        for status, outcome in (("0", "declined"), ("$ZENITY_OK", "failed freerdp-shadow-cli3 did not start")):
            self.script("zenity", f"exit {status}")
            self.share()
            self.assertIn(outcome, self.outcome())

    def test_names_the_missing_package(self):
        self.env["PATH"] = self.path_with("gxmessage", "python3")
        self.assertEqual(
            "failed install these packages on the host: freerdp3-shadow-x11 (or freerdp2-shadow-x11)\n",
            self.run_tool(FOLDER / "share-screen", "view", self.home, "1"))


class ControlTest(SharingTest):
    """On a display with the key codes that xorgxrdp has."""

    def start(self):
        subprocess.run(["setxkbmap", "-rules", "base", "-model", "pc104", "us"], env=self.env, check=True)
        self.spawn(["xev", "-root", "-event", "keyboard", "-event", "button"],
                   stdout=self.enter(open(self.home / "events", "w")))
        until(lambda: "KeyPress" in self.run_tool("xwininfo", "-root", "-events"), "xev listens")
        client = self.connect("control")
        client.sendall(connect_initial(b"cliprdr"))
        self.assertEqual(b"\x03", client.recv(1))
        return client

    def assert_events(self, kind, expected):
        def seen():
            return re.findall(kind + r" event.*?(?:keysym \w+,|button) (\w+)", self.read("events"), re.DOTALL)
        until(lambda: len(seen()) >= len(expected), f"xev has seen {expected}")
        self.assertEqual(expected, seen())

    def test_the_keys_arrive_as_they_were_pressed(self):
        keys = {
            "a": 0x1E, "F12": 0x58, "KP_Left": 0x4B, "Left": 0xE04B, "Up": 0xE048, "Right": 0xE04D, "Down": 0xE050,
            "Home": 0xE047, "End": 0xE04F, "Prior": 0xE049, "Next": 0xE051, "Insert": 0xE052, "Delete": 0xE053,
            "Print": 0xE037, "Pause": 0xE046, "Control_R": 0xE01D, "Alt_R": 0xE038, "Super_L": 0xE05B,
            "Super_R": 0xE05C, "Menu": 0xE05D, "KP_Enter": 0xE01C, "KP_Divide": 0xE035, "Num_Lock": 0xE045}
        client = self.start()
        for byte in fast_path(*(key(code, down) for code in keys.values() for down in (True, False))):
            client.sendall(bytes([byte]))
        self.assert_events("Press", list(keys))

    def test_mouse_and_keys_keep_their_order_and_nothing_stays_pressed(self):
        client = self.start()
        right_click = fast_path(mouse(0xA000, 300, 200), mouse(0x2000, 300, 200))
        wheel_down = fast_path(mouse(0x0388))
        client.sendall(right_click + fast_path(key(0x1D, True)) + wheel_down)
        self.assert_events("Press", ["3", "Control_L", "5"])
        self.assertEqual({"300,200"}, set(re.findall(r"root:\((.*?)\)", self.read("events"))))

        self.sharing.stdin.close()

        self.assert_events("Release", ["3", "5", "Control_L"])

    def test_only_the_client_repeats_a_key(self):
        self.start().sendall(fast_path(key(0x1E, True), key(0x1E, True), key(0x30, True)))
        self.assert_events("Release", ["a", "a", "b"])

    def test_a_truncated_event_ends_the_sharing(self):
        self.start().sendall(fast_path(mouse(0x9000)[:-1]))
        self.assertEqual(0, self.sharing.wait(TIMEOUT))
