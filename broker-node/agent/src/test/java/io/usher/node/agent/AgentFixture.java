package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.inprocess.InProcessServerBuilder;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.health.HealthCheck;
import io.usher.node.agent.health.HealthMonitor;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.load.LoadSample;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.SimulatedSessionSource;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.agent.session.XrdpStatus;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.ticket.Ticket;
import io.usher.node.ticket.TicketSigner;
import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A running agent of a simulated host between two brokers that answer as a test wishes. */
final class AgentFixture implements AutoCloseable {
    private static final BrokerKey KEY = BrokerKey.ephemeral();
    private static final HostIncarnation INCARNATION = new HostIncarnation(new LogPosition(10, 0));
    private static final AgentSettings.Timing TIMING = new AgentSettings.Timing(
            Duration.ofMillis(20), Duration.ofMillis(200), Duration.ofMinutes(1), Duration.ofSeconds(30));

    final SimulatedSessionSource sessions = new SimulatedSessionSource();
    /** The X servers of sessions, by key. */
    final Map<String, XDisplay> displays = new ConcurrentHashMap<>();
    /** Keys of the sessions with an X server that were to end by force. */
    final List<String> resets = new CopyOnWriteArrayList<>();
    /** The display that each connection has reached. */
    final Map<HostConnection, Set<String>> reachedDesktops = new ConcurrentHashMap<>();
    /** Whether the session source fails to show sessions. */
    final AtomicBoolean looksFail = new AtomicBoolean();
    /** How many sessions the session host takes. */
    final AtomicInteger sessionLimit = new AtomicInteger();
    /** The users to whom the session host gave no desktop, and when. */
    final Map<String, Duration> unserved = new ConcurrentHashMap<>();

    volatile XrdpStatus xrdpStatus = XrdpStatus.NONE;

    /** Whether the session source fails to end sessions. */
    final AtomicBoolean endsFail = new AtomicBoolean();

    final AtomicInteger failedEnds = new AtomicInteger();
    /** What the session source waits for before it ends a session, or fails to. */
    volatile CountDownLatch endsHang = new CountDownLatch(0);
    /** How often the session source was looked at. */
    final AtomicInteger looks = new AtomicInteger();

    FakeBroker broker = startBroker();
    FakeBroker other = startBroker();

    private volatile Duration asleep = Duration.ZERO;
    private volatile Optional<Duration> stoppedAt = Optional.empty();
    private final AgentThreads threads = AgentThreads.start();
    private final BrokerConnections connections = new BrokerConnections(FakeBroker::channelTo);
    private AgentSettings.Timing timing = TIMING;
    private Optional<XrdpHost> xrdp = Optional.empty();
    private AgentQuestions questions = AgentQuestions.NONE;
    private Agent agent = agent(false, broker, other);

    AgentFixture() {
        agent.start();
    }

    @Override
    public void close() {
        agent.close();
        threads.close();
        connections.close();
        broker.close();
        other.close();
    }

    /** Starts other brokers, sets them up before anybody asks them, and another agent. */
    void startAnew(boolean endOutsideLease, Consumer<FakeBroker> setUp) {
        startBrokersAnew(setUp);
        agent = agent(endOutsideLease, broker, other);
        agent.start();
    }

    /**
     * Starts other brokers, sets them up before anybody asks them, and another agent that knows the first one alone.
     */
    void startAnewKnowingOne(Consumer<FakeBroker> setUp) {
        startBrokersAnew(setUp);
        agent = agent(false, broker);
        agent.start();
    }

    /** Starts other brokers, and another agent that waits so long for a broker's word before it decides alone. */
    void restartWithLongTimeouts(Duration redemption, Consumer<FakeBroker> setUp) {
        timing = new AgentSettings.Timing(TIMING.observe(), redemption, TIMING.arrival(), TIMING.inventory());
        startAnew(false, setUp);
    }

    /** Starts other brokers, and another agent on an xrdp host. */
    void startAnewOn(XrdpHost host) {
        xrdp = Optional.of(host);
        startAnew(false, unchanged -> {});
    }

