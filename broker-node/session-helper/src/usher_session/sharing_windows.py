"""The command lines of the question and the notice of screen sharing, for gxmessage or else zenity."""

import re
import shutil
import subprocess
import time

from . import FOLDER
from .sharing_texts import Texts

ALLOW = 10
_WINDOW_TIMEOUT = 10.0


def environment() -> dict[str, str]:
    """The theme is made for gxmessage. zenity's exit code for "yes" would be 0, which proves no consent."""
    if _has_gxmessage():
        return {"GTK_THEME": "Usher", "XDG_DATA_DIRS": f"{FOLDER}:/usr/local/share:/usr/share"}
    return {"ZENITY_OK": str(ALLOW)}


def question(texts: Texts, text: str) -> list[str]:
    """Typing must not answer it. gxmessage takes no focus, and zenity has it only until it is placed."""
    if _has_gxmessage():
        buttons = f"{texts.decline}:1,{texts.allow}:{ALLOW}"
        return _gxmessage(texts.question_title, text, ["-buttons", buttons, "-center", "-geometry", "520x200"])
    return _zenity(texts.question_title, text, [
        "--question", "--default-cancel", f"--ok-label={texts.allow}", f"--cancel-label={texts.decline}",
        "--width=520"])


def notice(texts: Texts, text: str) -> list[str]:
    if _has_gxmessage():
        return _gxmessage(texts.notice_title, text, ["-buttons", f"{texts.stop}:0", "-geometry", "400x120-0+0"])
    return _zenity(texts.notice_title, text, ["--info", f"--ok-label={texts.stop}", "--width=400"])


def place(window: "subprocess.Popen[bytes]", variables: dict[str, str], is_notice: bool) -> None:
    """Waits for zenity's window, keeps it on top, and gives the keyboard back."""
    def run(*command: str) -> str:
        return subprocess.run(command, env=variables, capture_output=True, text=True, errors="replace",
                              timeout=_WINDOW_TIMEOUT, check=False).stdout

    if _has_gxmessage():
        return
    focused = re.findall("0x[1-9a-f][0-9a-f]*", run("xprop", "-root", "_NET_ACTIVE_WINDOW"))
    deadline = time.monotonic() + _WINDOW_TIMEOUT
    while window.poll() is None:
        if own := re.search(rf"^(\S+) +\S+ +{window.pid} ", run("wmctrl", "-lp"), re.MULTILINE):
            if focused:
                run("wmctrl", "-i", "-a", focused[0])
            run("wmctrl", "-i", "-r", own[1], "-b", "add,above,sticky")
            if is_notice:
                run("wmctrl", "-i", "-r", own[1], "-e", "0,0,0,-1,-1")
            return
        if time.monotonic() > deadline:
            raise OSError("the window manager does not show zenity's window")
        time.sleep(0.05)


def _has_gxmessage() -> bool:
    return shutil.which("gxmessage") is not None


def _gxmessage(title: str, text: str, options: list[str]) -> list[str]:
    # The blank keeps a name that begins with a hyphen from being read as an option.
    return ["gxmessage", "-name", "usher-message", "-title", title, "-ontop", "-sticky", "-nofocus", "-wrap",
            "-font", "Sans 11", *options, f" {text}" if text.startswith("-") else text]


def _zenity(title: str, text: str, options: list[str]) -> list[str]:
    return ["zenity", *options, "--no-markup", f"--title={title}", f"--text={text}"]
