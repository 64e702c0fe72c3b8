package io.usher.node.broker;

import static io.usher.core.model.broker.LogLevel.DEBUG;
import static io.usher.core.model.broker.LogLevel.ERROR;
import static io.usher.core.model.broker.LogLevel.WARN;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.RaisedLog;
import io.usher.core.model.broker.SiteId;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.telemetry.Logging;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A process with brokers of two sites that is configured to log errors alone. */
class RaisedLoggingTest {

    private static final SiteId SITE = new SiteId("head-office");
    private static final SiteId OTHER = new SiteId("branch");
    private static final LogTime BEGIN = new LogTime(1_000);
    private static final LogTime END = BEGIN.plus(Duration.ofMinutes(1));
    private static final String AGENT = "io.usher.node.agent";
    private static final String LIBRARY = "org.apache.ratis";

    private long now = BEGIN.epochMillis();
    private final TemporaryLogLevels logging = new TemporaryLogLevels(LogThreshold.ERROR, 2, () -> now);

    RaisedLoggingTest() {
        Logging.start(LogThreshold.ERROR);
    }

    @AfterEach
    void back() {
        Logging.unset(AGENT);
        Logging.unset(LIBRARY);
        Logging.start(LogThreshold.WARN);
    }

    @Test
    void logsMoreUntilTheTimeIsOverAndThenAsConfigured() {
        logging.heed(SITE, raised(""), BEGIN);
        assertThat(logs("io.usher.node.peer")).isTrue();
        now = END.epochMillis() - 1;
        logging.heed(SITE, raised(""), BEGIN);
        assertThat(logs("io.usher.node.peer")).isTrue();

        // Nothing happened in the site meanwhile: its time stands still.
        now = END.epochMillis();
        logging.heed(SITE, raised(""), BEGIN);

        assertThat(logs("io.usher.node.peer")).isFalse();
    }

    @Test
    void raisesOneCategoryAloneAndFallsBackWhenTheSiteSaysSo() {
        logging.heed(SITE, raised(AGENT), BEGIN);
        assertThat(logs(AGENT + ".Agent")).isTrue();
        assertThat(logs("io.usher.node.peer")).isFalse();

        logging.heed(SITE, Optional.empty(), BEGIN);

        assertThat(logs(AGENT + ".Agent")).isFalse();
    }

    @Test
    void takesNoNoteOfWhatIsOverWhenItStarts() {
        logging.heed(SITE, raised(""), END);

        assertThat(logs("io.usher.node.peer")).isFalse();
    }

    @Test
    void goesOnLoggingWhatAnotherSiteOfTheProcessHasRaised() {
        logging.heed(SITE, raised(AGENT), BEGIN);
        logging.heed(OTHER, raised(""), BEGIN);

        logging.heed(SITE, Optional.empty(), BEGIN);
        assertThat(logs("io.usher.node.peer")).isTrue();

        logging.heed(SITE, raised(AGENT), BEGIN);
        logging.heed(OTHER, Optional.empty(), BEGIN);
        assertThat(logs("io.usher.node.peer")).isFalse();
        assertThat(logs(AGENT)).isTrue();
    }

    @Test
    void logsLessOnlyWhenEverySiteOfTheProcessWantsIt() {
        TemporaryLogLevels more = new TemporaryLogLevels(LogThreshold.DEBUG, 2, () -> now);
        more.heed(SITE, said(ERROR, ""), BEGIN);
        assertThat(logs(AGENT)).isTrue();
        more.heed(OTHER, said(ERROR, AGENT), BEGIN);
        assertThat(logs(AGENT)).isFalse();
        assertThat(logs("io.usher.node.peer")).isTrue();

        more.heed(OTHER, said(ERROR, ""), BEGIN);

        assertThat(logs("io.usher.node.peer")).isFalse();
    }

    @Test
    void logsLessWhenTheSitesThatAreLeftWantIt() {
        TemporaryLogLevels more = new TemporaryLogLevels(LogThreshold.DEBUG, 2, () -> now);
        more.heed(SITE, said(ERROR, ""), BEGIN);
        assertThat(logs(AGENT)).isTrue();

        more.leave(OTHER);
        assertThat(logs(AGENT)).isFalse();
        // Read before it left.
        more.heed(OTHER, raised(""), BEGIN);

        assertThat(logs(AGENT)).isFalse();
    }

    /** Everything at debug is a library at info. */
    @Test
    void showsNoMoreOfALibraryThanAnySiteWants() {
        logging.heed(SITE, raised(""), BEGIN);
        logging.heed(OTHER, said(WARN, LIBRARY), BEGIN);

        assertThat(((Logger) LoggerFactory.getLogger(LIBRARY)).getEffectiveLevel())
                .isEqualTo(Level.INFO);
    }

    private static boolean logs(String category) {
        return ((Logger) LoggerFactory.getLogger(category)).isDebugEnabled();
    }

    private static Optional<RaisedLog> raised(String category) {
        return said(DEBUG, category);
    }

    private static Optional<RaisedLog> said(io.usher.core.model.broker.LogLevel level, String category) {
        return Optional.of(new RaisedLog(level, category, Duration.ofMinutes(1), Optional.of(END)));
    }
}
