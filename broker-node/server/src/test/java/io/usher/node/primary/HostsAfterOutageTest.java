package io.usher.node.primary;

import static io.usher.node.primary.SiteFixture.ping;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Command;
import io.usher.core.command.MarkHostLost;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A site of 10,000 hosts is without a primary for a while; some hosts died with it. */
class HostsAfterOutageTest {

    private static final int HOSTS = 10_000;
    /** Each hundredth of them is dead. */
    private static final int DEAD = 100;

    private static final Duration PING_INTERVAL = Duration.ofSeconds(5);

    private final SiteFixture site = new SiteFixture();
    private final OutageWatch outages = new OutageWatch(site.clock());
    private final List<Host> alive = new ArrayList<>();
    private final Set<HostId> dead;
    private HostMonitor monitor = newTerm();
    private int turn;
    /** How many of the agents were back at the last step. */
    private int heardBefore;

    HostsAfterOutageTest() {
        List<Host> all =
                IntStream.range(0, HOSTS).mapToObj(n -> site.register("h" + n)).toList();
        dead = IntStream.range(0, HOSTS)
                .filter(n -> n % DEAD == 0)
                .mapToObj(n -> all.get(n).id())
                .collect(Collectors.toSet());
        all.stream().filter(host -> !dead.contains(host.id())).forEach(alive::add);
        // Long ago, the brokers were started.
        look(Duration.ofMinutes(10), true);
    }

    @Test
    void losesNoHostWhoseAgentComesBackWithinAMinute() {
        look(Duration.ofSeconds(20), false);
        monitor = newTerm();

        comeBackWithin(Duration.ofSeconds(59));
        assertThat(lost()).isEmpty();

        run(Duration.ofSeconds(15), alive.size());
        assertThat(lost()).as("hosts that died in the outage").isEqualTo(dead);
    }

    @Test
    void losesNoHostWhileBrokersAreTooBusyToTakeThemAllBackSooner() {
        look(Duration.ofSeconds(20), false);
        monitor = newTerm();

        comeBackWithin(Duration.ofMinutes(4));

        assertThat(lost()).isEmpty();
    }

    /** The broker that is elected first may hand the lead to one that is preferred. */
    @Test
    void givesThemTheSameTimeWhenThePrimaryChangesMeanwhile() {
        look(Duration.ofSeconds(20), false);
        monitor = newTerm();
        run(Duration.ofSeconds(10), 0);
        monitor = newTerm();

        run(Duration.ofSeconds(40), 0);
        assertThat(lost()).isEmpty();
        comeBackWithin(Duration.ofSeconds(5));

        run(Duration.ofSeconds(20), alive.size());
        assertThat(lost()).isEqualTo(dead);
    }

    @Test
    void losesDeadHostsAsSoonAsUsualAfterAFailover() {
        look(Duration.ofSeconds(1), false);
        monitor = newTerm();

        comeBackWithin(Duration.ofSeconds(3));
        run(Duration.ofSeconds(10), alive.size());

        assertThat(lost()).isEqualTo(dead);
    }

    private HostMonitor newTerm() {
        return new HostMonitor(site.term, site.broker, site.clock(), outages, Runnable::run);
    }

    private void look(Duration time, boolean isLed) {
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(HostMonitor.TICK)) {
            site.elapse(HostMonitor.TICK);
            outages.saw(isLed);
        }
    }

    /** One agent after the other comes back, evenly over the time, and pings from then on. */
    private void comeBackWithin(Duration time) {
        long steps = time.dividedBy(HostMonitor.TICK);
        for (long step = 1; step <= steps; step++) {
            run(HostMonitor.TICK, (int) (alive.size() * step / steps));
        }
    }

    /** Lets time pass in which so many of the agents ping. */
    private void run(Duration time, int heard) {
        int turns = (int) PING_INTERVAL.dividedBy(HostMonitor.TICK);
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(HostMonitor.TICK)) {
            site.elapse(HostMonitor.TICK);
            turn++;
            for (int n = 0; n < heard; n++) {
                if (n >= heardBefore || n % turns == turn % turns) {
                    monitor.ping(ping(alive.get(n)));
                }
            }
            heardBefore = heard;
            monitor.tick();
        }
    }

    private Set<HostId> lost() {
        return site.term.proposed().stream().map(HostsAfterOutageTest::lostBy).collect(Collectors.toSet());
    }

    private static HostId lostBy(Command command) {
        return ((MarkHostLost) command).host();
    }
}
