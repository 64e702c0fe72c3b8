package io.usher.it.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory of some processes together, in MiB, as the Linux kernel counts it.
 *
 * @param resident RSS: counts a page that the processes share once for each of them
 * @param proportional PSS: divides a shared page among all processes that use it
 * @param anonymous the part that is in no file, and that the kernel cannot drop
 */
public record Footprint(long resident, long proportional, long anonymous) {

    private static final int KIB_PER_MIB = 1024;

    public static Footprint of(Collection<Long> pids) {
        StringBuilder counts = new StringBuilder();
        for (long pid : pids) {
            try {
                counts.append(Files.readString(Path.of("/proc", Long.toString(pid), "smaps_rollup")));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the memory of process " + pid, e);
            }
        }
        return in(counts.toString());
    }

    /** Adds up the texts of {@code smaps_rollup}. */
    static Footprint in(String counts) {
        return new Footprint(sum(counts, "Rss"), sum(counts, "Pss"), sum(counts, "Anonymous"));
    }

    private static long sum(String counts, String name) {
        Matcher lines = Pattern.compile("(?m)^" + name + ": +(\\d+) kB$").matcher(counts);
        return lines.results().mapToLong(line -> Long.parseLong(line.group(1))).sum() / KIB_PER_MIB;
    }
}
