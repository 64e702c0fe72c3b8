package io.usher.node.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import java.nio.charset.StandardCharsets;

/**
 * Configures Logback unless it has a configuration file. A logback.xml would make every command load an XML parser and
 * hundreds of other classes.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final String PATTERN = "%d{\"yyyy-MM-dd'T'HH:mm:ss.SSSXXX\"} %-5level %logger{0}: %msg [%thread]%n";

    @Override
    public ExecutionStatus configure(LoggerContext log) {
        Configurator file = new DefaultJoranConfigurator();
        file.setContext(log);
        if (file.configure(log) != ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
            applyDefaults(log);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** The root level holds until {@link Logging} sets the configured one. */
    static void applyDefaults(LoggerContext log) {
        // Without a listener, Logback prints its own warnings to standard output.
        log.getStatusManager().add(new NopStatusListener());
        // Warns, with a stack trace, of every cancelled call: thousands a second when a primary dies.
        log.getLogger("io.grpc.netty.NettyServerHandler").setLevel(Level.ERROR);
        // Warns of each connection to a Unix socket, for which gRPC also sets TCP options.
        log.getLogger("io.netty.bootstrap").setLevel(Level.ERROR);
        Logger root = log.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(standardError(log));
    }

    /** Standard output is for the results of commands. */
    private static RateLimitedAppender standardError(LoggerContext log) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(log);
        encoder.setPattern(PATTERN);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.start();
        RateLimitedAppender appender = new RateLimitedAppender();
        appender.setContext(log);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.addFilter(new SensitiveLogFilter());
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }
}
