package io.usher.node.command.setup;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Version;
import io.usher.node.cli.option.DryRunOption;
import io.usher.node.cli.option.VerbosityOption;
import io.usher.node.command.system.SystemPrograms;
import io.usher.node.telemetry.Logging;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that sets up this machine in steps, and can be repeated until all of them are done. */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
public abstract class SetupCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--root",
            hidden = true,
            defaultValue = "/",
            description = "Folder to set up instead of the machine.")
    private Path root = Path.of("/");

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private VerbosityOption verbosity;

    @Override
    public final Integer call() {
        Logging.start(verbosity.level());
        PrintWriter out = spec.commandLine().getOut();
        SetupPlan plan = plan();
        if (dryRun.isGiven()) {
            plan.show(out);
            spec.commandLine().getErr().println("Nothing was changed: this was a dry run");
            spec.commandLine().getErr().flush();
            return ExitCode.DONE.code();
        }
        folders().requireWritable();
        checkBeforehand();
        Optional<CommandFailedException> failure = plan.carryOut(out);
        finish(out);
        out.flush();
        if (failure.isPresent()) {
            throw failure.get();
        }
        return ExitCode.DONE.code();
    }

    /** What has to be done. Asks this machine alone, and changes nothing. */
    protected abstract SetupPlan plan();

    /** Asks or refuses before anything is changed; not in a dry run. */
    protected void checkBeforehand() {}

    /** Says what comes next, when all steps are done. */
    protected abstract void finish(PrintWriter out);

    protected final boolean isDryRun() {
        return dryRun.isGiven();
    }

    protected final MachineFolders folders() {
        return new MachineFolders(root);
    }

    protected final SystemPrograms programs() {
        return SystemPrograms.of(surroundings().environment());
    }

    protected final CommandEnvironment surroundings() {
        return CommandEnvironment.of(spec);
    }

    protected final CommandSpec spec() {
        return spec;
    }

    /** As users typed it, without what differs from one use to the next. */
    final String name() {
        return spec.qualifiedName();
    }
}
