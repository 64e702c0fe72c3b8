"""The lines that helper and agent exchange."""

import json
import unittest

from usher_session.messages import failure_text
from usher_session.protocol import MAX_LINE_BYTES, Failure, Request, State, encode_state, parse_request


class ProtocolTest(unittest.TestCase):
    def test_ignores_unknown_keys(self):
        line = b'{"type":"application","launch":"1-0","resource":"editor","command":"mousepad","new":[1]}'
        self.assertEqual(Request("application", "1-0", "editor", "editor", "mousepad"), parse_request(line))

    def test_ignores_what_is_not_a_request(self):
        for line in (b"", b"\xff", b"[]", b"[" * 60000, b'{"type":[]}', b'{"type":"scale","launch":"1"}',
                     b'{"type":"none","launch":1}', b'{"type":"raise","launch":"1"}', b'{"type":"no-launch"}',
                     b'{"type":"application","launch":"1","resource":"editor"}'):
            with self.subTest(line=line[:60]):
                self.assertIsNone(parse_request(line))

    def test_advises_another_attempt_only_if_the_application_may_be_there(self):
        for cause, exit_code, advice in (("", 1, "Try again"), ("", 127, "not installed"), ("new", 1, "Try again"),
                                         ("not-installed", 1, "not installed"), ("outdated-host", 127, "log off")):
            with self.subTest(cause=cause, exit_code=exit_code):
                request = parse_request(json.dumps(
                    {"type": "application", "launch": "1-0", "resource": "a", "command": "a", "failureCause": cause}
                ).encode())
                self.assertIn(advice, failure_text("A", Failure(request, exit_code, "").cause(), "en"))

    def test_the_largest_state_is_within_the_limits(self):
        ids = ["x" * 128] * 200
        line = encode_state(State(10, "1", ids, ids, Failure(Request("application"), 1, "\0\ud800a" + "😀" * 999)))
        self.assertLess(len(line), MAX_LINE_BYTES)
        self.assertEqual(128, len(json.loads(line)["running"]))
        self.assertEqual("a" + "😀" * 127, json.loads(line)["failure"]["error"])
