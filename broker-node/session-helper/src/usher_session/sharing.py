"""Shares a user's screen with one helper, if the user agrees, for as long as a notice is on that screen.

The first line of standard input is the helper's identity, and the end of the input ends the sharing. The first line of
the output is "declined", "unanswered", "failed REASON", or "accepted SHA-256" once DIRECTORY/socket takes an RDP
connection and shows the certificate with that hash. Each further line is "resized": the agent has to close the
connection, and the socket then takes another one.
"""

import contextlib
import hashlib
import os
import pwd
import re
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

from . import shadow_relay, sharing_windows
from .language import user_language
from .shadow_input import InputPlayer, has_xfree86_keycodes
from .shared_display import SharedDisplay
from .sharing_texts import TEXTS, display_name

POLL_INTERVAL = 0.05
SERVER_START_TIMEOUT = 30.0
SERVER_SOCKET = "server"
CERTIFICATE = ".config/freerdp/shadow/shadow.crt"
# The flags of a listening socket; see proc_net(5).
ACCEPTS_CONNECTIONS = b" 00010000 "


class Sharing:
    def __init__(self, helper: str, control: bool, directory: Path) -> None:
        self._helper = display_name(helper)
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
            **sharing_windows.environment(),
        }
        os.environ["XAUTHORITY"] = self._environment["XAUTHORITY"]
        self._texts = TEXTS[user_language()]

    def run(self, seconds_to_answer: float) -> None:
        signal.signal(signal.SIGTERM, lambda _number, _frame: self._end())
        threading.Thread(target=self._end_with_input, daemon=True).start()
        try:
            refusal = self._ask(seconds_to_answer)
            if refusal:
                print(refusal, flush=True)
            else:
                self._share()
        except (OSError, subprocess.SubprocessError) as error:
            print("failed", error, flush=True)
        finally:
            self._stop_children()

    def _ask(self, timeout: float) -> Optional[str]:
        """Returns None if the user agrees."""
        text = f"{self._texts.question[self._control].format(self._helper)}\n\n{self._texts.advice}"
        question = self._start(sharing_windows.question(self._texts, text), subprocess.PIPE)
        sharing_windows.place(question, self._environment, is_notice=False)
        self._wait(timeout, question)
        if question.poll() is None:
            return "unanswered"
        self._children.remove(question)
        # A closed window and a failure have the same exit code.
        if re.search(rb"unable to initialize|open display", question.communicate()[1]):
            raise OSError("the question could not be shown on the user's display")
        return None if question.returncode == sharing_windows.ALLOW else "declined"

    def _share(self) -> None:
        listener = socket.socket(socket.AF_UNIX)
        listener.bind(str(self._directory / "socket"))
        listener.listen()
        display = SharedDisplay()
        notice = self._start_programs(display)
        # FreeRDP writes the end of a C string into the file. Later servers find the file, and keep it.
        shown = ssl.PEM_cert_to_DER_cert((self._directory / CERTIFICATE).read_text().rstrip("\0"))
        print("accepted", hashlib.sha256(shown).hexdigest(), flush=True)
        while self._relay(listener, display, notice):
            # The notice too, since its corner may be outside the screen now.
            self._stop_children()
            display.restart()
            notice = self._start_programs(display)

    def _start_programs(self, display: SharedDisplay) -> "subprocess.Popen[bytes]":
        """Starts the shadow server and the notice, and returns the notice."""
        text = self._texts.notice[self._control].format(self._helper)
        notice = self._start(sharing_windows.notice(self._texts, text), subprocess.DEVNULL)
        sharing_windows.place(notice, self._environment, is_notice=True)
        address = self._directory / SERVER_SOCKET
        address.unlink(missing_ok=True)
        program = "freerdp-shadow-cli3" if shutil.which("freerdp-shadow-cli3") else "freerdp-shadow-cli"
        server = self._start(
            [program, f"/ipc-socket:{address}", "/sec:tls", "-auth",
             "+may-interact" if self._control else "-may-interact"],
            subprocess.DEVNULL)
        self._wait(SERVER_START_TIMEOUT, notice, lambda: _is_listening(address) or server.poll() is not None)
        if not _is_listening(address):
            raise OSError(f"{program} did not start, or the user stopped the sharing at once")
        if self._control:
            display.adopt_layout()
        return notice

    def _relay(self, listener: socket.socket, display: SharedDisplay, notice: "subprocess.Popen[bytes]") -> bool:
        """Serves one connection, and returns whether the sharing goes on at another size."""
        player = InputPlayer(display) if self._control and has_xfree86_keycodes(display) else None
        resized = threading.Event()

        def serve() -> None:
            # A broken or refused connection ends the sharing like a closed one.
            with contextlib.suppress(OSError), shadow_relay.connect(
                    listener, self._directory / SERVER_SOCKET, self._directory / CERTIFICATE) as (client, server):
                shadow_relay.relay(client, server, display, player)
                if display.is_resized():
                    resized.set()
                    print("resized", flush=True)
                    shadow_relay.await_close(client)

        thread = threading.Thread(target=serve, daemon=True)
        thread.start()
        self._wait(float("inf"), notice, lambda: not thread.is_alive())
        display.end_input()
        return resized.is_set() and not self._ended and notice.poll() is None

    def _start(self, command: list[str], errors: int) -> "subprocess.Popen[bytes]":
        self._children.append(subprocess.Popen(
            command, env=self._environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=errors))
        return self._children[-1]

    def _stop_children(self) -> None:
        while self._children:
            child = self._children.pop()
            child.kill()
            child.wait()

    def _wait(self, timeout: float, window: "subprocess.Popen[bytes]",
              is_done: Callable[[], bool] = lambda: False) -> None:
        """Also returns when the sharing has ended or the window has closed."""
        deadline = time.monotonic() + timeout
        while not (self._ended or is_done() or time.monotonic() > deadline or window.poll() is not None):
            time.sleep(POLL_INTERVAL)

    def _end_with_input(self) -> None:
        try:
            os.read(sys.stdin.fileno(), 1)
        finally:
            self._end()

    def _end(self) -> None:
        self._ended = True


def _is_listening(address: Path) -> bool:
    """The file exists a moment earlier, and after a resize the next client is waiting already."""
    sockets = Path("/proc/net/unix").read_bytes().split(b"\n")
    return any(line.endswith(b" " + bytes(address)) and ACCEPTS_CONNECTIONS in line for line in sockets)


if __name__ == "__main__":
    Sharing(sys.stdin.readline().strip(), sys.argv[1] == "control", Path(sys.argv[2])).run(float(sys.argv[3]))
