package io.usher.node.cli.option;

import picocli.CommandLine.Option;

/** Tries a change without effect. */
public final class DryRunOption {
    @Option(
            names = "--dry-run",
            description = "Show what the command would do, with the same errors and exit code, but change nothing.")
    private boolean given;

    public boolean isGiven() {
        return given;
    }
}
