"""Shares a user's screen with one helper, if the user agrees, for as long as a notice is on that screen.

The first line of standard input is the helper's name, and the end of the input ends the sharing. The output is one
line: "declined", "unanswered", "failed REASON", or "accepted SHA-256" once DIRECTORY/socket takes an RDP connection
and shows the certificate with that hash.
"""

import hashlib
import os
import pwd
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import Callable, Optional

from . import shadow_relay
from .shadow_input import InputPlayer, has_xfree86_keycodes
from .shared_display import SharedDisplay

ALLOW = 10
POLL_INTERVAL = 0.05
SERVER_START_TIMEOUT = 30.0


class Sharing:
    def __init__(self, helper: str, control: bool, directory: Path) -> None:
        self._helper = helper
        self._control = control
        self._directory = directory
        self._children: list[subprocess.Popen[bytes]] = []
        self._ended = False
        self._environment = {
            "PATH": os.environ["PATH"],
            "DISPLAY": os.environ["DISPLAY"],
            "XAUTHORITY": os.path.join(pwd.getpwuid(os.getuid()).pw_dir, ".Xauthority"),
            # Keeps the key of this sharing out of the user's home, and the user's settings away from the programs.
            "HOME": str(directory),
            "LC_ALL": "C.UTF-8",
            # The same reasons as in show-message.
            "USHER_LAUNCH": "message",
            "DBUS_SESSION_BUS_ADDRESS": "disabled:",
        }

    def run(self, seconds_to_answer: float) -> None:
        signal.signal(signal.SIGTERM, lambda _number, _frame: self._end())
        self._end_after(lambda: os.read(sys.stdin.fileno(), 1))
        try:
            refusal = self._ask(seconds_to_answer)
            if refusal:
                print(refusal, flush=True)
            else:
                self._share()
        except (OSError, subprocess.CalledProcessError) as error:
            print("failed", error, flush=True)
        finally:
            for child in self._children:
                child.kill()
                child.wait()

    def _ask(self, timeout: float) -> Optional[str]:
        """Returns None if the user agrees. The window takes no focus, so that typing does not answer it."""
        wish = "see your screen and use your keyboard and mouse" if self._control else "see your screen"
        question = self._window(
            "Allow remote help?",
            f"{self._helper} from your help desk wants to {wish}.\n\nAllow this only if you expect it. "
            "You can stop at any time.",
            ["-buttons", f"Decline:1,Allow:{ALLOW}", "-center", "-geometry", "480x190"], subprocess.PIPE)
        self._wait(timeout)
        if question.poll() is None:
            return "unanswered"
        self._children.remove(question)
        # A closed window and a failure have the same exit code.
        if b"unable to initialize" in question.communicate()[1]:
            raise OSError("the question could not be shown on the user's display")
        return None if question.returncode == ALLOW else "declined"

    def _share(self) -> None:
        ability = "can see and control your screen" if self._control else "can see your screen"
        self._window(
            "Your screen is shared", f"{self._helper} {ability}.",
            ["-buttons", "Stop sharing:0", "-geometry", "380x110-0+0"], subprocess.DEVNULL)
        server = self._directory / "server"
        program = "freerdp-shadow-cli3" if shutil.which("freerdp-shadow-cli3") else "freerdp-shadow-cli"
        self._start(
            [program, f"/ipc-socket:{server}", "/sec:tls", "-auth",
             "+may-interact" if self._control else "-may-interact"],
            subprocess.DEVNULL)
        self._wait(SERVER_START_TIMEOUT, server.exists)
        if not server.exists():
            raise OSError(f"{program} did not start, or the user stopped the sharing at once")
        self._relay(server)

    def _relay(self, server: Path) -> None:
        os.environ["XAUTHORITY"] = self._environment["XAUTHORITY"]
        display = SharedDisplay()
        if self._control:
            display.adopt_layout()
        player = InputPlayer(display) if self._control and has_xfree86_keycodes(display) else None
        certificate = self._directory / ".config/freerdp/shadow/shadow.crt"
        listener = socket.socket(socket.AF_UNIX)
        listener.bind(str(self._directory / "socket"))
        listener.listen()
        # FreeRDP writes the end of a C string into the file.
        shown = ssl.PEM_cert_to_DER_cert(certificate.read_text().rstrip("\0"))
        print("accepted", hashlib.sha256(shown).hexdigest(), flush=True)
        self._end_after(lambda: shadow_relay.serve(listener, server, certificate, display.monitor, player))
        self._wait(float("inf"))
        display.end_input()

    def _window(self, title: str, text: str, options: list[str], errors: int) -> "subprocess.Popen[bytes]":
        # The blank keeps a name that begins with a hyphen from being read as an option.
        return self._start(
            ["gxmessage", "-name", "usher-message", "-title", title, "-ontop", "-sticky", "-nofocus", "-wrap",
             "-font", "Sans 11", *options, f" {text}" if text.startswith("-") else text],
            errors)

    def _start(self, command: list[str], errors: int) -> "subprocess.Popen[bytes]":
        self._children.append(subprocess.Popen(
            command, env=self._environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=errors))
        return self._children[-1]

    def _wait(self, timeout: float, is_done: Callable[[], bool] = lambda: False) -> None:
        """Also returns when the sharing or one of its programs has ended."""
        deadline = time.monotonic() + timeout
        while not (self._ended or is_done() or time.monotonic() > deadline
                   or any(child.poll() is not None for child in self._children)):
            time.sleep(POLL_INTERVAL)

    def _end_after(self, work: Callable[[], object]) -> None:
        def run() -> None:
            try:
                work()
            except OSError:
                pass  # A broken or refused connection ends the sharing like a closed one.
            finally:
                self._end()
        threading.Thread(target=run, daemon=True).start()

    def _end(self) -> None:
        self._ended = True


if __name__ == "__main__":
    Sharing(sys.stdin.readline().strip(), sys.argv[1] == "control", Path(sys.argv[2])).run(float(sys.argv[3]))
