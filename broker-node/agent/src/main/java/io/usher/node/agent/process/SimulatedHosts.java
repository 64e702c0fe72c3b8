package io.usher.node.agent.process;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.Agent;
import io.usher.node.agent.AgentSettings;
import io.usher.node.agent.AgentThreads;
import io.usher.node.agent.Entry;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.load.LoadSource;
import io.usher.node.agent.load.ProgramCounters;
import io.usher.node.agent.load.SimulatedLoadSource;
import io.usher.node.agent.session.SimulatedSessionSource;
import io.usher.node.process.BootClock;
import io.usher.node.process.KernelBootClock;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.Reason;
import io.usher.node.rdp.SimulatedSessionHost;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.ticket.TicketCodec;
import io.usher.node.ticket.TicketDecoding;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Many simulated hosts in one process: real agents and real tickets, but sessions that exist only in memory. The hosts
 * share one listener on loopback, which tells them apart by the host that a ticket names. A session begins when its
 * user arrives, is disconnected when the connection ends, and ends when a broker says so. For demos, tests and
 * measurements.
 */
public final class SimulatedHosts implements AutoCloseable {
    private static final int AGENTS_PER_CONNECTION = 50;
    // Simulated clients give no user name, so it is worth waiting for the broker's answer.
    private static final AgentSettings.Timing TIMING = new AgentSettings.Timing(
            Duration.ofMillis(500), Duration.ofMillis(4500), Duration.ofMinutes(1), Duration.ofSeconds(30));
    private static final ListenerSettings.Limits LIMITS = new ListenerSettings.Limits(
            Duration.ofSeconds(5), Duration.ofSeconds(6), Duration.ofSeconds(15), 4096, 65_536, 64);

    /** Real hosts do not wait for each other either. */
    private final List<AgentThreads> threads = Stream.generate(AgentThreads::start)
            .limit(Runtime.getRuntime().availableProcessors())
            .toList();

    private final List<BrokerConnections> connections = new ArrayList<>();
    private final Map<Fingerprint, SimulatedHost> hosts = new ConcurrentHashMap<>();
    private final SimulatedSessionHost sessionHost;
    private final RdpListener listener;
    private final Optional<ProgramCounters> counters;

    private record SimulatedHost(Agent agent, SimulatedSessionSource sessions, Supplier<Agent> start) {}

    /**
     * The configuration of simulated hosts.
     *
     * @param count number of hosts, at least 1
     * @param id id of a single host; several hosts have a dash and a number from 1 on appended
     * @param pool pool of the hosts
     * @param brokers addresses of brokers, host:port
     * @param security how the agents authenticate brokers, and themselves to them
     * @param port port on loopback for the users; 0 for any free one
     * @param maxSessions seats of each host; 0 for the limit of the pool
     * @param weight share of sessions of each host, compared with other hosts; 0 for the default
     * @param counters counters that the administrator has defined, reported by every host; empty for none
     */
    public record Settings(
            int count,
            HostId id,
            PoolId pool,
            List<String> brokers,
            BrokerSecurity security,
            int port,
            int maxSessions,
            int weight,
            Optional<AgentConfig.OwnCounters> counters) {
        public Settings {
            brokers = List.copyOf(brokers);
            if (count < 1 || count > 9999) {
                throw new IllegalArgumentException("expected 1 to 9999 simulated hosts, found " + count);
            }
        }
    }

