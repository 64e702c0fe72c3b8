"""The upload of a browser tab, which outlives the connection on which it began."""

import errno
import shutil
import time
from pathlib import Path
from typing import Optional

from .tab_channel import Fields
from .user_files import NewFile, delete_abandoned

# How long a tab may stay away, as over a lunch break with a closed laptop.
TIMEOUT = 2 * 3600.0


class Uploads:
    """Takes one file at a time. The page gives each an id."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._file: Optional[NewFile] = None
        self._id: object = None
        self._name: Optional[str] = None
        self._deadline = 0.0

    def begin(self, upload: object, size: int) -> Fields:
        """Returns the offset at which to go on, or the file's name if only the last reply was lost."""
        if upload == self._id:
            if self._name is not None:
                return {"name": self._name}
            if self._file is not None:
                return {"offset": self._file.content.tell()}
        self.end()
        self._file, self._id, self._name = NewFile(self._folder), upload, None
        self._deadline = time.monotonic() + TIMEOUT
        delete_abandoned(self._folder)
        space = shutil.disk_usage(self._folder)
        # Some network file systems report no sizes.
        if space.total > 0 and size > space.free:
            raise OSError(errno.ENOSPC, "the upload would not fit")
        return {"offset": 0}

    def write(self, request: Fields, data: bytes) -> Fields:
        """The last part has the file's name."""
        if self._file is None or (self._id, self._file.content.tell()) != (request["upload"], request["offset"]):
            raise ValueError("a part of the upload is missing")
        self._deadline = time.monotonic() + TIMEOUT
        self._file.content.write(data)
        if "name" not in request:
            return {}
        self._name = self._file.publish(request["name"])
        self.end()
        return {"name": self._name}

    def poll(self, now: float) -> None:
        if now >= self._deadline:
            self.end()

    def end(self) -> None:
        """Deletes what is incomplete."""
        file, self._file = self._file, None
        if file is not None:
            file.close()
