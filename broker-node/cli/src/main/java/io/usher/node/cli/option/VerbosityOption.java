package io.usher.node.cli.option;

import io.usher.node.telemetry.LogThreshold;
import picocli.CommandLine.Option;

/** How much a command says about what it does. */
public final class VerbosityOption {
    @Option(
            names = {"-v", "--verbose"},
            description = "Show the calls to brokers on standard error; give it twice for details and stack traces.")
    private boolean[] verbose = new boolean[0];

    public LogThreshold level() {
        return switch (count()) {
            case 0 -> LogThreshold.OFF;
            case 1 -> LogThreshold.INFO;
            default -> LogThreshold.DEBUG;
        };
    }

    private int count() {
        int count = 0;
        for (boolean one : verbose) {
            count += one ? 1 : 0;
        }
        return count;
    }
}
