package io.usher.node.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Sends all log output, including that of the libraries, to standard error in the format of {@link LogConfigurator}.
 * Thread-safe.
 */
public final class Logging {

    static final String OWN = "io.usher";

    private static final String CALLS = "io.usher.client.Attempts";

    private Logging() {}

    /**
     * Starts logging, or changes the level. Our own packages log at the given level. Libraries log one step less, since
     * their "info" is mostly our "debug".
     */
    public static void start(LogThreshold level) {
        if (!SLF4JBridgeHandler.isInstalled()) {
            // gRPC uses java.util.logging; without this it would write to standard error in its own format.
            SLF4JBridgeHandler.removeHandlersForRootLogger();
            SLF4JBridgeHandler.install();
        }
        set(OWN, Level.toLevel(level.name()));
        unset(CALLS);
        set(org.slf4j.Logger.ROOT_LOGGER_NAME, Level.toLevel(libraries(level).name()));
    }

    /**
     * Starts logging in a program that runs for months. The client library logs each call at "info", which suits a
     * command with --verbose; a service makes some calls every few seconds.
     */
    public static void startService(LogThreshold level) {
        start(level);
        if (level == LogThreshold.INFO) {
            set(CALLS, Level.WARN);
        }
    }

    /**
     * Changes what is logged for one package or class, or for everything when the category is empty.
     *
     * @param category name of the package or class
     */
    public static void set(LogThreshold level, String category) {
        if (category.isEmpty()) {
            start(level);
        } else {
            set(category, Level.toLevel(level.name()));
        }
    }

    /**
     * Returns the level of one package or class when a level is set for everything.
     *
     * @param category its name; empty for everything
     */
    public static LogThreshold meaning(LogThreshold level, String category) {
        boolean isOwn = category.isEmpty() || category.equals(OWN) || category.startsWith(OWN + ".");
        return isOwn ? level : libraries(level);
    }

    /** Resets a package or class to the level of its parent. */
    @SuppressWarnings("NullAway") // With null a logger inherits the level of its parent.
    public static void unset(String category) {
        if (!category.isEmpty() && !category.equals(org.slf4j.Logger.ROOT_LOGGER_NAME)) {
            set(category, null);
        }
    }

    private static LogThreshold libraries(LogThreshold level) {
        return switch (level) {
            case OFF -> LogThreshold.OFF;
            case ERROR -> LogThreshold.ERROR;
            case WARN, INFO -> LogThreshold.WARN;
            case DEBUG -> LogThreshold.INFO;
            case TRACE -> LogThreshold.DEBUG;
        };
    }

    private static void set(String name, Level level) {
        ((Logger) LoggerFactory.getLogger(name)).setLevel(level);
    }
}
