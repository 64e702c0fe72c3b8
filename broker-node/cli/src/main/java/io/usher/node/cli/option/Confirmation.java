package io.usher.node.cli.option;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Asks for a confirmation, so that a typing error destroys nothing. */
public final class Confirmation {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation. Required without a terminal.")
    private boolean yes;

    /**
     * Asks before a change that cannot be undone, unless it was confirmed in advance; throws if the answer is not yes.
     */
    public void require(ClientCommand command, String question) {
        require(command, "cannot be undone", question);
    }

    /**
     * Asks, unless it was confirmed in advance; throws if the answer is not yes.
     *
     * @param caution what the command does that needs a confirmation
     */
    public void require(ClientCommand command, String caution, String question) {
        require(command.spec(), command.surroundings().terminal(), caution, question);
    }

    /** The same for a command that asks no broker. */
    public void require(CommandSpec spec, Terminal terminal, String caution, String question) {
        if (!yes && !terminal.isInteractive()) {
            throw new ParameterException(
                    spec.commandLine(), "'" + spec.qualifiedName() + "' " + caution + "; confirm with --yes");
        }
        if (!yes && !terminal.confirms(question)) {
            throw declined();
        }
    }

    /** The failure of a command whose question was not answered with yes. */
    public static CommandFailedException declined() {
        return new CommandFailedException(
                ExitCode.FAILED, "nothing was changed", "the change was not confirmed", "answer y, or give --yes");
    }
}
