"""One PAM transaction. The modules for Kerberos, keyrings and encrypted homes need the password in the session's."""

import ctypes
import itertools
import os
import pwd
import subprocess

from pam_helper import (
    DISALLOW_NULL_AUTHTOK, ITEM_FAIL_DELAY, ITEM_TTY, ITEM_USER, NO_DELAY, PROMPT_ECHO_OFF, SUCCESS, Dialog, libpam)

ITEM_RHOST = 4
ESTABLISH_CRED = 2
DELETE_CRED = 4
ONE_TIME = b"usher-once-"
# With a remote host and no seat, GNOME starts without a screen of its own.
REMOTE_HOST = b"127.0.0.1"
# GNOME takes the package's defaults for "Usher" in these sessions only.
SESSION = ("XDG_SESSION_TYPE=wayland", "XDG_SESSION_CLASS=user", "XDG_SESSION_DESKTOP=gnome",
           "XDG_CURRENT_DESKTOP=Usher:GNOME")

libpam.pam_getenvlist.restype = ctypes.POINTER(ctypes.c_char_p)


class Refusal(Exception):
    def __init__(self, word: bytes, why: str) -> None:
        """The word is for the agent."""
        super().__init__(why)
        self.word = word


class Login:
    def __init__(self, service: str, account: pwd.struct_passwd, password: bytes) -> None:
        self.account = account
        self._handle = ctypes.c_void_p()
        self._dialog = Dialog(os.fsencode(account.pw_name), password)
        self._authenticate(service.encode())
        if _has_desktop(account.pw_uid):
            raise Refusal(b"other-desktop", "the user has another desktop on this host, and GNOME allows only one")
        self._open()
        self.variables = self._environment()

    def _require(self, status: int, word: bytes) -> None:
        if status != SUCCESS:
            raise Refusal(word, libpam.pam_strerror(self._handle, status).decode())

    def _authenticate(self, service: bytes) -> None:
        name, talk = os.fsencode(self.account.pw_name), self._dialog.conversation
        self._require(libpam.pam_start(service, name, ctypes.byref(talk), ctypes.byref(self._handle)), b"failed")
        for item, value in ((ITEM_FAIL_DELAY, NO_DELAY), (ITEM_TTY, service), (ITEM_RHOST, REMOTE_HOST)):
            libpam.pam_set_item(self._handle, item, value)
        self._require(libpam.pam_authenticate(self._handle, DISALLOW_NULL_AUTHTOK), b"denied")
        self._require(libpam.pam_acct_mgmt(self._handle, DISALLOW_NULL_AUTHTOK), b"denied")
        accepted = ctypes.c_char_p()
        libpam.pam_get_item(self._handle, ITEM_USER, ctypes.byref(accepted))
        if accepted.value != name:
            raise Refusal(b"denied", "PAM has accepted another account than that of the ticket")

    def _open(self) -> None:
        for variable in SESSION:
            libpam.pam_putenv(self._handle, variable.encode())
        # Before PAM, which may add groups.
        os.initgroups(self.account.pw_name, self.account.pw_gid)
        # Its result is that of the password's modules, which a one-time password has skipped.
        libpam.pam_setcred(self._handle, ESTABLISH_CRED)
        self._require(libpam.pam_open_session(self._handle, 0), b"failed")

    def _environment(self) -> dict[str, str]:
        account = self.account
        variables = {
            "HOME": account.pw_dir, "USER": account.pw_name, "LOGNAME": account.pw_name,
            "SHELL": account.pw_shell or "/bin/sh", "PATH": "/usr/local/bin:/usr/bin:/bin", "LANG": "C.UTF-8",
            "DBUS_SESSION_BUS_ADDRESS": f"unix:path=/run/user/{account.pw_uid}/bus"}
        for entry in itertools.takewhile(bool, libpam.pam_getenvlist(self._handle)):
            name, _, value = os.fsdecode(entry).partition("=")
            variables[name] = value
        return variables

    def take_password(self) -> bytes:
        """Returns the password once; nothing for a one-time password."""
        password = self._dialog.answers.pop(PROMPT_ECHO_OFF)
        return b"" if password.startswith(ONE_TIME) else password

    def become_user(self) -> None:
        """For a child, before its program starts."""
        os.setgid(self.account.pw_gid)
        os.setuid(self.account.pw_uid)
        os.setsid()

    def close(self) -> None:
        libpam.pam_close_session(self._handle, 0)
        libpam.pam_setcred(self._handle, DELETE_CRED)
        libpam.pam_end(self._handle, SUCCESS)


def _has_desktop(uid: int) -> bool:
    """loginctl fails for a user who is not logged on, and for a session that has just ended."""
    def ask(*question: str) -> list[str]:
        return subprocess.run(["loginctl", "--value", *question], capture_output=True, text=True).stdout.split()
    sessions = (ask("show-session", "--property=Type", "--property=State", session)
                for session in ask("show-user", "--property=Sessions", str(uid)))
    return any({"wayland", "x11"} & set(values) and "closing" not in values for values in sessions)
