package io.usher.node.replication.ratisfixes;

import java.lang.invoke.MethodHandles;
import org.apache.ratis.server.leader.LogAppenderBase;

/**
 * In Ratis 3.3 {@code LogAppender} and {@link LogAppenderBase} initialize each other. An election with gRPC begins with
 * the second, and a server with another transport with the first: at the same moment they deadlock for good. This can
 * go when {@code AppenderClassesTest} finds that the interface no longer loads an appender.
 */
public final class AppenderClasses {
    private AppenderClasses() {}

    /** Initializes them in the order of an election. */
    public static void initialize() {
        try {
            MethodHandles.lookup().ensureInitialized(LogAppenderBase.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the class is public", e);
        }
    }
}
