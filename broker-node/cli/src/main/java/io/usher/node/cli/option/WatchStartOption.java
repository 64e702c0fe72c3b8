package io.usher.node.cli.option;

import picocli.CommandLine.Option;

/** Where a watch begins. */
public final class WatchStartOption {
    @Option(
            names = "--after-revision",
            paramLabel = "REVISION",
            defaultValue = "0",
            description = "Show changes after this revision, which a list shows with -o json. Default: start with"
                    + " the current objects.")
    private long afterRevision;

    public long revision() {
        return afterRevision;
    }
}
