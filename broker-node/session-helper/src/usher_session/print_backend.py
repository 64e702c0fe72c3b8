"""The CUPS backend: saves a job in its owner's home folder, where the owner's session helpers find it."""

import contextlib
import os
import pwd
import shutil
import signal
import sys
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

from .user_files import PRINTOUTS, NewFile

# In the user's runtime folder, which has room even if the home folder is full.
FAILURE_MARKER = "usher-print-failed"

_PDF = b"%PDF-"
# Keeps this job in CUPS. Most other exit codes would stop the queue for all users.
_HOLD_JOB = 3


def main(arguments: list[str]) -> int:
    """Takes job, user, title, copies, options and perhaps a file. Without arguments, CUPS asks for devices."""
    if len(arguments) < 5:
        return 0
    # CUPS cancels a job with this signal, and the exception deletes the incomplete file.
    signal.signal(signal.SIGTERM, lambda _number, _frame: sys.exit(0))
    try:
        if "CLASS" in os.environ:
            raise ValueError("this printer cannot be in a class, which may not authenticate users")
        user = pwd.getpwnam(arguments[1])
        second_document = Path(os.environ["CUPS_REQUESTROOT"]) / f"d{int(arguments[0]):05}-002"
        with open(arguments[5], "rb") if len(arguments) > 5 else sys.stdin.buffer as job:
            os.initgroups(user.pw_name, user.pw_gid)
            os.setgid(user.pw_gid)
            # Only root can look into the spool, and CUPS accepts further documents even while it prints a job.
            os.setresuid(user.pw_uid, user.pw_uid, 0)
            save(job, arguments[2], Path(user.pw_dir), Path(f"/run/user/{user.pw_uid}"),
                 lambda: exists_for_root(second_document))
    except (OSError, KeyError, ValueError) as error:
        # All users can read the printer's state, so the file's name is left out.
        print("ERROR: cannot save the job:", error.strerror if isinstance(error, OSError) else error, file=sys.stderr)
        return _HOLD_JOB
    return 0


def exists_for_root(path: Path) -> bool:
    user = os.geteuid()
    os.seteuid(0)
    try:
        return path.exists()
    finally:
        os.seteuid(user)


def save(job: BinaryIO, title: str, home: Path, runtime: Path, has_more: Callable[[], bool]) -> None:
    try:
        if job.read(len(_PDF)) != _PDF:
            raise ValueError("it is not a PDF, and CUPS did not convert it")
        with contextlib.closing(NewFile(home / PRINTOUTS)) as file:
            file.content.write(_PDF)
            shutil.copyfileobj(job, file.content)
            # Some versions of CUPS let another user add one. Joined PDFs would show only the last, too.
            if has_more():
                raise ValueError("it has more than one document; print each by itself")
            file.publish((title.removesuffix(".pdf").strip(". ") or "printout") + ".pdf")
    except (OSError, ValueError):
        if runtime.is_dir():
            (runtime / FAILURE_MARKER).touch()
        raise


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
