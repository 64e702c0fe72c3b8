"""The whole helper with real openbox, tint2 and xterm. A second openbox plays the desktop."""

import os
import signal
import socket
from pathlib import Path
from xml.etree import ElementTree

from harness import FOLDER, TIMEOUT, HelperTest, until


def terminal(name):
    """A command that opens a window, and adds a line to a file each time it is run."""
    return f"echo run >>{name}.runs; exec xterm -name {name} -e sleep 600"


class ApplicationSessionTest(HelperTest):
    def test_opens_raises_and_survives_the_agent_and_the_window_manager(self):
        empty = {"type": "state", "display": self.display, "handled": None, "starting": [], "running": [],
                 "failure": None}
        self.assertEqual(empty, self.start())
        self.launch("1", "editor", terminal("editor"))
        self.assertEqual(["editor"], self.await_state(handled="1")["starting"])
        self.launch("2", "ledger", f"({terminal('ledger')}) &")
        self.await_state(running=["editor", "ledger"])
        self.assertIn("MAXIMIZED_VERT", self.window_state(self.window("editor")))

        self.kill_child("tint2")
        self.kill_child("openbox")
        self.stop_agent()
        self.listen()
        self.assertEqual({**empty, "handled": "2", "running": ["editor", "ledger"]}, self.accept())

        until(lambda: self.run_tool("wmctrl", "-m"), "openbox is back")
        for launch, resource in (("3", "editor"), ("4", "ledger")):
            self.launch(launch, resource, terminal(resource))
            until(lambda: self.is_active(self.window(resource)), f"{resource} is in front")
        self.run_tool("wmctrl", "-i", "-c", self.window("editor"))
        self.await_state(running=["ledger"])

        self.launch("1", "editor", terminal("editor"))
        self.assertEqual([], self.await_state(handled="1")["starting"])
        self.assertEqual("run\nrun\n", self.read("editor.runs") + self.read("ledger.runs"))

    def test_a_window_of_fixed_size_and_without_a_pid_runs_and_is_not_maximized(self):
        self.start()
        limits = " ".join(f"-xrm '*{limit}: 200'" for limit in ("minWidth", "maxWidth", "minHeight", "maxHeight"))
        self.launch("1", "login", f"xmessage -name login {limits} text")
        self.await_state(running=["login"])
        until(lambda: "MAXIMIZED" not in self.window_state(self.window("login")), "the window is restored")

    def test_ignores_garbage(self):
        self.start()
        request = b'{"type":"none","launch":"too-long"}\n'
        self.connection.sendall(b'\xff\0\n\n{"type":"new"}\n[1\n' + b" " * 200_000 + request)
        self.send(type="raise", launch="1", resource="editor")
        self.assertEqual("1", self.await_state()["handled"])

    def test_a_failure_is_reported_and_its_message_keeps_the_session_open(self):
        self.start()
        self.launch("1", "ledger", "head -c 20000000 /dev/zero >&2; printf '\\nno licence\\n\\n' >&2; kill -9 $$")
        failure = {"launch": "1", "resource": "ledger", "exitCode": 137, "error": "no licence"}
        self.await_state(handled="1", starting=[], running=[], failure=failure)
        message = self.window("usher-message")
        self.assertNotIn("MAXIMIZED", self.window_state(message))

        self.connection.settimeout(6.5)
        self.assertRaises(socket.timeout, self.connection.recv, 1)
        self.connection.settimeout(TIMEOUT)
        self.run_tool("wmctrl", "-i", "-c", message)
        self.assertEqual([], self.await_end())
        self.assertIn("ledger did not start (exit code 137): no licence", self.read(".usher-session.log"))

    def test_a_launch_that_meets_the_end_is_neither_acknowledged_nor_run(self):
        # It ignores SIGTERM, so the helper takes seconds to end after it has decided to.
        self.script("tint2", "trap 'echo yes >ending' TERM; while :; do sleep 0.1; done")
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.start()
        self.launch("1", "editor", terminal("editor"))
        self.await_state(running=["editor"])
        self.run_tool("wmctrl", "-i", "-c", self.window("editor"))

        self.read("ending")
        self.assertRaises(BrokenPipeError, self.launch, "2", "late", terminal("late"))
        self.assertEqual([("1", [])], [(state["handled"], state["running"]) for state in self.await_end()])
        self.assertFalse((self.home / "late.runs").exists())

    def test_applications_get_a_bus_and_what_a_broken_profile_has_set(self):
        (self.home / ".profile").write_text("echo hello; export LEDGER=yes; umask 027; exit 1\n")
        self.script("json.py", "raise SystemExit(1)")
        self.env["PYTHONPATH"] = str(self.home)
        self.start()
        self.launch("1", "ledger", 'echo "$LEDGER $(umask) ${DBUS_SESSION_BUS_ADDRESS%%:*} $PYTHONPATH" >seen')
        self.assertEqual(f"yes 0027 unix {self.home}\n", self.read("seen"))

    def test_says_so_and_offers_no_desktop_when_there_is_nothing_to_open(self):
        self.start()
        self.send(type="no-launch", desktop=False)
        self.run_tool("wmctrl", "-i", "-c", self.window("usher-message"))
        self.await_end()
        self.assertFalse((self.home / "desktop.pid").exists())


