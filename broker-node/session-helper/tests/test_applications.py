"""Which application a window belongs to, and when an application counts as starting, running, closed or failed."""

import unittest

from usher_session.applications import (
    CLOSE_DELAY, HANDOVER_TIME, LOADING_DELAY, REUSE_DELAY, START_TIMEOUT, Applications, Phase)
from usher_session.display import Window
from usher_session.protocol import MAX_IDS, Request


class ApplicationsTest(unittest.TestCase):
    def setUp(self):
        self.applications = Applications()
        self.now = 0.0
        self.windows = []
        self.requests = {}
        self.last_id = 0

    def new_id(self):
        self.last_id += 1
        return self.last_id

    def launch(self, resource, command="program"):
        request = Request("application", str(self.new_id()), resource, resource, command)
        started = self.applications.launch(request, self.now)
        if started:
            self.requests[resource] = request
        return started

    def exit(self, resource, code, error=""):
        self.applications.exited(self.requests[resource], code, error, self.now)
        self.wait(0)

    def open(self, pid, marked, name="main", **more):
        self.windows.append(Window(self.new_id(), pid, (name,), marked, **more))
        self.wait(0)
        return self.windows[-1]

    def start(self, resource, pid, name="main"):
        self.launch(resource)
        return self.open(pid, resource, name)

    def close(self, window):
        self.windows.remove(window)
        self.wait(0)

    def wait(self, seconds):
        self.now += seconds
        self.applications.update(self.windows, self.now)

    def expect(self, starting=(), running=()):
        self.assertCountEqual(starting, self.applications.in_phase(Phase.STARTING))
        self.assertCountEqual(running, self.applications.in_phase(Phase.RUNNING))

    def failures(self):
        return [(each.request.resource, each.exit_code) for each in self.applications.take_changes().failures]

    def test_runs_from_its_first_window_until_shortly_after_its_last(self):
        self.launch("editor")
        self.expect(starting=["editor"])
        window = self.open(10, "editor")
        self.assertEqual([window.id], self.applications.take_changes().first_windows)
        self.wait(START_TIMEOUT)
        self.assertIsNone(self.applications.next_deadline())
        self.close(window)
        self.expect(running=["editor"])
        self.assertFalse(self.applications.is_busy())
        self.wait(CLOSE_DELAY)
        self.expect()
        self.assertIsNone(self.applications.next_deadline())

    def test_is_started_again_only_when_it_has_no_window(self):
        self.assertTrue(self.launch("editor"))
        self.assertFalse(self.launch("editor"))
        window = self.open(10, "editor")
        self.assertFalse(self.launch("editor"))
        self.close(window)
        self.assertTrue(self.launch("editor"))

    def test_the_exit_of_an_earlier_launch_does_not_fail_the_next(self):
        self.close(self.start("editor", 10))
        earlier = self.requests["editor"]
        self.launch("editor")
        self.applications.exited(earlier, 1, "", self.now)
        self.expect(starting=["editor"])

    def test_an_exit_code_is_a_failure_only_before_the_first_window(self):
        self.start("editor", 10)
        self.launch("ledger")
        self.open(11, "ledger", splash=True)
        self.exit("editor", 1)
        self.exit("ledger", 127)
        self.assertEqual([("ledger", 127)], self.failures())

    def test_fails_without_an_exit_code_when_no_window_appears_but_a_late_one_counts(self):
        self.launch("slow")
        self.exit("slow", 0)
        self.wait(START_TIMEOUT - 1)
        self.assertTrue(self.applications.is_busy())
        self.wait(1)
        self.assertEqual([("slow", None)], self.failures())
        self.assertFalse(self.applications.is_busy())
        self.open(10, "slow")
        self.expect(running=["slow"])

    def test_a_new_window_of_a_running_process_goes_to_the_launch_that_waits(self):
        writer = self.start("writer", 10, "writer")
        self.launch("calc")
        calc = self.open(10, "writer", "calc")
        self.exit("calc", 0)
        self.assertEqual(calc.id, self.applications.main_window("calc"))
        self.close(writer)
        self.wait(CLOSE_DELAY)
        self.expect(running=["calc"])
        self.open(10, "writer", "options")
        self.expect(running=["calc"])

    def test_a_dialog_stays_with_its_main_window_while_another_launch_waits(self):
        editor = self.start("editor", 10)
        self.launch("slow")
        self.open(10, "editor", parent=editor.id)
        self.expect(starting=["slow"], running=["editor"])
        self.assertEqual(editor.id, self.applications.main_window("editor"))

    def test_a_wrong_guess_is_corrected_by_the_real_window(self):
        self.start("editor", 10)
        self.launch("slow")
        guessed = self.open(10, "editor")
        self.close(self.open(11, "slow", "slow"))
        self.exit("slow", 0)
        self.wait(CLOSE_DELAY)
        self.expect(running=["editor"])
        self.assertEqual(guessed.id, self.applications.main_window("editor"))

    def test_a_wrong_guess_does_not_hide_a_failure(self):
        self.launch("ledger")
        self.open(10, None)
        self.exit("ledger", 3)
        self.assertEqual([("ledger", 3)], self.failures())
        self.expect()

    def test_windows_without_a_pid_go_by_their_names(self):
        self.launch("ledger", "/opt/bin/ledger")
        self.launch("clock", "xclock")
        first = self.open(None, None, "xclock")
        self.expect(starting=["ledger"], running=["clock"])
        self.open(None, None, "tk")
        self.open(None, None, "xclock")
        self.close(first)
        self.wait(LOADING_DELAY)
        self.expect(running=["ledger", "clock"])

    def test_a_tab_in_an_existing_window_runs_as_long_as_that_window(self):
        browser = self.start("wiki", 10, "firefox-esr")
        self.start("editor", 11)
        self.launch("mail", "/usr/bin/firefox https://mail.example.com")
        self.exit("mail", 0)
        self.wait(REUSE_DELAY)
        self.assertEqual(browser.id, self.applications.main_window("mail"))
        self.wait(START_TIMEOUT)
        self.expect(running=["wiki", "editor", "mail"])
        self.close(browser)
        self.wait(CLOSE_DELAY)
        self.expect(running=["editor"])
        self.assertEqual([], self.failures())

    def test_a_slow_window_replaces_the_assumed_tab(self):
        self.start("writer", 10, "libreoffice")
        self.launch("calc", "libreoffice --calc")
        self.exit("calc", 0)
        self.wait(REUSE_DELAY)
        self.close(self.open(10, "writer", "libreoffice"))
        self.wait(CLOSE_DELAY)
        self.expect(running=["writer"])

    def test_a_gap_after_a_splash_screen_is_not_a_close(self):
        self.close(self.start("ledger", 10, "splash"))
        self.wait(LOADING_DELAY - 1)
        self.expect(running=["ledger"])
        self.assertTrue(self.applications.is_busy())
        self.open(11, "ledger")
        self.wait(START_TIMEOUT)
        self.expect(running=["ledger"])

    def test_a_gap_after_a_slow_login_is_not_a_close(self):
        self.launch("ledger")
        login = self.open(10, "ledger", fixed_size=True)
        self.wait(START_TIMEOUT)
        self.close(login)
        self.wait(LOADING_DELAY - 1)
        self.expect(running=["ledger"])
        self.wait(1)
        self.expect()

    def test_an_application_that_exits_is_not_taken_to_be_loading(self):
        self.close(self.start("editor", 10))
        self.exit("editor", 0)
        self.wait(CLOSE_DELAY)
        self.expect()

    def test_a_program_takes_the_place_of_its_launcher(self):
        launcher = self.start("ledger", 10, "launcher")
        self.wait(START_TIMEOUT)
        self.open(11, "ledger")
        self.close(launcher)
        self.wait(START_TIMEOUT)
        self.expect(running=["ledger"])

    def test_another_program_opened_from_within_keeps_only_the_session(self):
        terminal = self.start("terminal", 10, "xterm")
        self.open(11, "terminal", "browser")
        self.wait(HANDOVER_TIME + 1)
        self.close(terminal)
        self.exit("terminal", 0)
        self.wait(CLOSE_DELAY)
        self.open(11, "terminal", "browser")
        self.expect()
        self.assertTrue(self.applications.is_busy())

    def test_the_number_of_applications_is_limited(self):
        for number in range(MAX_IDS):
            self.launch(f"app-{number}")
        self.assertFalse(self.launch("extra"))
        self.assertEqual([("extra", None)], self.failures())
        self.exit("app-0", 1)
        self.assertTrue(self.launch("extra"))
