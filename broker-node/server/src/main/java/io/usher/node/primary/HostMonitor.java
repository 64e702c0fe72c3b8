package io.usher.node.primary;

import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Host;
import io.usher.core.state.BrokerView;
import io.usher.core.state.PreviousLeases;
import io.usher.node.primary.PingAnswer.RegisterAgain;
import io.usher.node.primary.PingAnswer.Renewed;
import io.usher.node.primary.PingAnswer.SilentFor;
import io.usher.node.primary.SilenceRecord.Silent;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Tracks the leases of hosts during one term of this primary.
 *
 * <p>A ping is answered only after a linearizable read that began after the ping arrived, and only if this broker still
 * leads in the same term then. So when the answer is sent, no later primary had begun when the ping arrived, and any
 * later primary gives the host a full grace period from then on. The agent counts its lease from the moment it sent the
 * ping, which is earlier still. One read serves all pings that came before it.
 *
 * <p>A host that was silent for too long is declared lost by a command of this term. While that command is in flight
 * the host's pings are not answered with a lease, whatever the result of the command. After an outage, hosts that were
 * not heard yet get the time that {@link OutageWatch} gives agents to come back.
 *
 * <p>Thread-safe.
 */
final class HostMonitor {

    /** How often to call {@link #tick}. */
    static final Duration TICK = Duration.ofMillis(500);

    /** Hosts declared lost by one tick; more follow at the next. */
    static final int MAX_LOST_AT_ONCE = 256;

    /** Pings that may wait for an answer at the same time; an agent sends one at a time. */
    static final int MAX_WAITING = 20_000;

    /** Agents connected to the previous primary get this much more time until they are heard here. */
    private static final Duration MOVING = Duration.ofSeconds(2);

    private static final Duration PROPOSAL_TIME = Duration.ofSeconds(3);
    private static final Duration READ_TIME = Duration.ofSeconds(3);
    private static final Logger LOG = LoggerFactory.getLogger(HostMonitor.class);

    private record Waiting(HostPing ping, CompletableFuture<PingAnswer> answer) {}

    /** The result of one read for many pings. */
    private record Findings(List<PingAnswer> answers, SiteSettings settings) {}

    /**
     * The result of one check of the hosts.
     *
     * @param lostAfter the longest time that may apply to a lease: that of the current settings, or of former ones
     */
    private record HostsInView(List<Host> hosts, SiteSettings settings, Duration lostAfter) {}

    private final PrimaryTerm term;
    private final ReplicatedBroker broker;
    private final NanoClock clock;
    private final OutageWatch outages;
    private final Executor afterGathering;

    private final SilenceRecord silence = new SilenceRecord();
    private List<Waiting> waiting = new ArrayList<>();
    private boolean reading;
    private boolean ended;
    private final long begun;
    private long lastTick;
    private volatile boolean hasLooked;

    /** From a failed read for pings until a tick reaches the quorum again. Meanwhile agents are sent away. */
    private volatile boolean lacksQuorum;

    /**
     * Begins a term. Call {@link #tick} at once: hosts get their grace period from the first that reaches a quorum.
     *
     * @param outages receives that this broker leads, and each agent that comes back
     * @param afterGathering runs a task after a short delay in which pings gather for one read: with thousands of
     *     agents the brokers would otherwise spend their time confirming the leadership
     */
    HostMonitor(
            PrimaryTerm term, ReplicatedBroker broker, NanoClock clock, OutageWatch outages, Executor afterGathering) {
        this.term = term;
        this.broker = broker;
        this.clock = clock;
        this.outages = outages;
        this.afterGathering = afterGathering;
        this.begun = clock.nanoTime();
        this.lastTick = begun;
    }

