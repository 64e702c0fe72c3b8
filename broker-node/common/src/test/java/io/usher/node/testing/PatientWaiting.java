package io.usher.node.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Has every test wait for its conditions as long as a busy machine may need, and go on soon after they hold. The limit
 * only bounds hangs: a test that means a time says so itself.
 */
public final class PatientWaiting implements BeforeAllCallback {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    /** By default it is 100 ms, and the first look comes no sooner. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(LIMIT);
        Awaitility.setDefaultPollInterval(BETWEEN_LOOKS);
    }
}
