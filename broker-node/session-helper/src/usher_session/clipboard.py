"""The text on the display's clipboard, for a tab whose host has an xrdp that would change it (helper-clipboard.js)."""

import shutil
import subprocess
import time

from .processes import COMMAND_TIMEOUT

# xclip hands over more than 1 MiB in parts, and meanwhile leaves the requests of other programs unanswered.
MAX_PASTED_BYTES = 1_000_000
MAX_COPIED_BYTES = 10_000_000

# A program that owns the clipboard may never answer.
_XCLIP = ["timeout", str(COMMAND_TIMEOUT), "xclip", "-selection", "clipboard"]


class TooLong(OSError):
    pass


def is_available() -> bool:
    return shutil.which("xclip") is not None


def read_text() -> bytes:
    """Returns UTF-8."""
    with subprocess.Popen(
            [*_XCLIP, "-out"], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as xclip:
        assert xclip.stdout is not None
        text = xclip.stdout.read(MAX_COPIED_BYTES + 1)
    if len(text) > MAX_COPIED_BYTES:
        raise TooLong
    if xclip.returncode != 0:
        raise OSError(f"cannot read the clipboard: xclip exited with {xclip.returncode}")
    try:
        text.decode()
    except UnicodeDecodeError:
        # The only encoding that old programs offer.
        return text.decode("latin-1").encode()
    return text


def write_text(text: bytes) -> None:
    """Returns when programs get this text."""
    if len(text) > MAX_PASTED_BYTES:
        raise TooLong
    subprocess.run([*_XCLIP, "-in"], input=text, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    # xclip leaves a child behind, which takes the clipboard a moment later.
    deadline = time.monotonic() + COMMAND_TIMEOUT
    while not _holds(text):
        if time.monotonic() > deadline:
            raise OSError("xclip has not taken the clipboard")
        time.sleep(0.01)


def _holds(text: bytes) -> bool:
    try:
        return read_text() == text
    except OSError:  # The previous owner has no text.
        return False