    CompletionStage<PingAnswer> ping(HostPing ping) {
        CompletableFuture<PingAnswer> answer = new CompletableFuture<>();
        synchronized (this) {
            if (ended) {
                return CompletableFuture.failedFuture(notPrimary());
            }
            if (waiting.size() >= MAX_WAITING) {
                return CompletableFuture.failedFuture(
                        new ReplicationException(Meaning.OVERLOADED, MAX_WAITING + " pings are waiting for an answer"));
            }
            if (!ping.isQuestion() && silence.heard(ping.host(), ping.incarnation(), clock.nanoTime())) {
                outages.cameBack();
            }
            waiting.add(new Waiting(ping, answer));
        }
        answerWaiting();
        return answer;
    }

    /** Ends the term. */
    void end() {
        List<Waiting> unanswered;
        synchronized (this) {
            ended = true;
            unanswered = waiting;
            waiting = new ArrayList<>();
        }
        unanswered.forEach(ping -> ping.answer().completeExceptionally(notPrimary()));
    }

    /** Declares hosts lost that were silent for too long. */
    void tick() {
        if (lacksQuorum) {
            // The skipped ticks count as a suspension of this broker, and not as silence of the hosts.
            broker.read(Freshness.LINEARIZABLE, Deadline.after(READ_TIME), BrokerView::applied)
                    .thenRun(() -> lacksQuorum = false)
                    .exceptionally(failure -> {
                        LOG.debug("hosts are not checked without a quorum", failure);
                        return null;
                    });
            return;
        }
        outages.saw(true);
        // Agents cannot register until linearizable reads succeed, which can take long after a restart.
        Freshness freshness = hasLooked ? Freshness.STALE : Freshness.LINEARIZABLE;
        broker.read(freshness, Deadline.after(READ_TIME), this::hostsInView)
                .thenAccept(found -> found.value().ifPresent(this::declareLost))
                .exceptionally(failure -> {
                    LOG.atLevel(failure.getCause() instanceof ReplicationException ? Level.DEBUG : Level.WARN)
                            .setCause(failure)
                            .log("hosts were not checked; the next tick tries again");
                    return null;
                });
    }

    /**
     * Whether some host was up when this broker began to listen, and has neither been heard since nor declared lost.
     */
    synchronized boolean awaitsHosts() {
        return !hasLooked || silence.isAnyAwaited();
    }

    private void answerWaiting() {
        List<Waiting> pings;
        synchronized (this) {
            if (reading || waiting.isEmpty()) {
                return;
            }
            reading = true;
            pings = waiting;
            waiting = new ArrayList<>();
        }
        broker.read(Freshness.LINEARIZABLE, Deadline.after(READ_TIME), view -> find(view, pings))
                .whenComplete((found, failure) -> {
                    if (failure == null && term.isCurrent()) {
                        answer(pings, found);
                    } else {
                        lacksQuorum = true;
                        pings.forEach(ping -> ping.answer().completeExceptionally(notPrimary()));
                    }
                    afterGathering.execute(this::answerNext);
                });
    }

    private void answerNext() {
        synchronized (this) {
            reading = false;
        }
        answerWaiting();
    }

    private Findings find(BrokerView view, List<Waiting> pings) {
        SiteSettings settings = settings(view).orElse(SiteSettings.DEFAULTS);
        // The time of the last command would not do, since it may be long ago: agents judge tickets that are issued now
        // by this time.
        LogTime time = view.now().max(term.now());
        return new Findings(
                pings.stream()
                        .map(ping -> refusal(view, ping.ping())
                                .<PingAnswer>map(RegisterAgain::new)
                                .orElseGet(() -> new Renewed(time, settings.hostLease())))
                        .toList(),
                settings);
    }

    private static Optional<RefusalReason> refusal(BrokerView view, HostPing ping) {
        Optional<Host> host = view.host(ping.host());
        if (host.isEmpty()) {
            return Optional.of(RefusalReason.HOST_NOT_FOUND);
        }
        if (!host.get().incarnation().equals(ping.incarnation())) {
            return Optional.of(RefusalReason.STALE_INCARNATION);
        }
        return host.get().isUp() ? Optional.empty() : Optional.of(RefusalReason.HOST_IS_LOST);
    }

