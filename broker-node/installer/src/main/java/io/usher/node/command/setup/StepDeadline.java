package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import java.time.Duration;

/** How long a step waits for other processes; counted from its creation. */
public final class StepDeadline {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final long end = System.nanoTime() + LIMIT.toNanos();

    public boolean isOver() {
        return System.nanoTime() - end > 0;
    }

    /** Waits before the next look. */
    public void pause() {
        try {
            Thread.sleep(PAUSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(
                    ExitCode.INTERRUPTED,
                    "interrupted",
                    "the services keep running",
                    "run the command again; it resumes where it stopped");
        }
    }
}
