package io.usher.node.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;

/**
 * Keeps the contents of connections, such as bearer tokens, out of the log at every level: from "debug" on, the classes
 * named here log every frame. Thread-safe.
 */
public final class SensitiveLogFilter extends Filter<ILoggingEvent> {

    private static final String SERVER = "io.grpc.netty.NettyServerHandler";
    private static final String CLIENT = "io.grpc.netty.NettyClientHandler";
    /** Ratis ships gRPC in a package of its own. */
    private static final String RATIS = "org.apache.ratis.thirdparty.";

    /** Logs the addresses, headers and bodies of requests to webhooks and identity providers. */
    private static final String HTTP_CLIENT = "org.apache.hc.";

    private static final Map<String, Level> MIN_LEVELS = Map.of(
            // Logs a warning for every call that a client cancelled; see LogConfigurator.
            SERVER, Level.ERROR, CLIENT, Level.INFO, RATIS + SERVER, Level.INFO, RATIS + CLIENT, Level.INFO);

    @Override
    public FilterReply decide(ILoggingEvent event) {
        Level min = event.getLoggerName().startsWith(HTTP_CLIENT)
                ? Level.WARN
                : MIN_LEVELS.getOrDefault(event.getLoggerName(), Level.TRACE);
        return event.getLevel().isGreaterOrEqual(min) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }
}
