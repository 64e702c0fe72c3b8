package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class RehearsalTest {

    @TempDir
    private Path folder;

    /** A rehearsal throws when it is not elected, commits nothing or keeps the lead. */
    @Test
    void goesThroughAChangeOfThePrimaryAndLeavesNoFileThreadOrLogLine() throws Exception {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        try {
            Rehearsal.runIn(folder);

            // The leader's thread of Ratis notices the end only after an election timeout.
            await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.startsWith("rehearsal") && !name.endsWith("-LeaderStateImpl")));
        } finally {
            root.detachAppender(log);
        }
        assertThat(folder).isEmptyDirectory();
        assertThat(log.list)
                .filteredOn(event -> event.getLevel()
                        .isGreaterOrEqual(event.getLoggerName().startsWith("io.usher") ? Level.INFO : Level.WARN))
                .extracting(ILoggingEvent::getFormattedMessage)
                .noneMatch(message -> message.contains("rehearsal") && !message.contains("pause"));
    }
}
