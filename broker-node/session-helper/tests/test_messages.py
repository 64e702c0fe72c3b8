"""The show-message script on a virtual X server, and the language of the helper's own messages."""

import subprocess
import unittest

from harness import FOLDER, TIMEOUT, DisplayTest, until
from usher_session.messages import language_of

TOOLS = ("cat", "fold", "grep", "locale", "sed", "wc")


class LanguageTest(unittest.TestCase):
    def test_follows_the_locale(self):
        self.assertEqual("de", language_of({"LANG": "de_AT.UTF-8"}))
        self.assertEqual("de", language_of({"LANG": "en_US.UTF-8", "LANGUAGE": "de:en"}))
        self.assertEqual("en", language_of({"LANG": "de_DE.UTF-8", "LC_ALL": "C", "LANGUAGE": "de"}))
        self.assertEqual("en", language_of({}))


class ShowMessageTest(DisplayTest):
    def show(self, title, text, path):
        return subprocess.run(
            [FOLDER / "show-message", title], input=text, env={**self.env, "PATH": path}, capture_output=True,
            encoding="utf-8", timeout=TIMEOUT)

    def test_appears_on_top_without_taking_the_keyboard_in_the_c_locale(self):
        self.spawn(["openbox"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        until(lambda: self.run_tool("wmctrl", "-m"), "openbox runs")
        self.spawn(["xterm"], stderr=subprocess.DEVNULL)
        terminal = self.window("xterm")
        until(lambda: self.is_active(terminal), "the terminal has the keyboard")

        message = self.spawn([FOLDER / "show-message", "--Grüße"], stdin=subprocess.PIPE, stderr=subprocess.DEVNULL)
        message.stdin.write("今晩 مرحبا".encode())
        message.stdin.close()

        window = self.window("usher-message")
        self.assertIn("--Grüße", self.run_tool("env", "LC_ALL=C.UTF-8", "xprop", "-id", window, "_NET_WM_NAME"))
        until(lambda: "ABOVE" in self.window_state(window), "the message is on top")
        self.assertTrue(self.is_active(terminal))

    def test_a_long_title_and_a_long_word_are_shown_in_full(self):
        self.script("gxmessage", "cat")
        shown = self.show("t " * 60, "ü" * 1000, f"{self.home}:{self.path_with(*TOOLS)}").stdout
        self.assertEqual("t " * 60 + "\n\n" + "ü" * 1000 + "\n", shown.replace("\u200b", ""))
        self.assertLess(max(len(word) for word in shown.replace("\u200b", " ").split()), 40)

    def test_xmessage_gets_only_wrapped_ascii(self):
        self.script("xmessage", "cat")
        path = f"{self.home}:{self.path_with(*TOOLS)}"
        self.assertEqual(["x" * 72, "x" * 28], self.show("", "x" * 100, path).stdout.split())
        for title, text in (("", "Grüße"), ("Grüße", "text")):
            refused = self.show(title, text, path)
            self.assertEqual((1, ""), (refused.returncode, refused.stdout))
            self.assertIn("install the package gxmessage", refused.stderr)

    def test_names_the_package_when_there_is_no_program(self):
        refused = self.show("", "text", self.path_with(*TOOLS))
        self.assertEqual(1, refused.returncode)
        self.assertIn("install the package gxmessage", refused.stderr)
