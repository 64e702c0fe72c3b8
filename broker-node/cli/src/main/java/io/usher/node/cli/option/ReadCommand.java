package io.usher.node.cli.option;

import io.usher.proto.v1.ReadConsistency;
import picocli.CommandLine.Option;

/** A command that reads. */
public abstract class ReadCommand extends ClientCommand {
    @Option(
            names = "--stale",
            description = "Allow a stale read from the broker, even if it has lost contact with the others.")
    private boolean stale;

    protected final ReadConsistency consistency() {
        return stale ? ReadConsistency.READ_CONSISTENCY_STALE : ReadConsistency.READ_CONSISTENCY_LINEARIZABLE;
    }
}