class DesktopSessionTest(HelperTest):
    def test_the_lock_command_of_xfce_disconnects_and_is_reported_to_every_agent(self):
        settings = ElementTree.parse(FOLDER / "xdg/xfce4/xfconf/xfce-perchannel-xml/xfce4-session.xml")
        self.env["COMMAND"] = settings.find(".//*[@name='LockCommand']").get("value")
        self.script("xrdp-dis", "echo yes >disconnected")
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.set_desktop(self.script("desktop", "$COMMAND; exec openbox"))
        self.assertNotIn("millisSinceLock", self.start())
        self.send(type="desktop", launch="1", resource="desktop")
        self.read("disconnected")

        self.stop_agent()
        self.listen()
        self.assertGreater(self.accept()["millisSinceLock"], 0)

    def test_the_desktop_keeps_applications_and_passes_its_environment_on(self):
        (self.home / ".profile").write_text('export LOADED="x$LOADED"\n')
        # It has no window manager for longer than an application may be without a window.
        self.set_desktop(self.script(
            "desktop", ". ~/.profile; echo $$ >desktop.pid; sleep 4; XDG_CURRENT_DESKTOP=Test exec openbox"))
        self.start()
        self.launch("1", "editor", f"({terminal('editor')}) &")
        self.await_state(running=["editor"])

        self.send(type="desktop", launch="2", resource="desktop")
        self.launch("3", "ledger", f'echo "$XDG_CURRENT_DESKTOP $LOADED" >seen; {terminal("ledger")}')
        self.await_state(running=["desktop", "editor", "ledger"])
        self.assertEqual("Test x\n", self.read("seen"))
        self.assertEqual([], self.children("tint2"))
        self.assertTrue(all("editor" in state["running"] for state in self.states[2:]), self.states)

        self.launch("4", "typo", "ledgr")
        self.assertEqual(127, self.await_state(handled="4", starting=[])["failure"]["exitCode"])
        self.window("usher-message")
        os.kill(int(self.read("desktop.pid")), signal.SIGTERM)
        self.assertFalse(self.ends_with_crash())

    def test_a_desktop_that_dies_of_a_fault_has_crashed(self):
        self.set_desktop(self.script("desktop", "ulimit -c 0; echo $$ >desktop.pid; openbox & wait"))
        self.start_desktop()
        os.kill(int(self.read("desktop.pid")), signal.SIGSEGV)
        self.assertTrue(self.ends_with_crash())

    def test_an_x_server_that_is_killed_has_crashed(self):
        self.start_desktop()
        self.addCleanup(Path(f"/tmp/.X11-unix/X{self.display}").unlink, missing_ok=True)
        self.server.kill()
        self.assertTrue(self.ends_with_crash())

    def test_an_x_server_that_is_told_to_end_has_not_crashed(self):
        self.start_desktop()
        self.server.terminate()
        self.assertFalse(self.ends_with_crash())

    def start_desktop(self):
        self.start()
        self.send(type="desktop", launch="1", resource="desktop")
        # It waits until the desktop is ready.
        self.launch("2", "editor", terminal("editor"))
        self.await_state(running=["desktop", "editor"])

    def ends_with_crash(self):
        return any(state.get("crashed") for state in self.await_end())

    def test_a_desktop_that_cannot_start_leaves_the_applications_running(self):
        self.set_desktop(self.home / "missing")
        self.start()
        self.launch("1", "editor", terminal("editor"))
        self.await_state(running=["editor"])
        self.send(type="desktop", launch="2", resource="desktop")
        self.assertEqual(127, self.await_state(handled="2", running=["editor"])["failure"]["exitCode"])
        self.window("usher-message")
        self.window("editor")

    def test_a_desktop_that_exits_with_0_before_any_window_has_failed(self):
        self.set_desktop(self.script("desktop", "echo 'Another session manager is already running' >&2"))
        self.start()
        self.send(type="desktop", launch="1", resource="desktop")
        self.window("usher-message")
        self.assertEqual(0, self.await_state(handled="1", running=[])["failure"]["exitCode"])

    def test_a_log_off_ends_a_desktop_that_has_no_window_manager(self):
        self.script("xwininfo", '/usr/bin/xwininfo "$@" | tee -a asked; ! grep -q IsViewable asked || echo yes >seen')
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.set_desktop(self.script("desktop", "exec xterm -e sh -c 'until [ -e seen ]; do sleep 0.1; done'"))
        self.start()
        self.send(type="desktop", launch="1", resource="desktop")
        self.assertEqual([], [state for state in self.await_end() if state["failure"]])

    def test_a_log_off_ends_the_session_before_the_window_manager_was_noticed(self):
        self.script("wmctrl", '[ "$1" != -m ] && exec /usr/bin/wmctrl "$@"')
        self.script("xprop", '[ "$2" != -id ] || echo yes >window-seen; exec /usr/bin/xprop "$@"')
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.set_desktop(self.script("desktop", f"echo $$ >desktop.pid; exec openbox --startup {self.home}/notes"))
        self.script("notes", terminal("notes"))
        self.start()
        self.send(type="desktop", launch="1", resource="desktop")
        self.read("window-seen")

        os.kill(int(self.read("desktop.pid")), signal.SIGTERM)
        self.assertEqual([], [state for state in self.await_end() if state["failure"]])

    def test_without_an_agent_it_starts_the_desktop_and_sigterm_ends_both(self):
        self.start_helper()
        desktop = int(self.read("desktop.pid"))
        self.listen()
        self.assertEqual([], self.accept()["running"])
        self.helper.terminate()
        self.await_end()
        self.assertFalse(Path(f"/proc/{desktop}").exists())

    def test_without_a_required_program_it_becomes_the_users_desktop(self):
        self.script("own.sh", "echo $$ >own.pid")
        self.set_desktop("/bin/false", user_desktop="own.sh")
        self.env["PATH"] = self.path_with("dirname", "readlink", "sed", "tail", "python3", "xprop")
        self.start_helper()
        self.assertEqual(self.helper.pid, int(self.read("own.pid")))
