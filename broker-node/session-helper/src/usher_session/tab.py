"""Files, printouts and copied text of a browser tab. They have a thread of their own, since disks can be slow."""

import errno
import logging
import time
from pathlib import Path
from typing import Callable

from . import clipboard
from .events import in_background
from .printouts import Printouts
from .tab_channel import CONTROL, COPY, FROM_HOST, PASTE, TO_HOST, Carrier, Fields, TabChannel
from .uploads import Uploads
from .user_files import PRINTOUTS, UPLOADS, entries, newest, read_part, runtime_folder, visible_path

POLL_INTERVAL = 1.0
MAX_PART_BYTES = 256 * 1024
MAX_LISTED = 1000


class Tab:
    def __init__(
            self, carrier: Carrier, show: Callable[[dict[str, str]], None],
            save_language: Callable[[str], None]) -> None:
        self._home = Path.home()
        self._printouts = Printouts(self._home, runtime_folder(), show)
        self._channel = TabChannel(carrier, self._handle)
        self._save_language = save_language
        self._uploads = Uploads(self._home / UPLOADS)

    def start(self) -> None:
        in_background(self._run)

    def close(self) -> None:
        self._uploads.end()

    def _run(self) -> None:
        while True:
            try:
                self._poll(time.monotonic())
                # An announcement has to wait for a pause, or it could overtake part of a reply.
                while self._channel.serve(POLL_INTERVAL):
                    pass
            except OSError as error:
                logging.warning("cannot serve the tab: %s", error)
                time.sleep(POLL_INTERVAL)

    def _poll(self, now: float) -> None:
        self._printouts.poll(now)
        printouts = {"printouts": list(self._printouts.names), "latest": self._printouts.latest()}
        # Pages of 1.0.0 use keys only if this says so.
        self._channel.announce({**printouts, "hasKeys": True, "hasClipboard": clipboard.is_available()})
        self._uploads.poll(now)

    def _handle(self, kind: int, request: Fields, data: bytes) -> tuple[Fields, bytes]:
        self._printouts.seen_by_tab()
        try:
            if kind == FROM_HOST:
                return self._read(request)
            if kind == TO_HOST:
                return self._write(request, data), b""
            if kind == COPY:
                return {}, clipboard.read_text()
            if kind == PASTE:
                clipboard.write_text(data)
                return {}, b""
            if (kind, request["type"]) == (CONTROL, "acknowledge"):
                return {}, b""
            if (kind, request["type"]) == (CONTROL, "language"):
                self._save_language(request["code"])
                return {}, b""
            raise ValueError("unknown request")
        except clipboard.TooLong:
            return {"error": "too-long"}, b""
        except (OSError, KeyError, TypeError, ValueError, OverflowError) as error:
            logging.warning("a request of the tab failed: %r", error)
            if kind == TO_HOST:
                self._uploads.end()
            is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
            return {"error": "full" if is_full else "denied" if isinstance(error, PermissionError) else "failed"}, b""

    def _read(self, request: Fields) -> tuple[Fields, bytes]:
        if request["type"] == "read":
            length = min(request["length"], MAX_PART_BYTES)
            data, status = read_part(visible_path(self._home, request["path"]), request["offset"], length)
            return {"size": status.st_size, "version": f"{status.st_ino}-{status.st_size}-{status.st_mtime_ns}"}, data
        if request["type"] == "begin-download":
            return {"key": self._channel.grant(FROM_HOST, {"type": "read", "path": request["path"]})}, b""
        if request["type"] == "list":
            found = newest(entries(visible_path(self._home, request["path"])), MAX_LISTED + 1)
            listed = [{"name": entry.name, "isFolder": entry.is_folder, "size": entry.size} for entry in found]
            return {"entries": listed[:MAX_LISTED], "hasMore": len(found) > MAX_LISTED}, b""
        if request["type"] == "printouts":
            return {"paths": {key: [PRINTOUTS, name] for key, name in self._printouts.names.items()}}, b""
        if request["type"] == "delete-printout":
            self._printouts.delete(request["id"])
            return {}, b""
        raise ValueError("unknown request")

    def _write(self, request: Fields, data: bytes) -> Fields:
        if request["type"] == "write":
            return self._uploads.write(request, data)
        if request["type"] == "begin-upload":
            state = self._uploads.begin(request["upload"], request["size"])
            return {**state, "key": self._channel.grant(TO_HOST, {"type": "write", "upload": request["upload"]})}
        if request["type"] == "cancel":
            self._uploads.end()
            return {}
        raise ValueError("unknown request")
