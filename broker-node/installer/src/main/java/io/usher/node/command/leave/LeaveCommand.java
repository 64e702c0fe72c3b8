package io.usher.node.command.leave;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.MachineService;
import io.usher.node.command.setup.SetupCommand;
import io.usher.node.command.setup.SetupPlan;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.pki.TlsDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that stops a service of this machine for good, and sets its files aside. */
abstract class LeaveCommand extends SetupCommand {
    private final Service service;
    private final String kind;
    private final String consequence;

    @Mixin
    private Confirmation confirmation;

    /**
     * Creates the command.
     *
     * @param kind what the machine is in its site, such as "host"
     * @param consequence why it needs a confirmation, as in "sends its users elsewhere"
     */
    LeaveCommand(Service service, String kind, String consequence) {
        this.service = service;
        this.kind = kind;
        this.consequence = consequence;
    }

    /** What comes before the files are set aside, including {@link #stop}. */
    abstract List<SetupStep> steps();

    /** What to do about a machine that is gone. */
    abstract String ifLost();

    @Override
    protected final SetupPlan plan() {
        Path configuration = folders().configuration(service);
        Path certificates = folders().certificates(service);
        if (!Files.exists(configuration) && !Files.exists(new TlsDirectory(certificates).authority())) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "this machine is not a " + kind + " of any site",
                    configuration + " does not exist",
                    "run the command on the " + kind + " itself; " + ifLost());
        }
        List<SetupStep> steps = new ArrayList<>(steps());
        steps.add(new SetAside(configuration));
        steps.add(new SetAside(certificates));
        return new SetupPlan(steps);
    }

    final SetupStep stop() {
        return new StoppedService(new MachineService(service, folders(), programs()));
    }

    @Override
    protected final void checkBeforehand() {
        confirmation.require(
                spec(),
                surroundings().terminal(),
                consequence,
                "Remove this " + kind + " from its site? That " + consequence + ".");
    }
}
