package io.usher.node.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program that this process has started. Closing kills it and its descendants, unless it has exited. */
public final class ChildProcess implements AutoCloseable {

    private static final long POLL_NANOS = Duration.ofMillis(50).toNanos();
    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";
    private static final int FIRST_JDK_TO_DEPRECATE_VFORK = 25;

    private final Process process;

    private ChildProcess(Process process) {
        this.process = process;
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
        return new ChildProcess(program.start());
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
        // The parent first: a script would go on with its next command when its child dies.
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
