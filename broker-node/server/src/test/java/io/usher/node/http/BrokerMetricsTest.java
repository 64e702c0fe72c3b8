package io.usher.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.core.command.Command;
import io.usher.core.command.CreatePool;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportLogon;
import io.usher.core.command.UpdateBroker;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.api.call.ClockCheck;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.DiskSpace;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.ReplicaStatus.Role;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What brokers tell monitoring of each other. */
public class BrokerMetricsTest {

    private static final BrokerId SELF = new BrokerId("b1");
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00.9Z");

    @Test
    void onlyThePrimaryTellsHowFarOthersAreBehind() throws IOException {
        assertThat(tell(Role.PRIMARY))
                .contains("usher_raft_lag_entries{peer=\"b2\"} 2.0")
                .contains("usher_raft_silence_seconds{peer=\"b2\"} 0.1");
        assertThat(tell(Role.SECONDARY))
                .contains("usher_raft_silence_seconds{peer=\"b2\"} 0.1")
                .doesNotContain("usher_raft_lag_entries");
    }

    @Test
    void tellsWhetherItIsDisabledAndWhatItsClockShows() throws IOException {
        assertThat(tell(Role.SECONDARY, new RegisterBroker(SELF, "b1:7400", "", "1")))
                .contains("usher_disabled 0.0\n")
                .contains("usher_log_time_offset_seconds -7.0\n")
                .contains("usher_clock_seconds 1.7723664E9\n");
        assertThat(tell(
                        Role.SECONDARY,
                        new RegisterBroker(SELF, "b1:7400", "", "1"),
                        new UpdateBroker(SELF, Optional.empty(), new BrokerSettings("", true, 0))))
                .contains("usher_disabled 1.0\n");
    }

    @Test
    void namesUnhealthyHostsAndLogonTimes() throws IOException {
        assertThat(tellOfPrimary())
                .contains("usher_host_unhealthy{cause=\"unreachable\",host=\"h1\",pool=\"office\"} 1.0")
                .contains("usher_host_logon_seconds{host=\"h1\",pool=\"office\"} 1.5");
    }

    /** All metrics that there are, as the primary of a site with another broker and a pool tells them. */
    public static String tellOfPrimary() throws IOException {
        return tell(Role.PRIMARY, unreachableHost());
    }

    /** The same, before they are written as text. */
    public static MetricSnapshots metricsOfPrimary() {
        return collect(Role.PRIMARY, unreachableHost());
    }

    /** The session is adopted, so that the site needs no resource. */
    private static Command[] unreachableHost() {
        HostId host = new HostId("h1");
        LogPosition adopted = new LogPosition(4, 0);
        SessionId session = new SessionId(adopted.derived(1));
        InventoryEntry entry = new InventoryEntry("10", Optional.empty(), new UserName("anna"), ObservedState.ACTIVE);
        return new Command[] {
            new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()),
            new RegisterHost(host, new PoolId("office"), "agent", "h1:3389", HostSettings.DEFAULTS),
            new ReportInventory(host, new HostIncarnation(new LogPosition(3, 0)), 1, LogPosition.NONE, List.of(entry)),
            new ReportLogon(
                    session, new Fence(adopted), LogonOutcome.SUCCEEDED, "", Optional.of(Duration.ofMillis(1_500))),
            new ReportLogon(session, new Fence(adopted), LogonOutcome.UNREACHABLE, "", Optional.empty())
        };
    }

    private static String tell(Role role, Command... commands) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, collect(role, commands));
        return text.toString(StandardCharsets.UTF_8);
    }

    private static MetricSnapshots collect(Role role, Command... commands) {
        LocalReplicatedBroker site = new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
        site.apply(new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS));
        List.of(commands).forEach(site::apply);
        BrokerMetrics metrics = new BrokerMetrics(
                new BrokerMetrics.Identity(new SiteId("test"), "1"),
                site,
                () -> status(role),
                new ClockCheck(
                        () -> NOON,
                        () -> Optional.of(new LogTime(NOON.minusSeconds(7).toEpochMilli()))));
        return metrics.collect();
    }

    /** Of a broker that has committed seven entries, where the other one has confirmed five. */
    private static ReplicaStatus status(Role role) {
        Peer other = new Peer(new BrokerId("b2"), "127.0.0.1:7411", "127.0.0.1:7412");
        return new ReplicaStatus(
                SELF,
                role,
                1,
                Optional.of(SELF),
                7,
                7,
                OptionalLong.empty(),
                List.of(new PeerContact(other, Optional.of(Duration.ofMillis(100)), OptionalLong.of(5))),
                new DiskSpace(1, 2),
                List.of());
    }
}
