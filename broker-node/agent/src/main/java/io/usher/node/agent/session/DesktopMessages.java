package io.usher.node.agent.session;

import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Shows messages in windows on X displays, by running the installation's {@code show-message} as the user who owns the
 * display. A window stays until the user closes it or it expires. Safe for use by several threads.
 */
final class DesktopMessages {
    /** A window that still exists after this time is shown: failures come at once. */
    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The X server of a user accepts only clients that know the cookie in the user's .Xauthority. The title is the
     * first line of the input, because Java would encode an argument as the agent's locale says.
     */
    private static final String SCRIPT = """
            export XAUTHORITY="$(getent passwd "$(id -un)" | cut -d: -f6)/.Xauthority"
            IFS= read -r title
            exec timeout "$1" "$2" "$title"
            """;

    private static final int MAXIMUM_ERROR_BYTES = 2048;

    private final String runuser;
    private final Path program;
    private final Duration failureTimeout;

    DesktopMessages() {
        this("runuser", SessionScripts.installed("show-message"), FAILURE_TIMEOUT);
    }

    DesktopMessages(String runuser, Path program, Duration failureTimeout) {
        this.runuser = runuser;
        this.program = program;
        this.failureTimeout = failureTimeout;
    }

    /**
     * Shows a message.
     *
     * @throws SessionSourceException if the host has no program that can show this text, or the display refuses it
     */
    void show(String user, int display, UserMessage message) throws SessionSourceException {
        List<String> command = new ArrayList<>(List.of(runuser, "-u", user, "--", "env", "DISPLAY=:" + display));
        command.addAll(List.of(
                "sh", "-c", SCRIPT, "sh", Long.toString(message.lifetime().toSeconds()), program.toString()));
        try {
            Process window = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (OutputStream input = window.getOutputStream()) {
                input.write((message.title() + "\n" + message.text()).getBytes(StandardCharsets.UTF_8));
            }
            if (window.waitFor(failureTimeout.toMillis(), TimeUnit.MILLISECONDS) && window.exitValue() != 0) {
                requireClosedByUser(window);
            }
        } catch (IOException e) {
            throw new SessionSourceException(
                    SessionSourceException.Kind.UNAVAILABLE,
                    "could not run " + program + ": " + ProgramErrors.message(e),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SessionSourceException(
                    SessionSourceException.Kind.FAILED, "interrupted while a message was shown", e);
        }
    }

    /** Message programs exit with 1 both when the window is closed and when they fail; only a failure has a reason. */
    private static void requireClosedByUser(Process window) throws IOException, SessionSourceException {
        // A process of the user may keep the pipe open.
        int length = Math.min(window.getErrorStream().available(), MAXIMUM_ERROR_BYTES);
        String said = new String(window.getErrorStream().readNBytes(length), StandardCharsets.UTF_8);
        if (window.exitValue() != 1 || !said.isBlank()) {
            throw new SessionSourceException(
                    SessionSourceException.Kind.FAILED,
                    "could not show the message (exit code " + window.exitValue() + "): " + said.strip());
        }
    }
}
