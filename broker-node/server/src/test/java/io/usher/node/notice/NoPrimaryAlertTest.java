package io.usher.node.notice;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.NotificationMessages;
import io.usher.node.api.NotificationMessages.Message;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A broker without a primary tells so once, and once when it has one again. */
class NoPrimaryAlertTest {

    private final List<Message> delivered = new ArrayList<>();
    private Optional<String> problem = Optional.empty();
    private boolean hasPrimary = true;
    private Runnable meanwhile = () -> {};
    private long nanos;
    private Instant now = Instant.parse("2026-12-21T08:00:00Z");
    private final NoPrimaryAlert alert = new NoPrimaryAlert(
            () -> hasPrimary,
            new NotificationMessages(new SiteId("test"), new BrokerId("b2")),
            new ExternalReceivers(
                    message -> {
                        delivered.add(message);
                        meanwhile.run();
                        return problem;
                    },
                    Runnable::run),
            new MovedClock(),
            () -> nanos);

    private final class MovedClock extends Clock {
        @Override
        public java.time.ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(java.time.ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    @Test
    void saysNothingOfElections() {
        hasPrimary = false;
        pass(Duration.ofSeconds(59));
        hasPrimary = true;
        pass(Duration.ofSeconds(1));
        hasPrimary = false;
        pass(Duration.ofSeconds(59));

        assertThat(delivered).isEmpty();
    }

    @Test
    void tellsItOnceAndThatItIsOver() {
        hasPrimary = false;
        pass(Duration.ofMinutes(10));
        assertThat(delivered).hasSize(1);
        assertThat(delivered.get(0).text()).contains("broker b2 of site test has had no primary since 2026-12-21");

        hasPrimary = true;
        pass(Duration.ofMinutes(10));
        assertThat(delivered).hasSize(2);
        assertThat(delivered.get(1).id()).isEqualTo(delivered.get(0).id() + "/over");
    }

    @Test
    void triesAgainUntilItIsTaken() {
        problem = Optional.of("cannot connect");
        hasPrimary = false;
        pass(NoPrimaryAlert.TIMEOUT.plusSeconds(61));
        assertThat(delivered).hasSize(3);
        problem = Optional.empty();
        pass(Duration.ofMinutes(2));

        assertThat(delivered)
                .hasSize(4)
                .extracting(Message::id)
                .containsOnly(delivered.get(0).id());
    }

    @Test
    void beginsAnewWhenThePrimaryGoesWhileItTellsThatThereIsOne() {
        hasPrimary = false;
        pass(Duration.ofMinutes(2));
        hasPrimary = true;
        meanwhile = () -> hasPrimary = false;
        pass(Duration.ofSeconds(59));
        assertThat(delivered).hasSize(2);
        pass(Duration.ofSeconds(30));

        assertThat(delivered).hasSize(3).extracting(Message::id).doesNotHaveDuplicates();
    }

    @Test
    void isNotMisledByAClockThatIsSet() {
        hasPrimary = false;
        pass(Duration.ofSeconds(5));
        now = now.plus(Duration.ofDays(2_000));
        pass(Duration.ofSeconds(50));
        assertThat(delivered).isEmpty();
        now = now.minus(Duration.ofDays(4_000));
        pass(Duration.ofSeconds(10));

        assertThat(delivered).hasSize(1);
    }

    private void pass(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            now = now.plusSeconds(1);
            nanos += Duration.ofSeconds(1).toNanos();
            alert.tick();
        }
    }
}
