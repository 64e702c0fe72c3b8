package io.usher.it.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * One measurement of a site.
 *
 * @param size the number of hosts, sessions, logons or watchers
 * @param period for how long a rate or a cost is measured
 * @param rounds how often a short measurement is repeated
 * @param out receives the lines of the table as they become known
 */
record ScaleRun(ScaleSite site, int size, Duration period, int rounds, Consumer<String> out) {

    /** Throws an unchecked exception when a call fails or an invariant breaks. */
    @FunctionalInterface
    interface Scenario {
        void measure(ScaleRun run) throws IOException, InterruptedException;
    }

    /** Prints a row, as by {@link String#format}. */
    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    void print(String format, Object... values) {
        out.accept(String.format(Locale.ROOT, format, values));
    }
}
