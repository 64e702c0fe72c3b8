package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.SetLogTime;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.session.Session;
import io.usher.core.state.StateImage;
import io.usher.core.transcript.Stage;
import io.usher.core.transcript.Step;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log time is set in the middle of a random history that began two years after 1970. */
class LogTimeStepTest {

    private static final Duration BEGIN = Duration.ofDays(730);

    @ParameterizedTest
    @CsvSource({"1,-P365D", "2,-P1D", "3,-PT10M", "4,-PT7S", "5,PT2H", "6,P42D"})
    void leasesKeepWhatTheyHadLeftAndTheSiteGoesOn(long seed, Duration step) {
        Stage founded = Stage.empty();
        founded.tell("FoundSite id=main ");
        Broker broker = Broker.restore(founded.image());
        HistoryGenerator generator = new HistoryGenerator(seed);
        run(broker, generator, BEGIN);
        StateImage before = broker.image();
        LogTime to = before.now().plus(step);
        LogPosition position = new LogPosition(before.applied().index() + 1, 0);

        new Step(position, before.now(), Optional.empty(), new SetLogTime(to)).applyTo(broker);

        assertThat(broker.view().now()).isEqualTo(to);
        assertThat(broker.image().security().audit())
                .containsAll(before.security().audit());
        for (Session was : before.sessions()) {
            LogTime ends = broker.view().session(was.id()).orElseThrow().leaseEnds();
            if (was.leaseEnds().isAfter(before.now())) {
                assertThat(ends).isEqualTo(was.leaseEnds().plus(step));
            } else {
                assertThat(ends).isLessThanOrEqualTo(to);
            }
        }
        assertThat(broker.view().hosts().stream().filter(Host::isUp))
                .allMatch(host -> host.incarnation().equals(new HostIncarnation(position)) == step.isNegative());
        assertThat(broker.image().usage())
                .allMatch(history -> history.changes().stream()
                        .allMatch(use -> use.hour()
                                <= Duration.ofMillis(to.epochMillis()).toHours()));
        run(broker, generator, BEGIN.plus(step));
        assertThat(Broker.restore(broker.image()).image()).isEqualTo(broker.image());
    }

    private static void run(Broker broker, HistoryGenerator generator, Duration offset) {
        for (int i = 0; i < 300; i++) {
            Step next = generator.next(broker.view());
            new Step(next.position(), next.proposed().plus(offset), next.request(), next.command()).applyTo(broker);
        }
    }
}
