package io.usher.node.gateway.agentless;

import com.google.common.cache.CacheBuilder;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.Agent;
import io.usher.node.agent.AgentQuestions;
import io.usher.node.agent.AgentSettings;
import io.usher.node.agent.AgentThreads;
import io.usher.node.agent.health.CheckResult;
import io.usher.node.agent.health.HealthCheck;
import io.usher.node.agent.health.HealthMonitor;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.load.LoadSample;
import io.usher.node.agent.load.UnknownLoadSource;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.logon.SessionHostCertificate;
import io.usher.node.agent.session.ProxiedSessions;
import io.usher.node.config.Address;
import io.usher.node.process.BootClock;
import io.usher.node.rdp.HostProbe;
import io.usher.node.rdp.HostRouter;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.HealthProblem;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agentless host for which the gateway acts as the agent. Its sessions are the connections that the gateway
 * forwards, corrected by its windows_exporter if it has one. Thread-safe.
 */
final class ProxiedHost implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProxiedHost.class);
    /** An RDP server under load may take seconds to answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** No session appears after its client has left, so an arrival needs little time. */
    private static final AgentSettings.Timing TIMING = new AgentSettings.Timing(
            AgentSettings.Timing.DEFAULT.observe(),
            AgentSettings.Timing.DEFAULT.redemption(),
            Duration.ofSeconds(2),
            AgentSettings.Timing.DEFAULT.inventory());
    /** Consecutive failed probes after which the gateway stops proxying the host, so that it becomes lost. */
    private static final int MAX_SILENCES = 3;

    private static final int UNHEALTHY_SILENCES = 2;

    /** A portal connects as soon as it has prepared a logon. */
    private static final Duration PORTAL_DELAY = Duration.ofSeconds(15);

    private final ListedHost listed;
    private final ProxiedSessions sessions = new ProxiedSessions(Clock.systemUTC());
    private volatile Optional<AgentCheck> agentCheck = Optional.empty();
    private volatile Optional<HostExporter> exporter = Optional.empty();
    private final Agent agent;
    private final HostRouter router;
    private final AtomicInteger silences = new AtomicInteger();
    private final IdentityCheck identity;

    /** The sessions/{session} whose next client is a portal. Unlike an RDP client, it can be held to Kerberos. */
    private final Set<String> portalLogons = Collections.newSetFromMap(CacheBuilder.newBuilder()
            .expireAfterWrite(PORTAL_DELAY)
            .<String, Boolean>build()
            .asMap());

    /**
     * What all proxied hosts share.
     *
     * @param endpoint where its users connect, host:port
     */
    record CommandEnvironment(
            String endpoint,
            List<String> brokers,
            BrokerConnections connections,
            AgentThreads threads,
            BootClock clock) {
        CommandEnvironment {
            brokers = List.copyOf(brokers);
        }
    }

    /** Starts from the sessions that the brokers know, so that users can reconnect to them. */
    ProxiedHost(ListedHost listed, IdentityCheck identity, CommandEnvironment surroundings) {
        this.identity = identity;
        identity.update(listed.trust());
        this.listed = listed;
        adoptSessions(listed);
        AgentSettings settings = new AgentSettings(
                new AgentSettings.ProposedHost(listed.id(), listed.pool(), surroundings.endpoint(), 0, 0),
                surroundings.brokers(),
                TIMING);
        Address server = Address.parse(listed.address());
        LogonAnswers logons = LogonAnswers.withoutAccounts(
                new SessionHostCertificate(server.host(), server.port(), surroundings.clock()));
        this.agent = new Agent(
                settings,
                new Agent.Parts(
                        sessions,
                        this::load,
                        surroundings.clock(),
                        surroundings.connections(),
                        new AgentQuestions(
                                Optional.of(logons),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(checks(surroundings.clock())),
                                portalLogons::add,
                                Optional.empty())),
                surroundings.threads());
        this.router = new HostRouter(
                unresolved(listed), new HostAdmission(agent, sessions, identity, portalLogons::remove), TIMEOUT);
    }

    /** Sets where the host reports its load; empty if it is not asked. */
    void setAgentCheck(Optional<Integer> port) {
        String host = Address.parse(listed.address()).host();
        agentCheck = port.map(number -> new AgentCheck(InetSocketAddress.createUnresolved(host, number)));
    }

    void setExporter(Optional<ExporterClient> exporters) {
        String host = Address.parse(listed.address()).host();
        exporter.ifPresent(HostExporter::stop);
        exporter = exporters
                .filter(client -> client.covers(listed.pool()))
                .map(client -> new HostExporter(listed.id(), () -> client.read(host), sessions));
    }

    private LoadSample load() {
        LoadSample estimate = agentCheck.map(AgentCheck::sample).orElseGet(new UnknownLoadSource()::sample);
        return exporter.map(source -> source.loadOr(estimate)).orElse(estimate);
    }

    /** Reads the results of {@link #look}, so that the host gets no further probes. */
    private HostChecks checks(BootClock clock) {
        CheckResult silent = CheckResult.failed(
                HealthProblem.Cause.CAUSE_RDP_SERVER_UNRESPONSIVE,
                "the RDP server at " + listed.address() + " does not respond");
        HealthCheck check = new HealthCheck(
                "RDP server",
                TIMEOUT,
                silent,
                () -> silences.get() < UNHEALTHY_SILENCES ? CheckResult.passed("responds") : silent);
        return new HostChecks(
                new HealthMonitor(List.of(check, identity.healthCheck()), clock),
                Map.of(
                        "features",
                        () -> exporter.stream().map(HostExporter::status).toList()));
    }

    /** Returns the name of the host in tickets. */
    static Fingerprint fingerprint(ListedHost host) {
        return Fingerprint.of(host.id().value());
    }

    /** Returns whether an RDP server answers at its address. */
    static CompletableFuture<Boolean> answers(ListedHost host) {
        return HostProbe.of(unresolved(host), TIMEOUT);
    }

    /** Left to each connection, since the host name may resolve to a new address. */
    private static InetSocketAddress unresolved(ListedHost host) {
        Address address = Address.parse(host.address());
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }

    void adoptSessions(ListedHost latest) {
        latest.sessions().forEach((key, user) -> sessions.adopt(key, new UserName(user)));
    }

    void updateTrust(ListedHost latest) {
        identity.update(latest.trust());
    }

    void start(String firstBroker) {
        pollLoad();
        agent.startAt(firstBroker);
    }

    ListedHost listed() {
        return listed;
    }

    Optional<HostExporter> exporter() {
        return exporter;
    }

    HostRouter router() {
        return router;
    }

    /** Probes the host. */
    void look() {
        pollLoad();
        exporter.ifPresent(source -> agent.clients().names().thenCompose(source::poll));
        var _ = answers(listed).thenAccept(answers -> {
            if (answers) {
                silences.set(0);
            } else if (silences.incrementAndGet() == MAX_SILENCES) {
                LOG.warn("host={} at {} does not respond to RDP", listed.id(), listed.address());
            }
        });
    }

    private void pollLoad() {
        var _ = agentCheck.map(AgentCheck::poll);
    }

    /** Whether it has stopped answering. */
    boolean isSilent() {
        return silences.get() >= MAX_SILENCES;
    }

    @Override
    public void close() {
        agent.close();
    }
}
