"""The share-screen script on a virtual X server, with the test in the roles of the agent and the helper's client."""

import hashlib
import socket
import ssl
import subprocess

from harness import FOLDER, TIMEOUT, DisplayTest, until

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


class ShareScreenTest(DisplayTest):
    def share(self, seconds=TIMEOUT):
        self.sharing = self.spawn(
            [FOLDER / "share-screen", "view", self.home, str(seconds)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, encoding="utf-8")
        self.sharing.stdin.write("Jürgen\n")
        self.sharing.stdin.flush()

    def outcome(self):
        return self.sharing.stdout.readline().strip()

    def connect(self):
        self.script("gxmessage", AGREE)
        self.env["PATH"] = f"{self.home}:{self.env['PATH']}"
        self.share()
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
        self.assertEqual(b"", client.recv(1))
        self.assertEqual(0, self.sharing.wait(TIMEOUT))

    def test_closing_the_question_declines(self):
        self.spawn(["openbox"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        until(lambda: self.run_tool("wmctrl", "-m"), "openbox runs")
        self.share()
        self.run_tool("wmctrl", "-i", "-c", self.window("usher-message"))
        self.assertEqual("declined", self.outcome())

    def test_silence_is_no_consent(self):
        self.share(seconds=0.2)
        self.assertEqual("unanswered", self.outcome())

    def test_a_display_that_cannot_be_opened_is_no_answer_of_the_user(self):
        self.env["DISPLAY"] = ""
        self.share()
        self.assertEqual("failed the question could not be shown on the user's display", self.outcome())

    def test_names_the_missing_package(self):
        self.env["PATH"] = self.path_with("gxmessage", "python3")
        self.assertEqual(
            "failed install these packages on the host: freerdp2-shadow-x11\n",
            self.run_tool(FOLDER / "share-screen", "view", self.home, "1"))
