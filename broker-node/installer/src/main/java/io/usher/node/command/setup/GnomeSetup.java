package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.system.SystemPrograms;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;

/** A host with GNOME. Its package brings all but the printer, and edits no file of another. */
record GnomeSetup(MachineFolders folders, SystemPrograms programs) implements DesktopKind {

    static boolean isInstalled(MachineFolders folders) {
        return Files.exists(folders.root().resolve("usr/lib/systemd/system/usher-rdp.service"));
    }

    @Override
    public String configuration() {
        return """
                source: gnome

                # Clients arrive here. The agent passes those with a ticket on to usher-rdp.service.
                """;
    }

    @Override
    public List<SetupStep> join() {
        if (!isInstalled(folders)) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "this machine cannot run GNOME desktops",
                    "the package usher-host-gnome is not installed",
                    "run 'apt install --no-install-recommends ./usher-host-gnome.deb', and this command again");
        }
        return List.of(new PrintQueue(folders, programs).add());
    }

    @Override
    public List<SetupStep> leave() {
        return new PrintQueue(folders, programs).remove();
    }

    @Override
    public List<SetupStep> update(boolean isForPackage) {
        return isForPackage ? List.of() : join();
    }

    @Override
    public List<SetupStep> undoUpdate() {
        return leave();
    }

    @Override
    public void advise(String pool, PrintWriter out) {
        out.println("The host is ready. To publish a desktop:");
        out.println("  usher resource create desktop --pool " + pool);
    }
}
