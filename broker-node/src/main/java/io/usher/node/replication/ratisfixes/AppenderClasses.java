package io.usher.node.replication.ratisfixes;

import java.lang.invoke.MethodHandles;
import org.apache.ratis.server.leader.LogAppenderBase;

/**
 * In Ratis 3.3 {@code LogAppender} and {@link LogAppenderBase} initialize each other, so two threads deadlock if each
 * begins with another of the two. An election begins with {@code LogAppenderBase}; a rehearsal must do the same.
 * {@code AppenderClassesTest} fails with a Ratis that does not have this cycle.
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
