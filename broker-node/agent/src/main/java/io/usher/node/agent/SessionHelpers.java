package io.usher.node.agent;

import com.google.protobuf.util.Durations;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.Fence;
import io.usher.node.agent.idle.IdleWatch;
import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.agent.launch.Launches;
import io.usher.node.agent.launch.SessionEnds;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.process.BootClock;
import io.usher.node.ticket.Ticket;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse.InventoryTaken;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link Launches}, the {@link OwnerCheck} and the {@link IdleWatch} on the agent's loop, and keeps track of
 * whether the host has the session helper. Does nothing on a host without xrdp. Used by the loop alone.
 */
final class SessionHelpers implements Launches.Host, OwnerCheck.Host {
    private static final Logger LOG = LoggerFactory.getLogger(SessionHelpers.class);
    /** Also limits how often a user's process can change the inventory, and so write to the site's log. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    /** Helpers try every second to reach an agent that has restarted. */
    private static final Duration HELPERS_RETURN = Duration.ofSeconds(3);

    private static final String NO_DOOR =
            "the agent has no RDP listener to receive tickets; set door.listen in its configuration";

    private final Optional<XrdpHost> xrdp;
    private final SessionSource source;
    private final BootClock clock;
    private final AgentLoop loop;
    private final Presence presence;
    private final Wiring wiring;
    private final IdleWatch idle;
    private final DisposableNotices notices;
    private final Launches launches = new Launches(this);
    private final OwnerCheck owners = new OwnerCheck(this);
    private Optional<String> problem = Optional.empty();
    private Duration helpersDue = Duration.ZERO;
    private boolean isPolling;
    private boolean isTracing;
    private boolean isTracingBroken;

    /**
     * Connects the helpers with the rest of the agent.
     *
     * @param awaitsLaunch whether a user was admitted whose ticket no broker has answered
     * @param observe lists the sessions soon
     * @param changed is called when the inventory may have changed
     */
    record Wiring(BooleanSupplier awaitsLaunch, Runnable observe, Runnable changed) {}

    SessionHelpers(Optional<XrdpHost> xrdp, Agent.Parts parts, AgentLoop loop, Presence presence, Wiring wiring) {
        this.xrdp = xrdp;
        this.source = parts.sessions();
        this.clock = parts.clock();
        this.loop = loop;
        this.presence = presence;
        this.wiring = wiring;
        this.idle = new IdleWatch(source, clock, loop, loop::atSource);
        this.notices = new DisposableNotices(source, presence, loop::atSource);
    }

    /** Starts the regular checks. Called off the loop, so that the first one comes before the first registration. */
    void start() {
        xrdp.ifPresent(this::check);
    }

    private void check(XrdpHost host) {
        loop.later(() -> loop.atSource(() -> check(host)), CHECK_INTERVAL);
        Optional<String> found = host.helper().problem();
        loop.execute(() -> setProblem(found.or(() -> listen(host.helper()))
                .or(() -> Optional.of(NO_DOOR).filter(text -> !host.hasDoor()))));
    }

    /** Returns why the socket could not be opened, if so. */
    private Optional<String> listen(HelperSetup setup) {
        try {
            launches.listen(setup.socket());
        } catch (IOException e) {
            LOG.debug("cannot listen for session helpers", e);
            return Optional.of("the agent cannot listen at " + setup.socket() + "; run it as root");
        }
        if (!isPolling) {
            isPolling = true;
            helpersDue = clock.sinceBoot().plus(HELPERS_RETURN);
            poll();
        }
        return Optional.empty();
    }

    private void setProblem(Optional<String> found) {
        if (!found.equals(problem)) {
            found.ifPresentOrElse(
                    text -> LOG.warn("published applications need the session helper: {}", text),
                    () -> LOG.info("new sessions run the session helper"));
        }
        problem = found;
    }

    private void poll() {
        loop.later(this::poll, POLL_INTERVAL);
        readHelpers();
    }

    private void readHelpers() {
        try {
            if (launches.poll(clock.sinceBoot())) {
                wiring.changed().run();
            }
        } catch (IOException e) {
            LOG.warn("the socket for session helpers failed, and will be opened again", e);
            close();
        }
    }