    /** Starts other brokers, and another agent that reports health. */
    void startAnewWith(HealthCheck check) {
        startAnewWith(check, Optional.empty());
    }

    /** The same, with an agent that may know the accounts of its host. */
    void startAnewWith(HealthCheck check, Optional<LogonAnswers> logons) {
        HostChecks checks = new HostChecks(new HealthMonitor(List.of(check), this::now), Map.of());
        questions = new AgentQuestions(logons, Optional.empty(), Optional.empty(), Optional.of(checks));
        startAnew(false, unchanged -> {});
    }

    private void startBrokersAnew(Consumer<FakeBroker> setUp) {
        agent.close();
        broker.close();
        other.close();
        broker = startBroker();
        other = startBroker();
        bothBrokers(setUp);
    }

    void bothBrokers(Consumer<FakeBroker> change) {
        change.accept(broker);
        change.accept(other);
    }

    /** The broker that the agent has chosen. */
    FakeBroker current() {
        return status().broker().filter(name -> name.equals(other.name())).isPresent() ? other : broker;
    }

    FakeBroker otherThan(FakeBroker one) {
        return one == broker ? other : broker;
    }

    AgentStatus status() {
        return agent.status().toCompletableFuture().join();
    }

    /** Has a user knock, and waits for nothing. */
    CompletableFuture<Entry> knock(String ticket) {
        return knock(ticket, InetAddress.getLoopbackAddress());
    }

    CompletableFuture<Entry> knock(String ticket, InetAddress client) {
        return agent.clients().admit(ticket, client).toCompletableFuture();
    }

    /** Has the door tell that the client shows a logon window or a desktop. */
    void showScreen(Entry.Granted entry) {
        agent.clients().showsScreen(entry);
    }

    /** Has a user knock, and returns what the agent decided in the end. */
    Entry admit(String ticket) {
        return knock(ticket).orTimeout(10, TimeUnit.SECONDS).join();
    }

    /** Has the door tell of a client that was let in. The result completes when the door has to close it. */
    CompletionStage<Void> connect(SessionId session) {
        return agent.clients().connected(session);
    }

    /** Has the door tell how it relays the client of a ticket. */
    void relay(long fence, HostConnection connection, Runnable close) {
        agent.clients().reached(content(fence, Duration.ofSeconds(30)), connection, close);
    }

    /** Has the door tell that the client is gone. */
    void leave(Entry.Granted entry, boolean wasAnswered) {
        agent.clients().left(entry, wasAnswered);
    }

    /** Has the door tell that nobody answered there. */
    void findNobody(Entry.Granted entry) {
        agent.clients().foundNobody(entry);
    }

    /** Has the door tell that it let somebody in to nobody. */
    void turnAway(String ticket) {
        agent.clients().turnAway(ticket);
    }

    void answerRedemptions(ConnectResponse.RedeemResult result) {
        bothBrokers(each -> each.redeemResult = Optional.of(result));
    }

    /** Has the current broker answer a redemption that it kept silent about. */
    void answer(ConnectRequest.Redeem asked, ConnectResponse.RedeemResult result) {
        current()
                .say(ConnectResponse.newBuilder()
                        .setRedeemResult(result.toBuilder().setEpoch(asked.getEpoch()))
                        .build());
    }

    void answerNoPings() {
        bothBrokers(each -> each.answersPings = false);
    }

    /** Has every inventory answered with an order, and asks for an inventory. */
    void order(ConnectResponse.Order.Kind kind, String key) {
        awaitLease();
        List<ConnectResponse.Order> orders = List.of(ConnectResponse.Order.newBuilder()
                .setOrderId("60-0")
                .setKind(kind)
                .setSession("sessions/s-50-0")
                .setKey(key)
                .build());
        bothBrokers(each -> each.orders = orders);
        askForInventory();
    }

    void askForInventory() {
        current()
                .say(ConnectResponse.newBuilder()
                        .setOrdersWaiting(ConnectResponse.OrdersWaiting.getDefaultInstance())
                        .build());
    }

