package io.usher.node.agent.health;

import io.usher.node.agent.session.SessionSourceException;
import io.usher.proto.v1.HostCheckResult.Step;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sound servers wait for rtkit if it is installed. In a container it may be unable to start. */
final class RealtimeKit {
    private static final Logger LOG = LoggerFactory.getLogger(RealtimeKit.class);
    private static final List<String> PING = List.of(
            "env",
            "LC_ALL=C",
            "busctl",
            "--timeout=1500ms",
            "call",
            "org.freedesktop.RealtimeKit1",
            "/org/freedesktop/RealtimeKit1",
            "org.freedesktop.DBus.Peer",
            "Ping");

    /** Runs a program, and returns its error if it fails. */
    interface Runner {
        Optional<String> failureOf(List<String> command) throws SessionSourceException;
    }

    private RealtimeKit() {}

    /** Returns the step of the report for a host that has a sound server. */
    static Step sound(Runner runner) {
        return hangs(runner)
                ? HostChecks.warning(
                        "sound",
                        "rtkit does not answer, so a new session has no sound for 30 seconds",
                        "run 'systemctl mask rtkit-daemon' on the host")
                : HostChecks.ok("sound", "available");
    }

    /** Any other error, as for a masked service, reaches the sound server at once. */
    static boolean hangs(Runner runner) {
        try {
            return runner.failureOf(PING)
                    .filter(error -> error.contains("timed out"))
                    .isPresent();
        } catch (SessionSourceException e) {
            LOG.info("could not check rtkit: {}", e.getMessage());
            return false;
        }
    }
}
