"""The files in the user's home folder that a browser tab can see, and new ones that never replace another."""

import contextlib
import heapq
import itertools
import os
import re
import stat
import tempfile
import time
from pathlib import Path
from typing import Iterator, NamedTuple

UPLOADS = "Uploads"
PRINTOUTS = "Usher printouts"
# Leaves room for a number within the usual limit of 255.
MAX_NAME_BYTES = 240
MAX_SUFFIX_LENGTH = 16
ABANDONED_AFTER = 24 * 3600

_INCOMPLETE = ".incomplete-"
_UNSAFE = re.compile(r"[\x00-\x1f\x7f/\\\ud800-\udfff]")


class Entry(NamedTuple):
    name: str
    is_folder: bool
    size: int
    modified: int


class NewFile:
    """A file that is hidden until it is complete."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir(mode=0o700, exist_ok=True)
        descriptor, name = tempfile.mkstemp(prefix=_INCOMPLETE, dir=folder)
        self._path = Path(name)
        self.content = open(descriptor, "wb")

    def publish(self, name: str) -> str:
        """Returns the name that the file got, which has a number if the given one is taken."""
        self.content.flush()
        os.fsync(self.content.fileno())
        self.content.close()
        names = _candidates(name)
        while True:
            target = self._path.with_name(next(names))
            # Reserves the name. A hard link would need no second step, but SMB shares may lack them.
            with contextlib.suppress(FileExistsError):
                target.touch(mode=0o600, exist_ok=False)
                return self._path.replace(target).name

    def close(self) -> None:
        """Deletes the file unless it is published."""
        with contextlib.suppress(OSError):  # A full disk refuses the rest, which is not needed.
            self.content.close()
        self._path.unlink(missing_ok=True)


def delete_abandoned(folder: Path) -> None:
    """Deletes the incomplete files that a crash or a power cut has left. Newer ones may belong to another session."""
    for path in folder.glob(f"{_INCOMPLETE}*"):
        with contextlib.suppress(OSError):  # No reason to refuse the next file.
            if path.lstat().st_mtime < time.time() - ABANDONED_AFTER:
                path.unlink()


def _candidates(name: str) -> Iterator[str]:
    stem, suffix = os.path.splitext(_UNSAFE.sub("_", name).lstrip(". ") or "file")
    if len(suffix) > MAX_SUFFIX_LENGTH:
        stem, suffix = stem + suffix, ""
    stem = stem.encode()[:MAX_NAME_BYTES - len(suffix.encode())].decode(errors="ignore")
    yield stem + suffix
    for number in itertools.count(2):
        yield f"{stem} ({number}){suffix}"


def visible_path(home: Path, names: object) -> Path:
    """Refuses the way out of the home folder, and hidden files, among which are keys. Links are the user's choice."""
    if not isinstance(names, list) or not all(isinstance(name, str) for name in names):
        raise ValueError("a path is a list of names")
    if any(name.startswith(".") or "/" in name for name in names):
        raise PermissionError("the path is hidden or outside the home folder")
    return home.joinpath(*names)


def entries(folder: Path) -> Iterator[Entry]:
    with os.scandir(folder) as found:
        for entry in found:
            # A broken link, or a file that has just been deleted, is not listed.
            with contextlib.suppress(OSError):
                if not entry.name.startswith(".") and (entry.is_dir() or entry.is_file()):
                    yield Entry(entry.name, entry.is_dir(), entry.stat().st_size, entry.stat().st_mtime_ns)


def newest(found: Iterator[Entry], count: int) -> list[Entry]:
    return heapq.nlargest(count, found, key=lambda entry: entry.modified)


def read_part(path: Path, offset: int, length: int) -> tuple[bytes, os.stat_result]:
    # Opening a pipe would block.
    descriptor = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
    try:
        if not stat.S_ISREG(os.fstat(descriptor).st_mode):
            raise PermissionError("not a regular file")
        return os.pread(descriptor, length, offset), os.fstat(descriptor)
    finally:
        os.close(descriptor)


def runtime_folder() -> Path:
    return Path(os.environ.get("XDG_RUNTIME_DIR") or f"/run/user/{os.getuid()}")
