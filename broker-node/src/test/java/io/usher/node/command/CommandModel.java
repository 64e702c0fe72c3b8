package io.usher.node.command;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.command.local.ProcessStarters;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** Gives tests of other packages picocli's model of the command line. */
public final class CommandModel {
    private CommandModel() {}

    /** Returns the root with all commands. Its environment is empty, so the defaults are the same on every machine. */
    public static CommandSpec root() {
        CommandEnvironment empty =
                new CommandEnvironment(Map.of(), Clock.fixed(Run.NOW, ZoneOffset.UTC), new Run.NoTerminal());
        return Main.commandLine(new UsherCommand(empty, ProcessStarters.ofThisBuild()))
                .getCommandSpec();
    }
}
