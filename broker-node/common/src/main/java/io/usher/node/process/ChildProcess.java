package io.usher.node.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program that this process has started. Closing kills it and its descendants, unless it has exited. */
public final class ChildProcess implements AutoCloseable {

    private static final long POLL_NANOS = Duration.ofMillis(50).toNanos();
    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";
    private static final int FIRST_JDK_TO_DEPRECATE_VFORK = 25;

    /**
     * Leads a process group with the program, and kills the group at SIGTERM. timeout(1) cannot be left to do that: the
     * one of uutils, as on Ubuntu 26.04, signals only its direct child.
     */
    private static final String GROUP_LEADER = "trap 'kill -KILL 0' TERM; exec 3<&0; (exec \"$@\") <&3 3<&- & wait $!";

    private final Process process;
    private final boolean isSupervised;

    private ChildProcess(Process process, boolean isSupervised) {
        this.process = process;
        this.isSupervised = isSupervised;
    }

    /** A limit other than time, such as the size of an {@link OutputFile}. */
    @FunctionalInterface
    public interface Limit {
        boolean isExceeded() throws IOException;
    }

    /**
     * By default the JDK starts programs through its {@code jspawnhelper}, which refuses to work for a running JVM once
     * an update has replaced it (JDK-8325621). Call this before the first program is started.
     */
    public static void avoidSpawnHelper() {
        if ("Linux".equals(System.getProperty("os.name")) && System.getProperty(LAUNCH_MECHANISM) == null) {
            // FORK copies the page tables of the whole heap.
            boolean hasVfork = Runtime.version().feature() < FIRST_JDK_TO_DEPRECATE_VFORK;
            System.setProperty(LAUNCH_MECHANISM, hasVfork ? "VFORK" : "FORK");
        }
    }

    /** Starts the program. {@link ProgramErrors} describes a failure. */
    public static ChildProcess start(ProcessBuilder program) throws IOException {
        return new ChildProcess(program.start(), false);
    }

    /** Starts a program that is killed with its process group after a time, whatever has become of this process. */
    static ChildProcess startSupervised(ProcessBuilder program, Duration time) throws IOException {
        String seconds = BigDecimal.valueOf(time.toMillis(), 3).toPlainString();
        List<String> line = new ArrayList<>(List.of("timeout", seconds, "setsid", "sh", "-c", GROUP_LEADER, "sh"));
        line.addAll(program.command());
        return new ChildProcess(program.command(line).start(), true);
    }

    public OutputStream stdin() {
        return process.getOutputStream();
    }

    public InputStream stdout() {
        return process.getInputStream();
    }

    /** Writes the text to the standard input, and closes that. */
    public void sendInput(String text) throws IOException {
        try (OutputStream input = stdin()) {
            input.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    public String availableOutput(int maxBytes) throws IOException {
        return available(stdout(), maxBytes);
    }

    public String availableErrors(int maxBytes) throws IOException {
        return available(process.getErrorStream(), maxBytes);
    }

    /** Does not wait for the end of the pipe, which a process that the program left running may hold open. */
    private static String available(InputStream pipe, int maxBytes) throws IOException {
        return new String(pipe.readNBytes(Math.min(pipe.available(), maxBytes)), StandardCharsets.UTF_8);
    }

    /** Waits without a time limit, and ignores interrupts. */
    public void awaitExit() {
        process.onExit().join();
    }

    /** Returns whether the program exited in time. */
    public boolean awaitExit(Duration timeout) throws InterruptedException {
        return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The same, but gives up early if the running program exceeds the limit. */
    public boolean awaitExit(Duration timeout, Limit limit) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!process.waitFor(Math.min(POLL_NANOS, deadline - System.nanoTime()), TimeUnit.NANOSECONDS)) {
            if (limit.isExceeded() || System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public int exitStatus() {
        return process.exitValue();
    }

    /** Also closes the pipes. Does not wait. */
    @Override
    public void close() {
        List<ProcessHandle> descendants = isAlive() ? process.descendants().toList() : List.of();
        if (isSupervised && isAlive()) {
            // Only the group's leader reaches processes whose parent has exited, so it must live to get the signal.
            List<ProcessHandle> leader = process.children().toList();
            leader.forEach(ProcessHandle::destroy);
            process.destroy();
            descendants.stream().filter(other -> !leader.contains(other)).forEach(ProcessHandle::destroyForcibly);
            return;
        }
        // The parent first: a script would go on with its next command when its child dies.
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
