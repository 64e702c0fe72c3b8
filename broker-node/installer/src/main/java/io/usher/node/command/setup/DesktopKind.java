package io.usher.node.command.setup;

import io.usher.node.agent.config.AgentConfig;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.system.SystemPrograms;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** The part of a host's setup that depends on what runs its desktops. */
public interface DesktopKind {

    /** The values of {@code --desktop}. */
    enum Name {
        XRDP,
        GNOME
    }

    /**
     * Returns the kind that is asked for, or that the host or template has been given, or the only one installed.
     *
     * @throws CommandFailedException if a machine has both, and nothing decides
     */
    static DesktopKind of(Optional<Name> wanted, MachineFolders folders, SystemPrograms programs) {
        Name name = wanted.or(() -> configured(folders)).orElseGet(() -> installed(folders));
        return name == Name.GNOME ? new GnomeSetup(folders, programs) : new XrdpSetup(folders, programs);
    }

    private static Optional<Name> configured(MachineFolders folders) {
        return PresentConfiguration.ofAgent(folders)
                .map(config -> config.source() instanceof AgentConfig.Source.Gnome ? Name.GNOME : Name.XRDP)
                .or(() -> Optional.of(Name.XRDP).filter(any -> Files.exists(folders.etc("xrdp/usher-session.conf"))));
    }

    private static Name installed(MachineFolders folders) {
        if (!GnomeSetup.isInstalled(folders)) {
            return Name.XRDP;
        }
        if (Files.exists(folders.etc("xrdp/xrdp.ini"))) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot tell which desktops this host is for",
                    "it has both xrdp and the package usher-host-gnome",
                    "join with --desktop xrdp or --desktop gnome; from a template, remove one of the two");
        }
        return Name.GNOME;
    }

    /** Returns the lines of the agent's configuration that stand before its RDP listener. */
    String configuration();

    /** Returns the part of a join that needs no site. */
    List<SetupStep> join();

    /** Returns what undoes that. */
    List<SetupStep> leave();

    /**
     * Returns what brings a host that is in use up to date, without a restart.
     *
     * @param isForPackage whether an upgrade of a package asks, which leaves the printer alone
     */
    List<SetupStep> update(boolean isForPackage);

    /** Returns what undoes that. */
    List<SetupStep> undoUpdate();

    /** Says what the host can publish from its pool. */
    void advise(String pool, PrintWriter out);
}
