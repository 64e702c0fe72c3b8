package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AdmitNext;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CreateBinding;
import io.usher.core.command.CreateResource;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.KeepWaiting;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateHost;
import io.usher.core.command.UpdatePool;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Free seats go to those who wait; whose time is over is sent away, but not by a primary that knows too little. */
class QueueKeeperTest {

    private static final Duration TICK = Duration.ofSeconds(1);

    private final SiteFixture site = new SiteFixture();
    private final QueueKeeper keeper = new QueueKeeper(site.term, site.broker, site.clock());

    QueueKeeperTest() {
        site.register("h1");
        seats(1);
        site.assign("anna");
    }

    @Test
    void proposesNothingWhileNobodyWaitsOrNothingIsFree() {
        keeper.tick();
        wait("berta", 60);
        keeper.tick();

        assertThat(site.term.proposed()).isEmpty();
    }

    @Test
    void letsInAsManyAsThereAreSeats() {
        wait("berta", 60);
        wait("carl", 60);
        wait("dora", 60);
        seats(3);

        keeper.tick();
        keeper.tick();

        assertThat(site.term.proposed()).hasSize(2).containsOnly(new AdmitNext(new PoolId("office")));
        assertThat(users()).containsExactly("dora");
        List<Session> ofBerta = site.look(view -> view.sessionsOf(new UserName("berta")));
        assertThat(ofBerta).hasSize(1);
    }

    /** One seat for both: the second thing that she waits for runs in her session, too. */
    @Test
    void letsInWhoseOwnSessionIsThereAlthoughNothingIsFree() {
        site.broker.apply(new CreateResource(
                new ResourceId("mail"),
                ResourceKind.DESKTOP,
                new ResourceSettings("", ResourceState.ENABLED, "", List.of(new PoolId("office")), "")));
        wait("berta", "desk", 60);
        wait("berta", "mail", 60);
        seats(2);
        keeper.tick();
        keeper.tick();
        assertThat(site.term.proposed()).as("while she is on the way").hasSize(1);

        Session ofBerta =
                site.look(view -> view.sessionsOf(new UserName("berta")).get(0));
        site.broker.apply(new RedeemTicket(
                ofBerta.host(),
                ofBerta.grant().incarnation(),
                1,
                ofBerta.id(),
                ofBerta.grant().fence(),
                false));
        keeper.tick();

        assertThat(site.term.proposed()).hasSize(2);
        assertThat(users()).isEmpty();
    }

    /** To everybody else that host is taken. */
    @Test
    void letsInWhomAHostWasGivenAlthoughNothingIsFree() {
        site.broker.apply(new UpdatePool(new PoolId("office"), Optional.empty(), "", dedicated()));
        wait("berta", 60);
        site.register("h2");
        site.broker.apply(new CreateBinding(
                new PoolId("office"), new HostId("h2"), new BindingOwner(DedicationMode.USER, "berta")));

        keeper.tick();

        assertThat(users()).isEmpty();
        List<Session> ofBerta = site.look(view -> view.sessionsOf(new UserName("berta")));
        assertThat(ofBerta).extracting(Session::host).containsExactly(new HostId("h2"));
    }

    @Test
    void sendsAwayWhoWaitedLongEnough() {
        QueueEntryId berta = wait("berta", 40);
        listen(keeper, Duration.ofSeconds(26));
        site.broker.apply(new KeepWaiting(List.of(berta)));
        keeper.tick();
        assertThat(site.term.proposed()).isEmpty();

        listen(keeper, Duration.ofSeconds(14));

        assertThat(site.term.proposed()).containsExactly(new ExpireQueue(1_000));
        assertThat(outcome(berta)).isEqualTo(RefusalReason.WAIT_TIMED_OUT);
    }

    /** Clients of a broker that died need time to find another one. */
    @Test
    void holdsNothingAgainstClientsBeforeTheyCanBeThere() {
        QueueEntryId berta = wait("berta", 600);
        site.elapse(Duration.ofSeconds(35));
        QueueKeeper next = new QueueKeeper(site.term, site.broker, site.clock());

        next.tick();
        assertThat(site.term.proposed()).isEmpty();

        listen(next, QueueKeeper.GRACE);
        assertThat(outcome(berta)).isEqualTo(RefusalReason.CLIENT_GONE);
    }

    @Test
    void aNewPrimaryGoesOnWhereTheOldOneStopped() {
        wait("berta", 600);
        wait("carl", 600);
        seats(2);

        new QueueKeeper(site.term, site.broker, site.clock()).tick();

        assertThat(users()).containsExactly("carl");
    }

    /** Whoever looks less often takes itself for one that stood still. */
    private void listen(QueueKeeper listening, Duration time) {
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(TICK)) {
            site.elapse(TICK);
            listening.tick();
        }
    }

    private QueueEntryId wait(String user, int seconds) {
        return wait(user, "desk", seconds);
    }

    private QueueEntryId wait(String user, String resource, int seconds) {
        site.broker.apply(new AssignSession(
                new UserName(user),
                new ResourceId(resource),
                ClientInfo.UNKNOWN,
                List.of(),
                Optional.of(Duration.ofSeconds(seconds))));
        return site.look(view -> view.queueEntriesOf(new UserName(user)).get(0).id());
    }

    private static PoolSettings dedicated() {
        PoolSettings defaults = PoolSettings.DEFAULTS;
        return new PoolSettings(
                defaults.method(),
                defaults.counters(),
                defaults.sessions(),
                defaults.hosts(),
                defaults.ticketLifetime(),
                defaults.minOpenHosts(),
                defaults.autoscale(),
                new DedicationPolicy(DedicationMode.USER, Optional.empty()),
                defaults.routes());
    }

    private void seats(int seats) {
        HostPolicy policy = new HostPolicy(OptionalInt.empty(), OptionalInt.of(seats), OptionalInt.empty());
        site.broker.apply(new UpdateHost(
                new HostId("h1"), Optional.empty(), new HostSettings(policy, LogonControl.ENABLED, "", List.of())));
    }

    private List<String> users() {
        return site.look(view -> view.queueEntries().stream()
                .map(QueueEntry::user)
                .map(UserName::value)
                .toList());
    }

    private RefusalReason outcome(QueueEntryId id) {
        return site.look(view -> ((Refusal) view.endedWait(id).orElseThrow().outcome()).reason());
    }
}
