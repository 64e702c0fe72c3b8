package io.usher.it.bench;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Reads the processor time of processes, as the Linux kernel counts it: in hundredths of a second. */
public final class ProcessorTime {

    private static final long TICK_MILLIS = 10;
    /** Fields of {@code /proc/PID/stat}, counted from after the name: user time and system time. */
    private static final List<Integer> OWN = List.of(11, 12);

    /** The same, including ended child processes. */
    private static final List<Integer> FAMILY = List.of(11, 12, 13, 14);

    private ProcessorTime() {}

    /**
     * Returns the sum for these processes since each was started, including their child processes: the kernel adds the
     * time of an ended process to its parent.
     */
    public static Duration of(Collection<Long> pids) {
        return inTime(pids.stream().mapToLong(ProcessorTime::familyTicks).sum());
    }

    /**
     * Returns the part that the just-in-time compilers of these JVMs used. On a machine with many processors a JVM ends
     * spare compiler threads, whose time is missing then.
     */
    public static Duration ofCompilers(Collection<Long> pids) {
        return inTime(pids.stream().mapToLong(ProcessorTime::compilerTicks).sum());
    }

    private static Duration inTime(long ticks) {
        return Duration.ofMillis(ticks * TICK_MILLIS);
    }

    private static Path directory(long pid) {
        return Path.of("/proc", Long.toString(pid));
    }

    private static long compilerTicks(long pid) {
        try (Stream<Path> threads = Files.list(directory(pid).resolve("task"))) {
            // Other threads may end before they are read; the last thread of each compiler does not.
            return threads.filter(thread -> name(thread).matches("C[12] Compiler.*"))
                    .mapToLong(thread -> ticks(stat(thread), OWN))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the threads of process " + pid, e);
        }
    }

    private static String name(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip();
        } catch (IOException e) {
            return "ended";
        }
    }

    private static long familyTicks(long pid) {
        long started = ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .map(child -> directory(child.pid()))
                .mapToLong(ProcessorTime::ticksIfThere)
                .sum();
        return ticks(stat(directory(pid)), FAMILY) + started;
    }

    private static long ticksIfThere(Path process) {
        try {
            return ticks(stat(process), FAMILY);
        } catch (UncheckedIOException e) {
            if (Files.exists(process)) {
                throw e;
            }
            return 0;
        }
    }

    private static String stat(Path task) {
        try {
            return Files.readString(task.resolve("stat"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the processor time of " + task, e);
        }
    }

    private static long ticks(String stat, List<Integer> kinds) {
        // The name of the program is in brackets and may contain any character; the fields after it are counted.
        List<String> fields = Splitter.on(' ').splitToList(stat.substring(stat.lastIndexOf(')') + 2));
        return kinds.stream()
                .mapToLong(kind -> Long.parseLong(fields.get(kind)))
                .sum();
    }
}