    private SimulatedHosts(Settings settings) throws IOException {
        sessionHost = SimulatedSessionHost.start();
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.port());
        listener = RdpListener.open(
                new ListenerSettings(listen, sessionHost.address(), AcceptedClients.DEFAULT, LIMITS),
                (token, client) -> admission(token));
        BootClock clock = new KernelBootClock();
        counters = settings.counters().map(own -> ProgramCounters.start(own.program(), own.interval()));
        for (int number = 1; number <= settings.count(); number++) {
            if ((number - 1) % AGENTS_PER_CONNECTION == 0) {
                connections.add(settings.security().connections("usher-agent"));
            }
            add(settings, number, clock);
        }
    }

    /**
     * Starts simulated hosts.
     *
     * @throws IOException if the boot time of the machine cannot be read, or the port cannot be listened on
     */
    public static SimulatedHosts start(Settings settings) throws IOException {
        SimulatedHosts hosts = new SimulatedHosts(settings);
        hosts.hosts.values().forEach(host -> host.agent().start());
        return hosts;
    }

    /** Returns the connections of the first hosts. */
    BrokerConnections connections() {
        return connections.get(0);
    }

    /** Returns the address on which users of all these hosts arrive. */
    public InetSocketAddress address() {
        return listener.address();
    }

    /**
     * Lets a user arrive without a connection. The session stays active until a broker ends or disconnects it.
     *
     * @param ticket text of a ticket for one of these hosts
     */
    public CompletionStage<Entry> arrive(String ticket) {
        if (!(TicketCodec.decode(ticket) instanceof TicketDecoding.Decoded decoded)) {
            return CompletableFuture.completedFuture(new Entry.Denied("malformed"));
        }
        SimulatedHost host = hosts.get(decoded.ticket().host());
        if (host == null) {
            return CompletableFuture.completedFuture(new Entry.Denied("other_host"));
        }
        return host.agent().admit(ticket).thenApply(entry -> {
            if (entry instanceof Entry.Granted granted) {
                granted.user().ifPresent(user -> host.sessions().arrive(new UserName(user)));
                host.agent().look();
            }
            return entry;
        });
    }

    @Override
    public void close() {
        listener.close();
        sessionHost.close();
        hosts.values().forEach(host -> host.agent().close());
        counters.ifPresent(ProgramCounters::close);
        threads.forEach(AgentThreads::close);
        connections.forEach(BrokerConnections::close);
    }

    private void add(Settings settings, int number, BootClock clock) {
        HostId id = settings.count() == 1 ? settings.id() : new HostId(settings.id() + "-" + number);
        BrokerConnections brokers = connections.get(connections.size() - 1);
        SimulatedSessionSource sessions = new SimulatedSessionSource(() -> restart(id));
        String endpoint = "127.0.0.1:" + listener.address().getPort();
        AgentSettings.ProposedHost proposed = new AgentSettings.ProposedHost(
                id, settings.pool(), endpoint, settings.weight(), settings.maxSessions());
        LoadSource simulated = new SimulatedLoadSource(sessions::active, number);
        LoadSource load = counters.map(own -> own.besides(simulated)).orElse(simulated);
        Supplier<Agent> start = () -> new Agent(
                new AgentSettings(proposed, settings.brokers(), TIMING),
                new Agent.Parts(sessions, load, clock, brokers),
                threads.get(number % threads.size()));
        hosts.put(Fingerprint.of(id.value()), new SimulatedHost(start.get(), sessions, start));
    }

    /** A machine that starts again has a new agent. */
    private void restart(HostId id) {
        hosts.computeIfPresent(Fingerprint.of(id.value()), (name, host) -> {
            host.agent().close();
            Agent next = host.start().get();
            next.start();
            return new SimulatedHost(next, host.sessions(), host.start());
        });
    }

    private CompletionStage<Admission> admission(String token) {
        return arrive(token).thenApply(entry -> {
            if (entry instanceof Entry.Granted granted) {
                return new Admission.Admitted(granted.session().toString(), wasAnswered -> left(token, granted));
            }
            return new Admission.Refused(new Reason.Other(((Entry.Denied) entry).reason()));
        });
    }

    private void left(String token, Entry.Granted granted) {
        if (TicketCodec.decode(token) instanceof TicketDecoding.Decoded decoded
                && granted.user().isPresent()) {
            SimulatedHost host = hosts.get(decoded.ticket().host());
            if (host != null) {
                host.sessions().leave(new UserName(granted.user().get()));
                host.agent().look();
            }
        }
    }
}
