package io.usher.node.agent.session;

import io.usher.node.process.ChildProcess;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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
            // Not closed: the window stays until the user closes it or its lifetime ends.
            ChildProcess window =
                    ChildProcess.start(new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD));
            window.sendInput(message.title() + "\n" + message.text());
            if (window.awaitExit(failureTimeout) && window.exitStatus() != 0) {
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
    private static void requireClosedByUser(ChildProcess window) throws IOException, SessionSourceException {
        String said = window.availableErrors(MAXIMUM_ERROR_BYTES);
        if (window.exitStatus() != 1 || !said.isBlank()) {
            throw new SessionSourceException(
                    SessionSourceException.Kind.FAILED,
                    "could not show the message (exit code " + window.exitStatus() + "): " + said.strip());
        }
    }
}
