package io.usher.node.primary;

import io.usher.core.command.AssignSession;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.BrokerView;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.LocalTerm;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A site with a pool and a desktop, whose one broker leads, and a clock that stands still until told. */
public final class SiteFixture {

    /** Lease 8 s, lost after 12 s. */
    public static final SiteSettings SETTINGS = SiteSettings.DEFAULTS;

    public final LocalReplicatedBroker broker =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    public final LocalTerm term = new LocalTerm(broker);
    private final AtomicLong nanos = new AtomicLong(-Duration.ofHours(1).toNanos());

    public SiteFixture() {
        broker.apply(new FoundSite(new SiteId("test"), "", SETTINGS, FeatureLevel.highest()));
        broker.apply(new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS));
        broker.apply(new CreateResource(
                new ResourceId("desk"),
                ResourceKind.DESKTOP,
                new ResourceSettings("", ResourceState.ENABLED, "", List.of(new PoolId("office")), "")));
    }

    public NanoClock clock() {
        return nanos::get;
    }

    /** What a broker knows that has seen primaries without a break for long. */
    public static OutageWatch noOutage() {
        AtomicLong nanos = new AtomicLong();
        OutageWatch watch = new OutageWatch(nanos::get);
        watch.saw(true);
        while (nanos.get() <= OutageWatch.LONGEST_RETURN.toNanos()) {
            nanos.addAndGet(OutageWatch.FAILOVER.toNanos());
            watch.saw(true);
        }
        return watch;
    }

    public void elapse(Duration time) {
        nanos.addAndGet(time.toNanos());
        broker.elapse(time);
    }

    public Host register(String host) {
        return register(host, "instance");
    }

    public Host register(String host, String instance) {
        broker.apply(new RegisterHost(
                new HostId(host), new PoolId("office"), instance, host + ":3389", HostSettings.DEFAULTS));
        return host(host);
    }

    public void assign(String user) {
        broker.apply(new AssignSession(new UserName(user), new ResourceId("desk"), ClientInfo.UNKNOWN));
    }

    public Host host(String id) {
        return look(view -> view.host(new HostId(id)).orElseThrow());
    }

    public <T> T look(Function<BrokerView, T> query) {
        return broker.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(1)), query)
                .toCompletableFuture()
                .join()
                .value();
    }

    public static HostPing ping(Host host) {
        return ping(host, 0, 0);
    }

    public static HostPing ping(Host host, int cpuPermille, long memoryUsed) {
        return new HostPing(host.id(), host.incarnation(), cpuPermille, memoryUsed, memoryUsed == 0 ? 0 : 1_000_000);
    }
}
