"""Uploads, downloads and printouts of a browser tab. They have a thread of their own, since disks can be slow."""

import errno
import logging
import os
import time
from pathlib import Path
from typing import Callable, Optional

from .events import in_background
from .language import save_portal_language
from .printouts import Printouts
from .tab_channel import CONTROL, FROM_HOST, TO_HOST, Fields, TabChannel
from .user_files import PRINTOUTS, UPLOADS, NewFile, entries, newest, read_part, visible_path

POLL_INTERVAL = 1.0
UPLOAD_TIMEOUT = 120.0
# Pictures wait behind a part on a slow line.
PART_BYTES = 64 * 1024
MAX_LISTED = 1000


class Tab:
    def __init__(self, display: int, show: Callable[[dict[str, str]], None]) -> None:
        self._home = Path.home()
        runtime = os.environ.get("XDG_RUNTIME_DIR") or f"/run/user/{os.getuid()}"
        self._printouts = Printouts(self._home, Path(runtime), show)
        sockets = os.environ.get("XRDP_SOCKET_PATH") or runtime
        self._channel = TabChannel(Path(sockets, f"xrdpapi_{display}"), self._handle)
        self._upload: Optional[NewFile] = None
        self._upload_deadline = 0.0

    def start(self) -> None:
        in_background(self._run)

    def close(self) -> None:
        self._end_upload()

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
        self._channel.announce({"printouts": list(self._printouts.names), "latest": self._printouts.latest()})
        if now >= self._upload_deadline:
            self._end_upload()

    def _handle(self, kind: int, request: Fields, data: bytes) -> tuple[Fields, bytes]:
        self._printouts.seen_by_tab()
        try:
            if kind == FROM_HOST:
                return self._read(request)
            if kind == TO_HOST:
                return self._write(request, data), b""
            if (kind, request["type"]) == (CONTROL, "acknowledge"):
                return {}, b""
            if (kind, request["type"]) == (CONTROL, "language"):
                save_portal_language(request["code"])
                return {}, b""
            raise ValueError("unknown request")
        except (OSError, KeyError, TypeError, ValueError, OverflowError) as error:
            logging.warning("a request of the tab failed: %r", error)
            if kind == TO_HOST:
                self._end_upload()
            is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
            return {"error": "full" if is_full else "denied" if isinstance(error, PermissionError) else "failed"}, b""

    def _read(self, request: Fields) -> tuple[Fields, bytes]:
        if request["type"] == "read":
            data, status = read_part(visible_path(self._home, request["path"]), request["offset"], PART_BYTES)
            return {"size": status.st_size, "version": f"{status.st_ino}-{status.st_size}-{status.st_mtime_ns}"}, data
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
        if request["type"] == "cancel":
            self._end_upload()
            return {}
        if request["type"] != "write":
            raise ValueError("unknown request")
        if request["offset"] == 0:
            self._end_upload()
            self._upload = NewFile(self._home / UPLOADS)
        if self._upload is None or self._upload.content.tell() != request["offset"]:
            raise ValueError("a part of the upload is missing")
        self._upload_deadline = time.monotonic() + UPLOAD_TIMEOUT
        self._upload.content.write(data)
        if "name" not in request:
            return {}
        name = self._upload.publish(request["name"])
        self._end_upload()
        return {"name": name}

    def _end_upload(self) -> None:
        upload, self._upload = self._upload, None
        if upload is not None:
            upload.close()
