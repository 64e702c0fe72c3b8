"""Runs one PAM transaction for the agent, so that a module that crashes or hangs takes only this process with it.

Standard input has five fields, separated by zero bytes: the folder of the rules (empty for the system's), the service,
the account, the password, and a new password in case that has expired. Without a password only account management runs.
Standard output gets PAM's status, a blank, and then the account's name after a success, or PAM's description of the
failure. A new password that is refused leaves the status at NEW_AUTHTOK_REQD.

Needs Python 3.6, and nothing but its standard library.
"""

import ctypes
import os
import re
import resource
import signal
import sys
from typing import Any, List, Tuple

SUCCESS = 0
BUF_ERR = 5
NEW_AUTHTOK_REQD = 12
CONV_ERR = 19
ITEM_USER = 2
ITEM_TTY = 3
ITEM_FAIL_DELAY = 10
PROMPT_ECHO_OFF = 1
PROMPT_ECHO_ON = 2
ERROR_MSG = 3
TEXT_INFO = 4
MAX_MESSAGES = 32
# Without it, pam_unix with nullok takes any password for an account that has none.
DISALLOW_NULL_AUTHTOK = 1
# With it, root is asked for the old password and held to the rules for new ones, as the user would be.
CHANGE_EXPIRED_AUTHTOK = 0x20
# Modules ask for the old and the new password in any order. They ask in English, since this process sets no locale.
ASKS_FOR_NEW = re.compile(rb"new|again|re-?(type|enter)", re.IGNORECASE)
# The agent ends this process much earlier, unless it has died itself.
LONGEST_LIFE_SECONDS = 60


class Message(ctypes.Structure):
    _fields_ = [("style", ctypes.c_int), ("text", ctypes.c_char_p)]


class Response(ctypes.Structure):
    _fields_ = [("text", ctypes.c_void_p), ("status", ctypes.c_int)]


Converse = ctypes.CFUNCTYPE(
    ctypes.c_int,
    ctypes.c_int,
    ctypes.POINTER(ctypes.POINTER(Message)),
    ctypes.POINTER(ctypes.POINTER(Response)),
    ctypes.c_void_p,
)
FailDelay = ctypes.CFUNCTYPE(None, ctypes.c_int, ctypes.c_uint, ctypes.c_void_p)


class Conversation(ctypes.Structure):
    _fields_ = [("function", Converse), ("data", ctypes.c_void_p)]


# Brokers delay refusals; here a delay would only keep others waiting.
NO_DELAY = FailDelay(lambda status, microseconds, data: None)

libc = ctypes.CDLL(None)
libc.calloc.restype = ctypes.POINTER(Response)
libc.calloc.argtypes = [ctypes.c_size_t, ctypes.c_size_t]
libc.strdup.restype = ctypes.c_void_p
# Global, because some modules use its functions without linking to it.
libpam = ctypes.CDLL("libpam.so.0", ctypes.RTLD_GLOBAL)
libpam.pam_strerror.restype = ctypes.c_char_p


class Dialog:
    """Answers prompts as xrdp does, and keeps what the modules say about a new password."""

    def __init__(self, account: bytes, password: bytes) -> None:
        self.answers = {PROMPT_ECHO_OFF: password, PROMPT_ECHO_ON: account}
        self.new_password = b""
        self.remarks: List[bytes] = []
        self.conversation = Conversation(Converse(self.respond), None)

    def respond(self, count: int, messages: Any, result: Any, data: Any) -> int:
        if not 1 <= count <= MAX_MESSAGES:
            return CONV_ERR
        responses = libc.calloc(count, ctypes.sizeof(Response))
        if not responses:
            return BUF_ERR
        for i in range(count):
            style, text = messages[i].contents.style, messages[i].contents.text or b""
            # PAM frees the responses.
            if style == PROMPT_ECHO_OFF and self.new_password and ASKS_FOR_NEW.search(text):
                responses[i].text = libc.strdup(self.new_password)
                self.remarks.clear()
            elif style in self.answers:
                responses[i].text = libc.strdup(self.answers[style])
            elif style in (ERROR_MSG, TEXT_INFO):
                self.remarks.append(text)
        result[0] = responses
        return SUCCESS


def change(handle: ctypes.c_void_p, dialog: Dialog, new_password: bytes) -> bytes:
    """Returns why the new password was refused, on one line; nothing if it was taken."""
    dialog.new_password = new_password
    dialog.remarks.clear()
    status = libpam.pam_chauthtok(handle, CHANGE_EXPIRED_AUTHTOK)
    if status == SUCCESS:
        return b""
    return b" ".join(b" ".join(dialog.remarks).split()) or bytes(libpam.pam_strerror(handle, status))


def transact(folder: bytes, service: bytes, account: bytes, password: bytes, new_password: bytes) -> Tuple[int, bytes]:
    handle = ctypes.c_void_p()
    dialog = Dialog(account, password)
    talk = dialog.conversation
    if folder:
        status = libpam.pam_start_confdir(service, account, ctypes.byref(talk), folder, ctypes.byref(handle))
    else:
        status = libpam.pam_start(service, account, ctypes.byref(talk), ctypes.byref(handle))
    if status != SUCCESS:
        sys.exit("PAM did not start, error {}".format(status))
    libpam.pam_set_item(handle, ITEM_FAIL_DELAY, NO_DELAY)
    # As xrdp does, so that rules of pam_access and pam_time apply alike.
    libpam.pam_set_item(handle, ITEM_TTY, service)
    if password:
        status = libpam.pam_authenticate(handle, DISALLOW_NULL_AUTHTOK)
    if status == SUCCESS:
        status = libpam.pam_acct_mgmt(handle, DISALLOW_NULL_AUTHTOK)
    refusal = b""
    if status == NEW_AUTHTOK_REQD and password and new_password:
        refusal = change(handle, dialog, new_password)
        status = status if refusal else SUCCESS
    elif status == SUCCESS and new_password:
        status, refusal = NEW_AUTHTOK_REQD, b"The current password has not expired."
    user = ctypes.c_char_p()
    if status == SUCCESS:
        status = libpam.pam_get_item(handle, ITEM_USER, ctypes.byref(user))
    text = (user.value or b"") if status == SUCCESS else refusal or libpam.pam_strerror(handle, status)
    libpam.pam_end(handle, status)
    return status, text


def main() -> None:
    # A core file would hold the password.
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    signal.alarm(LONGEST_LIFE_SECONDS)
    # What a module prints must not pass for the verdict.
    verdict = os.dup(1)
    os.dup2(2, 1)
    os.write(verdict, b"%d %s" % transact(*sys.stdin.buffer.read().split(b"\0")))


if __name__ == "__main__":
    main()
