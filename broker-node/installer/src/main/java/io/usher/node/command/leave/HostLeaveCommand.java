package io.usher.node.command.leave;

import io.usher.node.command.setup.ClonedHost;
import io.usher.node.command.setup.DesktopKind;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.SetupStep;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Takes this host out of its site. */
@Command(
        name = "leave",
        description = {
            "Remove this machine from its site, and undo 'usher host join'.",
            "xrdp restarts, and users cannot return to their desktops here. Drain the host first, and let them log"
                    + " off. It also works if the site is gone or refuses this host."
        },
        footer = {"  usher host leave --dry-run", "  usher host leave --yes"})
public final class HostLeaveCommand extends LeaveCommand {

    public HostLeaveCommand() {
        super(Service.AGENT, "host", "sends the users of this host elsewhere");
    }

    @Override
    List<SetupStep> steps() {
        List<SetupStep> steps = new ArrayList<>(List.of(stop()));
        steps.addAll(DesktopKind.of(Optional.empty(), folders(), programs()).leave());
        SetupStep limits = new LiftedLimits(folders().root(), programs());
        if (!limits.isDone()) {
            steps.add(limits);
        }
        // The entry in the site is that of the original.
        if (!new ClonedHost(folders()).isClone()) {
            steps.add(new RemovedHost(folders()));
        }
        return steps;
    }

    @Override
    String ifLost() {
        return "'usher host remove' removes one that is lost";
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        out.println("This machine is no longer a host. To uninstall Usher, run 'apt remove usher'.");
    }
}
