"""Files, printouts and the clipboard, with the test in the roles of xrdp-chansrv, the page and CUPS."""

import io
import json
import os
import socket
import struct
import subprocess
import time
from unittest import mock

from harness import TIMEOUT, HelperTest, until
from usher_session.clipboard import MAX_COPIED_BYTES, MAX_PASTED_BYTES
from usher_session.print_backend import FAILURE_MARKER, save
from usher_session.printouts import SAVED, TAB_TIMEOUT, Printouts
from usher_session.chansrv import Chansrv
from usher_session.tab_channel import CONTROL, COPY, FROM_HOST, KEY_TIMEOUT, PASTE, TO_HOST, TabChannel
from usher_session.user_files import ABANDONED_AFTER, PRINTOUTS, UPLOADS

OLD_REQUEST = struct.pack("<III5sI", 21, 0, 5, b"usher", 0)


class TabTest(HelperTest):
    def connect(self, is_old=True):
        sockets = self.home / ".xrdp"
        sockets.mkdir()
        self.env["XRDP_SOCKET_PATH"] = str(sockets)
        with socket.create_server(str(sockets / f"xrdpapi_{self.display}"), family=socket.AF_UNIX) as chansrv:
            chansrv.settimeout(TIMEOUT)
            self.start()
            with chansrv.accept()[0] as trial, trial.makefile("rb") as request:
                self.assertEqual(OLD_REQUEST, request.read())
                trial.sendall(bytes(4 if is_old else 0))
            self.channel = self.enter(chansrv.accept()[0])
        self.channel.settimeout(TIMEOUT)
        self.replies = self.enter(self.channel.makefile("rb"))
        expected = OLD_REQUEST if is_old else struct.pack("=III372s", 1, 0, 0, b"usher")
        self.assertEqual(expected, self.replies.read(len(expected)))
        self.channel.sendall(bytes(4))
        return self.reply()

    def reply(self):
        _, length = struct.unpack("<4sI", self.replies.read(8))
        line, _, self.data = self.replies.read(length).partition(b"\n")
        fields = json.loads(line)
        self.token = fields.pop("token").encode()
        return fields

    def encode(self, kind, data=b"", key=None, **fields):
        body = json.dumps(fields).encode() + b"\n" + data
        return struct.pack("<H16sI", kind, key.encode() if key else self.token, len(body)) + body

    def ask(self, kind, data=b"", **fields):
        self.channel.sendall(self.encode(kind, data, **fields))
        return self.reply()

    def print(self, title, content=b"%PDF-1.7", has_more=lambda: False):
        save(io.BytesIO(content), title, self.home, self.home, has_more)

    def test_uploads_stay_in_their_folder_replace_nothing_and_leave_no_parts(self):
        self.connect()
        (self.home / UPLOADS).mkdir()
        (self.home / UPLOADS / "link").symlink_to(self.home / "elsewhere")
        names = [("a.txt", "a.txt"), ("a.txt", "a (2).txt"), ("../b\n", "_b_"), ("..", "file"), ("link", "link (2)"),
                 ("日" * 200 + ".txt", "日" * 78 + ".txt")]
        for name, expected in names:
            self.ask(TO_HOST, type="begin-upload", upload=expected, size=1)
            saved = self.ask(TO_HOST, expected.encode(), type="write", upload=expected, offset=0, name=name)
            self.assertEqual(expected, saved["name"])
        gap = {"type": "write", "upload": "x", "offset": 9}
        for last, reply in (({"type": "cancel"}, {}), (gap, {"error": "failed"})):
            self.ask(TO_HOST, type="begin-upload", upload="x", size=9)
            self.assertEqual({}, self.ask(TO_HOST, b"part", type="write", upload="x", offset=0))
            self.assertEqual(reply, self.ask(TO_HOST, **last))
            found = {file.name: file.read_bytes() for file in (self.home / UPLOADS).iterdir() if file.exists()}
            self.assertEqual({expected: expected.encode() for _, expected in names}, found)

    def test_an_upload_goes_on_where_it_stopped_and_is_saved_once(self):
        self.connect()
        begin = {"type": "begin-upload", "upload": "1", "size": 6}
        key = self.ask(TO_HOST, **begin)["key"]
        self.channel.sendall(b"".join(self.encode(TO_HOST, b"ab", key, offset=offset) for offset in (0, 2)))
        self.assertEqual([{}, {}], [self.reply(), self.reply()])
        self.assertEqual([], list((self.home / UPLOADS).glob("[!.]*")))

        resumed = self.ask(TO_HOST, **begin)
        self.assertEqual(4, resumed["offset"])
        self.assertEqual({"name": "a"}, self.ask(TO_HOST, b"cd", key=resumed["key"], offset=4, name="a"))
        self.assertEqual("a", self.ask(TO_HOST, **begin)["name"])
        self.assertEqual({"a": b"ababcd"}, {file.name: file.read_bytes() for file in (self.home / UPLOADS).iterdir()})

    def test_an_upload_that_cannot_fit_is_refused_at_once_and_abandoned_ones_are_deleted(self):
        self.connect()
        (self.home / UPLOADS).mkdir()
        for name, age in ((".incomplete-old", ABANDONED_AFTER + 9), (".incomplete-new", 0), ("old", 10 ** 8)):
            (self.home / UPLOADS / name).touch()
            os.utime(self.home / UPLOADS / name, (0, time.time() - age))
        self.assertEqual({"error": "full"}, self.ask(TO_HOST, type="begin-upload", upload="1", size=2 ** 60))
        self.assertEqual({".incomplete-new", "old"}, {file.name for file in (self.home / UPLOADS).iterdir()})

    def test_a_key_is_good_for_one_file_and_one_direction(self):
        self.connect()
        for name in ("offered", "other"):
            (self.home / name).write_text(name)
        read = self.ask(FROM_HOST, type="begin-download", path=["offered"])["key"]
        self.ask(FROM_HOST, key=read, type="list", path=["other"], offset=1, length=3)
        self.assertEqual(b"ffe", self.data)
        write = self.ask(TO_HOST, type="begin-upload", upload="1", size=0)["key"]
        self.assertEqual({"name": "new"}, self.ask(TO_HOST, key=write, offset=0, name="new"))
        self.assertEqual({"error": "failed"}, self.ask(TO_HOST, key=write, upload=None, offset=0, name="second"))

        self.channel.sendall(self.encode(FROM_HOST, key=write, offset=0))
        self.assertRaises(ConnectionResetError, self.replies.read, 1)

    def test_the_token_changes_with_a_request_that_has_a_key(self):
        self.connect()
        key = self.ask(TO_HOST, type="begin-upload", upload="1", size=0)["key"]
        self.channel.sendall(self.encode(TO_HOST, key=key, offset=0) + self.encode(FROM_HOST, type="list", path=[]))
        self.assertEqual({}, self.reply())
        self.assertRaises(ConnectionResetError, self.replies.read, 1)

    def test_a_key_expires_when_it_is_not_used(self):
        channel = TabChannel(Chansrv(self.home / "api"), self.fail)
        key, now = channel.grant(FROM_HOST, {"type": "read"}).encode(), time.monotonic()
        for step in (1, 2):
            with mock.patch("time.monotonic", return_value=now + step * (KEY_TIMEOUT - 1)):
                self.assertEqual({"type": "read"}, channel._use_key(FROM_HOST, key))
        with mock.patch("time.monotonic", return_value=now + 3 * KEY_TIMEOUT):
            self.assertRaises(ValueError, channel._use_key, FROM_HOST, key)

    def test_only_visible_files_of_the_home_folder_can_be_read(self):
        self.connect()
        (self.home / "work").mkdir()
        os.mkfifo(self.home / "work/pipe")
        for name in ("notes", ".key"):
            (self.home / "work" / name).write_text("text")
        self.assertEqual([{"name": "notes", "isFolder": False, "size": 4}],
                         self.ask(FROM_HOST, type="list", path=["work"])["entries"])
        self.ask(FROM_HOST, type="read", path=["work", "notes"], offset=1, length=9)
        self.assertEqual(b"ext", self.data)
        for path in (["work", ".key"], ["work", "pipe"], ["..", self.home.name, "desktop"], [f"{self.home}/desktop"]):
            reply = self.ask(FROM_HOST, type="read", path=path, offset=0, length=9)
            self.assertEqual({"error": "denied"}, reply, path)

    def test_text_reaches_the_clipboard_and_leaves_it_up_to_the_limits(self):
        self.assertTrue(self.connect()["status"]["hasClipboard"])
        self.assertEqual({"error": "failed"}, self.ask(COPY))
        text = "😀".encode() * (MAX_PASTED_BYTES // 4)
        self.assertEqual({}, self.ask(PASTE, text))
        self.assertEqual({"error": "too-long"}, self.ask(PASTE, text + b"!"))
        self.assertTrue(text.decode() == self.run_tool("xclip", "-selection", "clipboard", "-out"))

        for copied, reply, data in ((b"Gr\xfc\xdfe", {}, "Grüße".encode()),
                                    (b"x" * (MAX_COPIED_BYTES + 1), {"error": "too-long"}, b"")):
            subprocess.run(["xclip", "-selection", "clipboard"], input=copied, env=self.env, stderr=subprocess.DEVNULL)
            until(lambda: (self.ask(COPY), self.data) == (reply, data), f"the helper answers {reply}")

    def test_a_request_has_only_the_effect_that_the_gateway_sees(self):
        self.print("Salaries")
        status = self.connect()["status"]
        self.assertNotIn("Salaries", str(status))
        read = {"type": "read", "path": [PRINTOUTS, "Salaries.pdf"], "offset": 0, "length": 9}
        write = {"type": "begin-upload", "upload": "new", "size": 0}
        for kind, request in ((CONTROL, read), (TO_HOST, read), (CONTROL, write), (FROM_HOST, write)):
            self.assertEqual({"error": "failed"}, self.ask(kind, **request))

        self.channel.sendall(self.encode(CONTROL, type="acknowledge") + self.encode(FROM_HOST, **read))
        self.assertEqual({}, self.reply())
        self.assertRaises(ConnectionResetError, self.replies.read, 1)

    def test_a_newer_xrdp_gets_its_own_request_for_the_channel(self):
        self.connect(is_old=False)
        self.assertEqual({}, self.ask(CONTROL, type="acknowledge"))

    def test_the_socket_of_another_user_gets_nothing(self):
        server = self.enter(socket.create_server(str(self.home / "api"), family=socket.AF_UNIX))
        with mock.patch("os.getuid", return_value=os.getuid() + 1), self.assertLogs():
            TabChannel(Chansrv(self.home / "api"), self.fail).announce({})
        self.assertEqual(b"", self.enter(server.accept()[0]).recv(1))

    def test_a_job_with_a_second_document_is_not_saved(self):
        with self.assertRaisesRegex(ValueError, "more than one document"):
            self.print("Letter", has_more=lambda: True)
        self.assertEqual([], list((self.home / PRINTOUTS).iterdir()))
        self.assertTrue((self.home / FAILURE_MARKER).exists())

    def test_the_user_is_told_about_a_printout_only_if_no_tab_has_seen_it(self):
        shown = []
        printouts = Printouts(self.home, self.home, shown.append)
        for number, name in enumerate(("Letter.pdf", "Letter (2).pdf"), start=1):
            self.print("Letter")
            for path in (self.home / PRINTOUTS, self.home / PRINTOUTS / name):
                os.utime(path, (number, number))
            printouts.poll(0)
            if number == 1:
                printouts.seen_by_tab()
            printouts.poll(TAB_TIMEOUT)
            self.assertEqual([] if number == 1 else [SAVED], shown)

    def test_the_user_is_told_about_a_failed_job(self):
        self.script("gxmessage", "cat >message")
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.start()
        self.assertRaises(ValueError, self.print, "Letter", b"plain text")
        self.assertIn("could not be printed", self.read("message"))
