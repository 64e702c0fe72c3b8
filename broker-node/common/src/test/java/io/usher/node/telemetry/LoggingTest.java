package io.usher.node.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LoggingTest {

    private final Logger calls = LoggerFactory.getLogger("io.usher.client.Attempts");

    @AfterEach
    void restore() {
        Logging.start(LogThreshold.WARN);
    }

    @Test
    void aServiceLogsItsCallsOnlyWhileDebugging() {
        Logging.startService(LogThreshold.INFO);
        assertThat(calls.isInfoEnabled()).isFalse();

        Logging.startService(LogThreshold.DEBUG);
        assertThat(calls.isDebugEnabled()).isTrue();
    }

    @Test
    void aVerboseCommandLogsItsCalls() {
        Logging.start(LogThreshold.INFO);

        assertThat(calls.isInfoEnabled()).isTrue();
    }
}
