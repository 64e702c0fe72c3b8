package io.usher.node.primary;

import static io.usher.node.primary.SiteFixture.ping;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.Session;
import io.usher.node.replication.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The only broker of a site on a machine that was suspended: it leads on, and could hear nobody meanwhile. */
class SuspendedPrimaryTest {

    private static final Duration TICK = Duration.ofMillis(500);

    private final SiteFixture site = new SiteFixture();
    private final Host host = site.register("h1");
    private final ManualTimer timer = new ManualTimer();
    private final PrimaryDuties duties = new PrimaryDuties(
            site.broker,
            new BrokerId("b1"),
            new SiteId("test"),
            new PingSchedule(Duration.ofSeconds(1)),
            List.of(),
            Optional.empty(),
            new PrimaryDuties.Timing(site.clock()::nanoTime, timer));

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void givesHostsTimeToTellOfArrivalsBeforeItEndsSessions() {
        site.assign("alice");
        duties.started(site.term);
        lead(SiteFixture.SETTINGS.lostAfter(), host);
        site.elapse(Duration.ofHours(8));

        lead(TICK, host);
        assertThat(proposed(ExpireLeases.class))
                .as("nobody was heard for 8 hours")
                .isEmpty();
        lead(SiteFixture.SETTINGS.lostAfter(), host);

        assertThat(proposed(ExpireLeases.class)).hasSize(1);
    }

    @Test
    void losesNoHostWhoseAgentIsOnItsWayBack() {
        Host dead = site.register("h2");
        duties.started(site.term);
        lead(OutageWatch.RETURN.multipliedBy(2), host, dead);
        site.elapse(Duration.ofHours(8));

        lead(OutageWatch.RETURN.minusSeconds(10));
        assertThat(proposed(MarkHostLost.class)).isEmpty();
        lead(Duration.ofSeconds(30), host);

        assertThat(proposed(MarkHostLost.class)).extracting(MarkHostLost::host).containsExactly(dead.id());
    }

    @Test
    void keepsPlacesInTheQueueUntilClientsCouldBeHeard() {
        fillTheHost();
        site.broker.apply(new AssignSession(
                new UserName("berta"),
                new ResourceId("desk"),
                ClientInfo.UNKNOWN,
                List.of(),
                Optional.of(Duration.ofMinutes(10))));
        duties.started(site.term);
        lead(QueueKeeper.GRACE, host);
        site.elapse(Duration.ofMinutes(5));

        lead(QueueKeeper.GRACE, host);
        assertThat(proposed(ExpireQueue.class)).isEmpty();
        lead(TICK, host);

        assertThat(proposed(ExpireQueue.class)).as("her client never came").hasSize(1);
    }

    /** With somebody who stays. */
    private void fillTheHost() {
        HostPolicy oneSeat = new HostPolicy(OptionalInt.empty(), OptionalInt.of(1), OptionalInt.empty());
        site.broker.apply(new UpdateHost(
                host.id(), Optional.empty(), new HostSettings(oneSeat, LogonControl.ENABLED, "", List.of())));
        site.assign("anna");
        Session ofAnna = site.look(view -> view.sessionsOf(new UserName("anna")).get(0));
        site.broker.apply(new RedeemTicket(
                host.id(), host.incarnation(), 1, ofAnna.id(), ofAnna.grant().fence(), false));
    }

    /** Lets time pass in which these hosts ping. */
    private void lead(Duration time, Host... heard) {
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(TICK)) {
            site.elapse(TICK);
            for (Host one : heard) {
                duties.ping(ping(one), Deadline.after(Duration.ofSeconds(5)));
            }
            timer.tick();
        }
    }

    private <T extends Command> List<T> proposed(Class<T> kind) {
        return site.term.proposed().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Runs the duties when it is told to, all at once. */
    private static final class ManualTimer extends ScheduledThreadPoolExecutor {

        private final List<Runnable> duties = new ArrayList<>();

        ManualTimer() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable duty, long delay, TimeUnit unit) {
            duties.add(duty);
            return super.schedule(() -> {}, 0, unit);
        }

        @Override
        public void execute(Runnable task) {
            var _ = super.schedule(task, 0, TimeUnit.SECONDS);
        }

        void tick() {
            List<Runnable> due = List.copyOf(duties);
            duties.clear();
            due.forEach(Runnable::run);
        }
    }
}
