package io.usher.node.process;

import java.util.List;

/**
 * Sets the number of threads that serve the connections of a process: one for each processor. Netty would start two.
 * Calls on one thread are read and answered together, so fewer threads have to be woken less often.
 */
public final class EventLoops {

    /** Ratis contains its own copy of Netty. */
    private static final List<String> PROPERTIES =
            List.of("io.netty.eventLoopThreads", "org.apache.ratis.thirdparty.io.netty.eventLoopThreads");

    private EventLoops() {}

    /** Netty reads this once, before its first connection. A property set on the command line has precedence. */
    public static void onePerProcessor() {
        String threads = String.valueOf(Runtime.getRuntime().availableProcessors());
        for (String property : PROPERTIES) {
            if (System.getProperty(property) == null) {
                System.setProperty(property, threads);
            }
        }
    }
}
