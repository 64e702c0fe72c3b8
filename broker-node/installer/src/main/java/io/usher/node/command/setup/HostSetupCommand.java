package io.usher.node.command.setup;

import io.usher.node.agent.config.AgentConfig;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.MachineFolders.Service;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Brings a host that is in use up to date with what {@code host join} sets up. Restarts nothing. */
@Command(
        name = "setup",
        description = {
            "Set up the session helper, which opens published applications, on a host that lacks it.",
            "Run it as root on a host that was configured by hand, or whose setup is incomplete. It also adds the PDF"
                    + " printer and the PAM rule for one-time passwords, corrects the keys of xrdp that Usher relies"
                    + " on, and keeps xrdp from admitting root and from connecting to other machines. Open sessions"
                    + " stay; new ones get the helper. On a GNOME host it only adds the printer."
        },
        footer = {"  usher host setup --dry-run", "  usher host setup", "  usher host setup --undo"})
public final class HostSetupCommand extends SetupCommand {
    @Option(names = "--undo", description = "Restore xrdp's settings, so that sessions start without the helper.")
    private boolean undo;

    @Option(names = "--for-package", hidden = true, description = "After an upgrade: set up only xrdp.")
    private boolean isForPackage;

    @Override
    protected SetupPlan plan() {
        if (undo) {
            return new SetupPlan(kind().undoUpdate());
        }
        Path configuration = folders().configuration(Service.AGENT);
        if (agent().door().isEmpty()) {
            throw refused(
                    ExitCode.CONFLICT,
                    "clients do not connect through the agent, so it cannot know what they open",
                    "set door.listen in " + configuration + ", as the manual's page on hosts describes");
        }
        return new SetupPlan(kind().update(isForPackage));
    }

    private DesktopKind kind() {
        return DesktopKind.of(Optional.empty(), folders(), programs());
    }

    private AgentConfig agent() {
        Path configuration = folders().configuration(Service.AGENT);
        if (!Files.exists(configuration)) {
            throw refused(
                    ExitCode.NOT_FOUND,
                    configuration + " does not exist",
                    "run the command on the host itself; 'usher host join' makes a machine a host");
        }
        return PresentConfiguration.ofAgent(folders())
                .orElseThrow(() -> refused(
                        ExitCode.CONFLICT,
                        configuration + " is invalid or cannot be read",
                        "run the command as root; 'usher config check agent --config " + configuration
                                + "' shows the errors"));
    }

    private static CommandFailedException refused(ExitCode code, String why, String toDo) {
        return new CommandFailedException(code, "cannot set up this host", why, toDo);
    }

    @Override
    protected void finish(PrintWriter out) {
        if (undo) {
            out.println("The host's setup is undone for new sessions.");
        } else if (!isForPackage) {
            out.println();
            kind().advise(agent().host().pool(), out);
        }
    }
}
