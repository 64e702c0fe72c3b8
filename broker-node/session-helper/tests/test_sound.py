"""The helper runs the autostart entry of xrdp's sound module. A script plays the loader."""

from harness import HelperTest, until


class SoundTest(HelperTest):
    def add_entry(self, folder, server, keys):
        autostart = self.home / folder / "autostart"
        autostart.mkdir(parents=True, exist_ok=True)
        (autostart / f"{server}-xrdp.desktop").write_text(f"[Desktop Entry]\n{keys}\n")

    def test_runs_the_entries_that_are_not_hidden_and_stops_what_they_leave_behind(self):
        self.env["XDG_CONFIG_DIRS"] = str(self.home / "system")
        self.add_entry("system", "pipewire", "Exec=touch hidden")
        self.add_entry(".config", "pipewire", "Exec=touch hidden\nHidden=true")
        self.add_entry("system", "pulseaudio", f"Exec={self.script('loader', 'sleep 600 & echo $! >module.pid')}")
        self.start()

        self.launch("1", "editor", "exec xterm -e sleep 600")
        self.await_state(running=["editor"])
        module = self.read("module.pid").strip()
        self.assertFalse((self.home / "hidden").exists())

        self.helper.terminate()
        until(lambda: "sleep 600" not in self.run_tool("ps", "-o", "args=", module), "the module has ended")
