package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.util.ReflectionUtils;
import org.junit.jupiter.api.Test;

class AppenderClassesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void anElectionThatBeginsHalfWayThroughDoesNotDeadlock() throws Exception {
        try (FreshRatis fresh = new FreshRatis()) {
            FutureTask<?> rehearsal = new FutureTask<>(() -> fresh.loadClass(AppenderClasses.class.getName())
                    .getMethod("initialize")
                    .invoke(null));

            start(rehearsal);

            assertThat(rehearsal).succeedsWithin(LIMIT);
            assertThat(fresh.election).as("the interface loads an appender").succeedsWithin(LIMIT);
        }
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Has the classes uninitialized, and begins an election while the interface is being initialized. */
    private static final class FreshRatis extends URLClassLoader {
        private static final String APPENDER = LogAppender.class.getName();

        private final FutureTask<?> election =
                new FutureTask<>(() -> Class.forName(LogAppenderBase.class.getName(), true, this));

        static {
            registerAsParallelCapable();
        }

        FreshRatis() {
            super(
                    Stream.of(AppenderClasses.class, LogAppender.class, LogAppenderBase.class, ReflectionUtils.class)
                            .map(type ->
                                    type.getProtectionDomain().getCodeSource().getLocation())
                            .toArray(URL[]::new),
                    AppenderClassesTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(APPENDER + "Default")) {
                // Nothing shows that a thread waits for a class, so the election gets the time to come that far.
                Uninterruptibles.joinUninterruptibly(start(election), Duration.ofMillis(200));
            }
            if (!name.startsWith("org.apache.ratis.server.")
                    && !name.startsWith(ReflectionUtils.class.getName())
                    && !name.equals(AppenderClasses.class.getName())) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
