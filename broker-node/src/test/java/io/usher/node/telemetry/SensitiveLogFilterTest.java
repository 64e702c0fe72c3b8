package io.usher.node.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log as brokers, agents and commands write it. */
class SensitiveLogFilterTest {

    private final LoggerContext log = new LoggerContext();

    @BeforeEach
    void configure() {
        LogConfigurator.applyDefaults(log);
    }

    @AfterEach
    void stop() {
        log.stop();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.grpc.netty.NettyServerHandler",
                "io.grpc.netty.NettyClientHandler",
                "org.apache.ratis.thirdparty.io.grpc.netty.NettyServerHandler",
                "org.apache.ratis.thirdparty.io.grpc.netty.NettyClientHandler"
            })
    void neverTellsWhatConnectionsCarry(String handler) throws ClassNotFoundException {
        assertThat(Class.forName(handler, false, Logging.class.getClassLoader()))
                .as("the name that its library gives it")
                .isNotNull();

        assertThat(writes(handler, Level.TRACE)).isFalse();
        assertThat(writes(handler, Level.DEBUG)).isFalse();
        assertThat(writes(handler, Level.ERROR)).isTrue();
    }

    @Test
    void neverTellsWhatIsSentToWebhooksAndProviders() {
        assertThat(writes("org.apache.hc.client5.http.wire", Level.DEBUG)).isFalse();
        assertThat(writes("org.apache.hc.client5.http.headers", Level.DEBUG)).isFalse();
    }

    @Test
    void tellsEverythingElseThatWasAskedFor() {
        assertThat(writes("io.usher.node.peer", Level.TRACE)).isTrue();
        assertThat(writes("io.grpc.netty", Level.DEBUG)).isTrue();
    }

    /** Whether an event arrives that its logger has let through. */
    private boolean writes(String category, Level level) {
        Appender<ILoggingEvent> output =
                log.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender("stderr");
        Logger logger = log.getLogger(category);
        LoggingEvent event = new LoggingEvent("", logger, level, "headers", null, new Object[0]);
        return output.getFilterChainDecision(event) != FilterReply.DENY;
    }
}
