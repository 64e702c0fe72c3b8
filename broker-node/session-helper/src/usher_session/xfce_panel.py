"""Edits the settings of Xfce's panels. A default would not reach the users who have a profile already."""

import os
from pathlib import Path
from typing import Collection, Optional
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

# "Switch User" crashes the session, which has no seat. The others would stop a host that is shared.
_UNAVAILABLE_ACTIONS = ("+switch-user", "+suspend", "+hibernate", "+hybrid-sleep", "+shutdown", "+restart")
# The panel's properties offer only the actions that are listed, so the disabled ones stay.
_DEFAULT_ACTIONS = (
    "+lock-screen", "-switch-user", "+separator", "-suspend", "-hibernate", "-hybrid-sleep", "-shutdown", "-restart",
    "+logout")
# Marks a launcher that has become a blank separator, which keeps its place until its program is installed.
_HIDDEN_ENTRY = "usher-hidden-entry"
_PREFERRED_COMMANDS = {
    b"\nExec=exo-open --launch WebBrowser": "xfce4-web-browser.desktop",
    b"\nExec=exo-open --launch MailReader": "xfce4-mail-reader.desktop",
    b"\nExec=exo-open --launch TerminalEmulator": "xfce4-terminal-emulator.desktop",
}


def adapt_panels(source: Path, target: Path, hidden: Collection[str]) -> None:
    """Writes the settings without unavailable actions and without launchers of hidden entries, if that changes them."""
    channel = ElementTree.parse(source).getroot()
    before = ElementTree.tostring(channel)
    for plugin in channel.findall("property[@name='plugins']/property"):
        if plugin.get("value") == "actions":
            _disable_actions(plugin)
        else:
            _adapt_launcher(plugin, source, hidden)
    if ElementTree.tostring(channel) != before:
        target.parent.mkdir(parents=True, exist_ok=True)
        written = target.resolve().with_suffix(".usher")
        written.write_bytes(ElementTree.tostring(channel, encoding="UTF-8", xml_declaration=True))
        os.replace(written, target.resolve())


def _disable_actions(plugin: Element) -> None:
    if not _items(plugin):
        _remove(plugin, "items")
        items = ElementTree.SubElement(plugin, "property", name="items", type="array")
        items.extend([Element("value", type="string", value=action) for action in _DEFAULT_ACTIONS])
    is_after_gap = True
    for item in _items(plugin):
        action = item.get("value", "")
        if action in _UNAVAILABLE_ACTIONS or (action == "+separator" and is_after_gap):
            item.set("value", "-" + action[1:])
        elif action.startswith("+"):
            is_after_gap = action == "+separator"


def _adapt_launcher(plugin: Element, settings: Path, hidden: Collection[str]) -> None:
    marker = plugin.find(f"property[@name='{_HIDDEN_ENTRY}']")
    if plugin.get("value") == "separator" and marker is not None and marker.get("value") not in hidden:
        plugin.set("value", "launcher")
        _remove(plugin, _HIDDEN_ENTRY)
        _remove(plugin, "style")
    elif plugin.get("value") == "launcher" and (entry := _entry_of(plugin, settings)) and entry in hidden:
        plugin.set("value", "separator")
        ElementTree.SubElement(plugin, "property", name=_HIDDEN_ENTRY, type="string", value=entry)
        ElementTree.SubElement(plugin, "property", name="style", type="uint", value="0")


def _entry_of(launcher: Element, settings: Path) -> Optional[str]:
    """The menu entry of a launcher with one item. The panel copies it into the profile, under a name of its own."""
    names = [item.get("value", "") for item in _items(launcher)]
    if len(names) != 1:
        return None
    copy = settings.parents[2] / "panel" / launcher.get("name", "").replace("plugin", "launcher") / names[0]
    if not copy.is_file():
        return names[0]
    text = copy.read_bytes()
    return next((entry for command, entry in _PREFERRED_COMMANDS.items() if command in text), None)


def _items(plugin: Element) -> list[Element]:
    return plugin.findall("property[@name='items']/value")


def _remove(plugin: Element, name: str) -> None:
    for child in plugin.findall(f"property[@name='{name}']"):
        plugin.remove(child)
