package io.usher.node.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RateLimitedAppenderTest {

    private final LoggerContext context = new LoggerContext();
    private final Logger ratis = context.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender");
    private final Logger own = context.getLogger("io.usher.node.primary.HostMonitor");
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private long nanos;

    @BeforeEach
    void begin() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%msg%n");
        encoder.start();
        RateLimitedAppender appender = new RateLimitedAppender(() -> nanos);
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
        appender.setOutputStream(written);
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }

    @Test
    void aDayWithADeadBrokerTakesOneLineInTenMinutes() {
        for (int attempt = 0; attempt < 24 * 60 * 12; attempt++) {
            ratis.warn("b1->b3-Appender: Follower failed (errorCount={})", attempt);
            nanos += Duration.ofSeconds(5).toNanos();
        }

        assertThat(lines()).filteredOn(line -> line.contains("Follower")).hasSize(10 + 24 * 6 - 1);
        assertThat(lines())
                .endsWith(
                        "left out 119 lines like the next one", "b1->b3-Appender: Follower failed (errorCount=17160)");
    }

    @Test
    void linesAboutOtherHostsAreNoRepetitions() {
        for (int host = 0; host < 2_000; host++) {
            own.info("host=h{} is lost", host);
            own.info("the same again");
        }

        assertThat(lines()).hasSize(2_000 + Repetitions.BURST);
    }

    @Test
    void aLineThatHasPausedMayBurstAgain() {
        repeat(50);
        nanos += Repetitions.INTERVAL.multipliedBy(Repetitions.BURST).toNanos();
        repeat(50);

        assertThat(lines()).hasSize(2 * Repetitions.BURST + 1).contains("left out 40 lines like the next one");
    }

    @Test
    void nothingIsLeftOutWhileDebugging() {
        context.getLogger("io.usher").setLevel(Level.DEBUG);

        repeat(50);

        assertThat(lines()).hasSize(50);
    }

    private void repeat(int times) {
        for (int i = 0; i < times; i++) {
            ratis.warn("Failed appendEntries");
        }
    }

    private List<String> lines() {
        return written.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
