package io.usher.node.cli;

import io.usher.node.cli.output.Wording;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;

/** A progress line on standard error, updated in place. Prints nothing without a terminal. */
public final class Progress {

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final PrintWriter err;
    private final boolean shown;
    private long lastNanos;
    private boolean open;

    private Progress(PrintWriter err, boolean shown) {
        this.err = err;
        this.shown = shown;
        this.lastNanos = System.nanoTime();
    }

    public static Progress of(CommandSpec spec, Terminal terminal) {
        return new Progress(spec.commandLine().getErr(), terminal.isInteractive());
    }

    /** Updates the line, at most five times a second. */
    public void tell(String what, long bytes) {
        if (shown && System.nanoTime() - lastNanos >= INTERVAL_NANOS) {
            lastNanos = System.nanoTime();
            open = true;
            err.print("\r" + what + " " + Wording.bytes(bytes) + "   ");
            err.flush();
        }
    }

    /** Ends the line. */
    public void end() {
        if (open) {
            open = false;
            err.println();
            err.flush();
        }
    }
}