    void awaitLease() {
        await().until(() -> status().leaseHeld());
    }

    /** Waits until the current broker has heard such a message. */
    void awaitHeard(MessageCase kind) {
        await().untilAsserted(() -> assertThat(current().heard(kind)).isNotEmpty());
    }

    /** Returns the sequence of a ping that was sent a while after the first inventory was taken. */
    long awaitPingThatMayRenew() {
        awaitHeard(MessageCase.INVENTORY);
        int before = current().heard(MessageCase.PING).size();
        await().untilAsserted(() ->
                assertThat(current().heard(MessageCase.PING).size()).isGreaterThan(before + 1));
        return current().heard(MessageCase.PING).get(before + 1).getPing().getSequence();
    }

    /** Has the host wake up from a sleep of some time since the test began. */
    void sleep(Duration time) {
        asleep = time;
    }

    /** Returns the time since boot, as the agent measures it. */
    Duration now() {
        return stoppedAt.orElseGet(() -> Duration.ofNanos(System.nanoTime())).plus(asleep);
    }

    /** Has time pass only where the test says so, however busy the machine is. */
    void stopClock() {
        stoppedAt = Optional.of(Duration.ofNanos(System.nanoTime()));
    }

    /** Lets time pass up to a moment after the beginning, in steps in which no broker seems silent that answers. */
    void passTo(Duration end) {
        while (asleep.compareTo(end) < 0) {
            passStep();
        }
    }

    /**
     * Lets half a second pass, and waits until the agent has noticed: it pings its broker again, or has left it.
     *
     * @return the time since the beginning
     */
    Duration passStep() {
        FakeBroker chosen = current();
        int before = chosen.heard(MessageCase.PING).size();
        asleep = asleep.plusMillis(500);
        await().until(() -> !isWith(chosen) || chosen.heard(MessageCase.PING).size() > before);
        return asleep;
    }

    boolean isWith(FakeBroker one) {
        return status().broker().equals(Optional.of(one.name()));
    }

    void goOutsideTheLease() {
        answerNoPings();
        sleep(Duration.ofSeconds(20));
        await().until(() -> !status().leaseHeld());
    }

    static String ticket(long fence) {
        return ticketFor(fence, Duration.ofSeconds(30));
    }

    static String ticketFor(long fence, Duration life) {
        return ticketBy(KEY, fence, life);
    }

    static String ticketBy(BrokerKey key, long fence, Duration life) {
        return new TicketSigner(key).sign(content(fence, life));
    }

    /** A ticket as brokers give it for an agent that registered with a key. */
    String sealedTicket(long fence) {
        ConnectRequest.Register reported =
                current().heard(MessageCase.REGISTER).get(0).getRegister();
        return KEY.sealFor(new Registration(INCARNATION, reported.getAgentInstance(), reported.getEndpoint()))
                .orElseThrow()
                .seal(content(fence, Duration.ofSeconds(30)));
    }

    private static Ticket content(long fence, Duration life) {
        return new Ticket(
                new Fence(new LogPosition(fence, 0)),
                new SessionId(new LogPosition(50, 0)),
                new LogTime(FakeBroker.LOG_TIME).plus(life),
                INCARNATION,
                Fingerprint.of("host-1"),
                Fingerprint.of("alice"));
    }

    private Agent agent(boolean endOutsideLease, FakeBroker... known) {
        return new Agent(
                new AgentSettings(
                        new AgentSettings.ProposedHost(
                                new HostId("host-1"), new PoolId("office"), "host-1.example:3389", 0, 0),
                        Stream.of(known).map(FakeBroker::name).toList(),
                        timing,
                        endOutsideLease,
                        Optional.empty(),
                        xrdp,
                        Optional.empty()),
                new Agent.Parts(
                        new FailingAtWill(this), () -> new LoadSample(250, 1, 2, 1), this::now, connections, questions),
                threads);
    }

    private static FakeBroker startBroker() {
        try {
            return new FakeBroker(InProcessServerBuilder.generateName(), KEY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
