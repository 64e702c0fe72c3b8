package io.usher.node.broker;

import io.usher.core.command.RegisterBroker;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.api.call.FloorGuard;
import io.usher.node.api.mapping.BrokerMapping;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.feed.MissedArrivals;
import io.usher.node.peer.DeathWatch;
import io.usher.node.peer.GrpcPeerLink;
import io.usher.node.peer.GrpcPingLink;
import io.usher.node.peer.JoinLink;
import io.usher.node.peer.PeerChannels;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.primary.PingSchedule;
import io.usher.node.primary.PrimaryDuties;
import io.usher.node.primary.RoutedHostPings;
import io.usher.node.process.SuspensionClock;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.raft.Replication;
import io.usher.node.replication.ratisfixes.RatisVersion;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One broker: the only place that builds its parts and connects them, with {@link BrokerServices} for what it serves.
 * Parts start in the order of use and end in the reverse, the API first.
 */
public final class BrokerNode implements AutoCloseable {

    private static final Duration ENTRY_TICK = Duration.ofSeconds(1);
    /** How often a broker checks whether there is a new primary, which it then watches. */
    private static final Duration WATCH_TICK = Duration.ofMillis(200);

    private static final Duration BELONGING_TICK = Duration.ofSeconds(1);
    /** Shorter than the time in which a broker that has just lost its vote could start an election. */
    private static final Duration VOTE_TICK = Duration.ofMillis(200);

    private static final Logger LOG = LoggerFactory.getLogger(BrokerNode.class);

    private final CloseStack parts = new CloseStack();
    private final CompletableFuture<BrokerExit> exit = new CompletableFuture<>();

    private volatile Runnable resign = () -> {};

    private BrokerNode() {}

    /**
     * Runs brokers, each of another site, until a signal ends the process.
     *
     * @throws IOException when one cannot start; says what to do
     */
    public static void run(List<ServerConfig> configs) throws IOException, InterruptedException {
        new BrokerProcess(configs).run();
    }

    /** Blocks until this broker has to end or start again, and returns which. */
    public BrokerExit awaitExit() throws InterruptedException {
        try {
            return exit.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("never completed exceptionally", e);
        }
    }

    /** Starts a broker that is alone in its process. Does not wait for a primary. */
    public static BrokerNode start(ServerConfig config) throws IOException {
        return start(config, SharedResources.of(List.of(config)), false);
    }

