"""A real session helper on a virtual X server, with the test in the role of the agent."""

import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[1] / "src"
TIMEOUT = 30


def until(condition, description):
    deadline = time.monotonic() + TIMEOUT
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting until {description}")
        time.sleep(0.1)
    return result


class DisplayTest(unittest.TestCase):
    """Each test has its own X server and home folder."""

    def setUp(self):
        self.home = Path(tempfile.mkdtemp(prefix="usher-session-"))
        self.addCleanup(shutil.rmtree, self.home, ignore_errors=True)
        # An empty XDG_RUNTIME_DIR keeps the test away from the session bus of whoever runs it.
        self.env = {"HOME": str(self.home), "XDG_RUNTIME_DIR": str(self.home), "PATH": "/usr/bin:/bin", "LANG": "C"}
        self.server = self.spawn(
            ["Xvfb", "-displayfd", "1", "-screen", "0", "1024x768x24", "-nolisten", "tcp", "-noreset"],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.display = int(self.server.stdout.readline())
        self.env["DISPLAY"] = f":{self.display}"

    def spawn(self, command, **options):
        process = self.enter(subprocess.Popen(command, env=self.env, cwd=self.home, **options))
        self.addCleanup(process.terminate)
        return process

    def enter(self, resource):
        self.addCleanup(resource.__exit__, None, None, None)
        return resource.__enter__()

    def run_tool(self, *command):
        return subprocess.run(command, env=self.env, capture_output=True, encoding="utf-8", errors="replace").stdout

    def script(self, name, body):
        path = self.home / name
        path.write_text(f"#!/bin/sh\n{body}\n")
        path.chmod(0o755)
        return path

    def read(self, name):
        path = self.home / name
        return until(lambda: path.exists() and path.read_text(), f"{name} is written")

    def path_with(self, *programs):
        """Returns a PATH on which only these programs exist."""
        folder = Path(tempfile.mkdtemp(dir=self.home))
        for program in programs:
            (folder / program).symlink_to(shutil.which(program, path="/usr/bin:/bin"))
        return str(folder)

    def windows(self, name):
        """Returns the ids of the windows with this WM_CLASS instance name."""
        rows = (line.split() for line in self.run_tool("wmctrl", "-lx").splitlines())
        return [hex(int(row[0], 16)) for row in rows if row[2].startswith(name + ".")]

    def window(self, name):
        return until(lambda: self.windows(name), f"the window {name} is open")[0]

    def window_state(self, window):
        return self.run_tool("xprop", "-id", window, "_NET_WM_STATE")

    def is_active(self, window):
        return window in self.run_tool("xprop", "-root", "_NET_ACTIVE_WINDOW").replace(",", " ").split()


class HelperTest(DisplayTest):
    def setUp(self):
        super().setUp()
        self.socket_path = self.home / "agent.socket"
        self.configuration = self.home / "usher-session.conf"
        self.set_desktop(self.script("desktop", "echo $$ >desktop.pid; exec openbox"))
        self.states = []

    def tearDown(self):
        log = self.home / ".usher-session.log"
        self.assertNotIn("Traceback", log.read_text() if log.exists() else "")

    def set_desktop(self, path, user_desktop=""):
        self.configuration.write_text(f"other=1\ndesktop={path}\nuser-desktop={user_desktop}\n")

    def start_helper(self):
        self.helper = self.spawn(
            [FOLDER / "usher-session", self.configuration, self.socket_path],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def start(self):
        self.listen()
        self.start_helper()
        return self.accept()

    def listen(self):
        self.listener = self.enter(socket.socket(socket.AF_UNIX))
        self.listener.settimeout(TIMEOUT)
        self.listener.bind(str(self.socket_path))
        self.listener.listen()

    def accept(self):
        """Returns the first state of the next connection."""
        self.connection = self.enter(self.listener.accept()[0])
        self.connection.settimeout(TIMEOUT)
        self.lines = self.enter(self.connection.makefile("rb"))
        return self.await_state()

    def stop_agent(self):
        for resource in (self.lines, self.connection, self.listener):
            resource.close()
        self.socket_path.unlink()

    def send(self, **request):
        self.connection.sendall(json.dumps(request).encode() + b"\n")

    def launch(self, launch, resource, command):
        self.send(type="application", launch=launch, resource=resource, name=resource.title(), command=command)

    def await_state(self, **expected):
        for line in self.lines:
            self.states.append(json.loads(line))
            if all(self.states[-1][key] == value for key, value in expected.items()):
                return self.states[-1]
        self.fail(f"the helper closed the socket before reporting {expected}; its states were {self.states}")

    def await_end(self):
        """Returns the states up to the end of the session."""
        states = [json.loads(line) for line in self.lines]
        self.assertEqual(0, self.helper.wait(TIMEOUT))
        return states

    def children(self, name):
        return [int(pid) for pid in self.run_tool("pgrep", "-x", "-P", str(self.helper.pid), name).split()]

    def kill_child(self, name):
        """Kills a program that the helper started, and waits for its replacement."""
        pid = until(lambda: self.children(name), f"{name} runs")[0]
        os.kill(pid, signal.SIGKILL)
        until(lambda: self.children(name) not in ([], [pid]), f"{name} is restarted")
