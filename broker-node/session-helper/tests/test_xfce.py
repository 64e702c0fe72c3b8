"""Which entries Xfce is left with."""

import tempfile
import unittest
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

from usher_session import xfce

PANELS = """<channel name="xfce4-panel" version="1.0"><property name="plugins" type="empty">
  <property name="plugin-3" type="string" value="actions">{actions}</property>
  <property name="plugin-4" type="string" value="launcher">
    <property name="items" type="array"><value type="string" value="{launcher}"/></property>
  </property>
</property></channel>"""
PROFILE = ".config/xfce4/xfconf/xfce-perchannel-xml/xfce4-panel.xml"
BROWSER = "applications/xfce4-web-browser.desktop"


class XfceTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        self.overrides = self.root / "run/usher-desktop"
        patch = mock.patch.multiple(xfce, PACKAGED_DATA=self.root / "share", _PROFILE_PATH="")
        patch.start()
        self.addCleanup(patch.stop)
        self.install("xfce4-session", "sensible-browser")
        self.write("share/" + BROWSER, "[Desktop Entry]\nOnlyShowIn=XFCE;\n")
        self.write("share/applications/tint2.desktop", "[Desktop Entry]\nName=Tint2\n")
        self.write("share/xfce4/helpers/debian.desktop",
                   "[Desktop Entry]\nX-XFCE-Binaries=sensible-browser;\nX-XFCE-Category=WebBrowser\n")
        self.write("xdg/xfce4/panel/default.xml", PANELS.format(actions="", launcher="xfce4-web-browser.desktop"))

    def test_a_new_user_gets_only_entries_that_work(self):
        self.assertEqual(f"{self.overrides}:{self.root}/xdg", self.adapt()["XDG_CONFIG_DIRS"])
        self.assertIn("\nNoDisplay=true\n", (self.overrides / BROWSER).read_text())
        self.assertIn("\nNotShowIn=XFCE;\n", (self.overrides / "applications/tint2.desktop").read_text())
        self.assertEqual((["+lock-screen", "+separator", "+logout"], "separator"),
                         self.panels(self.overrides / "xfce4/panel/default.xml"))

    def test_a_profile_keeps_its_other_actions_and_gets_its_launcher_back_with_a_browser(self):
        actions = "".join(f'<value type="string" value="+{name}"/>' for name in (
            "logout-dialog", "separator", "switch-user", "shutdown", "separator", "lock-screen"))
        profile = self.write(PROFILE, PANELS.format(
            actions=f'<property name="items" type="array">{actions}</property>', launcher="17.desktop"))
        self.write(".config/xfce4/panel/launcher-4/17.desktop", "[Desktop Entry]\nExec=exo-open --launch WebBrowser %u")
        left = ["+logout-dialog", "+separator", "+lock-screen"]
        self.adapt()
        self.assertEqual((left, "separator"), self.panels(profile))

        self.install("x-www-browser")
        self.adapt()
        self.assertEqual((left, "launcher"), self.panels(profile))
        self.assertFalse((self.overrides / BROWSER).exists())

    def test_an_entry_of_the_administrator_stays(self):
        self.write("local/" + BROWSER, "[Desktop Entry]\nExec=flatpak run org.mozilla.firefox\n")
        self.adapt()
        self.assertFalse((self.overrides / BROWSER).exists())

    def test_a_damaged_profile_is_left_alone(self):
        profile = self.write(PROFILE, "<channel")
        with self.assertLogs(level="WARNING"):
            self.adapt()
        self.assertEqual("<channel", profile.read_text())
        self.assertTrue((self.overrides / BROWSER).exists())

    def adapt(self):
        return xfce.adapt_xfce({
            "HOME": str(self.root), "PATH": f"{self.root}/bin", "XDG_RUNTIME_DIR": f"{self.root}/run",
            "XDG_CONFIG_DIRS": f"{self.root}/xdg", "XDG_DATA_DIRS": f"{self.root}/local:{self.root}/share"})

    def panels(self, file):
        """Returns the actions that are shown, and what has become of the launcher."""
        actions, launcher = ElementTree.parse(file).findall("property/property")
        values = [item.get("value") for item in actions.iter("value")]
        return [value for value in values if value.startswith("+")], launcher.get("value")

    def install(self, *programs):
        for program in programs:
            self.write("bin/" + program, "").chmod(0o755)

    def write(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path
