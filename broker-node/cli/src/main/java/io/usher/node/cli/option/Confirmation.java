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
            description =
                    "Do not ask for confirmation. Without a terminal, a change that needs one fails without this.")
    private boolean yes;

    /**
     * Asks, unless it was confirmed in advance; throws if the answer is not yes.
     *
     * @param caution what the command does that needs a confirmation
     */
    public void require(CommandSpec spec, Terminal terminal, String caution, String question) {
        if (mustAsk(spec, terminal, caution)) {
            ask(terminal, question);
        }
    }

    /** Whether it was not confirmed in advance; throws if there is nobody to ask then. */
    boolean mustAsk(CommandSpec spec, Terminal terminal, String caution) {
        if (!yes && !terminal.isInteractive()) {
            throw new ParameterException(
                    spec.commandLine(), "'" + spec.qualifiedName() + "' " + caution + "; confirm with --yes");
        }
        return !yes;
    }

    static void ask(Terminal terminal, String question) {
        if (!terminal.confirms(question)) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "nothing was changed", "the change was not confirmed", "answer y, or give --yes");
        }
    }
}
