package io.usher.node.agent.process;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.node.agent.Agent;
import io.usher.node.agent.AgentQuestions;
import io.usher.node.agent.AgentSettings;
import io.usher.node.agent.AgentStatus;
import io.usher.node.agent.AgentThreads;
import io.usher.node.agent.catalog.ApplicationAnswers;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.load.KernelLoadSource;
import io.usher.node.agent.load.LoadSource;
import io.usher.node.agent.load.LoginCounter;
import io.usher.node.agent.load.ProgramCounters;
import io.usher.node.agent.print.PrintLimits;
import io.usher.node.agent.session.LogindSessionSource;
import io.usher.node.agent.session.RebootCommandSource;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.slice.UserSlices;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.enrollment.RotationFollower;
import io.usher.node.process.BootClock;
import io.usher.node.process.KernelBootClock;
import io.usher.node.process.ShutdownSignal;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.TicketPolicy;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.node.wire.LocalAddress;
import io.usher.node.wire.ServiceManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent process: the agent of this machine and, if configured, its RDP listener. Closing it ends both. */
public final class AgentProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentProcess.class);
    private static final Duration REBOOT_TIME_LIMIT = Duration.ofSeconds(10);

    private final AgentThreads threads;
    private final BrokerConnections connections;
    private final LoadSource load;
    private final Agent agent;
    private final Optional<RdpListener> listener;
    private final Optional<UserSlices> slices;
    private final HostKind kind;

    private AgentProcess(
            AgentThreads threads,
            BrokerConnections connections,
            LoadSource load,
            Agent agent,
            Optional<RdpListener> listener,
            Optional<UserSlices> slices,
            HostKind kind) {
        this.threads = threads;
        this.connections = connections;
        this.load = load;
        this.agent = agent;
        this.listener = listener;
        this.slices = slices;
        this.kind = kind;
    }

    /**
     * Runs an agent, or many simulated hosts, until the process is asked to end.
     *
     * @throws IOException if the load or the boot time of the machine cannot be read, a file of the configuration
     *     cannot be read, or an address cannot be listened on
     */
    public static void run(AgentConfig config) throws IOException, InterruptedException {
        if (config.source() instanceof AgentConfig.Source.Simulate simulate) {
            SimulatedHosts hosts = simulated(config, simulate);
            serve(config, hosts, hosts.connections());
        } else {
            AgentProcess process = start(config);
            if (process.kind.hasPrinter()) {
                PrintLimits.start();
            }
            serve(config, process, process.connections);
        }
    }

    private static void serve(AgentConfig config, AutoCloseable node, BrokerConnections connections)
            throws InterruptedException {
        CertificateRenewal.of(config.tls(), config.brokers(), config.site())
                .ifPresent(renewal -> renewal.repeat(RotationFollower.over(connections)));
        ServiceManager.readyAndDistrustChildren("agent of host " + config.host().id());
        ShutdownSignal.await(node, "agent");
    }

    /**
     * Starts the agent of this machine.
     *
     * @throws IOException as {@link #run} does
     */
    public static AgentProcess start(AgentConfig config) throws IOException {
        BootClock clock = new KernelBootClock();
        LoadSource load = load(config, clock);
        BrokerConnections connections = security(config).connections("usher-agent");
        AgentThreads threads = AgentThreads.start();
        try {
            HostKind kind = HostKind.of(config, clock);
            SessionSource own =
                    new RebootCommandSource(kind.sessions(), config.host().rebootCommand(), REBOOT_TIME_LIMIT);
            Optional<UserSlices> slices = isSessionHost(config) ? UserSlices.start(own, clock) : Optional.empty();
            SessionSource sessions = slices.map(UserSlices::sessions).orElse(own);
            Agent.Parts parts =
                    new Agent.Parts(sessions, load, clock, connections, questions(config, kind, slices, clock));
            Agent agent = new Agent(settings(config, kind), parts, threads);
            Optional<RdpListener> listener = Optional.empty();
            if (config.door().isPresent()) {
                listener = Optional.of(open(config.door().get(), kind.admitClients(agent)));
            }
            agent.start();
            LOG.info("the agent of host={} has started", config.host().id());
            return new AgentProcess(threads, connections, load, agent, listener, slices, kind);
        } catch (IOException e) {
            load.close();
            threads.close();
            connections.close();
            throw e;
        }
    }

    /** Returns the current state of the agent. */
    public CompletionStage<AgentStatus> status() {
        return agent.status();
    }

    @Override
    public void close() {
        listener.ifPresent(RdpListener::close);
        agent.close();
        slices.ifPresent(UserSlices::close);
        load.close();
        threads.close();
        connections.close();
    }

    private static SimulatedHosts simulated(AgentConfig config, AgentConfig.Source.Simulate simulate)
            throws IOException {
        AgentConfig.Host host = config.host();
        if (!host.endpoint().isLoopback()) {
            throw new IOException(
                    "expected a loopback host.endpoint for simulated hosts, since no other machine may connect"
                            + " to them, found " + host.endpoint());
        }
        SimulatedHosts hosts = SimulatedHosts.start(new SimulatedHosts.Settings(
                simulate.hosts(),
                new HostId(host.id()),
                new PoolId(host.pool()),
                brokers(config),
                security(config),
                host.endpoint().port(),
                host.maxSessions(),
                host.weight(),
                config.counters()));
        LOG.info("{} simulated hosts have started, endpoint={}", simulate.hosts(), hosts.address());
        return hosts;
    }

    private static AgentSettings settings(AgentConfig config, HostKind kind) {
        AgentConfig.Host host = config.host();
        AgentSettings.ProposedHost proposed = new AgentSettings.ProposedHost(
                new HostId(host.id()), new PoolId(host.pool()), endpoint(config), host.weight(), host.maxSessions());
        return new AgentSettings(
                proposed,
                brokers(config),
                AgentSettings.Timing.DEFAULT,
                config.endOutsideLease(),
                config.brokersFile(),
                kind.xrdp(),
                useRecord(config));
    }

    /** Beside the keys from the site's CA, so that sealing and leaving take it along; else where systemd says. */
    private static Optional<Path> useRecord(AgentConfig config) {
        return config.brokersFile()
                .map(Path::getParent)
                .or(() -> Optional.ofNullable(System.getenv("STATE_DIRECTORY")).map(Path::of))
                .map(directory -> directory.resolve("use"));
    }

    /** A listener at one address would not answer at another. */
    private static Supplier<String> endpoint(AgentConfig config) {
        Address configured = config.host().endpoint();
        return config.door().stream().allMatch(door -> door.listen().isWildcard())
                ? new FollowedEndpoint(
                        configured,
                        config.tls()
                                .filter(ClientTls::isRenewed)
                                .map(tls -> tls.authorities().resolveSibling("interface")),
                        LocalAddress::all)
                : configured::toString;
    }

    /** An administrator's commands may describe the sessions of another machine. */
    private static boolean isSessionHost(AgentConfig config) {
        return !(config.source() instanceof AgentConfig.Source.Command);
    }

    private static AgentQuestions questions(
            AgentConfig config, HostKind kind, Optional<UserSlices> slices, BootClock clock) {
        return new AgentQuestions(
                Optional.of(kind.logons()),
                isSessionHost(config) ? Optional.of(ApplicationAnswers.of(System.getenv())) : Optional.empty(),
                kind.shadows(),
                Optional.of(HostChecks.ofThisMachine(config.health(), kind.checks(), clock)),
                session -> {},
                slices);
    }

    private static List<String> brokers(AgentConfig config) {
        return config.brokers().stream().map(Address::toString).toList();
    }

    private static BrokerSecurity security(AgentConfig config) {
        return BrokerSecurity.of(config.tls(), config.site());
    }

    private static LoadSource load(AgentConfig config, BootClock clock) throws IOException {
        LoadSource kernel = LoginCounter.start(new KernelLoadSource(), new LogindSessionSource(clock));
        return config.counters()
                .<LoadSource>map(own ->
                        ProgramCounters.start(own.program(), own.interval()).besides(kernel))
                .orElse(kernel);
    }

    private static RdpListener open(AgentConfig.Door place, TicketPolicy policy) throws IOException {
        ListenerSettings settings = new ListenerSettings(
                new InetSocketAddress(place.listen().host(), place.listen().port()),
                InetSocketAddress.createUnresolved(
                        place.sessionHost().host(), place.sessionHost().port()),
                new AcceptedClients(place.withoutTls(), List.of()),
                ListenerSettings.Limits.DEFAULT);
        return RdpListener.open(settings, policy);
    }
}
