package io.usher.node.agent.health;

import io.usher.proto.v1.HealthProblem.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removing the package takes the session helper out of xrdp's configuration, and leaves a marker. Without the helper, a
 * published application would open the whole desktop.
 */
final class SetupCheck {
    static final Path MARKER = Path.of("/etc/usher/host-setup-needed");

    private static final Logger LOG = LoggerFactory.getLogger(SetupCheck.class);
    private static final CheckResult NOT_SET_UP = CheckResult.failed(
            Cause.CAUSE_NOT_SET_UP, "the package was removed, and 'usher host setup' has not been run since");

    private SetupCheck() {}

    /** Returns no check on a host without the marker. */
    static Optional<HealthCheck> of(Path marker, BooleanSupplier isSetUp, Duration interval) {
        return Optional.of(new HealthCheck("setup", interval, NOT_SET_UP, () -> probe(marker, isSetUp)))
                .filter(check -> Files.exists(marker));
    }

    private static CheckResult probe(Path marker, BooleanSupplier isSetUp) {
        if (Files.exists(marker) && !isSetUp.getAsBoolean()) {
            return NOT_SET_UP;
        }
        try {
            Files.deleteIfExists(marker);
        } catch (IOException e) {
            LOG.debug("cannot delete {}: {}", marker, e.toString());
        }
        return CheckResult.passed("done");
    }
}
