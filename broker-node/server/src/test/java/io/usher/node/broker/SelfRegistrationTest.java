package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.FoundSite;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.RegisterBroker;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.state.BrokerView;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicationException.Meaning;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker that starts again in a site that knows it and has nothing to do. */
class SelfRegistrationTest {

    private static final BrokerId SELF = new BrokerId("b1");
    private static final RegisterBroker KNOWN = new RegisterBroker(SELF, "b1.example:7400", "key", "1.0");
    private static final GroupMembers GROUP =
            new GroupMembers(List.of(new Peer(SELF, "b1.example:7401", "b1.example:7402")), List.of());

    private final LocalReplicatedBroker site =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private boolean isLed = true;
    private final SelfRegistration entry = new SelfRegistration(site, () -> GROUP, () -> isLed, KNOWN);

    @BeforeEach
    void knowsTheBroker() {
        site.apply(new FoundSite(new SiteId("test"), "Test", SiteSettings.DEFAULTS));
        site.apply(KNOWN);
        site.elapse(Duration.ofDays(2));
    }

    @Test
    void learnsTheTimeOfAQuietSiteFromOneEntryThatChangesNothing() {
        String etag = etag();

        entry.tick();
        assertThat(applied().time()).isEqualTo(site.now());

        site.elapse(Duration.ofDays(2));
        tickForAWhile();
        assertThat(applied().time().plus(Duration.ofDays(2))).isEqualTo(site.now());
        assertThat(etag()).isEqualTo(etag);
    }

    @Test
    void learnsTheTimeAgainAfterItWasCutOff() {
        entry.tick();
        site.fail(Meaning.NO_PRIMARY);
        isLed = false;
        entry.tick();
        site.elapse(Duration.ofDays(2));
        site.heal();
        isLed = true;

        entry.tick();

        assertThat(applied().time()).isEqualTo(site.now());
    }

    @Test
    void learnsTheTimeAgainAfterItFellBehindAPrimaryThatItStillHeard() {
        entry.tick();
        site.fail(Meaning.NOT_READY);
        tickForAWhile();
        site.elapse(Duration.ofDays(2));
        site.heal();

        entry.tick();

        assertThat(applied().time()).isEqualTo(site.now());
    }

    private void tickForAWhile() {
        for (int tick = 0; tick < SelfRegistration.TICKS_WHEN_SETTLED; tick++) {
            entry.tick();
        }
    }

    private String etag() {
        return applied().value();
    }

    /** The time of the last entry, and when this broker changed. */
    private ReadResult<String> applied() {
        return site.read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(1)),
                        view -> view.broker(SELF).orElseThrow().changed().toString())
                .toCompletableFuture()
                .join();
    }

    @Test
    void theFirstBrokerOfARestoredSiteDropsALogTimeThatIsAhead() {
        LocalReplicatedBroker restored = new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
        restored.elapse(Duration.ofMillis(System.currentTimeMillis()).plusDays(1));
        restored.apply(new FoundSite(new SiteId("test"), "Test", SiteSettings.DEFAULTS));
        restored.apply(new RaiseFeatureLevel(FeatureLevel.highest()));

        new SelfRegistration(restored, () -> GROUP, () -> true, KNOWN).tick();

        LogTime time = restored.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(1)), BrokerView::now)
                .toCompletableFuture()
                .join()
                .value();
        assertThat(time.epochMillis()).isLessThanOrEqualTo(System.currentTimeMillis());
    }
}
