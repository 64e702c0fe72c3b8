package io.usher.node.agent.slice;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.LogindSessionSource;
import io.usher.node.agent.session.SessionSourceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The calls to systemd-logind. It stops a user's service manager soon after the last login is gone, and with it the
 * jobs from systemd-run and from many terminals. So a user lingers for as long as there are such jobs.
 */
final class Logind {
    private final BoundedCommand runner = new BoundedCommand(Duration.ofSeconds(5), 1 << 16);
    private final LogindSessionSource sessions;
    private final Path held;

    /** @param held has a file for each user who lingers only because of jobs. Like lingering, it outlasts a reboot */
    Logind(LogindSessionSource sessions, Path held) {
        this.sessions = sessions;
        this.held = held;
    }

    List<String> openIds() throws SessionSourceException {
        return sessions.openIds();
    }

    /** Whether the user or an administrator has turned lingering on. */
    synchronized boolean lingers(long uid) throws SessionSourceException {
        return !Files.exists(marker(uid))
                && isYes(List.of("loginctl", "show-user", Long.toString(uid), "--property=Linger", "--value"));
    }

    /** Keeps a user's service manager running, unless the administrator wants no process to outlive its login. */
    synchronized void hold(long uid) throws SessionSourceException, IOException {
        if (!isYes(List.of("loginctl", "show-session", "--property=KillUserProcesses", "--value"))) {
            Files.createDirectories(held);
            Files.writeString(marker(uid), "");
            var _ = runner.run(List.of("loginctl", "enable-linger", Long.toString(uid)));
        }
    }

    /** Ends the lingering of users whose jobs are over. */
    synchronized void release(ControlGroups groups) throws SessionSourceException, IOException {
        if (!Files.isDirectory(held)) {
            return;
        }
        try (Stream<Path> markers = Files.list(held)) {
            for (Path marker : markers.toList()) {
                String uid = String.valueOf(marker.getFileName());
                if (!UserSlice.hasManagedJobs(groups.units(Long.parseLong(uid)))) {
                    // First, because logind refuses for good if the account was deleted.
                    Files.delete(marker);
                    var _ = runner.run(List.of("loginctl", "disable-linger", uid));
                }
            }
        }
    }

    /** Stops the user's service manager, which would restart services that are only killed. */
    void terminate(long uid) throws SessionSourceException {
        var _ = runner.run(List.of("loginctl", "terminate-user", Long.toString(uid)));
    }

    private Path marker(long uid) {
        return held.resolve(Long.toString(uid));
    }

    private boolean isYes(List<String> command) throws SessionSourceException {
        return runner.run(command).strip().equals("yes");
    }
}
