package io.usher.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A child process, whose output is appended to its log. Ends with this JVM at the latest. Thread-safe. */
public final class OsProcess {

    private static final Set<Process> STARTED = startedHere();

    /**
     * A kernel with autogroup divides the processors among sessions, and each service of a lab's systemd has its own.
     * Processes that run beside such services need their own, too, or all of them together get one service's share.
     */
    private static final boolean NEW_SESSIONS = Boolean.getBoolean("usher.setsid");

    private final String name;
    private final Process process;

    private OsProcess(String name, Process process) {
        this.name = name;
        this.process = process;
    }

    /**
     * Starts a process.
     *
     * @param name for messages
     * @param log created when it does not exist, else appended to
     */
    public static OsProcess start(String name, List<String> command, Path log) {
        List<String> line = new ArrayList<>(command);
        if (NEW_SESSIONS) {
            line.add(0, "setsid");
        }
        try {
            Process process = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            STARTED.add(process);
            var _ = process.onExit().thenAccept(STARTED::remove);
            return new OsProcess(name, process);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name + " with " + command.get(0), e);
        }
    }

    /** Writes a line to its standard input. */
    public void writeLine(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Process id. */
    public long pid() {
        return process.pid();
    }

    /** Whether it runs; a paused process does. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Ends it at once, as a power cut would: SIGKILL. Returns when it is gone. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd(Duration.ofSeconds(10));
    }

    /** Pauses the process: SIGSTOP. */
    public void pause() {
        Signals.send("STOP", pid(), name);
    }

    /** Resumes the process: SIGCONT. */
    public void resume() {
        Signals.send("CONT", pid(), name);
    }

    /**
     * Asks it to end, SIGTERM, and waits.
     *
     * @throws IllegalStateException when it has not ended in time; it is killed then
     */
    public int stop(Duration limit) {
        process.destroy();
        try {
            return awaitEnd(limit);
        } catch (IllegalStateException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    /**
     * Waits for the end and returns the exit status.
     *
     * @throws IllegalStateException when it has not ended in time
     */
    public int awaitEnd(Duration limit) {
        try {
            if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IllegalStateException(name + " (process " + pid() + ") should have ended within " + limit);
    }

    /** Kills the processes that an aborted run has left. */
    private static Set<Process> startedHere() {
        Set<Process> started = ConcurrentHashMap.newKeySet();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> started.forEach(Process::destroyForcibly), "end-started-processes"));
        return started;
    }

    @Override
    public String toString() {
        return name + " (process " + pid() + ")";
    }
}
