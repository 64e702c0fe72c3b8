package io.usher.node.cli.option;

import io.usher.node.cli.output.OutputFormat;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * A command that is idempotent by its request id. On success it prints a name, or on a terminal a
 * {@link Printer#summary summary}.
 */
public abstract class RepeatableCommand extends ClientCommand {
    @Option(
            names = "--request-id",
            paramLabel = "ID",
            description = "Idempotency key: a retry with the same id does not repeat the change. Default: a new"
                    + " random id.")
    private Optional<String> requestId = Optional.empty();

    @Override
    protected final Optional<String> requestId() {
        return requestId;
    }

    @Override
    public OutputFormat defaultFormat() {
        return OutputFormat.NAME;
    }
}
