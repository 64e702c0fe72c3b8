"""Takes those entries out of Xfce's menus and panels that cannot work in this session."""

import configparser
import logging
import os
import shutil
from pathlib import Path
from typing import Iterable
from xml.etree import ElementTree

from .xfce_panel import adapt_panels

PACKAGED_DATA = Path("/usr/share")

_USELESS_ENTRIES = (
    # Installed for the window manager and the task bar of published applications.
    "tint2.desktop", "tint2conf.desktop", "obconf.desktop",
    # The client sets up the screen, and users cannot reach the host's drives.
    "xfce-display-settings.desktop", "xfce4-color-settings.desktop", "thunar-volman-settings.desktop")
# These start the user's preferred application of a category.
_PREFERRED_ENTRIES = {
    "xfce4-web-browser.desktop": "WebBrowser",
    "xfce4-mail-reader.desktop": "MailReader",
    "xfce4-terminal-emulator.desktop": "TerminalEmulator",
}
# Debian has this script without any browser.
_BROWSER_WRAPPER = "sensible-browser"
_BROWSER_ALTERNATIVES = ("x-www-browser", "gnome-www-browser", "www-browser")
# The login profile has not run yet.
_PROFILE_PATH = "/usr/local/bin:/usr/bin:/snap/bin"

_DEFAULT_PANELS = "xfce4/panel/default.xml"
_USER_PANELS = "xfce4/xfconf/xfce-perchannel-xml/xfce4-panel.xml"


def adapt_xfce(variables: dict[str, str]) -> dict[str, str]:
    """Writes the overrides for one start of the desktop, and returns the variables that put them in force."""
    path = f"{variables.get('PATH', '')}:{_PROFILE_PATH}"
    if not variables.get("XDG_RUNTIME_DIR") or shutil.which("xfce4-session", path=path) is None:
        return {}
    home = variables.get("HOME", "")
    overrides = Path(variables["XDG_RUNTIME_DIR"], "usher-desktop")
    data = variables.get("XDG_DATA_DIRS") or f"/usr/local/share:{PACKAGED_DATA}"
    configuration = variables["XDG_CONFIG_DIRS"]
    own_data = variables.get("XDG_DATA_HOME") or f"{home}/.local/share"
    own_panels = Path(variables.get("XDG_CONFIG_HOME") or f"{home}/.config", _USER_PANELS)
    try:
        shutil.rmtree(overrides, ignore_errors=True)
        installed = _installed_categories(f"{own_data}:{data}", path)
        missing = [entry for entry, category in _PREFERRED_ENTRIES.items() if category not in installed]
        hidden = [entry for entry in (*_USELESS_ENTRIES, *missing) if _hide(entry, data, overrides)]
        for default in _existing(configuration, _DEFAULT_PANELS)[:1]:
            adapt_panels(default, overrides / _DEFAULT_PANELS, hidden)
        if own_panels.exists():
            adapt_panels(own_panels, own_panels, hidden)
    except (OSError, ValueError, ElementTree.ParseError) as error:
        logging.warning("the desktop may show entries that do not work: %s", error)
    return {"XDG_DATA_DIRS": f"{overrides}:{data}", "XDG_CONFIG_DIRS": f"{overrides}:{configuration}"}


def _existing(folders: str, name: str) -> list[Path]:
    return [Path(folder, name) for folder in folders.split(":") if folder and os.path.exists(Path(folder, name))]


def _installed_categories(data: str, path: str) -> set[str]:
    """The categories for which Xfce knows a program that is installed, or which the user has entered."""
    found = set()
    for file in (file for folder in _existing(data, "xfce4/helpers") for file in folder.glob("*.desktop")):
        parser = configparser.ConfigParser(strict=False, interpolation=None, delimiters="=")
        try:
            parser.read_string(file.read_text(errors="replace"))
        except (OSError, configparser.Error) as error:
            logging.info("skipped %s: %s", file, error)
            continue
        programs = parser.get("Desktop Entry", "X-XFCE-Binaries", fallback="").split(";")
        if not any(programs) or _is_any_installed(programs, path):
            found.add(parser.get("Desktop Entry", "X-XFCE-Category", fallback=""))
    return found


def _is_any_installed(programs: Iterable[str], path: str) -> bool:
    return any(
        _is_any_installed(_BROWSER_ALTERNATIVES, path) if name == _BROWSER_WRAPPER else shutil.which(name, path=path)
        for name in programs if name)


def _hide(entry: str, data: str, overrides: Path) -> bool:
    """Hides an entry from Xfce alone, unless an administrator has replaced it. Returns whether it did."""
    files = _existing(data, f"applications/{entry}")
    if not files or files[0].parent.parent != PACKAGED_DATA:
        return False
    text = files[0].read_bytes()
    key = b"NoDisplay=true" if b"\nOnlyShowIn=" in text else b"NotShowIn=XFCE;"
    (overrides / "applications").mkdir(parents=True, exist_ok=True)
    (overrides / "applications" / entry).write_bytes(text.replace(b"[Desktop Entry]", b"[Desktop Entry]\n" + key, 1))
    return True
