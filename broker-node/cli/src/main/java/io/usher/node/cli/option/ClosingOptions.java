package io.usher.node.cli.option;

import picocli.CommandLine.Option;

/** How far administrators may close hosts. */
public final class ClosingOptions {
    @Option(names = "--allow-below-minimum", description = "Allow fewer open hosts than --min-open-hosts of the pool.")
    private boolean belowMinimum;

    public boolean belowMinimum() {
        return belowMinimum;
    }
}