    private void answer(List<Waiting> pings, ReadResult<Findings> found) {
        List<PingAnswer> answers = new ArrayList<>();
        synchronized (this) {
            for (int i = 0; i < pings.size(); i++) {
                answers.add(settled(pings.get(i).ping(), found.value(), i));
            }
        }
        for (int i = 0; i < pings.size(); i++) {
            pings.get(i).answer().complete(answers.get(i));
        }
    }

    private PingAnswer settled(HostPing ping, Findings found, int index) {
        PingAnswer answer = found.answers().get(index);
        if (!(answer instanceof Renewed)) {
            return answer;
        }
        if (silence.isCondemned(ping.host(), ping.incarnation())) {
            return new RegisterAgain(RefusalReason.HOST_IS_LOST);
        }
        if (ping.isQuestion()) {
            return new SilentFor(silenceOf(ping));
        }
        silence.renewed(ping.host(), ping.incarnation(), found.settings());
        return answer;
    }

    /** Leaves out time in which this broker may have missed signs of life of the agent. */
    private Duration silenceOf(HostPing question) {
        long now = clock.nanoTime();
        Duration heardHere = Duration.ofNanos(now - begun).minus(MOVING);
        if (wasSuspended(Duration.ofNanos(now - lastTick)) || heardHere.isNegative()) {
            return Duration.ZERO;
        }
        Duration silent = silence.silenceOf(question.host(), question.incarnation(), now);
        return silent.compareTo(heardHere) < 0 ? silent : heardHere;
    }

    private boolean wasSuspended(Duration sinceLastTick) {
        return sinceLastTick.compareTo(TICK.multipliedBy(2)) > 0;
    }

    private Optional<HostsInView> hostsInView(BrokerView view) {
        Duration former = PreviousLeases.of(view, term.now()).lostAfter();
        return settings(view)
                .map(settings -> new HostsInView(
                        List.copyOf(view.hosts()),
                        settings,
                        former.compareTo(settings.lostAfter()) > 0 ? former : settings.lostAfter()));
    }

    private static Optional<SiteSettings> settings(BrokerView view) {
        return view.site().map(Site::settings);
    }

    private void declareLost(HostsInView hostsInView) {
        List<Silent> silent;
        synchronized (this) {
            if (ended) {
                return;
            }
            long now = clock.nanoTime();
            Duration sinceLastTick = Duration.ofNanos(now - lastTick);
            lastTick = now;
            if (wasSuspended(sinceLastTick)) {
                // This broker was suspended, and pings of that time may still wait to be read.
                silence.forgive(sinceLastTick, sinceLastTick.compareTo(ListeningTime.STANDSTILL) > 0, now);
            }
            if (!hasLooked) {
                hasLooked = true;
                silence.await(hostsInView.hosts(), hostsInView.lostAfter(), now);
            }
            silent = silence.condemn(
                    hostsInView.hosts(), hostsInView.settings(), outages.isAnybodyOnTheWay(), now, MAX_LOST_AT_ONCE);
        }
        silent.forEach(this::declareLost);
    }

    private void declareLost(Silent host) {
        LOG.info("host {} was silent for {}: declaring it lost", host.host(), host.silence());
        term.propose(new MarkHostLost(host.host(), host.incarnation(), host.silence()), Deadline.after(PROPOSAL_TIME))
                .whenComplete((committed, failure) -> {
                    synchronized (this) {
                        if (failure == null) {
                            silence.settle(host);
                        } else {
                            silence.doubt(host);
                        }
                    }
                    if (failure != null) {
                        LOG.info("unknown whether host {} was declared lost; trying again", host.host(), failure);
                    }
                });
    }

    private static ReplicationException notPrimary() {
        return new ReplicationException(Meaning.NO_PRIMARY, "this broker is not the primary any more");
    }
}