    /**
     * Starts a broker. Does not wait for a primary.
     *
     * @param common resources that it shares with the brokers of other sites in this process
     * @param longTimeouts whether it must hear from the other brokers before it asks for votes
     */
    public static BrokerNode start(ServerConfig config, SharedResources common, boolean longTimeouts)
            throws IOException {
        RatisVersion.requireSupported();
        BrokerNode node = new BrokerNode();
        try {
            node.open(config, common, longTimeouts);
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open(ServerConfig config, SharedResources common, boolean longTimeouts) throws IOException {
        ServerSettings settings = settings(config, longTimeouts);
        SiteId site = new SiteId(config.siteId());
        BrokerThreads threads = parts.add(BrokerThreads.start(site));
        PeerChannels channels =
                parts.add(new PeerChannels(site, settings.replication().group().tls()));
        EventFeed feed = new EventFeed(FeedLimits.DEFAULTS, threads.wakeups());
        MissedArrivals arrivals = new MissedArrivals(InstantSource.system());
        DeferredBroker starting = new DeferredBroker();
        LongSupplier clock = SuspensionClock.ofThisMachine();
        PrimaryDuties duties = duties(config, starting, new PrimaryDuties.Timing(clock, threads.timer()));
        FatalErrorHandler halt = new FatalErrorHandler(exit::complete);
        SiteInquiry inquiry = new SiteInquiry(config, joinLink(config, settings, channels));
        MembershipCheck belonging = new MembershipCheck(inquiry, halt, longTimeouts);
        new StartupCheck(config, inquiry).run(settings.replication());
        SiteFounding.complete(settings.replication(), channels);
        AccessRecord record = parts.add(ReportWiring.record(config.storage()));
        Replication replication = parts.add(Replication.start(
                settings.replication(),
                clock,
                new GrpcPeerLink(channels),
                new Replication.Listeners(new FeedPublisher(feed, arrivals), record, duties, halt)));
        starting.started(replication);
        watchThePrimary(replication, channels, duties, threads);
        RoutedHostPings pings =
                new RoutedHostPings(duties, new GrpcPingLink(replication::otherPrimary, channels), threads.timer());
        BrokerKey key = BrokerKey.in(config.storage().directory());

        BrokerServices.Foundation foundation = new BrokerServices.Foundation(
                config, common, replication, belonging, feed, arrivals, duties, pings, channels, key, record);
        serve(new BrokerServices(settings, foundation, threads, parts));
        BackgroundTasks.log(threads, site, replication, common.logging());
        enter(config, replication, key, threads);
        threads.repeat(BELONGING_TICK, () -> belonging.tick(replication));
        threads.repeat(VOTE_TICK, () -> noticeLostVote(replication));
        warn(config, OwnReplica.of(replication, belonging, arrivals, record, config));
    }

    private void serve(BrokerServices services) throws IOException {
        services.serve();
        resign = services::resign;
    }

    private static ServerSettings settings(ServerConfig config, boolean longTimeouts) {
        ServerSettings settings = ServerSettings.of(config);
        return longTimeouts ? settings.withLongTimeouts() : settings;
    }

    private static void warn(ServerConfig config, OwnReplica replica) throws IOException {
        replica.status().warnings().forEach(warning -> LOG.warn("{}", warning));
        warnOfCommonAuthority(config);
    }

    private static void warnOfCommonAuthority(ServerConfig config) {
        Optional<Path> ofClients = config.api().clientAuthorities();
        Optional<Path> ofBrokers = config.group().tls().map(ServerConfig.GroupTls::authorities);
        if (ofClients.isEmpty() || ofBrokers.isEmpty()) {
            return;
        }
        try {
            if (ReloadedTls.haveOneInCommon(ofClients.get(), ofBrokers.get())) {
                LOG.warn("api-tls.client-ca and peer-tls.ca share a CA: any client with a certificate can act as a"
                        + " broker and do anything; use a separate CA for brokers");
            }
        } catch (IOException e) {
            LOG.warn("cannot check whether clients and brokers share a CA", e);
        }
    }

    private static PrimaryDuties duties(ServerConfig config, ReplicatedBroker broker, PrimaryDuties.Timing timing) {
        return new PrimaryDuties(
                broker,
                new BrokerId(config.brokerId()),
                new SiteId(config.siteId()),
                new PingSchedule(config.pingInterval()),
                config.drivers(),
                config.security().tlsDirectory().map(TlsDirectory::new),
                timing);
    }

    private static void watchThePrimary(
            Replication replication, PeerChannels channels, PrimaryDuties duties, BrokerThreads threads) {
        DeathProbes probes = new DeathProbes(threads.probes(), System::nanoTime);
        DeathWatch deaths = new DeathWatch(channels, probes, peer -> {
            probes.confirmed();
            replication.processEnded(peer.id());
        });
        threads.repeat(WATCH_TICK, () -> {
            duties.look(replication.primary().isPresent());
            replication.otherPrimary().ifPresent(deaths::watch);
        });
    }

    private static JoinLink joinLink(ServerConfig config, ServerSettings settings, PeerChannels channels)
            throws IOException {
        return new JoinLink(
                channels,
                new SiteId(config.siteId()),
                settings.replication().group().selfPeer(),
                config.api().advertise().toString(),
                BuildVersion.text());
    }

    private void noticeLostVote(Replication replication) {
        try {
            if (replication.mustStartAgain()) {
                exit.complete(new BrokerExit.Again("it has become a standby", false));
            }
        } catch (IOException e) {
            // The log is closed: the other brokers have reported the lost vote first.
            LOG.debug("cannot tell whether this broker has a vote", e);
        }
    }

    private static void enter(ServerConfig config, Replication replication, BrokerKey key, BrokerThreads threads)
            throws IOException {
        RegisterBroker self = new RegisterBroker(
                new BrokerId(config.brokerId()),
                config.api().advertise().toString(),
                BrokerMapping.ticketKey(key.encodedPublicKey()),
                BuildVersion.text());
        BooleanSupplier isLed = () -> replication.primary().isPresent();
        threads.repeat(
                ENTRY_TICK,
                new SelfRegistration(new FloorGuard(replication, self.id()), replication::members, isLed, self)::tick);
    }

    /** As {@link Succession#resign}. */
    void resign() {
        resign.run();
    }

    /** Ends everything in the reverse order. */
    @Override
    public void close() {
        parts.close();
    }
}
