package io.usher.node.agent;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostIncarnation;
import io.usher.node.agent.lease.HostLease;
import io.usher.node.agent.load.LoadSource;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.process.BootClock;
import io.usher.node.ticket.HostKey;
import io.usher.node.ticket.TicketVerifier;
import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent of one host. It keeps a stream to one broker, and connects to another one that is configured or announced
 * when the current one does not answer. It registers the host, sends pings with its load and inventories of its
 * sessions, asks brokers about arriving users, and carries out orders. Safe for use by several threads.
 */
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
    /** A registration that became void sooner than this suggests that the next one would, too. */
    private static final Duration LASTING = Duration.ofSeconds(1);

    private final AgentSettings settings;
    private final Parts parts;
    private final AgentThreads threads;
    private final AgentLoop loop;
    private final RegistrationMessage registration;
    private final HostLease lease;
    private final TicketVerifier verifier;
    private final Presence presence;
    private final SessionHelpers helpers;
    private final Redemptions redemptions;
    private final Clients clients;
    private final LogonWatch logons;
    private final Inventories inventories;
    private final Pings pings;
    private final Observation observation;
    private final EndOutsideLease endOutsideLease;
    private final BrokerChoice brokers;
    private final Backoff backoff = new Backoff(new Random());

    private Optional<BrokerLink> link = Optional.empty();
    private Optional<HostIncarnation> incarnation = Optional.empty();
    private boolean hasBegun;
    private boolean isRegistered;
    private long epoch;
    private Duration heardAt = Duration.ZERO;
    private Duration registeredAt = Duration.ZERO;

    /**
     * The agent's dependencies.
     *
     * @param sessions the sessions of its host
     * @param load measures the load of the host
     * @param clock measures the lease
     * @param connections to brokers
     * @param questions answers the questions of brokers
     */
    public record Parts(
            SessionSource sessions,
            LoadSource load,
            BootClock clock,
            BrokerConnections connections,
            AgentQuestions questions) {
        public Parts(SessionSource sessions, LoadSource load, BootClock clock, BrokerConnections connections) {
            this(sessions, load, clock, connections, AgentQuestions.NONE);
        }
    }

    /** Creates an agent that has not started. Several agents may share the threads. */
    public Agent(AgentSettings settings, Parts parts, AgentThreads threads) {
        this.settings = settings;
        this.parts = parts;
        this.threads = threads;
        HostKey key = HostKey.generate();
        this.loop = new AgentLoop(threads, this::failed);
        this.lease = new HostLease(parts.clock());
        this.verifier = new TicketVerifier(settings.host().id(), key);
        this.presence = Presence.of(settings);
        RefusedSessions refusedSessions = new RefusedSessions();
        SessionHelpers.Wiring launches = new SessionHelpers.Wiring(this::isAnyUnreported, this::look, this::step);
        this.helpers = new SessionHelpers(settings.xrdp(), parts, loop, presence, launches);
        this.logons = new LogonWatch(parts.questions(), presence, helpers::inventory);
        this.registration = RegistrationMessage.of(settings, key, parts, helpers, threads.sources());
        Redemptions.Wiring arrivals = new Redemptions.Wiring(
                loop::later,
                settings.timing().redemption(),
                () -> ++epoch,
                this::sendWhenRegistered,
                (ticket, result) -> {
                    helpers.admitted(ticket, result);
                    logons.admitted(ticket, result);
                },
                this::step);
        FileTickets files = new FileTickets(lease, presence, refusedSessions, parts.clock(), arrivals);
        this.redemptions = new Redemptions(verifier, lease, presence, refusedSessions, files, arrivals);
        this.clients = new Clients(loop, redemptions, files, presence, helpers, logons, parts.clock(), this::look);
        this.inventories = inventories(refusedSessions);
        this.pings = new Pings(parts.load(), lease, redemptions, inventories, this::sendWhenRegistered);
        Duration observe = settings.timing().observe();
        this.observation = new Observation(settings.host().id(), parts.sessions(), observe, loop, this::seen);
        this.endOutsideLease = new EndOutsideLease(lease, parts.sessions(), loop::atOnce, observe);
        this.brokers = BrokerChoice.of(settings, parts.connections());
    }

    private Inventories inventories(RefusedSessions refusedSessions) {
        return new Inventories(
                presence,
                redemptions,
                new Orders(parts.sessions(), threads.sources(), presence, refusedSessions, parts.clock()),
                logons,
                helpers.ends(),
                new Inventories.Wiring(
                        settings.timing().inventory(),
                        helpers::inventory,
                        () -> ++epoch,
                        this::sendWhenRegistered,
                        done -> loop.execute(() -> ordersCarriedOut(done))));
    }

    /** Starts to observe the host, and connects once its sessions have been seen. */
    public void start() {
        helpers.start();
        observation.start();
        stepLater();
    }

    /** Starts, and tries this broker first if it is a configured one. */
    public void startAt(String broker) {
        loop.execute(() -> brokers.prefer(broker));
        start();
    }

    /** Decides whether to admit a simulated user who arrives with a ticket. */
    public CompletionStage<Entry> admit(String token) {
        return clients.admit(token, Optional.empty());
    }

    /** Returns what the host's RDP listener asks about its clients, and reports them to. */
    public Clients clients() {
        return clients;
    }

    /** Observes the sessions soon instead of at the next regular time, since a client has come or gone. */
    public void look() {
        observation.look();
    }

    /** Returns the current state of the agent. */
    public CompletionStage<AgentStatus> status() {
        return CompletableFuture.supplyAsync(
                () -> new AgentStatus(
                        link.filter(open -> isRegistered).map(BrokerLink::broker),
                        incarnation.map(HostIncarnation::toString),
                        lease.isHeld(),
                        presence.size()),
                threads.loop());
    }

    /**
     * Stops the agent. The brokers will consider the host lost when its lease is over. Threads and connections stay
     * open.
     */
    @Override
    public void close() {
        loop.execute(() -> {
            loop.end();
            helpers.close();
            isRegistered = false;
            lease.end();
            link.ifPresent(open -> open.cancel("the agent is stopping"));
        });
    }

    private void connect() {
        if (link.isPresent()) {
            return;
        }
        String broker = brokers.next();
        BrokerLink next = new BrokerLink(broker, loop, this::heard, cause -> lost(broker, cause));
        link = Optional.of(next);
        isRegistered = false;
        pings.forgetSent();
        heardAt = parts.clock().sinceBoot();
        next.open(parts.connections().to(broker));
        register(next);
    }

    private void lost(String broker, Throwable cause) {
        lost(broker, cause, BrokerLink.refusal(cause).isPresent() ? Backoff::afterBusy : Backoff::afterGone);
    }

    private void lost(String broker, Throwable cause, Function<Backoff, Duration> next) {
        if (link.isEmpty()) {
            return; // The next attempt is already scheduled.
        }
        Duration wait = next.apply(backoff);
        BrokerLink.logLoss(settings.host().id(), broker, cause, wait);
        isRegistered = false;
        link = Optional.empty();
        loop.later(this::connect, wait);
    }

    private void register(BrokerLink to) {
        isRegistered = false;
        to.send(registration.message());
    }

    private void heard(ConnectResponse message) {
        Duration now = parts.clock().sinceBoot();
        if (!Redemptions.isUndecided(message.getRedeemResult())) {
            // Otherwise an isolated broker could keep the agent connected just by answering "cannot decide" to one user
            // after another.
            heardAt = now;
        }
        registration.heard(message);
        switch (message.getMessageCase()) {
            case REGISTERED -> registered(message.getRegistered());
            case LEASE_RENEWED -> renewed(message.getLeaseRenewed());
            case REDEEM_RESULT -> redemptions.answered(message.getRedeemResult(), now);
            case INVENTORY_TAKEN -> {
                inventories.answered(message.getInventoryTaken());
                helpers.answered(message.getInventoryTaken());
                parts.questions().slices().ifPresent(slices -> slices.answered(message.getInventoryTaken()));
            }
            case ORDERS_WAITING -> inventories.due();
            case TICKET_KEYS -> {
                verifier.trust(BrokerLink.keys(message.getTicketKeys()));
                redemptions.decideAboutEarlyTickets();
            }
            case BROKERS -> brokers.learn(message.getBrokers());
            case USER_NAMES -> presence.name(SiteNames.of(message.getUserNames(), registration.domain()));
            case REGISTER_AGAIN -> registerAgain(message.getRegisterAgain());
            case QUESTION ->
                link.ifPresent(to -> to.answerWith(parts.questions().answer(message.getQuestion(), presence, helpers)));
            case MESSAGE_NOT_SET ->
                LOG.warn("a broker sent a message that this agent does not know; upgrade the agent");
        }
        step();
    }

    private void registered(ConnectResponse.Registered registered) {
        HostIncarnation now = new HostIncarnation(LogPosition.parse(registered.getIncarnation()));
        if (!incarnation.equals(Optional.of(now))) {
            LOG.info("host={} registered incarnation={}", settings.host().id(), now);
            incarnation = Optional.of(now);
            lease.end(); // Its log time may be from before an administrator set that back.
            redemptions.registeredAnew(heardAt);
            inventories.registeredAnew();
        }
        verifier.registered(now);
        if (verifier.trust(BrokerLink.keys(registered.getTicketKeys()))) {
            beginWithAnotherSite();
        }
        redemptions.decideAboutEarlyTickets();
        brokers.succeeded();
        brokers.learn(registered.getBrokers());
        presence.name(SiteNames.of(registered, registration.domain()));
        pings.setInterval(registered.getPingInterval());
        registeredAt = heardAt;
        isRegistered = true;
        redemptions.tellAgain();
        inventories.startOver();
        pings.sendNow();
    }

    private void renewed(ConnectResponse.LeaseRenewed renewal) {
        boolean wasHeld = lease.isHeld();
        pings.answered(renewal);
        if (!wasHeld && lease.isHeld()) {
            redemptions.decideAboutEarlyTickets();
        }
    }

    /** The old lease gives the log time of the old site, and the new brokers do not know yet who is on the host. */
    private void beginWithAnotherSite() {
        LOG.info(
                "host={} connected to a site that was recovered or restored",
                settings.host().id());
        lease.end();
        inventories.registeredAnew();
    }

    private void registerAgain(ConnectResponse.RegisterAgain why) {
        LOG.info("host={} has to register again: {} {}", settings.host().id(), why.getReason(), why.getMessage());
        lease.end();
        pings.forgetSent();
        isRegistered = false;
        if (heardAt.minus(registeredAt).compareTo(LASTING) < 0) {
            // Brokers that cannot record at present that the host was lost still count it as registered.
            Optional<BrokerLink> asking = link;
            loop.later(
                    () -> asking.filter(open -> link.equals(asking)).ifPresent(this::askAfterAWhile),
                    backoff.afterBusy());
        } else {
            link.ifPresent(this::register);
        }
    }

    /** The time in which the agent sent nothing does not count as silence of the broker. */
    private void askAfterAWhile(BrokerLink broker) {
        heardAt = parts.clock().sinceBoot();
        register(broker);
    }

    /** Does everything that is due. */
    private void step() {
        Duration now = parts.clock().sinceBoot();
        if (settings.endOutsideLease()) {
            endOutsideLease.step(now);
        }
        if (isRegistered) {
            backoff.servedFor(heardAt.minus(registeredAt));
        }
        if (link.isPresent() && now.minus(heardAt).compareTo(backoff.timeout(pings.silenceLimit())) > 0) {
            link.get().cancel("silent");
            lost(
                    link.get().broker(),
                    new IllegalStateException(
                            "no message received for " + now.minus(heardAt).toMillis() + " ms"),
                    // A broker that served and then stopped answering hangs. That says nothing about the next one,
                    // which is needed soon.
                    isRegistered ? Backoff::afterGone : Backoff::afterBusy);
            return;
        }
        if (isRegistered) {
            pings.sendIfDue(now);
            inventories.sendIfDue(now);
        }
    }

    private boolean isAnyUnreported() {
        return redemptions.isAnyUnreported();
    }

    private void sendWhenRegistered(ConnectRequest message) {
        if (isRegistered) {
            link.ifPresent(open -> open.send(message));
        }
    }

    private void ordersCarriedOut(Inventories.OrdersDone done) {
        inventories.carriedOut(done, parts.clock().sinceBoot());
        look();
    }

    private void seen(List<ObservedSession> sessions) {
        presence.observe(sessions, parts.clock().sinceBoot());
        helpers.observed(sessions);
        registration.observed(sessions);
        parts.questions().shadows().ifPresent(shadows -> shadows.observed(sessions));
        redemptions.seen(
                parts.sessions().unserved(),
                parts.sessions().xrdp(),
                parts.clock().sinceBoot());
        inventories.takeUnserved(); // While the cause of their failure is still known.
        logons.observed(parts.sessions().xrdp(), parts.clock().sinceBoot());
        if (!hasBegun) {
            hasBegun = true;
            // A host gets users once it is registered, but has no lease to admit them before it has sent its inventory.
            connect();
        }
        if (isRegistered && registration.isOutdated()) {
            link.ifPresent(this::register);
        }
        step();
    }

    private void stepLater() {
        loop.later(
                () -> {
                    stepLater();
                    step();
                },
                Duration.ofMillis(Math.max(20, pings.interval().toMillis() / 4)));
    }

    private void failed(RuntimeException e) {
        // One bad message must not end the agent: a new stream starts from a known state.
        LOG.error("the agent of host={} failed and reconnects", settings.host().id(), e);
        link.ifPresent(open -> open.cancel("the agent failed"));
        lost(link.map(BrokerLink::broker).orElse("none"), e);
    }
}
