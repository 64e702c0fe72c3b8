package io.usher.node.primary;

import static io.usher.node.primary.SiteFixture.ping;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.UpdateSite;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Host;
import io.usher.node.replication.ReplicationException.Meaning;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a new primary makes of hosts that were up under the one before. */
class InheritedHostsTest {

    private static final Duration TICK = HostMonitor.TICK;

    private final SiteFixture site = new SiteFixture();
    private final Host host = site.register("h1");
    private final HostMonitor monitor =
            new HostMonitor(site.term, site.broker, site.clock(), SiteFixture.noOutage(), Runnable::run);

    @Test
    void waitsOutTheLeaseThatAFormerPrimaryGaveUnderOlderSettings() {
        update(Duration.ofMinutes(5), Duration.ofMinutes(6));
        update(Duration.ofSeconds(8), Duration.ofSeconds(12));
        site.elapse(Duration.ofSeconds(30));
        HostMonitor next = new HostMonitor(site.term, site.broker, site.clock(), SiteFixture.noOutage(), Runnable::run);

        next.tick();
        run(next, Duration.ofMinutes(6));
        assertThat(site.term.proposed()).as("it may let users in").isEmpty();
        run(next, TICK);

        assertThat(site.term.proposed()).hasSize(1);
    }

    @Test
    void waitsOutTheLeaseOfAFormerPrimaryWhenSettingsChangeAfterwards() {
        update(Duration.ofMinutes(5), Duration.ofMinutes(6));
        monitor.tick();
        update(Duration.ofSeconds(8), Duration.ofSeconds(12));

        run(monitor, Duration.ofMinutes(6));
        assertThat(site.term.proposed()).isEmpty();
        run(monitor, TICK);

        assertThat(site.term.proposed()).hasSize(1);
    }

    @Test
    void awaitsHostsThatWereUpUntilTheyAreHeardOrLost() {
        Host second = site.register("h2");
        assertThat(monitor.awaitsHosts()).as("before it has looked").isTrue();
        monitor.tick();
        monitor.ping(ping(host));
        assertThat(monitor.awaitsHosts()).isTrue();
        monitor.ping(ping(second));
        assertThat(monitor.awaitsHosts()).isFalse();

        site.register("h3");
        run(monitor, TICK);
        assertThat(monitor.awaitsHosts()).as("of one that has just come").isFalse();

        site.elapse(Duration.ofSeconds(3));
        monitor.tick();
        assertThat(monitor.awaitsHosts()).as("after a standstill").isTrue();
        run(monitor, Duration.ofSeconds(14));

        assertThat(site.term.proposed()).hasSize(3);
        assertThat(monitor.awaitsHosts()).isFalse();
    }

    @Test
    void startsTheGracePeriodOnlyWhenAgentsCanRegister() {
        site.broker.fail(Meaning.NOT_READY);
        run(monitor, Duration.ofMinutes(2));
        site.broker.heal();
        monitor.tick();

        run(monitor, Duration.ofSeconds(12));
        assertThat(site.term.proposed()).isEmpty();

        run(monitor, TICK);
        assertThat(site.term.proposed()).hasSize(1);
    }

    private void update(Duration hostLease, Duration lostAfter) {
        site.broker.apply(new UpdateSite(Optional.empty(), "", new SiteSettings(hostLease, lostAfter)));
    }

    private void run(HostMonitor running, Duration time) {
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(TICK)) {
            site.elapse(TICK);
            running.tick();
        }
    }
}
