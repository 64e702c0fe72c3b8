"""Follows the user's printouts, and tells the user about those that no browser tab offers."""

import hashlib
from pathlib import Path
from typing import Callable, Optional

from .changes import Changes, modified
from .print_backend import FAILURE_MARKER
from .user_files import PRINTOUTS, entries, newest

MAX_OFFERED = 5
TAB_TIMEOUT = 5.0

# The texts are ASCII, so that xmessage can show them too.
SAVED = {
    "en": f'Your printout was saved as a PDF in "{PRINTOUTS}" in your home folder.',
    "de": f'Ihr Ausdruck wurde als PDF unter "{PRINTOUTS}" in Ihrem Benutzerordner gespeichert.',
}
FAILED = {
    "en": "Your document could not be printed.\n\nCheck that your home folder has free space, "
          "and try again. If that does not help, contact your help desk.",
    "de": "Ihr Dokument konnte nicht gedruckt werden.\n\nStellen Sie sicher, dass in Ihrem Benutzerordner Platz "
          "ist, und versuchen Sie es noch einmal. Wenn das nicht hilft, wenden Sie sich an Ihren Helpdesk.",
}


class Printouts:
    def __init__(self, home: Path, runtime: Path, show: Callable[[dict[str, str]], None]) -> None:
        """The callback gets a message by language."""
        self._folder = home / PRINTOUTS
        self._marker = runtime / FAILURE_MARKER
        self._show = show
        self._failed_at = modified(self._marker)
        self._latest = 0
        self._changes = Changes()
        self._tell_at: Optional[float] = None
        # The newest ones by id. An id does not reveal the title, since tabs get it even if downloads are blocked.
        self.names: dict[str, str] = {}
        self._scan()

    def poll(self, now: float) -> None:
        if self._scan() and self._tell_at is None:
            self._tell_at = now + TAB_TIMEOUT
        if self._tell_at is not None and now >= self._tell_at:
            self._tell_at = None
            if self.names:
                self._show(SAVED)
        if (failed_at := modified(self._marker)) not in (None, self._failed_at):
            self._failed_at = failed_at
            self._show(FAILED)

    def seen_by_tab(self) -> None:
        self._tell_at = None

    def latest(self) -> str:
        """Changes with each new printout."""
        return str(self._latest)

    def delete(self, printout: str) -> None:
        if printout in self.names:
            (self._folder / self.names[printout]).unlink(missing_ok=True)

    def _scan(self) -> bool:
        """Returns whether there is a new printout."""
        if not self._changes.is_recent(modified(self._folder)):
            return False
        try:
            # An empty file only reserves its name.
            files = (entry for entry in entries(self._folder) if entry.size and not entry.is_folder)
            found = newest((entry for entry in files if entry.name.endswith(".pdf")), MAX_OFFERED)
        except OSError:  # The folder does not exist until the first job.
            found = []
        self.names = {hashlib.sha256(repr(entry).encode()).hexdigest()[:16]: entry.name for entry in found}
        before, self._latest = self._latest, max([self._latest, *(entry.modified for entry in found)])
        return self._latest > before
