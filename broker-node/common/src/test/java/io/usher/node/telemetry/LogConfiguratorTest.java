package io.usher.node.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class LogConfiguratorTest {
    private final LoggerContext log = new LoggerContext();
    private final Logger root = log.getLogger(Logger.ROOT_LOGGER_NAME);

    @Test
    void isFoundByLogback() {
        assertThat(ServiceLoader.load(Configurator.class)).singleElement().isInstanceOf(LogConfigurator.class);
    }

    @Test
    void logsToStandardErrorWithARateLimit() {
        LogConfigurator.applyDefaults(log);

        assertThat(root.getAppender("stderr")).isInstanceOfSatisfying(RateLimitedAppender.class, appender -> {
            assertThat(appender.isStarted()).isTrue();
            assertThat(appender.getTarget()).isEqualTo("System.err");
        });
    }

    @Test
    void prefersAConfigurationFile() {
        new LogConfigurator().configure(log);

        assertThat(root.getAppender("console")).as("from logback-test.xml").isNotNull();
        assertThat(root.getAppender("stderr")).isNull();
    }
}
