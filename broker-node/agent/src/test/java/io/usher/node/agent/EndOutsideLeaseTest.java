package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.lease.HostLease;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SimulatedSessionSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a host does with its sessions when its lease has run out, if it was told to end them. */
class EndOutsideLeaseTest {
    private static final Duration LENGTH = Duration.ofSeconds(8);

    private Duration now = Duration.ofMinutes(1);
    private final HostLease lease = new HostLease(() -> now);
    private final SimulatedSessionSource sessions = new SimulatedSessionSource();
    private final List<String> reset = new ArrayList<>();
    /** What happens whenever a session was ended. */
    private Runnable afterEnd = () -> {};

    private final EndOutsideLease policy =
            new EndOutsideLease(lease, new Forcible(), Runnable::run, Duration.ofSeconds(1));

    @Test
    void endsAllSessionsByForce() {
        String first = sessions.arrive(new UserName("alice"));
        String second = sessions.arrive(new UserName("bob"));

        runOut();

        assertThat(reset).containsExactly(first, second);
        assertThat(sessions.observe()).isEmpty();
    }

    @Test
    void leavesTheRestWhenTheLeaseIsBackMeanwhile() {
        String first = sessions.arrive(new UserName("alice"));
        String second = sessions.arrive(new UserName("bob"));
        afterEnd = () -> lease.renew(now, new LogTime(1), LENGTH);

        runOut();

        assertThat(reset).containsExactly(first);
        assertThat(sessions.observe()).extracting(ObservedSession::key).containsExactly(second);
    }

    private void runOut() {
        now = now.plus(HostLease.FORMER_LEASE);
        policy.step(now);
    }

    /** Has no patience with those who only ask. */
    private final class Forcible implements SessionSource {
        @Override
        public List<ObservedSession> observe() {
            return sessions.observe();
        }

        @Override
        public void end(String key) {
            throw new AssertionError("only asked to end: " + key);
        }

        @Override
        public void disconnect(String key) {
            throw new AssertionError("only disconnected: " + key);
        }

        @Override
        public void reset(String key) {
            reset.add(key);
            sessions.end(key);
            afterEnd.run();
        }
    }
}