    /** Answers when the user of a session last locked the screen. */
    CompletionStage<Answer> screenLock(Question question) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        answerScreenLock(question, answer);
        return answer;
    }

    private void answerScreenLock(Question question, CompletableFuture<Answer> result) {
        // The question can follow the lock sooner than the next poll.
        readHelpers();
        Duration now = clock.sinceBoot();
        if (now.compareTo(helpersDue) < 0
                && !launches.hasHelper(question.getUsers().getScreenLock())) {
            loop.later(() -> answerScreenLock(question, result), POLL_INTERVAL);
            return;
        }
        Answer.Builder answer = Answer.newBuilder().setId(question.getId()).setOutcome(Answer.Outcome.OUTCOME_DONE);
        launches.locked(question.getUsers().getScreenLock())
                .or(() -> presence.desktop(question.getUsers().getScreenLock())
                        .flatMap(desktop -> source.locked(desktop.key())))
                .ifPresent(time -> answer.getUsersBuilder()
                        .setLockAge(Durations.fromMillis(now.minus(time).toMillis())));
        result.complete(answer.build());
    }

    /** Adds what the host can do to its registration. */
    ConnectRequest.Register.Builder describe(ConnectRequest.Register.Builder register) {
        return register.setOneSessionPerUser(xrdp.isPresent() || source.hasDesktopsOnly())
                .setSessionHelper(xrdp.isPresent() && problem.isEmpty())
                .setSessionHelperProblem(problem.orElse(""));
    }

    /** Returns the inventory, with what the helpers report. */
    List<InventoryEntry> inventory() {
        return xrdp.isEmpty() && !source.hasDesktopsOnly()
                ? entries()
                : entries().stream().map(launches::describe).map(idle::describe).toList();
    }

    SessionEnds ends() {
        return launches.ends();
    }

    /** Takes the brokers' answer to a ticket whose user has been admitted. */
    void admitted(Ticket ticket, RedeemResult result) {
        String session = AgentResourceNames.session(ticket.session());
        Duration now = clock.sinceBoot();
        boolean isTab = presence.expectsPortalLogon(session);
        if (result.getDeletesFiles() && !isTab) {
            notices.admitted(session, now);
        }
        if (xrdp.isPresent() || source.hasDesktopsOnly()) {
            idle.admitted(session, isTab);
        }
        if (xrdp.isPresent()) {
            // A new desktop proves the password by itself.
            boolean awaitsLogon = owners.admitted(ticket, result, now)
                    && presence.desktop(session).isPresent();
            launches.admitted(session, ticket.fence().toString(), result, new Launches.Client(awaitsLogon, isTab), now);
        }
    }

    /** See {@link OwnerCheck#reached}. */
    void reached(Ticket ticket, HostConnection connection, Runnable close) {
        if (xrdp.isPresent()) {
            owners.reached(ticket, connection, close, clock.sinceBoot());
        }
    }

    /** The client of a ticket has disconnected. */
    void left(Fence ticket) {
        owners.left(ticket, clock.sinceBoot());
    }

    /** Takes the brokers' answer to an inventory. */
    void answered(InventoryTaken taken) {
        idle.setTimeout(Duration.ofMillis(Durations.toMillis(taken.getIdleTimeout())));
    }

    /** Takes a new list of sessions. */
    void observed(List<ObservedSession> sessions) {
        idle.observed(sessions, this::entries);
        notices.observed(clock.sinceBoot());
        if (source.hasDesktopsOnly()) {
            ends().observed(entries(), source::takeCrash);
        }
        if (xrdp.isPresent()) {
            owners.observed(sessions, clock.sinceBoot());
            launches.update(clock.sinceBoot());
            Set<HostConnection> unconfirmed = owners.unconfirmed();
            if (!isTracing && !sessions.isEmpty() && !unconfirmed.isEmpty()) {
                isTracing = true;
                loop.atSource(() -> trace(unconfirmed));
            }
        }
    }

    /** Runs off the loop. */
    private void trace(Set<HostConnection> connections) {
        try {
            Map<HostConnection, Set<String>> desktops = source.desktopsOf(connections);
            loop.execute(() -> {
                isTracingBroken = false;
                owners.traced(desktops);
            });
        } catch (SessionSourceException e) {
            loop.execute(() -> notTraced(e));
        } finally {
            loop.execute(() -> isTracing = false);
        }
    }

    private void notTraced(SessionSourceException cause) {
        if (!isTracingBroken) {
            isTracingBroken = true;
            LOG.warn("cannot check whose desktops clients reach, and so disconnects them: {}", cause.getMessage());
        }
        owners.notTraced();
    }

    @Override
    public NameForm names() {
        return presence.names();
    }

    @Override
    public void confirmed(Ticket ticket) {
        launches.loggedOn(
                AgentResourceNames.session(ticket.session()), ticket.fence().toString(), clock.sinceBoot());
    }

    @Override
    public void abandoned(Ticket ticket) {
        launches.abandoned(
                AgentResourceNames.session(ticket.session()), ticket.fence().toString());
    }

    void close() {
        try {
            launches.close();
        } catch (IOException e) {
            LOG.warn("could not close the socket for session helpers", e);
        }
    }

    @Override
    public List<InventoryEntry> entries() {
        return presence.entries();
    }

    @Override
    public Map<String, XDisplay> displays() {
        return presence.displays();
    }

    @Override
    public boolean isPresent(String session) {
        return presence.isHere(AgentResourceNames.session(session));
    }

    @Override
    public boolean awaitsLaunch() {
        return wiring.awaitsLaunch().getAsBoolean();
    }

    @Override
    public void observe() {
        wiring.observe().run();
    }

    @Override
    public void reset(String key) {
        presence.closeClientsArrivingAt(key);
        loop.atSource(() -> {
            try {
                source.reset(key);
            } catch (SessionSourceException e) {
                LOG.warn("could not end the session key={}", key, e);
            }
        });
    }

    @Override
    public void message(String key, String title, String text) {
        loop.atSource(() -> {
            try {
                source.message(key, new UserMessage(title, text));
            } catch (SessionSourceException e) {
                LOG.warn("could not show a message in the session key={}", key, e);
            }
        });
    }
}
